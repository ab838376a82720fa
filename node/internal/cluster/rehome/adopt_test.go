package rehome_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// mustOldDeployment makes a database as a small company has it: PostgreSQL if this machine has it, with one region.
func mustOldDeployment(t *testing.T) (s *testStore, home string) {
	t.Helper()
	longtest.SkipUnlessKept(t)
	server := servers[cluster.Postgres]
	home = fourth
	if server == nil {
		server = servers[cluster.Cockroach]
		home = regions[0]
	}
	db, err := server.Migrated(t.Context(), home)
	if err != nil {
		t.Fatal(err)
	}
	return mustOpen(t, db, db.URL(regions[0])), home
}

// TestACompanyPassesToAnotherDeployment takes a company over while a device punches. The new deployment must know every
// acknowledged punch, with its receipt, and take the refused ones under the same ids.
func TestACompanyPassesToAnotherDeployment(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		old, home := mustOldDeployment(t)
		company := old.company(home)
		old.fillAttendance(company, home)
		before := old.contents(company)
		items, receipts := old.fill(company, 700)
		old.exec(`INSERT INTO sessions (code, token, company_id, role, subject, code_ends_at, ends_at)
			VALUES ($1, $1, $1, 'kiosk', 'gate', now(), now() + interval '1 day')`, company)

		// A table that differs stops the copy. The company is closed on both sides, and can go back.
		old.exec(`ALTER TABLE settings ADD COLUMN other TEXT`)
		if _, err := s.Adopt(s.ctx, old.DB, company, "eu-west"); err == nil || !strings.Contains(err.Error(), "punchclock migrate") {
			t.Fatalf("Adopt of a table with another column: %v", err)
		}
		late := item(s.ctx, old.where(company), "late", time.Now())
		wantCode(t, old.Writer(home).Write(s.ctx, []punch.Item{late})[0].Err, punch.NotHome)
		if err := s.Return(s.ctx, old.DB, company); err != nil {
			t.Fatal(err)
		}
		old.exec(`ALTER TABLE settings DROP COLUMN other`)

		route := old.where(company)
		punching, refused := make(chan struct{}), make(chan []punch.Item)
		go func() {
			var kept []punch.Item
			for n := 0; len(kept) < 3; n++ {
				i := item(old.ctx, route, fmt.Sprintf("device%d", n), time.Now())
				if o := old.Writer(home).Write(old.ctx, []punch.Item{i})[0]; o.Err != nil {
					kept = append(kept, i)
				} else {
					items, receipts = append(items, i), append(receipts, o.Receipt)
				}
				if n == 5 {
					close(punching)
				}
			}
			refused <- kept
		}()
		<-punching
		adopted, err := s.Adopt(s.ctx, old.DB, company, "eu-west")
		kept := <-refused
		if err != nil || adopted.Punches != len(items) || adopted.Rows != 26*attendanceRows+3 {
			t.Fatalf("Adopt = %+v, %v; want %d punches and %d other rows", adopted, err, len(items), 26*attendanceRows+3)
		}
		s.wantReceipts(items, receipts)
		if found, err := s.FindSessions(s.ctx, []string{company}); err != nil || len(found) != 1 { // the kiosk stays signed in
			t.Errorf("the session of the kiosk: %+v, %v", found, err)
		}
		for _, i := range kept {
			s.write(again(i, s.where(company)))
		}
		s.wantRows(company, "eu-west", len(items)+len(kept))
		s.wantAttendance(company, "eu-west", before)

		// Nothing changes when the command runs again, and the old deployment stays closed.
		if again, err := s.Adopt(s.ctx, old.DB, company, "eu-west"); err != nil || !again.Earlier {
			t.Errorf("the second run: %+v, %v", again, err)
		}
		wantCode(t, s.Return(s.ctx, old.DB, company), punch.Conflict)
		wantCode(t, old.Writer(home).Write(s.ctx, []punch.Item{again(late, old.where(company))})[0].Err, punch.NotHome)
		s.wantRows(company, "eu-west", len(items)+len(kept))
	})
}
