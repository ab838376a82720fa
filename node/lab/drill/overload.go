package drill

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/load"
)

// Overload is a part of a drill in which more punches come than nodes can carry. Its callers have no manners. They give up
// after two seconds, ignore Retry-After, and press again with the same id.
type Overload struct {
	Name string `json:"name"`
	// Capacity is the punches per second that the same nodes acknowledged at full load, before and after the overload.
	Capacity float64 `json:"capacity"`
	Factor   float64 `json:"factor"` // punches offered, relative to the capacity
	// Goodput is the punches per second that were acknowledged while their callers waited, relative to the capacity.
	Goodput float64 `json:"goodput"`
	// P99 belongs to receipts and RefusalP99 to refusals.
	P99        time.Duration `json:"p99_ns"`
	RefusalP99 time.Duration `json:"refusal_p99_ns"`
	// Recovered is the time from the end of the overload until three seconds in a row had a p99 below Usual, and hardly a
	// refusal. It is nil if that was not seen.
	Recovered *time.Duration `json:"recovered_ns,omitempty"`
	// Usual is 250 ms, unless most seconds before the overload had a higher p99. Then it is twice their median, up to 1 s.
	Usual   time.Duration `json:"usual_ns"`
	Presses load.Presses  `json:"presses"`
	Dropped int           `json:"dropped"` // punches that were due and not sent
	// Late is how long after its due time a press began, at the 99th percentile. It shows a generator that is too slow.
	Late time.Duration `json:"late_ns"`
	// Series has each second, from before the overload until after it.
	Series []load.Second `json:"series"`
}

func (o *Overload) String() string {
	recovered := "it did not recover"
	if o.Recovered != nil {
		recovered = "its p99 was below " + brief(o.Usual) + " again within " + brief(*o.Recovered)
	}
	refused := 0
	for _, n := range o.Presses.Refused {
		refused += n
	}
	return fmt.Sprintf("%s: %.2g times the capacity of %.0f punches/s, of which %.0f%% were acknowledged (p99 %s); %s. "+
		"The callers pressed %d times: %d acknowledged, %d refused (p99 %s), %d without an answer, %d given up. Presses began %s late at p99",
		o.Name, o.Factor, o.Capacity, 100*o.Goodput, brief(o.P99), recovered,
		o.Presses.Sent, o.Presses.Acknowledged, refused, brief(o.RefusalP99), o.Presses.NoAnswer, o.Presses.GaveUp, brief(o.Late))
}

const (
	// impatience is how long a caller at a gate looks at the screen.
	impatience = 2 * time.Second
	// presses is how often a caller presses for one punch. With one more, the generator is slower than the nodes.
	presses = 3
	// overloadLead is the time before and after an overload, with half of the capacity. It is longer than the bound of the
	// recovery, so that the recovery can be seen to last.
	overloadLead, leadShare = 9 * time.Second, 0.5
)

// crowd sends punches through some regions to measure nodes.
type crowd struct {
	target    *target
	entries   []cluster.Entry
	companies []cluster.Company
}

// send sends a load and returns its result. stress chooses the manners.
func (c *crowd) send(ctx context.Context, rate float64, duration time.Duration, stress load.Stress) (load.Result, error) {
	stress.Client, stress.Impatience, stress.Presses = load.Plain, impatience, presses
	state := c.target.environment.State()
	return load.Run(ctx, load.Config{
		Load: load.Load{
			Rate: rate, Duration: duration, Steady: true, CrossRegion: 0.25, Seed: uint64(time.Now().UnixNano()), TotalTimeout: plainTimeout,
			MaxInFlight: crowdInFlight,
		},
		Stress: stress, Entries: c.entries, Companies: c.companies, Journal: c.target.ledger, Processes: load.ProcessesOf(&state),
	})
}

// crowdInFlight leaves files for other connections where a process may have 20,000.
const crowdInFlight = 18_000

const (
	firstRate    = 400.0 // CockroachDB on one processor carries about three times as many
	capacityStep = 6 * time.Second
	// unsettled is the part of a step that does not count. A node finds its limit within it.
	unsettled = 2 * time.Second
	lastRate  = 50_000.0 // no machine with one generator comes so far
	// littleMore keeps the nodes full, and its few refusals cost them little.
	littleMore = 1.2
	// nearlyAll allows for random arrivals and for one stall.
	nearlyAll = 0.95
)

// capacity doubles the rate until callers with manners must press again. Then it offers a little more than the best step
// has acknowledged, and more while the nodes carry it. The best of several short steps would be luck on a noisy machine.
func (c *crowd) capacity(ctx context.Context) (best float64, err error) {
	for rate, carried := firstRate, true; carried && rate < lastRate; rate *= 2 {
		var got float64
		if got, carried, err = c.step(ctx, rate, capacityStep); err != nil {
			return 0, err
		}
		best = max(best, got)
	}
	if best == 0 {
		return 0, errors.New("no punch was acknowledged")
	}
	return c.sustained(ctx, best)
}

