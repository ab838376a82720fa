package admission

import "context"

// Yield makes background work the lowest class. It returns when a round has room that no request wants, or when ctx ends,
// and reports whether it had to wait. The caller guarantees its work a minimum by the deadline of ctx.
func (g *Gate) Yield(ctx context.Context) (waited bool) {
	spare := g.awaitSpareRoom()
	if spare == nil {
		return false
	}
	select {
	case <-spare:
	case <-ctx.Done():
	}
	return true
}

// awaitSpareRoom returns a channel that is closed when a round has room to spare, or nil if the current round has.
func (g *Gate) awaitSpareRoom() <-chan struct{} {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.credit > 0 {
		return nil
	}
	if g.spare == nil {
		g.spare = make(chan struct{})
	}
	return g.spare
}

func (g *Gate) offerSpareRoom() {
	if g.spare != nil {
		close(g.spare)
		g.spare = nil
	}
}
