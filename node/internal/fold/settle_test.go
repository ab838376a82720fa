package fold

import (
	"context"
	"fmt"
	"math"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold/checked"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

func (m *modelStore) Everyone(ctx context.Context, s Settlement, limit int) ([]string, error) {
	return m.Folded(ctx, s.Home, s.Company, s.After, limit)
}

// Facts proves nothing, so a settlement of the model compares every day.
func (*modelStore) Facts(context.Context, checked.Query) (checked.Facts, error) {
	return checked.Facts{}, nil
}

func (*modelStore) SaveNotes(context.Context, string, string, checked.Notes) error { return nil }

func (m *modelStore) LookWithPending(ctx context.Context, home string, work Work, _ bool) (Sheet, error) {
	rows, err := m.Pending(ctx, region.Name(home), []string{work.Company}, math.MaxInt32)
	if err != nil {
		return Sheet{}, err
	}
	var pending []checked.Doubt
	for _, p := range rows {
		if p.Employee == "" || slices.ContainsFunc(work.Spans, func(span Span) bool { return span.Employee == p.Employee }) {
			pending = append(pending, checked.Doubt{Employee: p.Employee, From: p.From, To: p.To})
		}
	}
	sheet, err := m.Look(ctx, region.Name(home), work, func(string) string { return "" })
	sheet.Queued = pending
	return sheet, err
}

func (*modelStore) FlexitimeAccounts(context.Context, string, ledger.FlexitimeQuery) ([]ledger.FlexitimeBalance, error) {
	return nil, nil
}

func (*modelStore) Periods(context.Context, region.Name, string) ([]payperiod.Period, error) {
	return nil, nil
}

func TestALongSettlementGoesOnAndAnswersTheNextRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const employees = 600 // more than one page
		company, date := ownedBy("b"), attendance.DateOf(time.Now().UTC())-60
		m := newModel(company)
		m.took = time.Second
		for i := range employees {
			m.employee(company, fmt.Sprint("e", i)).known = true
		}
		n := startNode(t, m, nil)
		defer n.close()
		s := Settlement{Home: "eu-west", Company: company, From: date, To: date, Refold: true}
		settle := func() bool { return n.Settle(t.Context(), s, 3*time.Second).Done }

		n.set(func() { n.level = region.NoBackground })
		if settle() || m.folds.Load() > 0 {
			t.Fatal("a node without background work has settled days")
		}
		n.set(func() { n.level = 0 })
		if settle() {
			t.Fatal("ten transactions of a second each are done after three seconds")
		}
		time.Sleep(time.Minute)
		if done, days := settle(), len(m.companies[company].days); !done || days != employees {
			t.Fatalf("a minute later done is %t with %d days, want one for each of %d employees", done, days, employees)
		}
		if settle() {
			t.Error("one check has answered two later requests")
		}
	})
}

// A node whose clock has jumped reports this level, and must not go on with a settlement that it began before.
func TestARunningSettlementEndsWhenFoldingStops(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const employees = 600
		company, date := ownedBy("b"), attendance.DateOf(time.Now().UTC())-60
		m := newModel(company)
		m.took = time.Second
		for i := range employees {
			m.employee(company, fmt.Sprint("e", i)).known = true
		}
		n := startNode(t, m, nil)
		defer n.close()
		s := Settlement{Home: "eu-west", Company: company, From: date, To: date, Refold: true}

		n.Settle(t.Context(), s, 3*time.Second)
		n.set(func() { n.level = region.PunchesOnly })
		time.Sleep(time.Minute)
		done := n.Settle(t.Context(), s, 3*time.Second).Done
		if days := len(m.companies[company].days); done || days == employees {
			t.Errorf("done is %t with %d days of %d employees, want a settlement that has ended early", done, days, employees)
		}
	})
}

func TestARebuildOfDecadesWritesNoOldEmptyDays(t *testing.T) {
	m, today := newModel("acme"), attendance.DateOf(time.Now().UTC())
	m.employee("acme", "anna").known = true
	p, err := Rebuild{Home: "eu-west", Company: "acme", From: today - 7300, To: today + 1, Chunk: 9, Clock: time.Now}.Run(t.Context(), m)
	if err != nil || p.Days != emptyBack+1 {
		t.Errorf("wrote %d days, want %d: %v", p.Days, emptyBack+1, err)
	}
}

