package fold

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

// nightlyDates is how many dates a nightly settlement covers: the longest month.
const nightlyDates = 31

// nightly settles large companies after their midnight. That keeps their notes current, so that the first report of a month
// need not compare all of its days. One company is settled at a time, because requests' settlements share turns with it.
type nightly struct {
	waiting []string
	running *settleRun
}

// nightlyStep starts the next nightly settlement when the previous one has ended.
func (s *sweeper) nightlyStep(_ context.Context, now time.Time) (worked bool, err error) {
	n := &s.nightly
	if len(n.waiting) == 0 || (n.running != nil && !n.running.over()) {
		return false, nil
	}
	company := n.waiting[0]
	n.waiting = n.waiting[1:]
	if s.owns(company) {
		today := attendance.DateOf(now.UTC())
		days := Settlement{Home: s.w.home, Company: company, From: today - nightlyDates, To: today}
		n.running = s.w.f.startSettling(&days) //nolint:contextcheck // it outlives the step
	}
	return true, nil
}

// length returns how many companies have not been settled yet.
func (n *nightly) length() int {
	if n.running != nil && !n.running.over() {
		return len(n.waiting) + 1
	}
	return len(n.waiting)
}
