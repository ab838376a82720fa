package store

import (
	"context"
	"errors"
	"testing"
)

// TestASlowAnswerCostsNoConnection lets callers leave statements that wait for a lock. The pool has room for one orphan.
func TestASlowAnswerCostsNoConnection(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		p := s.openPool(s.server.URL("us-east"), 1)
		const lock = `UPDATE timesheets SET next_seq = 1 WHERE crdb_region = 'us-east' AND company_id = $1 RETURNING next_seq`
		company := s.company("us-east")
		s.exec(`INSERT INTO timesheets (crdb_region, company_id) VALUES ('us-east', $1)`, company)
		s.exec("BEGIN")
		s.exec(lock, company)
		for n := range int64(2) {
			ctx, leave := context.WithCancel(s.ctx)
			left := make(chan error, 1)
			go func() { left <- p.QueryRow(ctx, lock, company).Scan(nil) }()
			await(t, "the statement has a connection", func() bool { return p.Stat().AcquireCount() > n })
			leave()
			if err := <-left; !errors.Is(err, context.Canceled) {
				t.Fatalf("a caller who left got %v", err)
			}
			await(t, "the first statement alone goes on", func() bool { return p.Orphans() == 1 && p.Stat().AcquiredConns() == 1 })
		}
		idle := p.Stat().IdleConns()
		s.exec("COMMIT")
		await(t, "the orphan's connection is idle", func() bool { return p.Stat().IdleConns() == idle+1 })
	})
}
