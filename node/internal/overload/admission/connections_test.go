package admission

import (
	"math/rand/v2"
	"sync/atomic"
	"testing"
	"time"
)

// presses counts what became of callers that may need a connection.
type presses struct{ admitted, refused, reset atomic.Int64 }

const pressFor = 10 // seconds

// every calls press at random times, and waits for all calls.
func (s *station) every(rate float64, press func(i int)) {
	rnd := rand.New(rand.NewPCG(1, 2))
	for i := range int(rate * pressFor) {
		s.callers.Go(func() { press(i) })
		time.Sleep(time.Duration(rnd.ExpFloat64() / rate * 1e9))
	}
	s.callers.Wait()
}

func (s *station) phone(p *presses) {
	if !s.EnterConnection("") || !s.EnterHandshake("") {
		p.reset.Add(1)
		s.work(0.1)
		return
	}
	time.Sleep(s.work(handshake) + 60*time.Millisecond) // the round trip of a mobile network
	if _, ok := s.Enter(Interactive, "shop", 1); !ok {
		p.refused.Add(1)
		return
	}
	p.admitted.Add(1)
	s.work(1)
}

const (
	handshake     = 6.0 // its cost in punches
	phoneCapacity = capacity / (handshake + 1)
)

func TestPhonesAreRefusedBeforeTheirHandshake(t *testing.T) {
	for _, times := range []float64{0.5, 2, 3} {
		withStation(t, func(t *testing.T, s *station) {
			s.cfg.Handshakes = true
			var p presses
			s.every(times*phoneCapacity, func(int) { s.phone(&p) })
			goodput := float64(p.admitted.Load()) / phoneCapacity / pressFor
			if goodput < 0.9*min(1, times) || p.refused.Load() > 0 || (p.reset.Load() > 0) != (times > 1) || s.Swamped() {
				t.Errorf("%g times capacity: goodput %.2f, %d refused after their handshake, %d reset", times, goodput, p.refused.Load(), p.reset.Load())
			}
			if got, want := s.State().Counts[Interactive], (Count{uint64(p.admitted.Load()), uint64(p.reset.Load())}); got != want {
				t.Errorf("the gate counts %+v, want each phone once: %+v", got, want)
			}
		})
	}
}

func TestAFloodOnKeptConnectionsLeavesRoomForPhones(t *testing.T) {
	withStation(t, func(t *testing.T, s *station) {
		s.cfg.Handshakes = true
		var p presses
		flood := s.send(Interactive, "flood", 1, 2*capacity, pressFor*time.Second)
		s.every(phoneCapacity/4, func(int) { s.phone(&p) })
		if lost := p.refused.Load() + p.reset.Load(); lost > 0 || len(flood.refusals) == 0 {
			t.Errorf("%d phones were turned away, and %d requests of the flood", lost, len(flood.refusals))
		}
	})
}

func TestAFullDatabaseResetsNoConnection(t *testing.T) {
	withStation(t, func(t *testing.T, s *station) {
		var p presses
		s.every(100, func(int) {
			if s.Refuse(Interactive, "acme", 1); !s.EnterConnection("") || s.Swamped() {
				p.reset.Add(1)
			}
		})
		if p.reset.Load() > 0 {
			t.Errorf("a node with an idle CPU ended %d connections", p.reset.Load())
		}
	})
}
