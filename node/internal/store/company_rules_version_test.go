package store

import (
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/punch"
)

func errorOf[T any](_ T, err error) error { return err }

func errorOfLook[T any](_ T, _ time.Duration, err error) error { return err }

// ruledOffice has a row in each table of versioned documents, and all but the settings use a feature of version 2.
func (s *testStore) ruledOffice(today attendance.Date) (c roster.Change, settings attendance.Settings) {
	c, settings = s.office().change, attendance.DefaultSettings("Europe/Berlin")
	c.Rebuild, settings.DoubleTapSeconds = true, 30
	saved := func(o []roster.Outcome, err error) {
		s.must(err)
		s.must(o[0].Err)
	}
	saved(s.SaveSettings(s.ctx, c, []attendance.Settings{settings}))
	saved(s.SaveSchedules(s.ctx, c, []attendance.Schedule{{
		Name: "split", EffectiveFrom: today, CycleStart: today,
		Cycle: []*attendance.Shift{{Start: 480, End: 600, Next: &attendance.Shift{Start: 900, End: 960}}},
	}}))
	s.must(s.PutLeavePolicy(s.ctx, c.Company, "", leave.Policy{
		Allowances: []leave.Allowance{{Kind: "leave"}}, Rules: []leave.Rule{{Kind: "leave", FromYear: 2020}},
	}))
	s.exec(`INSERT INTO shifts (crdb_region, company_id, employee_id, date, document, changed_at) VALUES
		('us-east', $1, 'anna', $2, '{"start":"08:00","end":"09:00","next":{"start":"15:00","end":"16:00"}}', now())`, c.Company, today.Time())
	s.exec(`INSERT INTO employee_documents VALUES ('us-east', $1, 'anna', 'entry:1', $2)`, c.Company,
		`{"type":"payout","date":"`+today.String()+`","hours":2}`)
	s.exec(`UPDATE employees SET flexitime_from = $2, flexitime_seconds = 0 WHERE company_id = $1`, c.Company, today.Time())
	return c, settings
}

func TestRulesOfANewerReleaseAreRefused(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		today, home, fresh := attendance.DateOf(time.Now().UTC()), string(foldHome), board.Look{Fresh: true}
		c, settings := s.ruledOffice(today)
		span := board.Span{Company: c.Company, Employee: "anna", From: today, To: today}
		span.Limit = 9
		visit := VisitQuery{Company: c.Company, Employee: "anna", Now: time.Now(), Look: fresh}
		page := func(kind roster.Kind) error {
			return errorOfLook(s.RosterPage(s.ctx, home, roster.Query{Company: c.Company, Kind: kind, Limit: 9}, fresh))
		}
		const rules, documents = "settings schedules shifts", "company_documents employee_documents"
		loaders := []struct {
			name, tables string
			load         func() error
		}{
			{"a fold", rules, func() error {
				r := fold.Rebuild{Home: foldHome, Company: c.Company, From: today, To: today, Chunk: 10, Clock: time.Now}
				return errorOf(r.Run(s.ctx, Present{s.DB}))
			}},
			{"a visit", rules, func() error { return errorOf(s.DB.Visit(s.ctx, home, visit)) }},
			{"the rota", rules, func() error { return errorOfLook(s.Rota(s.ctx, home, span, fresh)) }},
			{"the board", "settings", func() error { return errorOfLook(s.CompanyRules(s.ctx, home, c.Company, fresh)) }},
			{"a closing", "schedules shifts", func() error { return errorOf(s.unsettled(foldHome, c.Company, today, today)) }},
			{"a page of settings", "settings", func() error { return page(roster.Settings) }},
			{"a page of schedules", "schedules", func() error { return page(roster.Schedules) }},
			{"saving settings", "settings", func() error { return errorOf(s.SaveSettings(s.ctx, c, []attendance.Settings{settings})) }},
			{"saving allowances", "company_documents", func() error {
				return s.PutLeavePolicy(s.ctx, c.Company, "", leave.Policy{Allowances: []leave.Allowance{{Kind: "leave"}}})
			}},
			{"leave", documents, func() error { return errorOf(s.DB.LeaveLedger(s.ctx, home, span, today)) }},
			{"a phone's balance", documents, func() error { return errorOf(s.DB.VisitBalance(s.ctx, home, visit, today)) }},
			{"flexitime", documents, func() error {
				return errorOf(s.FlexitimeBalances(s.ctx, home, ledger.FlexitimeQuery{Company: c.Company, Date: today, Limit: 1}))
			}},
			{"payouts", "employee_documents", func() error {
				return errorOf(s.DB.Payouts(s.ctx, home, PayoutQuery{Span: span, Limit: 9}))
			}},
		}
		for table := range strings.FieldsSeq(rules + " " + documents) {
			for _, version := range []int{upgrade.NewestRules + 1, upgrade.NewestRules} {
				set := `rules_version = $2`
				if strings.Contains(rules, table) {
					set += `, changed_at = now()` // as every writer does, for the cache of rules
				}
				s.exec(`UPDATE `+table+` SET `+set+` WHERE company_id = $1`, c.Company, version)
				for _, l := range loaders {
					if !strings.Contains(l.tables, table) {
						continue
					}
					err := l.load()
					refused := punch.CodeOf(err) == punch.Unavailable && strings.Contains(punch.AsError(err).Message, "written by a newer release")
					if (version > upgrade.NewestRules && !refused) || (version == upgrade.NewestRules && err != nil) {
						t.Errorf("%s with %s of version %d returned %v", l.name, table, version, err)
					}
				}
			}
		}
		s.exec(`UPDATE settings SET document = '{"zone":"UTC","of_tomorrow":1}' WHERE company_id = $1`, c.Company)
		if err := errorOf(s.Settings(s.ctx, c.Company)); punch.CodeOf(err) != punch.Unavailable {
			t.Errorf("stored settings with an unknown member returned %v, want an error that is not the caller's fault", err)
		}
	})
}

func TestDocumentsWithoutNewMembersKeepThePreviousVersion(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		c, _ := s.ruledOffice(attendance.DateOf(time.Now().UTC()))
		for _, table := range []string{"settings", "schedules", "company_documents"} {
			if got := s.count(`SELECT min(rules_version) FROM `+table+` WHERE company_id = $1`, c.Company); got != upgrade.PreviousRules {
				t.Errorf("%s: version %d, want %d", table, got, upgrade.PreviousRules)
			}
		}
	})
}
