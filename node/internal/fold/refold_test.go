package fold

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/punch"
)

// upgraded is a company whose days an older fold version has stored. That version counted one hour on every fifth date, and
// agrees with this one on the others.
type upgraded struct {
	*modelCompany
	t       *testing.T
	m       *modelStore
	name    string
	first   attendance.Date
	closed  payperiod.Period
	rebuilt map[DayKey]Stored
	window  time.Duration // from a node's start until the deployment's version rises
}

func miscounted(d attendance.Date) bool { return d%5 == 0 }

func newUpgraded(t *testing.T, people int, dates attendance.Date, prepare ...func(m *modelStore, company string)) *upgraded {
	time.Sleep(400*24*time.Hour + 9*time.Hour)
	name := ownedBy("a")
	m := newModel(name)
	u := &upgraded{modelCompany: m.companies[name], t: t, m: m, name: name, first: dateNow() - dates, window: 3 * time.Hour}
	for _, do := range prepare {
		do(m, name)
	}
	for i := range people {
		for d := u.first; d < dateNow(); d++ {
			m.commit(name, fmt.Sprint(i), punch.In, d.Time().Add(8*time.Hour))
			m.commit(name, fmt.Sprint(i), punch.Out, d.Time().Add(12*time.Hour))
		}
	}
	if _, err := (Rebuild{Home: "eu-west", Company: name, From: u.first, To: dateNow(), Chunk: 10, Clock: time.Now}).Run(t.Context(), m); err != nil {
		t.Fatal(err)
	}
	u.rebuilt = maps.Clone(u.days)
	for key := range u.days {
		u.foldAsOlder(key)
	}
	u.closed = payperiod.Period{Name: "paid", From: u.first + 10, To: u.first + 39, Closed: true}
	u.periods = []payperiod.Period{u.closed}
	return u
}

func (u *upgraded) foldAsOlder(key DayKey) {
	stored := u.days[key]
	day, _ := decodeDay(stored.Document)
	day.Inputs.FoldVersion = attendance.FoldVersion - 1
	if miscounted(key.Date) {
		day.Totals.Worked = 3600
	}
	stored.Document, stored.Inputs = encode(&day), day.Inputs
	u.days[key] = stored
}

// behind returns how many open days differ from the rebuild, and how many closed days have an adjustment.
func (u *upgraded) behind() (open, adjusted int) {
	u.m.mu.Lock()
	defer u.m.mu.Unlock()
	for key, want := range u.rebuilt {
		if !sheetOf(u.modelCompany).closed(key.Date) && !sameDay(u.days[key].Document, want.Document) {
			open++
		}
	}
	return open, len(u.adjusted)
}

func (u *upgraded) want(when string, open, adjusted int) {
	u.t.Helper()
	if gotOpen, gotAdjusted := u.behind(); gotOpen != open || gotAdjusted != adjusted {
		u.t.Fatalf("%s, %d open days are wrong and %d closed days are adjusted, want %d and %d", when, gotOpen, gotAdjusted, open, adjusted)
	}
}

func (u *upgraded) start(change func(*Config)) *node {
	n := startNode(u.t, u.m, change)
	n.raiseIn(u.window)
	n.Start()
	return n
}

func TestOpenDaysAreRefoldedAtOnceAndClosedOnesAfterTheRaise(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		u := newUpgraded(t, 2, 100)
		before := len(u.changes)
		n := u.start(func(c *Config) { c.OldEvery = time.Hour }) // the audit must not adjust them either
		n.raiseIn(24 * time.Hour)
		time.Sleep(time.Minute)
		u.want("a minute after the start", 0, 0)
		if left := n.refoldLeft(); left.Companies != 1 || left.Open != 0 || left.Waiting != 30 {
			t.Errorf("the metrics have %+v, want the 30 closed dates of one company", left)
		}
		steps := u.changes[before:]
		if first, last := steps[0].WorkDate, steps[len(steps)-1].WorkDate; first < dateNow()-10 || last > u.first+10 {
			t.Errorf("the refold went from %s to %s, want from new dates to old ones", first, last)
		}

		time.Sleep(5 * time.Hour)
		u.want("before the raise", 0, 0)
		n.close()

		n = u.start(nil)
		defer n.close()
		time.Sleep(3*time.Hour - time.Minute)
		u.want("within the time for a rollback", 0, 0)
		time.Sleep(3 * time.Minute)
		u.want("after the time for a rollback", 0, 2*30/5)
		if left := n.refoldLeft(); left.Companies+left.Waiting != 0 || !u.swept.Refold.Finished() {
			t.Errorf("the metrics have %+v and the position is %+v, want nothing left", left, u.swept.Refold)
		}
	})
}

