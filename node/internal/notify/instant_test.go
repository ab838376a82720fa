package notify

import (
	"context"
	"encoding/json/v2"
	"flag"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.opentelemetry.io/otel/metric/noop"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/notify/webpush"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

var morningSeeds = flag.Int("morning.seeds", 5, "how many mornings TestASeededMorning tries")

// worker is one person of a morning, with what she does and what she should be told.
type worker struct {
	attendance.Timeline
	story   string
	host    string
	arrives []time.Time // when each punch is committed
	want    []string
	got     []string
}

// morning is a company in memory. Its stored days lag behind its punches, as those of a busy node do.
type morning struct {
	InstantStore // the methods that the test does not need are missing
	rules        *attendance.Rules
	settings     attendance.Settings
	kioskAway    period
	workers      map[string]*worker
	dieAtMark    atomic.Pointer[context.CancelFunc]

	mu   sync.Mutex
	sent map[[2]string]bool
	lost []string
	gone []string
}

const storedLag = 8 * time.Second

func (m *morning) kiosk(at time.Time) board.Source {
	if m.kioskAway.holds(at) {
		at = m.kioskAway.from
	}
	return board.Source{Name: "door", LastContact: at.Truncate(time.Minute), ReportedAt: at.Truncate(time.Minute)}
}

func (m *morning) fold(w *worker, at time.Time) []attendance.Day {
	timeline := w.Timeline
	timeline.Punches = nil
	for i, p := range w.Punches {
		if !w.arrives[i].After(at) {
			timeline.Punches = append(timeline.Punches, p)
		}
	}
	return attendance.Fold(timeline, m.rules, at)
}

func (m *morning) WatchedCompanies(context.Context, string, time.Time) ([]Watched, error) {
	return []Watched{{Company: "shop", Days: time.Now().Unix()}}, nil
}

func (m *morning) Audience(_ context.Context, _, _ string, _, now time.Time) (Audience, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	a := Audience{Choices: make(map[string]Choice), Sent: maps.Clone(m.sent)}
	for id, w := range m.workers {
		keys := webpush.Keys{P256DH: "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4", Auth: "BTBZMqHH6r4Tts7J_aSIgg"}
		a.Choices[id] = Choice{Devices: []Device{{Endpoint: "https://" + w.host + "/" + id, Keys: keys}}}
		a.Days = append(a.Days, m.fold(w, now.Add(-storedLag))...)
	}
	return a, nil
}

func (m *morning) Addressees(_ context.Context, _, _ string, employees []string) (map[string]*Contact, error) {
	people := make(map[string]*Contact)
	for _, id := range employees {
		people[id] = &Contact{ID: id}
	}
	return people, nil
}

func (m *morning) FoldReminded(_ context.Context, _, _ string, list []*Notice, now time.Time) (board.Company, map[string]Folded, error) {
	days := make(map[string]Folded)
	for _, n := range list {
		w := m.workers[n.Employee]
		days[n.Employee] = Folded{m.fold(w, now), w.Corrections}
	}
	return board.Company{Settings: []attendance.Settings{m.settings}, Sources: []board.Source{m.kiosk(now)}}, days, nil
}

func (m *morning) MarkSent(_ context.Context, _ string, list []*Notice, _ time.Time) (marked []*Notice, _ error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	die := m.dieAtMark.Swap(nil)
	for _, n := range list {
		if key := [2]string{n.Employee, n.Key()}; !m.sent[key] {
			m.sent[key] = true
			marked = append(marked, n)
			if die != nil {
				m.lost = append(m.lost, n.Employee)
			}
		}
	}
	if die != nil {
		(*die)()
		return nil, context.Canceled
	}
	return marked, nil
}

func (m *morning) PushSecret(context.Context) (string, error) { return "secret", nil }

func (m *morning) EditPushChoice(_ context.Context, _ access.Actor, _, employee string, _ func(*Choice, string)) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.gone = append(m.gone, employee)
	return nil
}

