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
	// Capacity is the most punches per second that the same nodes carried both before and after the overload.
	Capacity float64 `json:"capacity"`
	// Peak is the punches per second that they had acknowledged under a smaller overload before.
	Peak   float64 `json:"peak"`
	Factor float64 `json:"factor"` // punches offered, relative to the capacity
	// Goodput is the punches per second that were acknowledged while their callers waited, relative to the capacity.
	Goodput float64 `json:"goodput"`
	// Speed is that of the processor in the overload, relative to the measurements of the capacity. It is 0 if unknown.
	Speed float64 `json:"speed"`
	// Stolen is the share of the processor that the host of the virtual machine took. The worst three seconds in or after
	// the overload count.
	Stolen float64 `json:"stolen"`
	// Repeated says that a bound was missed, and that a later overload of this name counts instead.
	Repeated bool `json:"repeated,omitempty"`
	// P99 belongs to receipts and RefusalP99 to refusals.
	P99        time.Duration `json:"p99_ns"`
	RefusalP99 time.Duration `json:"refusal_p99_ns"`
	// Recovered is the time from the end of the overload until three seconds in a row had a p99 below Usual, and hardly a
	// refusal. It is nil if that was not seen.
	Recovered *time.Duration `json:"recovered_ns,omitempty"`
	// Usual is twice the median p99 of the seconds before the overload, from 250 ms to 1 s.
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
		recovered = "its p99 was below " + load.Brief(o.Usual) + " again within " + load.Brief(*o.Recovered)
	}
	refused := 0
	for _, n := range o.Presses.Refused {
		refused += n
	}
	text := fmt.Sprintf("%s: %.2g times the capacity of %.0f punches/s. The goodput was %.2f of the capacity and %.2f of the peak (p99 %s); %s. "+
		"The callers pressed %d times: %d acknowledged, %d refused (p99 %s), %d without an answer, %d given up. Presses began %s late at p99",
		o.Name, o.Factor, o.Capacity, o.Goodput, o.Goodput*o.Capacity/o.Peak, load.Brief(o.P99), recovered,
		o.Presses.Sent, o.Presses.Acknowledged, refused, load.Brief(o.RefusalP99), o.Presses.NoAnswer, o.Presses.GaveUp, load.Brief(o.Late))
	if o.Speed > 0 {
		text += fmt.Sprintf(". The processor had %.2f of the speed that it had for the capacity", o.Speed)
	}
	if o.Stolen > 0 {
		text += fmt.Sprintf(". The host took up to %.2f of it for %d s", o.Stolen, stolenOver)
	}
	if o.Repeated {
		text += ". So this overload was repeated"
	}
	return text
}

// missed reports whether the overload has missed one of its bounds.
func (o *Overload) missed() bool {
	slow := o.Recovered == nil || *o.Recovered > calmWithin
	return o.Goodput < leastGoodput || slow || o.Late >= lateGenerator
}

const (
	// leastGoodput lets callers who ignore Retry-After cost a tenth at most: a refusal must be far cheaper than a punch.
	leastGoodput = 0.9
	// stolenOver is the number of seconds over which the share of the processor that the host took is averaged.
	stolenOver = 3
	// calmWithin is the bound of the recovery. Callers that were refused last come again within it.
	calmWithin = 5 * time.Second
	// mostOverloads bounds how often one overload is played. The last one always counts.
	mostOverloads = 3
	// impatience is how long a caller at a gate looks at the screen.
	impatience = 2 * time.Second
	// presses is how often a caller presses for one punch. With one more, the generator is slower than the nodes.
	presses = 3
	// overloadLead is the time before and after an overload, with half of the peak. It is longer than the bound of the
	// recovery, so that the recovery can be seen to last.
	overloadLead, leadShare = 9 * time.Second, 0.5
)

// crowd sends punches through some regions to measure nodes.
type crowd struct {
	target    *target
	entries   []cluster.Entry
	companies []cluster.Company
}

