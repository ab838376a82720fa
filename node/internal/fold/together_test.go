package fold

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/punch"
)

func TestAPunchFoldsTheQueuedDatesOfSomeoneWhoseOvertimeItRerates(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		company, today := ownedBy("b"), dateNow() // no sweep of this node helps
		m := newModel(company)
		c := m.companies[company]
		setBank := func(version string, rule *attendance.BankRule) {
			settings := attendance.DefaultSettings("UTC")
			settings.Pay = &attendance.PayRules{
				OvertimeTiers: []attendance.OvertimeTier{{Basis: "day", AfterMinutes: 120, Multiplier: 2}},
				OvertimeBank:  &attendance.OvertimeBank{Months: 6, WorkingDays: rule, RestDays: rule},
			}
			c.version = version
			c.rules = attendance.RuleSet{Settings: []attendance.Settings{settings}, Upgrades: upgrade.NewRecord().Rules}
		}
		setBank("banks", &attendance.BankRule{Ratio: 1})
		for employee, dates := range map[string][]attendance.Date{"anna": {today - 30, today - 2}, "ben": {today - 30}} {
			m.employee(company, employee).known = true
			for _, date := range dates {
				m.commit(company, employee, punch.In, date.Time().Add(8*time.Hour))
				m.commit(company, employee, punch.Out, date.Time().Add(14*time.Hour))
			}
		}
		if _, err := (Rebuild{Home: "eu-west", Company: company, From: today - 30, To: today, Chunk: 9, Clock: time.Now}).Run(t.Context(), m); err != nil {
			t.Fatal(err)
		}
		setBank("pays", nil)
		c.pending = []Pending{{Company: company, From: attendance.MinDate, To: attendance.MaxDate}}

		n := startNode(t, m, nil)
		defer n.close()
		for _, employee := range []string{"anna", "ben"} {
			item, outcome := m.commit(company, employee, punch.In, time.Now())
			n.Written([]punch.Item{item}, []punch.Outcome{outcome})
		}
		time.Sleep(2 * time.Second)
		for employee, banked := range map[string]int64{"anna": 0, "ben": 4 * 3600} { // Ben's fold only adds work, so it need not wait
			old, _ := m.day(company, employee, today-30)
			present, _ := m.day(company, employee, today)
			if old.Totals.BankedRounded != banked || present.Status != attendance.Working {
				t.Errorf("%s has banked %d s on the old date and is %s, want %d s and working", employee, old.Totals.BankedRounded, present.Status, banked)
			}
		}
	})
}