// RoundTrip is every push service. It notes when each message has arrived.
func (m *morning) RoundTrip(r *http.Request) (*http.Response, error) {
	m.mu.Lock()
	w := m.workers[r.URL.Path[1:]]
	w.got = append(w.got, time.Now().UTC().Format("15:04"))
	m.mu.Unlock()
	if r.URL.Host == "slow" {
		<-r.Context().Done()
		return nil, r.Context().Err()
	}
	status := map[string]int{"good": http.StatusCreated, "busy": http.StatusTooManyRequests, "forgetful": http.StatusGone}[r.URL.Host]
	return &http.Response{StatusCode: status, Body: http.NoBody}, nil
}

func (m *morning) startNode(t *testing.T, owns func() bool) (stop context.CancelFunc) {
	node := NewInstant(InstantDeps{
		Store: m, HTTP: &http.Client{Transport: m}, Homes: func() []string { return []string{"home"} }, Clock: time.Now,
		Owns: func(string, string) bool { return owns() }, Paused: func() bool { return false },
		Rest: func(context.Context, region.Name, time.Duration) bool { return false }, Log: slog.New(slog.DiscardHandler), Meter: noop.NewMeterProvider(),
	})
	ctx, stop := context.WithCancel(t.Context())
	go node.Run(ctx)
	return stop
}

// today is the Saturday on which every test in a bubble begins, at midnight in UTC.
var today = attendance.DateOf(time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC))

func at(clock string) time.Time {
	parsed, _ := time.Parse("15:04:05", (clock + ":00")[:8])
	return today.Time().Add(parsed.Sub(parsed.Truncate(24 * time.Hour)))
}

// stories say what people do, and in which minutes they must be reminded. A punch is "kind time", or "kind time committed" if its
// device was offline. All times are in UTC, and the usual shift is from 02:00 to 05:00.
var stories = []struct{ name, schedule, punches, want string }{
	{"punctual", "usual", "in 01:55,out 05:01", ""},
	{"a minute late", "usual", "in 02:01,out 05:04", ""},
	{"punches while her stored day still says absent", "usual", "in 02:01:58,out 05:04:58", ""},
	{"late", "usual", "in 02:20,out 05:00", "02:02"},
	{"absent", "usual", "", "02:02"},
	{"forgets to clock out", "usual", "in 01:58", "05:05"},
	{"forgets it after her overtime", "usual", "in 01:58", "05:25"},
	{"forgets it after long overtime", "usual", "in 01:58", "07:20"},
	{"leaves after long overtime", "usual", "in 01:58,out 07:16", ""},
	{"forgets it after overtime on a day off", "off", "in 03:58", "06:05"},
	{"misses overtime on a day off", "off", "", "04:02"},
	{"is late for overtime before her shift", "usual", "in 01:45,out 05:00", "01:32"},
	{"forgets it in a break", "usual", "in 01:58,break_start 04:00", "05:05"},
	{"left early", "usual", "in 01:58,out 03:00", ""},
	{"her phone is offline, and its worker says so", "usual", "in 01:58 02:30,out 05:00", "02:02"},
	{"on leave", "usual", "", ""},
	{"on a trip", "usual", "", ""},
	{"on a holiday", "holiday", "", ""},
	{"in the next time zone", "usual", "", "01:02"},
	{"flexible", "flexible", "in 03:30,out 04:30", ""},
	{"early in her window", "window", "in 01:59,out 05:00", ""},
	{"late in her window", "window", "in 02:20,out 05:21", "02:02"},
	{"misses her window", "window", "", "02:02 02:32"},
	{"forgets after her window", "window", "in 02:20", "02:02 05:25"},
	{"misses her second shift", "split", "in 01:58,out 03:00", "04:02"},
	{"takes a break between her shifts", "split", "in 01:58,break_start 03:00,break_end 04:00,out 05:00", ""},
	{"works through both shifts", "split", "in 01:58,out 05:00", "03:05"},
	// The kiosk is away from 03:10 to 03:40.
	{"punches at the kiosk while it is away", "later", "in 03:14 03:40,out 05:00", ""},
	{"is absent while the kiosk is away", "later", "", "03:40"},
}