// result is that of a load, with what the nodes' processor gave in each second.
type result struct {
	load.Result
	supply []load.Supply
}

// measured is the punches that were acknowledged in a second, and the speed of the processor meanwhile.
type measured struct{ rate, speed float64 }

// between returns the means from one time of a load until another.
func (r *result) between(from, to time.Duration) (m measured) {
	first := int(from / time.Second)
	last := int(to / time.Second)
	for i := first; i < min(last, len(r.Series)); i++ {
		m.rate += float64(r.Series[i].Acknowledged) / float64(last-first)
	}
	last = min(last, len(r.supply))
	for i := first; i < last; i++ {
		m.speed += r.supply[i].Speed / float64(last-first)
	}
	return m
}

// stolenFrom returns Overload's Stolen for the time from a second on.
func (r *result) stolenFrom(first int) (most float64) {
	for i := first; i+stolenOver <= len(r.supply); i++ {
		mean := 0.0
		for _, s := range r.supply[i : i+stolenOver] {
			mean += s.Stolen / stolenOver
		}
		most = max(most, mean)
	}
	return most
}

// send sends a load and returns its result. stress chooses the manners.
func (c *crowd) send(ctx context.Context, rate float64, duration time.Duration, stress load.Stress) (result, error) {
	stress.Client = load.Balancer
	stress.Impatience = impatience
	stress.Presses = presses
	state := c.target.environment.State()
	running, end := context.WithCancel(ctx)
	supply := c.target.processors.Supply(running)
	r, err := load.Run(ctx, load.Config{
		Load: load.Load{
			Rate: rate, Duration: duration, Steady: true, CrossRegion: 0.25, Seed: uint64(time.Now().UnixNano()), TotalTimeout: plainTimeout,
			MaxInFlight: crowdInFlight,
		},
		Stress: stress, Entries: c.entries, Companies: c.companies, Journal: c.target.ledger, Processes: load.ProcessesOf(&state),
	})
	end()
	return result{r, <-supply}, err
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
	// stepDown finds the capacity within a tenth.
	stepDown = 0.9
	// nearlyAll allows for random arrivals and for one stall.
	nearlyAll = 0.95
)

// peak doubles the rate until callers with manners must press again. Then it offers a little more than the best step
// has acknowledged, and more while the nodes carry it. The best of several short steps would be luck on a noisy machine.
func (c *crowd) peak(ctx context.Context) (float64, error) {
	seen := 0.0
	for rate, carried := firstRate, true; carried && rate < lastRate; rate *= 2 {
		got, all, err := c.step(ctx, rate, capacityStep)
		if err != nil {
			return 0, err
		}
		seen = max(seen, got.rate)
		carried = all
	}
	if seen == 0 {
		return 0, errors.New("no punch was acknowledged")
	}
	for least := seen / littleMore; ; least = seen { // nodes that fail in a longer step get no easier overload for it
		got, carried, err := c.step(ctx, littleMore*seen, 2*capacityStep)
		if err != nil || !carried || got.rate > lastRate {
			return max(got.rate, least), err
		}
		seen = got.rate
	}
}

// capacity lowers the rate from the peak until the nodes carry it, to half of the peak at most.
func (c *crowd) capacity(ctx context.Context, peak float64) (measured, error) {
	for rate := peak; ; rate *= stepDown {
		got, carried, err := c.step(ctx, rate, capacityStep)
		if err != nil || carried || rate*stepDown < peak/2 {
			got.rate = max(got.rate, peak/2)
			return got, err
		}
	}
}

