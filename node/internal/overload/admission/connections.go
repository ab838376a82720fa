package admission

import "time"

const (
	// handshakeCost is how many items of a round a TLS handshake is charged. Its real cost is at least twice that, but a
	// higher charge admits so few phones in a round that nearly every punch gets a statement of its own.
	handshakeCost = 3
	// mostRefused is the refused share at which a node becomes swamped. Its 503s then take about half of its CPU.
	mostRefused = 2.0 / 3
	// floodRefused replaces mostRefused and fewRefused while one company floods. Resets hit all companies alike, so they
	// begin only when the fair queues no longer protect the others.
	floodRefused = 0.9
)

// EnterConnection reports whether the node can take a new connection. It never waits. If it returns false, the caller
// should reset the connection, which costs a fraction of a handshake or of a 503.
//
// Connections are refused only while handshakes are being shed anyway, or while a node without TLS is swamped. Each then
// enters on credit. Without that debt, a whole backlog of connections would be accepted before the first had reached
// its lane.
func (g *Gate) EnterConnection(source string) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	now := g.tick()

	var class Class
	var cost int
	switch {
	case g.cfg.Handshakes && g.lanes[handshakes].sheds(now):
		class = handshakes
		cost = handshakeCost
	case g.swamped:
		class = Interactive
		cost = 1
		source = "" // it is a balancer
	default:
		return true
	}

	if g.owesTooMuch(now, class, source, cost) {
		// Resets keep the lane of a swamped node short, which must not look like the end of its overload. That node stops
		// its resets by the refused share. With TLS they stop unless handshakes go on waiting too long.
		if g.swamped {
			g.lanes[class].refusedAt = now
		}
		g.refuse(now, handshakes, 1)
		return false
	}
	g.owe(now, class, source, cost)
	return true
}

// EnterHandshake waits for the turn of a TLS handshake, and reports whether it may begin. The handshake is most of what
// a phone costs, so the excess is shed before it, and a phone is rarely refused after that work is done. A handshake does
// not name its company, so its source takes that place in the fair queue: a faulty kiosk gets only the turns that others
// leave.
func (g *Gate) EnterHandshake(source string) bool {
	_, ok := g.Enter(handshakes, source, handshakeCost)
	return ok
}

// Swamped reports whether a node without TLS is too busy to refuse every excess request with a 503. A refusal should then
// close its connection, so that the excess arrives as new connections, which EnterConnection refuses more cheaply. This is
// a last resort, because a load balancer may take a reset for a node that is down.
func (g *Gate) Swamped() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.swamped
}

func (g *Gate) isSwamped(now time.Time) bool {
	// The lane is not overloaded on a node that only waits for its database, which has the CPU time to answer.
	if g.cfg.Handshakes || !g.overloaded(now, Interactive) {
		return false
	}
	share := mostRefused
	if floods(g.recent.largestShare()) {
		share = floodRefused
	} else if g.swamped {
		share = fewRefused
	}
	return g.recent.refusedShare() > share
}
