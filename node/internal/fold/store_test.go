package fold

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"maps"
	"math"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"
	tracenoop "go.opentelemetry.io/otel/trace/noop"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold/checked"
	"github.com/punchclock/punchclock/node/internal/fold/refold"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// modelStore is the simplest Store that is right: one lock, and maps. The same tests run on the databases in node/internal/store.
type modelStore struct {
	mu             sync.Mutex
	now            func() time.Time
	took           time.Duration // of each transaction
	companies      map[string]*modelCompany
	fail           func(companies []string) error
	folds          atomic.Int64
	looks          atomic.Int64
	keepsHandovers bool
}

type modelCompany struct {
	moving    bool
	states    state.Set
	version   string
	rules     attendance.RuleSet
	employees map[string]*modelEmployee
	shared    []attendance.Correction
	periods   []payperiod.Period
	days      map[DayKey]Stored
	adjusted  map[DayKey][]string
	changes   []Change
	pending   []Pending
	reported  []Pending // as they were at the latest WithPending
	foldedAt  map[DayKey]time.Time
	seqs      map[DayKey]int64
	holdings  []Holding
	sources   []attendance.Source
	swept     Sweep
}

type modelEmployee struct {
	known       bool
	punches     []attendance.Punch
	recorded    time.Time
	corrections []attendance.Correction
	assignments []attendance.Assignment
}

func newModel(companies ...string) *modelStore {
	m := &modelStore{now: time.Now, companies: make(map[string]*modelCompany)}
	for _, c := range companies {
		m.companies[c] = &modelCompany{
			version: "1", rules: attendance.RuleSet{Settings: []attendance.Settings{attendance.DefaultSettings("Europe/Berlin")}},
			employees: make(map[string]*modelEmployee), days: make(map[DayKey]Stored), adjusted: make(map[DayKey][]string),
			foldedAt: make(map[DayKey]time.Time), seqs: make(map[DayKey]int64),
		}
	}
	return m
}

func (m *modelStore) employee(company, name string) *modelEmployee {
	c := m.companies[company]
	if c.employees[name] == nil {
		c.employees[name] = new(modelEmployee)
	}
	return c.employees[name]
}

// commit stores a punch and returns it as the batcher reports it.
func (m *modelStore) commit(company, employee string, kind punch.Kind, at time.Time) (punch.Item, punch.Outcome) {
	m.mu.Lock()
	defer m.mu.Unlock()
	e := m.employee(company, employee)
	p := punch.Punch{
		Company: company, Employee: employee, ID: punch.NewID(), Kind: kind, At: at,
		HomeRegion: "eu-west",
	}
	r := p.Receipt(time.Now())
	e.punches, e.recorded = append(e.punches, attendance.PunchOf(&r, "gate")), r.RecordedAt
	return punch.Item{Ctx: context.Background(), Punch: p}, punch.Outcome{Receipt: r}
}

func (m *modelStore) sheet(w Work, known RulesVersions) Sheet {
	c := m.companies[w.Company]
	s := Sheet{Company: w.Company, RulesVersion: c.version, Periods: c.periods, Days: maps.Clone(c.days), Adjusted: make(map[DayKey]string)}
	if known(w.Company) != c.version {
		set := c.rules
		s.RuleSet = &set
	}
	for key, list := range c.adjusted {
		s.Adjusted[key] = list[len(list)-1]
	}
	for _, p := range c.pending {
		s.Queued = append(s.Queued, checked.Doubt{Employee: p.Employee, From: p.From, To: p.To})
	}
	for _, span := range w.Spans {
		e := cmp.Or(c.employees[span.Employee], new(modelEmployee))
		s.Rows = append(s.Rows, Row{
			Fill: w.Fill, NewestPunch: e.recorded,
			Company: w.Company, Employee: span.Employee, Rostered: e.known, From: span.From, To: span.To, Punches: c.punchesOf(span.Employee),
			Corrections: slices.Concat(e.corrections, c.shared), Assignments: e.assignments, Sources: c.sources,
		})
	}
	return s
}

// punchesOf returns the punches that count for an employee.
func (c *modelCompany) punchesOf(employee string) (list []attendance.Punch) {
	for id, e := range c.employees {
		holdings := slices.DeleteFunc(slices.Clone(c.holdings), func(h Holding) bool { return h.ID != id })
		for _, p := range e.punches {
			owner := id
			if h, found := HolderAt(holdings, p.At); found {
				owner = h.Employee
			}
			if owner == employee {
				list = append(list, p)
			}
		}
	}
	return list
}

func (m *modelStore) Holders(_ context.Context, _ region.Name, badges []Badge) (list []Holding, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, b := range badges {
		for _, h := range m.companies[b.Company].holdings {
			if h.Badge == b {
				list = append(list, h)
			}
		}
	}
	return list, nil
}

