package admission

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/times"
)

const (
	capacity = 1000 // punches a second
	refusal  = 0.05 // its cost in punches
	maxWait  = 250 * time.Millisecond
	// onset is the time in which the gate has recognised an overload, and has shed what piled up until then.
	onset = overloadedFor + time.Second
)

// station is a processor of fixed speed behind a gate, on the clock of synctest.
type station struct {
	*Gate
	callers sync.WaitGroup

	mu   sync.Mutex // guards the field below, and all crowds
	free time.Time  // when the work under way is done
}

func withStation(t *testing.T, test func(*testing.T, *station)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		s := new(station)
		var err error
		s.Gate, err = New(Config{MaxWait: maxWait, Round: 16}, Deps{Idle: func() {
			time.Sleep(time.Nanosecond) // the callers of this round add their work
			time.Sleep(s.work(0))
		}})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		test(t, s)
	})
}

// work adds the work of so many punches, and returns how long all work takes.
func (s *station) work(punches float64) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.free = times.Later(s.free, time.Now()).Add(time.Duration(punches * float64(time.Second) / capacity))
	return time.Until(s.free)
}

// crowd is what became of some callers.
type crowd struct {
	waits, refusals []time.Duration // until Enter returned
	retryAfters     []time.Duration
}

// send lets callers of so many companies arrive at random. Their results are complete after s.callers.Wait.
func (s *station) send(class Class, name string, companies int, rate float64, length time.Duration) *crowd {
	c, rnd := new(crowd), rand.New(rand.NewPCG(uint64(class), uint64(rate)))
	s.callers.Go(func() {
		for end := time.Now().Add(length); time.Now().Before(end); time.Sleep(time.Duration(rnd.ExpFloat64() / rate * 1e9)) {
			company := fmt.Sprint(name, rnd.IntN(companies))
			s.callers.Go(func() { s.call(c, class, company) })
		}
	})
	return c
}

func (s *station) call(c *crowd, class Class, company string) {
	began := time.Now()
	retryAfter, ok := s.Enter(class, company, 1)
	cost, times := 1.0, &c.waits
	if !ok {
		cost, times = refusal, &c.refusals
	}
	s.work(cost)
	s.mu.Lock()
	defer s.mu.Unlock()
	*times = append(*times, time.Since(began))
	if !ok {
		c.retryAfters = append(c.retryAfters, retryAfter)
	}
}

// TestGoodputUnderOverload bounds the goodput by what the refusals leave of the processor.
func TestGoodputUnderOverload(t *testing.T) {
	for _, times := range []float64{1.5, 2, 3, 5} {
		for _, companies := range []int{1, 10_000} {
			withStation(t, func(t *testing.T, s *station) {
				began := time.Now()
				c := s.send(Interactive, "shop", companies, times*capacity, 3*time.Second)
				s.callers.Wait()
				goodput, possible := float64(len(c.waits))/time.Since(began).Seconds()/capacity, (1-refusal*times)/(1-refusal)
				if longest := slices.Max(c.waits); goodput < 0.97*possible || longest > burstWaits*maxWait {
					t.Errorf("%g times, %d companies: goodput %.2f of %.2f, and the longest wait %s", times, companies, goodput, possible, longest)
				}
			})
		}
	}
}

// TestABurstIsNoOverload sends a whole shift at once: twice the work that may wait in a standing queue.
func TestABurstIsNoOverload(t *testing.T) {
	withStation(t, func(t *testing.T, s *station) {
		for range 3 {
			c := s.send(Interactive, "acme", 1, 10*capacity, 50*time.Millisecond)
			time.Sleep(time.Second)
			if s.callers.Wait(); len(c.refusals) > 0 {
				t.Errorf("%d punches of a burst were refused", len(c.refusals))
			}
		}
	})
}

// TestManyFloodsLeaveTurnsToQuietCompanies has so many floods that one turn for each takes longer than MaxWait.
func TestManyFloodsLeaveTurnsToQuietCompanies(t *testing.T) {
	withStation(t, func(t *testing.T, s *station) {
		rnd := rand.New(rand.NewPCG(1, 2))
		s.deps.Idle = func() { time.Sleep(time.Duration(rnd.Int64N(int64(maxWait / 2)))) }
		s.send(Interactive, "flood", 100, 3000, onset+5*time.Second)
		time.Sleep(onset)
		quiet := s.send(Interactive, "shop", 10_000, 20, 5*time.Second)
		s.callers.Wait()
		if 2*len(quiet.waits) < len(quiet.refusals) {
			t.Errorf("quiet companies entered %d times and were refused %d times; want them to enter as often as a flood's turn comes in time",
				len(quiet.waits), len(quiet.refusals))
		}
	})
}

