package store

import (
	"errors"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/punch"
)

// wantDeployed reads the version as a running node does, and checks it together with the forms of new rows.
func (s *testStore) wantDeployed(when string, version upgrade.Version, compactChanges int) {
	s.tb.Helper()
	s.must(errorOf(s.Switches(s.ctx)))
	if got := s.Deployed(); got != version {
		s.tb.Errorf("%s, the version is %d, want %d", when, got, version)
	}
	company := s.company(string(foldHome))
	date, at := workday()
	s.record(company, "anna", punch.In, at("08:00"))
	s.rebuild(company, date, date)
	for table, want := range map[string]int{"days": 1, "changes": compactChanges} {
		if n := s.count(`SELECT count(*) FROM `+table+` AS d WHERE company_id = $1 AND `+isPacked, company); n != want {
			s.tb.Errorf("%s, %d %s are compact, want %d", when, n, table, want)
		}
	}
	if n := s.count(`SELECT count(*) FROM settings WHERE company_id = $1 AND rules_version > $2`, company, upgrade.PreviousRules); (n > 0) != version.Raised() {
		s.tb.Errorf("%s, a new company has %d rows that the previous release refuses", when, n)
	}
}

func TestMigrateSetsTheVersionByWhatItFinds(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, other *testStore) {
		other.longOnCockroach("it migrates a database")
		m := Migration{URL: other.emptyDatabase().URL("us-east"), Regions: regions[:1], Log: testDeps().Log}
		other.must(errorOf(m.Run(other.ctx)))
		s := mustOpen(t, other.server, m.URL)
		s.wantDeployed("in a new database", upgrade.Newest, 1)

		s.exec(`DELETE FROM controls`)
		m.NodesStopped = true
		s.must(errorOf(m.Run(s.ctx)))
		s.wantDeployed("in a database of 0.7 that was never finalized", upgrade.Previous, 0)
		if s.count(`SELECT count(*) FROM controls WHERE name = $1 AND strpos(value, '"format":1,') > 0`, upgradeControl) != 1 {
			t.Error("the previous release would not count the database as finalized")
		}

		// The migrations from 39 on can be repeated.
		s.exec(`DELETE FROM controls`)
		s.exec(`DELETE FROM goose_db_version WHERE version_id >= $1`, upgrade.PreviousSchema)
		m.NodesStopped = false
		if _, err := m.Run(s.ctx); err == nil || !strings.Contains(err.Error(), "--nodes-stopped") {
			t.Errorf("a migration of an older release's database returned %v, want a refusal that names the flag", err)
		}
		if n := s.count(`SELECT max(version_id) FROM goose_db_version`); n != upgrade.PreviousSchema-1 {
			t.Errorf("the refused migration has brought the schema to %d", n)
		}
		m.NodesStopped = true
		s.must(errorOf(m.Run(s.ctx)))
		s.wantDeployed("in a database of an older release", upgrade.Newest, 0)

		s.exec(`UPDATE controls SET value = '{"format":3}' WHERE name = $1`, upgradeControl)
		if err := s.CheckSchema(s.ctx); err == nil {
			t.Error("CheckSchema accepts the version of a newer release")
		}
	})
}

func TestNothingNewEntersADeploymentThatCanRollBack(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, raised *testStore) {
		raised.longOnCockroach("it migrates a database")
		s := mustOwnDatabase(t, raised)
		s.exec(`UPDATE controls SET value = '{"format":1}' WHERE name = $1`, upgradeControl)
		s.wantDeployed("before the raise", upgrade.Previous, 1)

		request := &change.Request{Company: s.company(string(foldHome)), By: anOperator}
		if _, err := s.Apply(s.ctx, request, change.Upgrade{}); err == nil || punch.CodeOf(err) != punch.Upgrading {
			t.Errorf("a correction before the raise returned %v, want upgrading", err)
		}
		company := raised.company(string(foldHome))
		if _, err := s.Adopt(s.ctx, raised.DB, company, foldHome); err == nil || !strings.Contains(err.Error(), "upgrade finalize") {
			t.Errorf("Adopt from a raised deployment returned %v, want a refusal", err)
		}
		if open, err := raised.open(s.ctx, company); !open {
			t.Errorf("the refusal closed the company (%v)", err)
		}
	})
}

func TestARefusedEditOfTheUpgradeIsNotRetried(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		refusal := errors.New("an older node runs")
		attempts := 0
		_, err := s.EditUpgrade(s.ctx, func(state *UpgradeState) error {
			if attempts++; attempts > 3 { // the relay may inject conflicts
				return nil
			}
			state.JSONChanges = true
			return refusal
		})
		if stored, _ := s.UpgradeState(s.ctx); !errors.Is(err, refusal) || stored.JSONChanges {
			t.Errorf("after %d attempts the edit returned %v and stored %+v, want the refusal and no change", attempts, err, stored)
		}
	})
}