func newMorning(t *testing.T, dice *rand.Rand) *morning {
	m := &morning{
		settings: attendance.DefaultSettings("UTC"), kioskAway: period{at("03:10"), at("03:40")},
		workers: make(map[string]*worker), sent: make(map[[2]string]bool),
	}
	m.settings.TimeOff = &attendance.TimeOffPay{Worked: []string{"trip"}}
	set := attendance.RuleSet{Settings: []attendance.Settings{m.settings}, Holidays: []attendance.Holiday{{Calendar: "feasts", Date: today, Name: "Fair", Part: "full"}}}
	set.Upgrades = []attendance.Upgrade{{RulesVersion: 6, From: attendance.MinDate}}
	set.Schedules = []attendance.Schedule{{Name: "off", EffectiveFrom: today, CycleStart: today, Cycle: []*attendance.Shift{nil}}}
	for name, shift := range map[string]string{
		"usual": `"start":"02:00","end":"05:00"`, "holiday": `"start":"02:00","end":"05:00"`, "later": `"start":"03:15","end":"05:00"`,
		"flexible": `"start":"02:00","end":"05:00","flexible":true`, "window": `"start":"02:00","end":"05:00","start_window_minutes":30`,
		"split": `"start":"02:00","end":"03:00","next":{"start":"04:00","end":"05:00"}`,
	} {
		schedule := attendance.Schedule{Name: name, EffectiveFrom: today, CycleStart: today, Calendar: map[string]string{"holiday": "feasts"}[name]}
		if err := json.Unmarshal([]byte(`[{`+shift+`}]`), &schedule.Cycle); err != nil {
			t.Fatal(err)
		}
		set.Schedules = append(set.Schedules, schedule)
	}
	var err error
	if m.rules, err = attendance.NewRules(set); err != nil {
		t.Fatal(err)
	}

	for i := range 200 {
		story := stories[dice.IntN(len(stories))]
		w := &worker{story: story.name, want: strings.Fields(story.want), host: []string{"good", "good", "slow", "busy", "forgetful"}[dice.IntN(5)]}
		w.Timeline = attendance.Timeline{
			Company: "shop", Employee: fmt.Sprint("e", i), From: today, To: today, Rostered: true,
			Assignments: []attendance.Assignment{{From: today, Schedule: story.schedule}},
		}
		approve := func(source, from, until string) {
			w.Corrections = []attendance.Correction{{
				Op: attendance.OpNote, Source: source, Decision: attendance.Accepted, WorkDate: today, From: at(from), Until: at(until),
			}}
		}
		switch story.name {
		case "forgets it after her overtime":
			approve(attendance.ApprovedTime, "05:00", "05:20")
		case "forgets it after long overtime", "leaves after long overtime":
			approve(attendance.RequestedOvertime, "05:00", "07:15")
		case "forgets it after overtime on a day off", "misses overtime on a day off":
			approve(attendance.RequestedOvertime, "04:00", "06:00")
		case "is late for overtime before her shift":
			approve(attendance.RequestedOvertime, "01:30", "02:00")
		case "on leave":
			w.Absences = []attendance.Absence{{Date: today, Kind: "vacation", Part: "full"}}
		case "on a trip":
			w.Absences = []attendance.Absence{{Date: today, Kind: "trip", Part: "full"}}
		case "in the next time zone":
			w.Location = time.FixedZone("UTC+1", 3600)
		}
		for text := range strings.SplitSeq(story.punches, ",") {
			if words := strings.Fields(text); len(words) > 0 {
				w.Punches = append(w.Punches, attendance.Punch{ID: attendance.ID(punch.IDAt(at(words[1]))), Kind: punch.Kind(words[0]), At: at(words[1])})
				w.arrives = append(w.arrives, at(words[len(words)-1]))
			}
		}
		m.workers[w.Employee] = w
	}
	return m
}

