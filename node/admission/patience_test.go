package admission

import (
	"slices"
	"testing"
	"time"
)

// A garbage collection, or a fold in a database on the same machine, takes half of the processor for a second.
func TestReadsOutlastAShortSlowdown(t *testing.T) {
	withStation(t, func(t *testing.T, s *station) {
		punches := s.send(Interactive, "shop", 10_000, 0.4*capacity, 4*time.Second)
		reads := s.send(Read, "shop", 10_000, 0.4*capacity, 4*time.Second)
		time.Sleep(time.Second)
		for range 100 {
			s.work(capacity / 200)
			time.Sleep(10 * time.Millisecond)
		}
		s.callers.Wait()
		if len(reads.refusals)+len(punches.refusals) > 0 || slices.Max(punches.waits) > maxWait/2 {
			t.Errorf("%d reads and %d punches were refused, and a punch waited %s; want no refusal and quick punches",
				len(reads.refusals), len(punches.refusals), slices.Max(punches.waits))
		}
	})
}

// The phones whose reads shared a batch press together.
func TestWaitingReadsDoNotCostPunchesTheirBurst(t *testing.T) {
	withStation(t, func(t *testing.T, s *station) {
		s.send(Read, "shop", 10_000, 1.5*capacity, time.Second)
		time.Sleep(time.Second / 2)
		burst := s.send(Interactive, "shop", 10_000, 10*capacity, 50*time.Millisecond)
		s.callers.Wait()
		if len(burst.refusals) > 0 {
			t.Errorf("%d punches of a burst were refused while reads were waiting, want none", len(burst.refusals))
		}
	})
}

func TestPatienceEndsInALastingOverload(t *testing.T) {
	for _, class := range []Class{Interactive, Read} {
		withStation(t, func(t *testing.T, s *station) {
			s.send(Read, "shop", 10_000, 0.4*capacity, 10*time.Second)
			time.Sleep(time.Second)
			s.send(class, "shop", 10_000, 2*capacity, 9*time.Second)
			time.Sleep(6 * time.Second)
			late := s.send(class, "cafe", 10_000, 100, 3*time.Second)
			s.callers.Wait()
			if len(late.refusals) == 0 || slices.Max(late.refusals) > 0 {
				t.Errorf("%s: requests were refused after %v; want refusals without a wait", class, late.refusals)
			}
		})
	}
}

func TestAFloodOfReadsLeavesPlacesForPunches(t *testing.T) {
	withStation(t, func(t *testing.T, s *station) {
		s.deps.Idle = func() { time.Sleep(16 * time.Millisecond) } // so that the refusals cost nothing
		s.send(Read, "flood", 1, 1.5*maxWaiting, time.Second)
		punches := s.send(Interactive, "shop", 100, 0.2*capacity, time.Second)
		s.callers.Wait()
		if len(punches.refusals) > 0 {
			t.Errorf("%d punches were refused beside one company's reads, want none", len(punches.refusals))
		}
	})
}
