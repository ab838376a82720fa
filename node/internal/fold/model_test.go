package fold

import (
	"context"
	"fmt"
	"log/slog"
	"testing"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"
	tracenoop "go.opentelemetry.io/otel/trace/noop"
	"pgregory.net/rapid"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// world is one company and the folder of one node, driven step by step on a clock of its own.
type world struct {
	t      *rapid.T
	m      *modelStore
	now    time.Time
	f      *Folder
	worker *worker
	s      *sweeper
	ids    int
	known  []attendance.ID // of punches
}

const worldStart = "2026-10-19T00:00:00Z" // a Monday; the clocks change in this week

func newWorld(t *rapid.T) *world {
	start, _ := time.Parse(time.RFC3339, worldStart)
	w := &world{t: t, m: newModel("acme"), now: start.AddDate(0, 0, 7)}
	w.m.companies["acme"].rules.Schedules = []attendance.Schedule{mustSchedule(t)}
	w.m.now = func() time.Time { return w.now }
	w.start()
	return w
}

func mustSchedule(t *rapid.T) attendance.Schedule {
	s, err := attendance.ParseSchedule([]byte(`{"schedule":"office","effective_from":"2026-01-05","cycle_start":"2026-01-05",
		"cycle":[{"start":"08:00","end":"17:00"}],"grace":{"late_minutes":5},"breaks":[{"after_minutes":360,"minutes":30,"deduct":true}],
		"overtime":{"daily_after_minutes":480,"weekly_after_minutes":2400}}`))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// start is the start of a node: its queue is empty, and it knows of nothing.
func (w *world) start() {
	view := region.NewView("a", []region.Member{{Node: "a", Region: "eu-west", State: region.Ready}})
	cfg := DefaultConfig("a", "eu-west")
	cfg.OldEvery = time.Minute // a test has no day for it
	raised := time.Now().Add(time.Hour)
	f, err := New(cfg, Deps{
		Deployed: func() upgrade.Version { return versionRaisedAt(raised) },
		Store:    w.m, Present: w.m, View: func() *region.View { return view }, Homes: func() []region.Name { return nil },
		Level: func() uint8 { return 0 }, Busy: func(region.Name) float64 { return 0 },
		Log: slog.New(slog.DiscardHandler), Meter: metricnoop.NewMeterProvider(), Tracer: tracenoop.NewTracerProvider(),
		Clock: func() time.Time { return w.now },
	})
	if err != nil {
		w.t.Fatal(err)
	}
	w.f, w.worker = f, &worker{f: f, started: true, home: "eu-west", queue: newQueue(3, func() {})} // a queue that is soon full
	f.workers["eu-west"] = w.worker
	w.s = newSweeper(w.worker)
}

func (w *world) id() attendance.ID {
	w.ids++
	return attendance.ID{0: byte(w.ids >> 8), 1: byte(w.ids), 6: 0x70, 8: 0x80}
}

func (w *world) instant(label string) time.Time {
	start, _ := time.Parse(time.RFC3339, worldStart)
	day := rapid.IntRange(0, 6).Draw(w.t, label+" day")
	hour := rapid.SampledFrom([]int{0, 2, 6, 7, 8, 12, 16, 20, 23}).Draw(w.t, label+" hour")
	return start.AddDate(0, 0, day).Add(time.Duration(hour)*time.Hour + time.Duration(rapid.IntRange(0, 59).Draw(w.t, label+" minute"))*time.Minute)
}

func (w *world) employee() string {
	return rapid.SampledFrom([]string{"anna", "ben", "eve"}).Draw(w.t, "employee")
}

// act does one thing that can happen to a company.
func (w *world) act() {
	c := w.m.companies["acme"]
	acts := []string{
		"punch", "punch", "punch", "correct", "roster", "crash", "fold", "sweep", "time", "close", "upgrade", "contact",
	}
	switch rapid.SampledFrom(acts).Draw(w.t, "act") {
	case "contact":
		if rapid.Bool().Draw(w.t, "after all folds") {
			w.settle()
			w.now = w.now.Truncate(time.Hour).Add(time.Hour) // a history must not end in the first minutes of a date
		}
		c.sources = []attendance.Source{{Name: "gate", CompleteUntil: w.now}}
	case "punch":
		w.punch()
	case "correct":
		w.correct()
	case "roster":
		name := w.employee()
		e := w.m.employee("acme", name)
		e.known = true
		from := attendance.DateOf(w.instant("from"))
		reach := from
		for _, replaced := range e.assignments {
			reach = min(reach, replaced.From) // the dates before the new one lose their shifts
		}
		e.assignments = []attendance.Assignment{{From: from, Schedule: "office"}}
		w.pend(name, reach, attendance.MaxDate)
	case "crash":
		w.start()
	case "fold":
		w.drain()
	case "sweep":
		for range rapid.IntRange(1, 8).Draw(w.t, "steps") {
			w.step()
		}
	case "time":
		w.now = w.now.Add(time.Duration(rapid.IntRange(1, 30).Draw(w.t, "hours")) * time.Hour)
	case "upgrade":
		w.upgrade()
	case "close":
		if len(c.periods) == 0 && rapid.IntRange(0, 3).Draw(w.t, "closes") == 0 {
			first := attendance.DateOf(w.instant("period"))
			c.periods = []payperiod.Period{{Name: "p", From: first, To: first + 1, Closed: true}}
		}
	}
}

// upgrade makes the days those of an older release, which counted another time.
func (w *world) upgrade() {
	c := w.m.companies["acme"]
	for key, stored := range c.days {
		if len(c.adjusted[key]) > 0 {
			continue // payroll knows its difference to the day as it is
		}
		day, _ := decodeDay(stored.Document)
		day.Totals.Worked, day.Inputs.FoldVersion = day.Totals.Worked/2, attendance.FoldVersion-1
		stored.Document, stored.Inputs = encode(&day), day.Inputs
		c.days[key] = stored
	}
	c.swept = Sweep{} // that release has swept the company, while this node was down
	w.start()
}

func (w *world) punch() {
	name, at := w.employee(), w.instant("at")
	kind := rapid.SampledFrom([]punch.Kind{punch.In, punch.Out, punch.BreakStart, punch.BreakEnd}).Draw(w.t, "kind")
	e := w.m.employee("acme", name)
	p := punch.Punch{
		Company: "acme", Employee: name, ID: punch.ID(w.id()), Kind: kind, At: at,
		HomeRegion: "eu-west",
	}
	r := p.Receipt(w.now)
	e.punches, e.recorded = append(e.punches, attendance.PunchOf(&r, "gate")), w.now
	w.known = append(w.known, attendance.ID(p.ID))
	if rapid.IntRange(0, 4).Draw(w.t, "reported") > 0 { // else the node died between the commit and its report
		w.f.Written([]punch.Item{{Ctx: context.Background(), Punch: p}}, []punch.Outcome{{Receipt: r}})
	}
}

func (w *world) correct() {
	name := w.employee()
	e := w.m.employee("acme", name)
	if len(e.punches) == 0 {
		return
	}
	target := rapid.SampledFrom(e.punches).Draw(w.t, "target")
	c := attendance.Correction{
		ID: w.id(), Op: rapid.SampledFrom([]attendance.Op{attendance.OpAdd, attendance.OpVoid, attendance.OpRetime}).Draw(w.t, "op"),
		WorkDate: attendance.DateOf(target.At), Decision: attendance.Accepted, Reason: "r", Author: "meg", MadeAt: w.now, Kind: punch.Out,
	}
	if c.Op != attendance.OpAdd {
		c.Target = target.ID
	}
	if c.Op != attendance.OpVoid {
		c.At = w.instant("to")
	}
	e.corrections = append(e.corrections, c)
	w.pend(name, min(c.WorkDate, attendance.DateOf(w.at(c))), max(c.WorkDate, attendance.DateOf(w.at(c))))
}

func (w *world) at(c attendance.Correction) time.Time {
	if c.At.IsZero() {
		return c.WorkDate.Time()
	}
	return c.At
}

// pend leaves dates to be folded, as the transaction of the change does.
func (w *world) pend(employee string, from, to attendance.Date) {
	c := w.m.companies["acme"]
	for i := range c.pending {
		if p := &c.pending[i]; p.Employee == employee {
			p.From, p.To, p.Mark = min(p.From, from), max(p.To, to), [16]byte(w.id())
			return
		}
	}
	c.pending = append(c.pending, Pending{Company: "acme", Employee: employee, From: from, To: to, Mark: [16]byte(w.id())})
}

func (w *world) drain() {
	for {
		touches, _ := w.worker.queue.take(w.now.Add(time.Hour), 2)
		if len(touches) == 0 {
			return
		}
		w.worker.foldOrRetry(context.Background(), touches)
	}
}

func (w *world) step() {
	if _, err := w.s.step(context.Background()); err != nil {
		w.t.Fatal(err)
	}
}

// settle lets the node work until nothing is left: what the clock of a quiet night does.
func (w *world) settle() {
	if w.m.companies["acme"].sources != nil {
		w.now = w.now.Add(24 * time.Hour) // the longest pause of a day that awaits a report
	}
	w.start()
	for range 200 {
		w.now = w.now.Add(time.Minute)
		w.step()
		w.drain()
	}
}

// TestAnyHistoryEndsLikeARebuild is the promise of the package: whatever happens, and in whatever order, the days are
// those of one rebuild from the evidence.
func TestAnyHistoryEndsLikeARebuild(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := newWorld(t)
		for range rapid.IntRange(0, 30).Draw(t, "acts") {
			w.act()
		}
		w.settle()
		have := w.m.companies["acme"]
		if len(have.pending) != 0 {
			t.Fatalf("%d rows are pending", len(have.pending))
		}
		checkSeq(t, have)
		w.checkRebuild(have)
	})
}

