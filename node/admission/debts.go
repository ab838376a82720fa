package admission

import "time"

// Forwarded punches and new connections cannot wait for a turn. They enter at once, and their turns are charged afterwards:
// a debt waits in the lane as a request would. A debt cannot be refused when it has waited too long, because its work has
// been done, so a busy node bounds the debts instead.

const (
	// mostOwed is how many rounds of debts may be ahead of further work. The work behind those debts delays every waiting
	// request by as many rounds.
	mostOwed = 3
	// forwardedPerTurn is how many forwarded punches of one company in one call are charged as one request. They cost less
	// because their entry node has already verified and decoded them.
	forwardedPerTurn = 4
)

// EnterForwarded admits or refuses n punches of a company that another node has forwarded. It never waits, because the
// same call holds punches of other companies. The punches are refused if their company owes too many turns, and the lane
// is overloaded or those ahead in it have waited for MaxWait.
func (g *Gate) EnterForwarded(class Class, company string, n int) (retryAfter time.Duration, ok bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	now := g.tick()
	g.recent.arrive(class, company, n)

	l := &g.lanes[class]
	waited := l.waitAhead(now, company)
	busy := l.overloaded(now) || waited > g.cfg.MaxWait
	if busy && g.owesTooMuch(class, company, 1) {
		l.refusedAt = now
		return g.refuse(now, class, n), false
	}

	g.admit(class, n, waited)
	for ; n > 0; n -= forwardedPerTurn {
		g.owe(now, class, company, 1)
	}
	return 0, true
}

// owesTooMuch reports whether too many debts of the given cost would be paid before a further one.
func (g *Gate) owesTooMuch(class Class, name string, cost int) bool {
	return g.lanes[class].debtsAhead(name)*cost >= mostOwed*g.cfg.Round
}

func (g *Gate) owe(now time.Time, class Class, name string, cost int) {
	if g.credit > 0 {
		g.spend(now, cost)
		return
	}
	g.push(class, name, &waiter{n: cost, since: now})
}
