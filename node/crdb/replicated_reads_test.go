package crdb

import (
	"context"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/feed"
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
		age, err := s.look(s.ctx, "us-east", company, look, func(ctx context.Context, v *view) error {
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