// TestAnotherFoldHidesNoLostPunch loses the report of an out, whose date is the first in the reach of another punch.
func TestAnotherFoldHidesNoLostPunch(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := newWorld(t)
		night := w.now.AddDate(0, 0, -6).Add(-3 * time.Hour)
		fold := func(item punch.Item, o punch.Outcome) {
			w.f.Written([]punch.Item{item}, []punch.Outcome{o})
			w.drain()
		}
		fold(w.m.commit("acme", "ben", punch.In, night))
		w.m.commit("acme", "ben", punch.Out, night.Add(8*time.Hour))
		fold(w.m.commit("acme", "ben", punch.In, night.AddDate(0, 0, rapid.IntRange(3, 5).Draw(t, "days later"))))
		w.settle()
		w.checkRebuild(w.m.companies["acme"])
	})
}

func checkSeq(t *rapid.T, c *modelCompany) {
	for i := range c.changes {
		if c.changes[i].Seq != int64(i+1) {
			t.Fatalf("change %d has the number %d", i, c.changes[i].Seq)
		}
	}
}

// checkRebuild compares the days with a rebuild into an empty table, row by row. A closed day and its adjustments add up
// to the rebuilt one.
func (w *world) checkRebuild(have *modelCompany) {
	clean := *have
	clean.days, clean.adjusted, clean.periods, clean.changes = make(map[DayKey]Stored), make(map[DayKey][]string), nil, nil
	clean.foldedAt = make(map[DayKey]time.Time)
	other := &modelStore{now: time.Now, companies: map[string]*modelCompany{"acme": &clean}}
	today := attendance.DateOf(w.now)
	if _, err := (Rebuild{Home: "eu-west", Company: "acme", From: today - 30, To: today + 1, Chunk: 2, Clock: func() time.Time { return w.now }}).
		Run(context.Background(), other); err != nil {
		w.t.Fatal(err)
	}
	sheet := Sheet{Periods: have.periods}
	for key, want := range clean.days {
		got, exists := have.days[key]
		day, _ := decodeDay(want.Document)
		switch {
		case sheet.closed(key.Date):
			w.checkClosed(have, key, &day)
		case !exists && day.Inputs.Punches == 0 && len(day.Sessions) == 0 && key.Date < today-2:
			// An old day without a punch has a row only if the roster was known in time.
		case !sameDay(got.Document, want.Document): // one that another release has folded keeps its version
			w.t.Fatalf("%s on %s is\n%s\nwant as rebuilt at %s\n%s", key.Employee, key.Date, got.Document, w.now, want.Document)
		}
	}
	for key, got := range have.days {
		day, _ := decodeDay(got.Document)
		if _, rebuilt := clean.days[key]; !rebuilt && !sheet.closed(key.Date) && (day.Inputs.Punches > 0 || len(day.Sessions) > 0) {
			w.t.Fatalf("%s on %s has a row that a rebuild does not make: %s", key.Employee, key.Date, got.Document)
		}
	}
}

