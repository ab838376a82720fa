package store

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/replicas"
	"github.com/punchclock/punchclock/node/punch"
)

func TestReadsUseTheLocalStandbyWhileItKeepsUp(t *testing.T) {
	s, _, standby := replicated(t)
	tool := s.tool()
	company := tool.company("us-east")
	type seen struct {
		standby bool
		punches int
	}
	read := func(company string, look board.Look) (got seen, age time.Duration) {
		t.Helper()
		age, err := s.readCompany(s.ctx, "us-east", company, look, func(ctx context.Context, v *companyView) error {
			return v.tx.QueryRow(ctx, `SELECT pg_is_in_recovery(), count(*) FROM punches`).Scan(&got.standby, &got.punches)
		})
		if err != nil {
			t.Fatalf("a read with %+v: %v", look, err)
		}
		return got, age
	}
	old, present, nearby := board.Look{}, board.Look{Fresh: true}, board.Look{Fresh: true, Nearby: true}
	for _, look := range []board.Look{old, nearby} {
		await(t, "the standby serves reads", func() bool { got, _ := read(company, look); return got.standby })
	}
	if got, age := read(company, present); got.standby || age != 0 {
		t.Errorf("a fresh read saw %+v with the age %v", got, age)
	}

	standby.Exec(`SELECT pg_wal_replay_pause()`) // it still receives the log, so commits go on
	standby.Await(`SELECT pg_get_wal_replay_pause_state() = 'paused'`)
	item := s.item(company, "us-east", "anna")
	s.mustWrite(item)
	written := time.Now()
	if got, _ := read(tool.company("us-east"), old); got.standby {
		t.Errorf("the standby answered for a company that it does not have: %+v", got)
	}
	if got, _ := read(company, nearby); got != (seen{punches: 1}) {
		t.Errorf("a fresh read beside a standby that is behind saw %+v", got)
	}
	today := attendance.DateOf(item.Punch.PunchedAt().UTC())
	if rows, err := s.ExportPunches(s.ctx, "us-east", feed.ExportQuery{Company: company, From: today, To: today}, nil, 9); len(rows) != 1 {
		t.Errorf("an export beside a standby that is behind has %d punches (%v), want 1", len(rows), err)
	}
	await(t, "reads leave the lagging standby", func() bool {
		missed := time.Since(written)
		got, age := read(company, old)
		if got.punches == 0 && age < missed {
			t.Fatalf("a read with the age %v lacks a punch of %v ago", age, missed)
		}
		return got == seen{punches: 1}
	})

	standby.Exec(`SELECT pg_wal_replay_resume()`)
	await(t, "the standby serves reads again", func() bool { got, _ := read(company, old); return got == seen{true, 1} })
	standby.Crash()
	if got, _ := read(company, old); got != (seen{punches: 1}) {
		t.Errorf("a read without the standby saw %+v", got)
	}
}

// TestAStandbyOfTheOldPrimaryServesNoRead is the minority side of a partition, whose log is ahead and abandoned.
func TestAStandbyOfTheOldPrimaryServesNoRead(t *testing.T) {
	longtest.Skip(t, "it starts one more primary with a standby")
	t.Parallel()
	servers := replicas.Start(t, 2)
	old, promoted, local := servers[0], servers[1], servers[2]
	url := replicas.URL(local, old, promoted)
	if _, err := Migrate(t.Context(), url, regions, slog.New(slog.DiscardHandler)); err != nil {
		t.Fatal(err)
	}
	s := openAsNode(t, url)
	company := s.tool().company("us-east")
	promoted.Await(`SELECT EXISTS (SELECT FROM companies)`)
	promoted.Promote()
	old.Exec(`CREATE TABLE ahead AS SELECT generate_series(1, 100000)`)
	local.Await(`SELECT to_regclass('ahead') IS NOT NULL`)
	s = openAsNode(t, url)
	s.mustWrite(s.item(company, "us-east", "anna"))
	read := func(look board.Look) (standby bool) {
		t.Helper()
		var punches int
		_, err := s.readCompany(s.ctx, "us-east", company, look, func(ctx context.Context, v *companyView) error {
			return v.tx.QueryRow(ctx, `SELECT pg_is_in_recovery(), count(*) FROM punches`).Scan(&standby, &punches)
		})
		if err != nil || punches != 1 {
			t.Fatalf("a read with %+v saw %d punches (%v), want 1", look, punches, err)
		}
		return standby
	}
	read(board.Look{})
	read(board.Look{Fresh: true, Nearby: true})

	local.Follow(promoted)
	await(t, "the standby serves reads on the new timeline", func() bool { return read(board.Look{}) })
}

func TestLookupsThatWaitForTheSynchronousStandbyDoNotHoldUpBoards(t *testing.T) {
	longtest.Skip(t, "it starts one more primary with a standby")
	s, primary, _ := replicated(t)
	company := s.tool().company("us-east")
	primary.Set("synchronous_standby_names", "absent")
	calls := make(map[string]<-chan error)
	for _, employee := range []string{"anna", "ben"} { // as many as the home has slots
		calls[employee] = start(func() error {
			_, err := s.Find(s.ctx, "us-east", punch.Key{Company: company, Employee: employee, ID: punch.NewID()})
			return err
		})
	}
	awaitOrAnswer(t, primary, len(calls), calls)
	await(t, "a board is read", func() bool {
		ctx, cancel := context.WithTimeout(s.ctx, time.Second)
		defer cancel()
		_, err := s.readCompany(ctx, "us-east", company, board.Look{}, func(context.Context, *companyView) error { return nil })
		return err == nil
	})
	awaitOrAnswer(t, primary, len(calls), calls)
	primary.Set("synchronous_standby_names", "*")
	for _, done := range calls {
		if err := <-done; punch.CodeOf(err) != punch.NotFound {
			t.Errorf("a lookup of a punch that nobody made returned %v", err)
		}
	}
}