func TestTheRefoldWritesNoUnchangedDayAndNobodyFoldsItAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		u := newUpgraded(t, 2, 100)
		u.window = 0
		n := u.start(func(c *Config) { c.OldEvery = time.Hour })
		defer n.close()
		time.Sleep(2 * time.Hour)
		u.want("after the refold", 0, 2*30/5)
		for key, stored := range u.days {
			// The first pass of an owner folds the last week, with the dates that it can affect.
			ordinary := key.Date >= dateNow()-startBack-1-affectedBack
			if written := stored.Inputs.FoldVersion == attendance.FoldVersion; !ordinary && written != miscounted(key.Date) {
				t.Errorf("%v was written: %t", key, written)
			}
		}

		folds := u.m.folds.Load()
		days := Settlement{Home: "eu-west", Company: u.name, From: u.first, To: dateNow() - 1}
		if err := days.Run(t.Context(), u.m); err != nil || u.m.folds.Load() != folds {
			t.Errorf("a settlement has made %d transactions, want none: %v", u.m.folds.Load()-folds, err)
		}

		// A node of the older release folds a day after the position has passed it.
		u.m.mu.Lock()
		key := DayKey{"0", (dateNow() - 30) / 5 * 5}
		u.foldAsOlder(key)
		u.changes = append(u.changes, Change{Seq: int64(len(u.changes) + 1)})
		u.seqs[key] = int64(len(u.changes))
		u.m.mu.Unlock()
		u.want("after the older node's fold", 1, 2*30/5)
		if err := days.Run(t.Context(), u.m); err != nil {
			t.Fatal(err)
		}
		u.want("after a settlement", 0, 2*30/5)
	})
}

func TestARefoldSurvivesThreeRestartsAndFailures(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		u := newUpgraded(t, refoldPage+1, 150)
		u.m.took = 2 * time.Second
		u.window = 0
		left := []int{len(u.days)}
		for range 3 {
			n := u.start(nil)
			deadline := time.Now().Add(5 * time.Minute)
			for open, _ := u.behind(); time.Now().Before(deadline) && (open > left[len(left)-1]-refoldPage*5 || !u.saved()); open, _ = u.behind() {
				time.Sleep(time.Second)
			}
			n.close()
			open, _ := u.behind()
			left = append(left, open)
			if position := u.swept.Refold; position.Finished() {
				t.Fatalf("the refold has ended before the restart, with %v days left after each run", left)
			}
		}
		if next, found := u.swept.Refold.Next(); !found || next.To > dateNow()-28 {
			t.Errorf("after three runs the position is still at %s", next.To)
		}

		u.m.failWith(errors.New("connection refused"))
		defer u.start(nil).close()
		time.Sleep(time.Minute)
		u.m.failWith(nil)
		time.Sleep(10 * time.Minute)
		u.want("at the end", 0, (refoldPage+1)*30/5)
	})
}

// saved reports whether a position is stored.
func (u *upgraded) saved() bool {
	u.m.mu.Lock()
	defer u.m.mu.Unlock()
	return u.swept.Refold.Current()
}

func TestTheRefoldGivesWayToPunches(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		u := newUpgraded(t, refoldPage, 150)
		u.m.took = 200 * time.Millisecond
		n := startNode(t, u.m, nil)
		n.busy = 1
		n.Start()
		defer n.close()
		time.Sleep(20 * time.Second)
		if open, _ := u.behind(); open == 0 || u.m.folds.Load() > 40 {
			t.Errorf("beside a busy database, %d transactions of 0.2 s in 20 s have left %d days", u.m.folds.Load(), open)
		}
	})
}

// The company is so large that the first pass over its current dates takes several steps, between which the refold could run.
func TestTheRefoldWaitsForTheCurrentDates(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		u := newUpgraded(t, 5*comparePage, 14)
		u.periods = nil
		u.m.took = 50 * time.Millisecond
		wrongOn := func(d attendance.Date, people ...string) (wrong int) {
			u.m.mu.Lock()
			defer u.m.mu.Unlock()
			for _, person := range people {
				if key := (DayKey{person, d}); !sameDay(u.days[key].Document, u.rebuilt[key].Document) {
					wrong++
				}
			}
			return wrong
		}
		miscountedFrom := func(d attendance.Date) attendance.Date { return d + (5-d%5)%5 }
		old, recent := miscountedFrom(u.first), miscountedFrom(dateNow()-5)
		n := u.start(nil)
		defer n.close()
		// "0" is the first person of every pass, and "999" the last.
		for wrongOn(old, "0") > 0 {
			time.Sleep(10 * time.Millisecond)
		}
		if wrongOn(recent, "0", "999") > 0 {
			t.Errorf("a day of %s was refolded before everyone's day of %s", old, recent)
		}
	})
}