func (w *world) checkClosed(have *modelCompany, key DayKey, want *attendance.Day) {
	sum := attendance.Totals{}
	if stored, exists := have.days[key]; exists {
		day, _ := decodeDay(stored.Document)
		sum = day.Totals
	} else if want.Inputs.Punches == 0 && len(want.Sessions) == 0 {
		return
	}
	for _, text := range have.adjusted[key] {
		a, err := decodeAdjustment(text)
		if err != nil {
			w.t.Fatal(err)
		}
		if a.BookedOn <= key.Date || sheetOf(have).closed(a.BookedOn) {
			w.t.Fatalf("the adjustment of %s is booked on %s, want a later open date", key.Date, a.BookedOn)
		}
		sum = sum.Plus(a.Totals)
	}
	if sum != want.Totals {
		w.t.Fatalf("%s on %s: the closed day and its adjustments %v add up to %+v, want %+v", key.Employee, key.Date, have.adjusted[key], sum, want.Totals)
	}
}

func sheetOf(c *modelCompany) *Sheet { return &Sheet{Periods: c.periods} }

func TestOwnersShareCompaniesAndMoveFew(t *testing.T) {
	members := []region.Member{
		{Node: "a", Region: "eu-west", State: region.Ready}, {Node: "b", Region: "eu-west", State: region.Ready},
		{Node: "c", Region: "eu-west", State: region.Ready}, {Node: "x", Region: "us-east", State: region.Ready},
		{Node: "w", Region: "eu-west", State: region.Warming},
	}
	three, two := region.NewView("a", members), region.NewView("a", append(members[:2:2], members[3:]...))
	none := region.NewView("x", members[3:])
	counts := make(map[string]int)
	for i := range 3000 {
		company := fmt.Sprintf("company-%d", i)
		before, after := Owner(three, "eu-west", company), Owner(two, "eu-west", company)
		counts[before]++
		if before != "c" && before != after {
			t.Fatalf("%s passes from %s to %s although its owner lives", company, before, after)
		}
		if got := Owner(none, "eu-west", company); got != "x" {
			t.Fatalf("without a ready node in its region, %s belongs to %q, want the node elsewhere", company, got)
		}
	}
	for _, node := range []string{"a", "b", "c"} {
		if counts[node] < 900 || counts[node] > 1100 {
			t.Errorf("shares are %v, want about 1000 each", counts)
		}
	}
}

