package admission

// Count is what became of the items of a class since the start.
type Count struct{ Admitted, Refused uint64 }

// State is what an operator sees of a gate. Rates and shares are those of about the last second.
type State struct {
	Limit        float64 // items that enter in a second, at least 1; 0 when nothing is refused
	Wait         float64 // seconds that an item waits for its turn, on average
	Busy         float64 // the share of the time in which requests wait for a processor, 0 to 1
	Largest      string  // the company whose people punch most; empty when none does
	LargestShare float64 // of all punches of people, 0 to 1
	RefusedShare float64 // of all items, 0 to 1
	Counts       [classes]Count
}

// State returns the present state.
func (g *Gate) State() State {
	g.mu.Lock()
	defer g.mu.Unlock()
	now := g.tick()
	r := &g.recent
	s := State{Wait: r.waited / max(1, r.admitted), Busy: min(1, r.busy), Counts: g.counts}
	if g.refuses(now) {
		s.Limit = max(1, r.admitted)
		s.RefusedShare = r.refusedShare()
	}
	if s.LargestShare = r.largestShare(); s.LargestShare > 0 {
		s.Largest = r.largest
	}
	return s
}