// TestOneCompanyFloods lets one company send four fifths of three times the capacity.
func TestOneCompanyFloods(t *testing.T) {
	withStation(t, func(t *testing.T, s *station) {
		s.send(Interactive, "flood", 1, 2.4*capacity, onset)
		time.Sleep(onset)
		flood := s.send(Interactive, "flood", 1, 2.4*capacity, 5*time.Second)
		others := s.send(Interactive, "shop", 120, 0.6*capacity, 5*time.Second)
		s.callers.Wait()
		if len(others.refusals) > 0 || slices.Max(others.waits) > maxWait/2 {
			t.Errorf("%d punches of the others were refused, and one waited %s", len(others.refusals), slices.Max(others.waits))
		}
		if rest := 5*capacity - len(others.waits) - int(refusal*float64(len(flood.refusals))); len(flood.waits) < rest*9/10 {
			t.Errorf("the flooding company got %d of the %d places that no other company needs", len(flood.waits), rest)
		}
		if state := s.State(); state.Largest != "flood0" || state.LargestShare < 0.7 || state.LargestShare > 0.9 || state.Busy < 0.9 {
			t.Errorf("%+v, want a busy node and flood0 with 0.8", state)
		}
	})
}

// forward lets other nodes send a company's punches in 20 calls a second. It returns the share that has entered.
func (s *station) forward(company string, rate float64, length time.Duration) (share float64) {
	const every = 50 * time.Millisecond
	n, calls := int(rate*every.Seconds()), length/every
	for range calls {
		if _, ok := s.EnterForwarded(Interactive, company, n); ok {
			s.work(float64(n) / forwardedPerTurn)
			share += 1 / float64(calls)
		}
		time.Sleep(every)
	}
	return share
}

// TestAFloodThroughOtherNodes forwards twice the work that the node can do. The other companies need most of the node.
func TestAFloodThroughOtherNodes(t *testing.T) {
	withStation(t, func(t *testing.T, s *station) {
		var quiet float64
		s.forward("flood", 2*forwardedPerTurn*capacity, time.Second) // its first calls enter as a burst
		others := s.send(Interactive, "shop", 120, 0.6*capacity, 5*time.Second)
		s.callers.Go(func() { quiet = s.forward("quiet", 80, 5*time.Second) })
		flood := s.forward("flood", 2*forwardedPerTurn*capacity, 5*time.Second)
		s.callers.Wait()
		if len(others.refusals) > len(others.waits)/100 || quiet < 0.999 {
			t.Errorf("%d punches of the others were refused, and %.2f of their forwarded ones entered", len(others.refusals), quiet)
		}
		if flood < 0.17 || flood > 0.25 || s.State().Largest != "flood" {
			t.Errorf("%.2f of the flood entered, want the 0.19 that the others leave; %+v", flood, s.State())
		}
	})
}

// TestManySmallCompaniesThroughOtherNodes forwards three times the work that the node can do. No company owes much.
func TestManySmallCompaniesThroughOtherNodes(t *testing.T) {
	for _, class := range []Class{Interactive, Stored} {
		withStation(t, func(t *testing.T, s *station) {
			const seconds = 5
			var people *crowd
			if class == Stored {
				people = s.send(Interactive, "shop", 1, 0.3*capacity, seconds*time.Second)
			}
			for i := range 3 * capacity * seconds {
				if _, ok := s.EnterForwarded(class, fmt.Sprint(i), forwardedPerTurn); ok {
					s.work(1)
				}
				time.Sleep(time.Second / (3 * capacity))
			}
			if ahead := s.work(0); ahead > burstWaits*maxWait || s.State().Counts[class].Admitted < 0.6*forwardedPerTurn*capacity*seconds {
				t.Errorf("%s: work for %s has entered in advance; %+v", class, ahead, s.State().Counts[class])
			}
			if s.callers.Wait(); people != nil && len(people.refusals) > len(people.waits)/10 {
				t.Errorf("%d people were refused for outboxes, and %d entered", len(people.refusals), len(people.waits))
			}
		})
	}
}

// TestForwardedPunchesEnterUnderOverload holds that an overload wastes no work of entry nodes.
func TestForwardedPunchesEnterUnderOverload(t *testing.T) {
	withStation(t, func(t *testing.T, s *station) {
		direct := s.send(Interactive, "acme", 1, 3*capacity, onset+5*time.Second)
		time.Sleep(onset)
		forwarded := s.forward("acme0", capacity, 5*time.Second)
		if s.callers.Wait(); forwarded < 0.999 || len(direct.refusals) == 0 {
			t.Errorf("%.2f of the forwarded punches entered, and %d others were refused", forwarded, len(direct.refusals))
		}
	})
}