// TestTheEndOfAReachHidesNoLostPunch holds that a punch counts as folded only with the rest of its week.
func TestTheEndOfAReachHidesNoLostPunch(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := newWorld(t)
		lost := w.now.AddDate(0, 0, -15)
		w.m.commit("acme", "ben", punch.In, lost)
		item, o := w.m.commit("acme", "ben", punch.In, lost.AddDate(0, 0, -rapid.IntRange(5, 9).Draw(t, "days before")))
		w.f.Written([]punch.Item{item}, []punch.Outcome{o})
		w.drain()
		if d, _ := w.m.day("acme", "ben", attendance.DateOf(lost)); d.Inputs.Punches > 0 {
			t.Fatalf("a fold that ends within the week has stored the punch: %+v", d)
		}
	})
}

// TestFoldStaleEndsTheNightBefore folds what an erasure is about to freeze.
func TestFoldStaleEndsTheNightBefore(t *testing.T) {
	m := newModel("acme")
	date := attendance.DateOf(time.Now().UTC()) - 20
	for i, kind := range []punch.Kind{punch.In, punch.Out} {
		m.commit("acme", "ben", kind, date.Time().Add(time.Duration(20+10*i)*time.Hour))
		if err := FoldStale(t.Context(), m, "us-east", Work{Company: "acme", Spans: []Span{{Employee: "ben", From: date, To: date + 1}}}); err != nil {
			t.Fatal(err)
		}
	}
	if d, _ := m.day("acme", "ben", date); d.Totals.Worked == 0 {
		t.Errorf("the night has no hours: %+v", d)
	}
}