func TestOnlyAChangeAdjustsAClosedDayThatWaits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		u := newUpgraded(t, 2, 60)
		n := u.start(nil)
		defer n.close()
		u.m.mu.Lock()
		u.pending = []Pending{{Company: u.name, From: attendance.MinDate, To: attendance.MaxDate}} // as an edit of the roster queues it
		u.m.mu.Unlock()
		days := Settlement{Home: "eu-west", Company: u.name, From: u.first, To: dateNow(), Refold: true}
		if err := days.Run(t.Context(), u.m); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute)
		u.want("after a closing's settlement and a queued change", 0, 0)

		late := u.closed.From + 5
		for at, kind := range map[time.Duration]punch.Kind{14 * time.Hour: punch.In, 15 * time.Hour: punch.Out} {
			item, outcome := u.m.commit(u.name, "0", kind, late.Time().Add(at))
			n.Written([]punch.Item{item}, []punch.Outcome{outcome})
		}
		time.Sleep(time.Minute)
		u.m.mu.Lock()
		defer u.m.mu.Unlock()
		if len(u.adjusted[DayKey{"0", late}]) != 1 || len(u.adjusted[DayKey{"1", late}]) != 0 {
			t.Errorf("the late punches have caused the adjustments %v", slices.Collect(maps.Keys(u.adjusted)))
		}
	})
}

// A person with a work pattern has a target on dates without a row, such as tomorrow, which must not count as a change.
func TestAPeriodThatHasJustEndedWaitsToo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		u := newUpgraded(t, 1, 60, func(m *modelStore, company string) {
			schedule, err := attendance.ParseSchedule([]byte(`{"schedule":"daily","effective_from":"2000-01-01","cycle_start":"2000-01-01",
				"cycle":[{"start":"09:00","end":"13:00"}]}`))
			if err != nil {
				t.Fatal(err)
			}
			m.companies[company].rules.Schedules = []attendance.Schedule{schedule}
			m.employee(company, "0").known = true
			m.employee(company, "0").assignments = []attendance.Assignment{{From: schedule.EffectiveFrom, Schedule: "daily"}}
		})
		u.periods = []payperiod.Period{{Name: "paid", From: u.first, To: dateNow() - 2, Closed: true}}
		u.pending = []Pending{{Company: u.name, From: attendance.MinDate, To: attendance.MaxDate}}
		defer u.start(nil).close()
		time.Sleep(10 * time.Minute)
		u.want("within the time for a rollback", 0, 0)
	})
}

// The fold of a closed day keeps its sequence number, so the position cannot tell that an older release has made it.
func TestAPeriodThatTheOlderReleaseClosesLaterIsFoldedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		u := newUpgraded(t, 1, 100)
		u.periods = nil
		defer u.start(func(c *Config) { c.OldEvery = time.Hour }).close()
		time.Sleep(time.Minute)

		// That release closes the period, and finds that a late punch changes nothing.
		key := DayKey{"0", (dateNow()-50)/5*5 + 1}
		for at, kind := range map[time.Duration]punch.Kind{14 * time.Hour: punch.In, 15 * time.Hour: punch.Out} {
			u.m.commit(u.name, key.Employee, kind, key.Date.Time().Add(at))
		}
		u.m.mu.Lock()
		u.periods = []payperiod.Period{{Name: "paid", From: key.Date, To: key.Date, Closed: true}}
		sheet := u.m.sheet(Work{Company: u.name, Spans: []Span{{key.Employee, key.Date, key.Date}}}, func(string) string { return "" })
		rules, _ := attendance.NewRules(*sheet.RuleSet)
		stored := u.days[key]
		stored.Inputs = attendance.InputsOf(sheet.Rows[0].Timeline, rules)[key.Date]
		stored.Inputs.FoldVersion--
		u.days[key] = stored
		u.m.mu.Unlock()

		time.Sleep(2 * time.Hour)
		u.want("within the time for a rollback", 0, 0)
		time.Sleep(4 * time.Hour)
		u.want("after it", 0, 1)
	})
}

// Its rows keep the older version for ever, and any later upgrade runs two releases side by side again.
func TestAClosedDayThatTheRefoldHasPassedNeverWaitsAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		u := newUpgraded(t, 1, 100)
		u.window = time.Minute
		n := u.start(nil)
		defer n.close()
		time.Sleep(10 * time.Minute)
		u.want("after the refold", 0, 6)
		n.raiseIn(24 * time.Hour)
		time.Sleep(time.Minute)

		// The day is outdated by another date of its week, whose new digest an earlier transaction has stored.
		u.m.mu.Lock()
		key := DayKey{"0", u.closed.To/5*5 - 4}
		stored := u.days[key]
		day, _ := decodeDay(stored.Document)
		day.Totals.Worked = 1
		stored.Document = encode(&day)
		u.days[key] = stored
		u.pending = []Pending{{Company: u.name, Employee: key.Employee, From: key.Date, To: key.Date}}
		u.m.mu.Unlock()
		time.Sleep(time.Minute)
		u.want("after the queued change", 0, 7)
	})
}
