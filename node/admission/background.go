package admission

import (
	"context"
	"time"
)

// Yield makes background work the lowest class. It returns when a round has room that no request wants, or when ctx ends,
// and reports whether it had to wait. The caller guarantees its work a minimum by the deadline of ctx.
//
// No room counts as spare while live punches are being refused. Resets and refusals can empty the lanes for a moment, and
// that moment belongs to the punches that come next.
func (g *Gate) Yield(ctx context.Context) (waited bool) {
	for ctx.Err() == nil {
		spare, refusing := g.awaitSpareRoom()
		switch {
		case refusing > 0:
			timer := time.NewTimer(refusing)
			select {
			case <-timer.C:
			case <-ctx.Done():
			}
			timer.Stop()
			waited = true
		case spare == nil:
			return waited
		default:
			select {
			case <-spare:
			case <-ctx.Done():
			}
			return true
		}
	}
	return true
}

// awaitSpareRoom returns for how much longer the gate counts as refusing live punches. If it does not, it returns a channel
// that is closed when a round has room to spare, or nil if the current round has.
func (g *Gate) awaitSpareRoom() (spare <-chan struct{}, refusing time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if refusing = time.Until(g.refusedPunch.Add(overloadedFor)); refusing > 0 {
		return nil, refusing
	}
	if g.credit > 0 {
		return nil, 0
	}
	if g.spare == nil {
		g.spare = make(chan struct{})
	}
	return g.spare, 0
}

func (g *Gate) offerSpareRoom() {
	if g.spare != nil {
		close(g.spare)
		g.spare = nil
	}
}