// sustained returns the capacity of nodes that have acknowledged so many punches in a second before. Nodes that fail in a
// longer step get no easier overload for it.
func (c *crowd) sustained(ctx context.Context, seen float64) (float64, error) {
	for least := seen / littleMore; ; least = seen {
		got, carried, err := c.step(ctx, littleMore*seen, 2*capacityStep)
		if err != nil || !carried || got > lastRate {
			return max(got, least), err
		}
		seen = got
	}
}

// step returns the punches that are acknowledged in a second at this rate, and whether hardly any caller pressed again.
func (c *crowd) step(ctx context.Context, rate float64, long time.Duration) (got float64, carried bool, err error) {
	r, err := c.send(ctx, rate, long, load.Stress{})
	if err != nil {
		return 0, false, err
	}
	got = acknowledged(r.Series, int(unsettled/time.Second), int(long/time.Second))
	carried = float64(r.Acknowledged) >= nearlyAll*float64(r.Presses.Sent) && r.Dropped == 0
	c.target.say("%.0f punches/s: %.0f acknowledged, p99 %s, carried: %t", rate, got, brief(r.Presses.AcknowledgedIn.P99), carried)
	if !carried {
		err = c.calm(ctx, got)
	}
	return got, carried, err
}

// acknowledged returns the punches per second from one second of a series until another.
func acknowledged(series []load.Second, from, to int) float64 {
	to = min(to, len(series))
	if from >= to {
		return 0
	}
	n := 0
	for _, s := range series[from:to] {
		n += s.Acknowledged
	}
	return float64(n) / float64(to-from)
}

// calm returns when a load of a tenth of the capacity is answered as quickly as usual.
func (c *crowd) calm(ctx context.Context, capacity float64) error {
	ctx, cancel := context.WithTimeout(ctx, calmTimeout)
	defer cancel()
	for {
		r, err := c.send(ctx, max(1, capacity/10), time.Second, load.Stress{})
		if err != nil {
			return fmt.Errorf("the nodes did not become quick again: %w", err)
		}
		if r.Presses.AcknowledgedIn.P50 < usualP99 && r.Acknowledged+r.Presses.NoAnswer >= r.Sent { // a region may be dead
			return nil
		}
	}
}

const (
	// calmTimeout is far above the bound of the recovery: a slow recovery must be measured, and not end the drill.
	calmTimeout = time.Minute
	usualP99    = 250 * time.Millisecond
)

// stampede sends more punches than the capacity for some time. The parameter from is where the measurement of the
// goodput begins, as a time after the begin of the overload.
func (c *crowd) stampede(ctx context.Context, name string, capacity float64, long, from time.Duration) error {
	r, err := c.send(ctx, leadShare*capacity, overloadLead, load.Stress{
		Stampede: true, Overload: overload / leadShare, For: long,
	})
	if err != nil {
		return err
	}
	// A machine's speed drifts by more than the bound allows, so the capacity is the mean of that before and after.
	after, err := c.sustained(ctx, capacity)
	if err != nil {
		return err
	}
	offered, capacity := overload*capacity, (capacity+after)/2
	o := Overload{
		Name: name, Capacity: capacity, Factor: offered / capacity, Presses: r.Presses, Dropped: r.Dropped, Late: r.Late, Series: r.Series,
		Goodput: acknowledged(r.Series, int((overloadLead+from)/time.Second), int((overloadLead+long)/time.Second)) / capacity,
	}
	if i := slices.IndexFunc(r.Phases, func(p load.PhaseResult) bool { return p.Name == "overload" }); i >= 0 {
		o.P99, o.RefusalP99 = r.Phases[i].P99, r.Phases[i].RefusalP99
	}
	lead, end := int(overloadLead/time.Second), int((overloadLead+long)/time.Second)
	if len(r.Series) >= end+lead {
		o.Usual, o.Recovered = recovery(r.Series[:lead], r.Series[end:end+lead])
	}
	c.target.overloads = append(c.target.overloads, o)
	c.target.say("%s", &o)
	return nil
}

// recovery returns Overload's Usual and Recovered for the seconds before and after an overload, which have the same load.
// Three servers of CockroachDB and six nodes on one processor miss 250 ms without any overload.
func recovery(before, after []load.Second) (usual time.Duration, recovered *time.Duration) {
	sorted := slices.SortedFunc(slices.Values(before), func(a, b load.Second) int { return cmp.Compare(a.P99, b.P99) })
	usual = usualP99
	if median := sorted[len(sorted)/2].P99; median > usualP99 {
		usual = min(2*median, impatience/2)
	}
	slow := func(s load.Second) bool { return s.P99 >= usual || float64(s.Acknowledged) < nearlyAll*float64(s.Sent) }
	for i := 0; i+calmSeconds <= len(after); i++ {
		if !slices.ContainsFunc(after[i:i+calmSeconds], slow) {
			return usual, new(time.Duration(i) * time.Second)
		}
	}
	return usual, nil
}

// calmSeconds in a row are a recovery. About one second in ten is slow without an overload too, if all share a processor.
const calmSeconds = 3