// Push services that hang, answer 429 or have forgotten a subscription are among those of every morning.
func TestASeededMorning(t *testing.T) {
	for seed := range *morningSeeds {
		synctest.Test(t, func(t *testing.T) {
			dice := rand.New(rand.NewPCG(uint64(seed), 0))
			m := newMorning(t, dice)
			time.Sleep(50*time.Minute + time.Duration(dice.IntN(15000))*time.Millisecond)
			// For an hour both nodes believe that they own the company. Then the first dies between a mark and its messages.
			failover := at("01:00").Add(time.Duration(dice.IntN(4*60)) * time.Minute)
			first := m.startNode(t, func() bool { return true })
			defer first()
			second := m.startNode(t, func() bool { return time.Now().After(failover.Add(-time.Hour)) })
			defer second()
			time.Sleep(time.Until(failover))
			m.dieAtMark.Store(&first)
			time.Sleep(time.Until(at("07:30")))

			m.mu.Lock()
			defer m.mu.Unlock()
			for id, w := range m.workers {
				missing := slices.DeleteFunc(slices.Clone(w.want), func(due string) bool {
					return slices.ContainsFunc(w.got, func(got string) bool { return got >= due && at(got).Sub(at(due)) <= time.Minute })
				})
				lost := len(slices.DeleteFunc(slices.Clone(m.lost), func(other string) bool { return other != id }))
				if len(missing) != lost || len(w.got) != len(w.want)-lost {
					t.Errorf("seed %d: someone who %s was reminded at %v, want %v less %d that the failover lost", seed, w.story, w.got, w.want, lost)
				}
				if slices.Contains(m.gone, id) != (w.host == "forgetful" && len(w.got) > 0) {
					t.Errorf("seed %d: the subscription at the %s service was ended: %t", seed, w.host, slices.Contains(m.gone, id))
				}
			}
		})
	}
}

func TestASlowHostDelaysOnlyItsOwnMessages(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		counter, _ := noop.Meter{}.Int64Counter("")
		c := newCourier(counter, InstantTimeout)
		began := time.Now()
		for range 2 * mostForOne {
			c.hand(t.Context(), "flood", "slow", func(ctx context.Context) error {
				<-ctx.Done()
				return ctx.Err()
			})
		}
		waited := time.Hour
		c.hand(t.Context(), "shop", "good", func(context.Context) error {
			waited = time.Since(began)
			return nil
		})
		if err := c.wait(); err != nil || waited > 0 || len(c.hosts)+len(c.companies)+c.all > 0 {
			t.Errorf("the other message waited %s (%v), and the courier still counts %v and %v", waited, err, c.hosts, c.companies)
		}
	})
}

func TestATapBetweenTwoShiftsCountsAlthoughThePairingIgnoresIt(t *testing.T) {
	m := newMorning(t, rand.New(rand.NewPCG(1, 0)))
	m.settings.Pairing = attendance.FirstLast
	schedule := attendance.Schedule{Name: "split", EffectiveFrom: today, CycleStart: today}
	if err := json.Unmarshal([]byte(`[{"start":"02:00","end":"03:00","next":{"start":"04:00","end":"05:00"}}]`), &schedule.Cycle); err != nil {
		t.Fatal(err)
	}
	rules, err := attendance.NewRules(attendance.RuleSet{Settings: []attendance.Settings{m.settings}, Schedules: []attendance.Schedule{schedule}})
	if err != nil {
		t.Fatal(err)
	}
	for taps, want := range map[string]bool{"02:00 03:00": true, "02:00 03:00 03:20": false, "02:00 03:00 04:00": false, "02:00 03:58": false} {
		timeline := attendance.Timeline{From: today, To: today, Rostered: true, Assignments: []attendance.Assignment{{From: today, Schedule: "split"}}}
		for tap := range strings.FieldsSeq(taps) {
			timeline.Punches = append(timeline.Punches, attendance.Punch{ID: attendance.ID(punch.IDAt(at(tap))), Kind: punch.In, At: at(tap)})
		}
		day := attendance.Fold(timeline, rules, at("04:03"))[0]
		if got := slices.ContainsFunc(remindersOf(&day), func(n *Notice) bool { return n.Kind == RemindIn }); got != want {
			t.Errorf("after taps at %s, she is reminded of her second shift: %t", taps, got)
		}
	}
}
