package store

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/punch"
)

// Both engines report an unknown region and any other text that they cannot parse as SQLSTATE 22P02.
func TestAFailedCastIsNeitherAChangedHomeNorTheCallersFault(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, shared *testStore) {
		shared.longOnCockroach("it migrates a database")
		s := mustOwnDatabase(t, shared)
		s.exec(`ALTER TABLE punches ADD CONSTRAINT casts CHECK (CASE WHEN note = 'maybe' THEN note::bool ELSE true END)`)
		s.exec(`ALTER TABLE sessions ADD CONSTRAINT casts CHECK (CASE WHEN device = 'maybe' THEN device::bool ELSE true END)`)
		company := s.company("us-east")
		logged := new(logs)
		db := s.mustOpenWith(testConfig(s.cfg.URL), logged.deps())

		wantCause := func(what string, err error) {
			t.Helper()
			refusal := punch.AsError(err)
			if err == nil || refusal.Code != punch.Unavailable || !strings.Contains(err.Error(), "22P02") {
				t.Errorf("%s returned %v, want unavailable with the database's error", what, err)
			}
		}

		batch := []punch.Item{s.item(company, "us-east", "anna"), s.item(company, "us-east", "ben")}
		batch[1].Note = "maybe"
		outcomes := db.Writer("us-east").Write(s.ctx, batch)
		if outcomes[0].Err != nil {
			t.Errorf("the other punch of the batch failed: %v", outcomes[0].Err)
		}
		wantCause("the punch", outcomes[1].Err)
		if !strings.Contains(logged.String(), "22P02") {
			t.Errorf("the log does not have the database's error: %s", logged)
		}

		_, err := db.readCompany(s.ctx, "us-east", company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
			_, err := v.tx.Exec(ctx, `SELECT $1::text::bool`, "maybe")
			return err
		})
		wantCause("the read", err)

		ends := time.Now().Add(time.Hour)
		s.must(db.AddCode(s.ctx, anOperator, "code", enrol.Session{Company: company, Role: "employee", Subject: "anna", CodeEnds: ends, Ends: ends}))
		_, err = db.BeginSession(s.ctx, "code", "token", "maybe")
		wantCause("the sign-in", err)

		misrouted := []punch.Item{s.item(company, "mars", "anna")}
		wantCode(t, db.Writer("mars").Write(s.ctx, misrouted)[0], punch.NotHome)
	})
}
