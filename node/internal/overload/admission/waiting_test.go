package admission

import (
	"slices"
	"testing"
	"time"
)

// A garbage collection, or a fold in a database on the same machine, takes half of the processor for a second.
func TestReadsOutlastAShortSlowdown(t *testing.T) {
	withStation(t, func(t *testing.T, s *station) {
		punches := s.send(Interactive, "shop", 10_000, 0.3*capacity, 4*time.Second)
		reads := s.send(Read, "shop", 10_000, 0.3*capacity, 4*time.Second)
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

func TestALastingOverloadShortensTheWait(t *testing.T) {
	for _, class := range []Class{Interactive, Read} {
		withStation(t, func(t *testing.T, s *station) {
			early := s.send(class, "shop", 10_000, 2*capacity, 5*time.Second)
			time.Sleep(3 * time.Second)
			late := s.send(class, "cafe", 10_000, 100, 2*time.Second)
			s.callers.Wait()
			if longest := slices.Max(early.waits); longest < 2*maxWait || longest > burstWaits*maxWait {
				t.Errorf("%s: at first a request waited up to %s, want the allowance of a burst", class, longest)
			}
			if len(late.refusals) == 0 || slices.Min(late.refusals) < maxWait || slices.Max(late.refusals) > maxWait*5/4 || slices.Max(late.waits) > maxWait {
				t.Errorf("%s: requests were refused after %v, and admitted after %v; want %s between them", class, late.refusals, late.waits, maxWait)
			}
		})
	}
}

func TestAFloodOfReadsLeavesPlacesForPunches(t *testing.T) {
	withStation(t, func(t *testing.T, s *station) {
		s.deps.Idle = func() { time.Sleep(16 * time.Millisecond) } // so that the refusals cost nothing
		flood := s.send(Read, "flood", 1, 3*mostWaiting, time.Second)
		punches := s.send(Interactive, "shop", 100, 0.2*capacity, time.Second)
		s.callers.Wait()
		if soonest := slices.Min(flood.refusals); soonest > time.Second/2 {
			t.Errorf("no read was refused before it had waited %s, so more than %d were waiting", soonest, mostWaiting)
		}
		if len(punches.refusals) > 0 {
			t.Errorf("%d punches were refused beside one company's reads, want none", len(punches.refusals))
		}
	})
}