func TestASettlementChecksTheWeekOfThePresentRules(t *testing.T) {
	monday := attendance.DateOf(time.Date(2026, 10, 19, 0, 0, 0, 0, time.UTC))
	for name, change := range map[string]func(*modelCompany){
		"nothing":         func(*modelCompany) {},
		"Tuesday weeks":   func(c *modelCompany) { c.rules.Settings[0].WeekStart = attendance.Weekday(time.Tuesday) },
		"recent settings": func(c *modelCompany) { c.rules.Settings[0].EffectiveFrom = monday - 6 },
		"a closed period": func(c *modelCompany) { c.periods = []payperiod.Period{{From: monday, To: monday, Closed: true}} },
	} {
		m := newModel("acme")
		c := m.companies["acme"]
		cached, err := attendance.NewRules(c.rules)
		if err != nil {
			t.Fatal(err)
		}
		c.rules.Settings = []attendance.Settings{attendance.DefaultSettings("UTC")}
		change(c)
		m.commit("acme", "anna", punch.In, (monday - 6).Time().Add(9*time.Hour))
		s := settling{Company: "acme", From: monday, To: monday, store: m, clock: (monday + 30).Time, rules: cached}
		if spans, err := s.outdated(t.Context(), []string{"anna"}); err != nil || (len(spans) > 0) == (name == "nothing") {
			t.Errorf("after %s, Monday's settlement finds %v (%v) for last Tuesday's punch", name, spans, err)
		}
	}
}

func TestAParkedSettlementVouchesForNoLaterPunch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		company, date := ownedBy("b"), dateNow()-60
		m := newModel(company)
		m.took = time.Second
		m.employee(company, "anna").known = true
		n := startNode(t, m, nil)
		defer n.close()
		s := Settlement{Home: "eu-west", Company: company, From: date, To: date}
		if n.Settle(t.Context(), s, time.Millisecond).Done {
			t.Fatal("a transaction of a second is done after a millisecond")
		}
		time.Sleep(time.Minute)
		m.commit(company, "anna", punch.In, date.Time().Add(9*time.Hour))
		done := n.Settle(t.Context(), s, time.Minute).Done
		if day, _ := m.day(company, "anna", date); !done || day.Inputs.Punches != 1 {
			t.Errorf("done is %t, and the day has %d punches", done, day.Inputs.Punches)
		}
	})
}

// Settled hours can only follow overtime to dates that are folded together with their own.
func TestAPersonsChangedDatesAreFoldedTogether(t *testing.T) {
	today := dateNow()
	var employees []string
	var spans []Span
	for i := range 40 {
		employees = append(employees, fmt.Sprint("e", 10+i))
		spans = append(spans, Span{Employee: employees[i], From: today - 300, To: today})
	}
	var swept []Work
	for part := range transactions(touchesOf("acme", spans), smallChunk, today.Time()) {
		swept = append(swept, workOf(part, today)...)
	}
	rebuilt := slices.Collect(Rebuild{Company: "acme", From: today - 300, To: today, Chunk: 32}.transactions(employees))
	for name, all := range map[string][]Work{"the sweep": swept, "a rebuild": rebuilt} {
		var whole int
		for _, work := range all {
			for _, s := range work.Spans {
				if s.From <= today-300 && today <= s.To {
					whole++
				}
			}
		}
		if whole != len(employees) || len(all) < 10 {
			t.Errorf("%s folds %d of %d people in one piece, with %d transactions", name, whole, len(employees), len(all))
		}
	}

	s := settling{From: today - 40, To: today - 30, clock: today.Time}
	sheet := &Sheet{RuleSet: &attendance.RuleSet{Settings: []attendance.Settings{{Pay: &attendance.PayRules{OvertimeBank: &attendance.OvertimeBank{Months: 1}}}}}}
	sheet.Queued = []checked.Doubt{{From: today - 300, To: today}}
	if got := s.pendingSpans(sheet, employees[:1]); !slices.Equal(got, spans[:1]) {
		t.Errorf("in a company with a bank, a settlement takes %v of the queued refold %v", got, spans[0])
	}
}

func TestARetryTakesTheResultOfASettlementThatResumes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		company, date := ownedBy("b"), attendance.DateOf(time.Now().UTC())-60
		m := newModel(company)
		m.took = time.Second
		m.employee(company, "anna").known = true
		n := startNode(t, m, nil)
		defer n.close()
		s := Settlement{Home: "eu-west", Company: company, From: date, To: date, Only: []string{"anna"}, Resumes: true}
		if n.Settle(t.Context(), s, time.Millisecond).Done {
			t.Fatal("a transaction of a second is done after a millisecond")
		}
		time.Sleep(time.Minute)
		n.set(func() { n.level = region.NoBackground }) // no new run can start
		if !n.Settle(t.Context(), s, time.Millisecond).Done || n.Settle(t.Context(), s, time.Millisecond).Done {
			t.Error("the parked result must answer one retry, and only one")
		}
	})
}