func (m *modelStore) Fold(
	ctx context.Context, _ region.Name, work []Work, known RulesVersions, do func([]Sheet) []Outcome,
) (skipped []string, err error) {
	if m.took > 0 && !routine.Sleep(ctx, m.took) { // before the lock: a bubble's clock stands while a goroutine waits for a mutex
		return nil, ctx.Err()
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.folds.Add(1)
	var sheets []Sheet
	var names []string
	for _, w := range work {
		names = append(names, w.Company)
		if c := m.companies[w.Company]; c == nil || c.moving {
			skipped = append(skipped, w.Company)
			continue
		}
		sheets = append(sheets, m.sheet(w, known))
	}
	if m.fail != nil {
		if err := m.fail(names); err != nil {
			return nil, err
		}
	}
	for _, o := range do(sheets) {
		m.save(o)
	}
	return skipped, nil
}

func (m *modelStore) save(o Outcome) {
	c := m.companies[o.Company]
	for _, d := range o.Days {
		key := DayKey{d.Employee, d.Date}
		c.days[key] = Stored{Document: d.Document, Revision: d.Revision, Inputs: d.Inputs, FoldAgain: d.FoldAgain}
		c.foldedAt[key] = m.now()
		c.seqs[key] = int64(len(c.changes) + 1)
		c.changes = append(c.changes, Change{Seq: int64(len(c.changes) + 1), Kind: ChangeDay, Employee: d.Employee, WorkDate: d.Date, Document: d.Document})
	}
	for i := range o.Adjustments {
		a := &o.Adjustments[i]
		key := DayKey{a.Employee, a.WorkDate}
		c.adjusted[key] = append(c.adjusted[key], a.Document())
		c.changes = append(c.changes, Change{Seq: int64(len(c.changes) + 1), Kind: ChangeAdjustment, Employee: a.Employee, WorkDate: a.WorkDate})
	}
	for key, t := range o.Touched {
		stored := c.days[key]
		stored.FoldAgain, stored.Inputs = t.FoldAgain, t.Inputs
		c.days[key] = stored
	}
}

func (m *modelStore) Look(_ context.Context, _ region.Name, work Work, known RulesVersions) (Sheet, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.looks.Add(1)
	c := m.companies[work.Company]
	if c == nil {
		return Sheet{}, errors.New("no such company")
	}
	sheet := m.sheet(work, known)
	for key, stored := range sheet.Days {
		stored.Inputs.FoldVersion = c.swept.Refold.VersionOf(refold.Row{Date: key.Date, Closed: sheet.closed(key.Date), Seq: c.seqs[key], Fold: stored.Inputs.FoldVersion})
		sheet.Days[key] = stored
	}
	return sheet, nil
}

func page(all []string, after string, limit int) []string {
	slices.Sort(all)
	at, found := slices.BinarySearch(all, after)
	if found {
		at++
	}
	return all[at:min(len(all), at+limit)]
}

func (m *modelStore) Companies(_ context.Context, _ region.Name, after string, limit int) ([]string, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var all []string
	for name, c := range m.companies {
		if !c.moving {
			all = append(all, name)
		}
	}
	return page(all, after, limit), nil
}

func (m *modelStore) CompanyStates(ctx context.Context, home region.Name) ([]string, map[string]state.Set, error) {
	all, err := m.Companies(ctx, home, "", math.MaxInt)
	m.mu.Lock()
	defer m.mu.Unlock()
	states := make(map[string]state.Set)
	for name, c := range m.companies {
		if c.states != nil {
			states[name] = c.states
		}
	}
	return all, states, err
}

func (m *modelStore) employees(company string, want func(*modelEmployee) bool) (all []string) {
	for name, e := range m.companies[company].employees {
		if want(e) {
			all = append(all, name)
		}
	}
	return all
}

func (m *modelStore) Employees(_ context.Context, _ region.Name, company, after string, limit int) ([]string, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return page(m.employees(company, func(e *modelEmployee) bool { return e.known }), after, limit), nil
}

func (m *modelStore) Folded(_ context.Context, _ region.Name, company, after string, limit int) ([]string, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return page(m.employees(company, func(*modelEmployee) bool { return true }), after, limit), nil
}

func (m *modelStore) Punched(_ context.Context, _ region.Name, company string, day attendance.Date, after string, limit int) ([]string, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return page(m.employees(company, func(e *modelEmployee) bool {
		return slices.ContainsFunc(e.punches, func(p attendance.Punch) bool { return attendance.DateOf(p.At.UTC()) == day })
	}), after, limit), nil
}

func (m *modelStore) OnDate(ctx context.Context, home region.Name, company string, date attendance.Date, after string, limit int) ([]string, error) {
	punched, err := m.Punched(ctx, home, company, date, "", 1000)
	m.mu.Lock()
	defer m.mu.Unlock()
	for key := range m.companies[company].days {
		if key.Date == date {
			punched = append(punched, key.Employee)
		}
	}
	slices.Sort(punched)
	return page(slices.Compact(punched), after, limit), err
}

func (m *modelStore) FirstDay(_ context.Context, _ region.Name, company string) (day attendance.Date, found bool, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, e := range m.companies[company].employees {
		for _, p := range e.punches {
			if d := attendance.DateOf(p.At.UTC()); !found || d < day {
				day, found = d, true
			}
		}
	}
	for key := range m.companies[company].days {
		if !found || key.Date < day {
			day, found = key.Date, true
		}
	}
	return day, found, nil
}

func (m *modelStore) Dates(
	_ context.Context, _ region.Name, company, employee string, from, to attendance.Date,
) (list []attendance.Date, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for key := range m.companies[company].days {
		if key.Employee == employee && key.Date >= from && key.Date <= to {
			list = append(list, key.Date)
		}
	}
	slices.Sort(list)
	return list, nil
}

func (m *modelStore) Missed(_ context.Context, _ region.Name, companies []string, punches Recorded, _ int) (list []Due, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, name := range companies {
		c := m.companies[name]
		for id, e := range c.employees {
			for _, p := range e.punches {
				day := attendance.DateOf(p.At.UTC())
				folded := false
				for d := day - 2; d <= day+2; d++ {
					folded = folded || !c.foldedAt[DayKey{id, d}].Before(e.recorded)
				}
				if !folded && day >= punches.From && day <= punches.To && e.recorded.After(punches.After) && !e.recorded.After(punches.Until) {
					list = append(list, Due{name, DayKey{id, day}})
				}
			}
		}
	}
	return list, nil
}

func (m *modelStore) Pending(_ context.Context, _ region.Name, companies []string, limit int) (list []Pending, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, c := range companies {
		slices.SortFunc(m.companies[c].pending, func(a, b Pending) int { return strings.Compare(a.Employee, b.Employee) })
		list = append(list, m.companies[c].pending...)
	}
	return list[:min(len(list), limit)], nil
}

// day returns a stored day.
func (m *modelStore) day(company, employee string, date attendance.Date) (day attendance.Day, found bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	stored, found := m.companies[company].days[DayKey{employee, date}]
	if found {
		day, _ = decodeDay(stored.Document)
	}
	return day, found
}

// node is a Folder in a cluster of two nodes of one region.
type node struct {
	*Folder
	members []region.Member
	level   uint8
	ahead   time.Duration // of the clock
	busy    float64
	raised  time.Time // when the deployment's version rises
	mu      sync.Mutex
}

func (n *node) set(change func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	change()
}

func (n *node) raiseIn(d time.Duration) { n.set(func() { n.raised = time.Now().Add(d) }) }

func versionRaisedAt(raised time.Time) upgrade.Version {
	if time.Now().Before(raised) {
		return upgrade.Previous
	}
	return upgrade.Newest
}

func startNode(t *testing.T, m SettleStore, change func(*Config)) *node {
	t.Helper()
	n := &node{members: []region.Member{
		{Node: "a", Region: "eu-west", State: region.Ready}, {Node: "b", Region: "eu-west", State: region.Ready},
	}}
	n.raiseIn(7 * 24 * time.Hour)
	view := region.NewView("a", n.members)
	cfg := DefaultConfig("a", "eu-west")
	if change != nil {
		change(&cfg)
	}
	f, err := New(cfg, Deps{
		Store: m, Present: m, Homes: func() []region.Name { return []region.Name{"eu-west"} },
		View: func() *region.View {
			n.mu.Lock()
			defer n.mu.Unlock()
			if len(view.Members()) != len(n.members) {
				view = region.NewView("a", n.members)
			}
			return view
		},
		Level:    func() uint8 { n.mu.Lock(); defer n.mu.Unlock(); return n.level },
		Deployed: func() upgrade.Version { n.mu.Lock(); defer n.mu.Unlock(); return versionRaisedAt(n.raised) },
		Busy:     func(region.Name) float64 { n.mu.Lock(); defer n.mu.Unlock(); return n.busy },
		Log:      slog.New(slog.DiscardHandler), Meter: metricnoop.NewMeterProvider(), Tracer: tracenoop.NewTracerProvider(),
		Clock: func() time.Time { n.mu.Lock(); defer n.mu.Unlock(); return time.Now().Add(n.ahead) },
	})
	if err != nil {
		t.Fatal(err)
	}
	n.Folder = f
	return n
}

func (n *node) close() { _ = n.Close(context.Background()) }

// ownedBy returns a company that the node sweeps while both are ready.
func ownedBy(name string) string {
	view := region.NewView("a", []region.Member{
		{Node: "a", Region: "eu-west", State: region.Ready}, {Node: "b", Region: "eu-west", State: region.Ready},
	})
	for i := range 100 {
		if c := string(rune('a'+i%26)) + string(rune('a'+i/26)) + "-company"; Owner(view, "eu-west", c) == name {
			return c
		}
	}
	panic("no company of node " + name)
}
