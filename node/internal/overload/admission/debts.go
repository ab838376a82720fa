package admission

import "time"

// Forwarded punches and new connections cannot wait for a turn. They enter at once, and their turns are charged afterwards:
// a debt waits in the lane as a request would. A debt cannot be refused when it has waited too long, because its work has
// been done, so a busy node bounds the debts instead.

const (
	// mostOwed is how many rounds of debts may be ahead of further work in an overload. The work behind those debts delays every waiting
	// request by as many rounds.
	mostOwed = 3
	// forwardedPerTurn is how many forwarded punches of one company in one call are charged as one request. They cost less
	// because their entry node has already verified and decoded them.
	forwardedPerTurn = 4
)

// EnterForwarded admits or refuses n punches of a company that another node has forwarded. It never waits, because the
// same call holds punches of other companies. The punches are refused if the company owes too many turns, and those ahead
// of it have really waited. One call can incur any number of debts in an instant, which says nothing about the load.
func (g *Gate) EnterForwarded(class Class, company string, n int) (retryAfter time.Duration, ok bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	now := g.tick()
	g.recent.arrive(class, company, n)

	waited := g.lanes[class].waitAhead(now, company)
	if waited > g.cfg.MaxWait/2 && g.owesTooMuch(now, class, company, 1) {
		return g.refuse(now, class, n), false
	}

	g.admit(class, n, waited)
	for ; n > 0; n -= forwardedPerTurn {
		g.owe(now, class, company, 1)
	}
	return 0, true
}

// owesTooMuch reports whether too many debts of the given cost would be paid before a further one. As with the
// wait of a request, a lane that is not overloaded allows several times as much.
func (g *Gate) owesTooMuch(now time.Time, class Class, name string, cost int) bool {
	allowed := mostOwed * g.cfg.Round
	if !g.overloaded(now, class) {
		allowed *= burstWaits
	}
	return g.lanes[class].debtsAhead(name)*cost >= allowed
}

func (g *Gate) owe(now time.Time, class Class, name string, cost int) {
	if g.credit > 0 {
		g.spend(now, cost)
		return
	}
	g.push(class, name, &waiter{n: cost, since: now})
}