// TestClasses offers every class more than its share.
func TestClasses(t *testing.T) {
	withStation(t, func(t *testing.T, s *station) {
		var crowds [classes]*crowd
		for class := range classes {
			crowds[class] = s.send(class, "acme", 1, capacity, 5*time.Second)
		}
		time.Sleep(5 * time.Second)
		counts := s.State().Counts
		s.callers.Wait()
		for class := range classes {
			got, want := float64(counts[class].Admitted)/float64(counts[Interactive].Admitted), weights[class]/weights[Interactive]
			if longest := slices.Max(crowds[class].waits); got < 0.8*want || got > 1.5*want || longest > burstWaits*maxWait {
				t.Errorf("%s got %.3f of what people got, want %.3f; one waited %s", class, got, want, longest)
			}
		}
	})
}

// Tests and certify rely on this when they give a node an hour.
func TestAVeryLongMaxWaitRefusesNothing(t *testing.T) {
	withStation(t, func(t *testing.T, s *station) {
		s.cfg.MaxWait = time.Hour
		direct := s.send(Interactive, "shop", 100, 2*capacity, onset)
		forwarded := s.forward("acme", 2*capacity, onset)
		swamped := s.Swamped()
		if s.callers.Wait(); len(direct.refusals) > 0 || forwarded < 0.999 || swamped {
			t.Errorf("%d requests were refused, and %.2f of the forwarded punches entered; swamped: %t", len(direct.refusals), forwarded, swamped)
		}
	})
}

// TestAClaimedSizeStopsNoOther holds against a Content-Length that a caller without a token can send.
func TestAClaimedSizeStopsNoOther(t *testing.T) {
	withStation(t, func(t *testing.T, s *station) {
		s.send(Interactive, "acme", 1, 2*capacity, 2*time.Second)
		time.Sleep(time.Second / 2)
		s.Enter(Stored, "liar", 100_000)
		began := time.Now()
		if _, ok := s.Enter(Stored, "shop", 1); !ok || time.Since(began) > maxWait {
			t.Errorf("the next outbox waited %s, admitted: %t", time.Since(began), ok)
		}
		s.callers.Wait()
	})
}

// TestAStallEnds stops the processor for some seconds. No work begins for the callers who have waited so long.
func TestAStallEnds(t *testing.T) {
	withStation(t, func(t *testing.T, s *station) {
		during := s.send(Interactive, "acme", 1, 0.75*capacity, 7*time.Second)
		time.Sleep(time.Second)
		s.work(5 * capacity)
		s.callers.Wait()
		after := s.send(Interactive, "acme", 1, 0.75*capacity, 3*time.Second)
		s.callers.Wait()
		if longest := slices.Max(during.waits); longest > burstWaits*maxWait || len(after.refusals) > 0 || s.State().Limit != 0 {
			t.Errorf("a punch entered after %s; %d were refused a second after the stall; %+v", longest, len(after.refusals), s.State())
		}
	})
}

// TestRetryAfterGrowsWithTheBacklog holds that the callers who come again do not become more and more.
func TestRetryAfterGrowsWithTheBacklog(t *testing.T) {
	withStation(t, func(t *testing.T, s *station) {
		long := s.send(Interactive, "acme", 1, 3*capacity, 10*time.Second)
		s.callers.Wait()
		time.Sleep(overloadedFor)
		// A single value has a random jitter of 50%, so the test takes the median of the last ones.
		last := slices.Sorted(slices.Values(long.retryAfters[len(long.retryAfters)-500:]))
		typical := last[len(last)/2]
		if next := s.Refuse(Interactive, "acme", 1); typical < 6*time.Second || next > 1500*time.Millisecond {
			t.Errorf("Retry-After is %s after ten seconds of overload, and %s after its end", typical, next)
		}
	})
}

// TestIdleComesAfterTheWorkUnderWay holds the behaviour of Go's scheduler on which the gate relies. The runtime's own look
// at the poller may end any single wait early, so most of them count.
func TestIdleComesAfterTheWorkUnderWay(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	var idle Idle
	if err := idle.Open(); err != nil {
		t.Fatal(err)
	}
	const waits, steps = 200, 20
	after := 0
	for range waits {
		var done atomic.Bool
		var worker sync.WaitGroup
		worker.Go(func() {
			for range steps {
				runtime.Gosched()
			}
			done.Store(true)
		})
		if idle.Wait(); done.Load() {
			after++
		}
		worker.Wait()
	}
	if err := idle.Close(); err != nil || after < waits/2 {
		t.Errorf("%d of %d waits ended after the work; Close: %v", after, waits, err)
	}
	idle.Wait() // must return
}

func TestNewNamesTheWrongField(t *testing.T) {
	for want, cfg := range map[string]Config{"MaxWait": {Round: 1}, "Round": {MaxWait: 1}, "Idle": {MaxWait: 1, Round: 1}} {
		if _, err := New(cfg, Deps{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("without %s: %v", want, err)
		}
	}
}