// step returns the punches that are acknowledged in a second at this rate, and whether hardly any caller pressed again.
func (c *crowd) step(ctx context.Context, rate float64, long time.Duration) (got measured, carried bool, err error) {
	r, err := c.send(ctx, rate, long, load.Stress{})
	if err != nil {
		return got, false, err
	}
	got = r.between(unsettled, long)
	carried = float64(r.Acknowledged) >= nearlyAll*float64(r.Presses.Sent) && r.Dropped == 0
	c.target.say("%.0f punches/s: %.0f acknowledged, p99 %s, carried: %t", rate, got.rate, load.Brief(r.Presses.AcknowledgedIn.P99), carried)
	if !carried {
		err = c.calm(ctx, got.rate)
	}
	return got, carried, err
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

// sender sends an overload of so many punches in a second, with its time before and after.
type sender func(ctx context.Context, rate float64) (result, error)

// overload returns the sender of an overload that lasts so long.
func (c *crowd) overload(long time.Duration) sender {
	return func(ctx context.Context, rate float64) (result, error) {
		return c.send(ctx, rate*leadShare/overload, overloadLead, load.Stress{Stampede: true, Overload: overload / leadShare, For: long})
	}
}

// stampede measures peak and capacity, and plays overloads until one is hard enough and counts. The goodput is that
// between two times after the begin of the overload.
//
// An overload that misses a bound is played again. A node that cannot shed load misses it every time, whereas a slow
// moment of the machine, which the processor's speed does not always show, rarely hits all tries.
func (c *crowd) stampede(ctx context.Context, name string, send sender, from, to time.Duration) error {
	peak, err := c.peak(ctx)
	if err != nil {
		return err
	}
	before, err := c.capacity(ctx, peak)
	if err != nil {
		return err
	}
	for n := 1; ; n++ {
		r, err := send(ctx, overload*peak)
		if err != nil {
			return err
		}
		got := r.between(overloadLead+from, overloadLead+to).rate
		after, err := c.capacity(ctx, max(peak, got))
		if err != nil {
			return err
		}
		o := overloadOf(&r, from, to, peak, sustained(before, after))
		o.Repeated = o.missed() && n < mostOverloads
		o.Name = name
		c.target.overloads = append(c.target.overloads, o)
		c.target.say("%s", &o)
		easy := got > littleMore*peak // the nodes refused less than a fifth, so the peak was found too low
		if n == mostOverloads || (!o.Repeated && !easy) {
			return nil
		}
		before = after
		peak = max(peak, got)
	}
}

// sustained returns the capacity that the nodes have shown both before and after an overload. One measurement lasts only
// seconds, so a mean would let a single fast moment of the machine set a goal that the nodes never could have held.
func sustained(before, after measured) measured {
	if after.rate < before.rate {
		return after
	}
	return before
}

func overloadOf(r *result, from, to time.Duration, peak float64, capacity measured) Overload {
	got := r.between(overloadLead+from, overloadLead+to)
	o := Overload{
		Capacity: capacity.rate, Peak: peak, Factor: overload * peak / capacity.rate, Goodput: got.rate / capacity.rate,
		Presses: r.Presses, Dropped: r.Dropped, Late: r.Late, Series: r.Series,
	}
	if capacity.speed > 0 {
		o.Speed = got.speed / capacity.speed
	}
	if i := slices.IndexFunc(r.Phases, func(p load.PhaseResult) bool { return p.Name == "overload" }); i >= 0 {
		o.P99 = r.Phases[i].P99
		o.RefusalP99 = r.Phases[i].RefusalP99
	}
	lead := int(overloadLead / time.Second)
	end := int((overloadLead + to) / time.Second)
	o.Stolen = r.stolenFrom(lead)
	if len(r.Series) >= end+lead {
		o.Usual, o.Recovered = BackToUsual(r.Series[:lead], r.Series[end:end+lead])
	}
	return o
}

// BackToUsual returns Overload's Usual and Recovered for the seconds before and after an overload, which have the same load.
// Three servers of CockroachDB and six nodes on one processor miss 250 ms without any overload.
func BackToUsual(before, after []load.Second) (usual time.Duration, recovered *time.Duration) {
	sorted := slices.SortedFunc(slices.Values(before), func(a, b load.Second) int { return cmp.Compare(a.P99, b.P99) })
	usual = min(max(usualP99, 2*sorted[len(sorted)/2].P99), impatience/2)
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
