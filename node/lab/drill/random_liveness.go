package drill

import (
	"fmt"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/times"
	"github.com/punchclock/punchclock/node/lab/load"
	"github.com/punchclock/punchclock/node/lab/workload"
)

const (
	// blockedAtMost is how long a dead node may block the companies of its open transactions.
	blockedAtMost = 30 * time.Second
	// stalledAtMost is how long any other company may go without progress. It allows for users whose requests time out at a
	// dead node, and is shorter than the 20 s for which that node's locks last, so that waiting behind them is noticed.
	stalledAtMost = 15 * time.Second
	// healedWithin is the time after the last heal in which everything must work again.
	healedWithin = 30 * time.Second
)

// The rules of liveness.
const (
	locksAreFreed workload.Rule = "a dead node blocks the companies of its open transactions for at most 30 s"
	othersGoOn    workload.Rule = "a company that no dead node has locked makes progress within 15 s"
	healsInTime   workload.Rule = "everything works within 30 s of healing"
)

// observation is the state of the cluster and the workload at one moment.
type observation struct {
	at time.Time
	// counts is set while progress is owed: the database accepts writes, and a healthy node can reach it.
	counts    bool
	abandoned map[string]bool // the companies whose locks a silent node holds
	excused   map[string]bool // the companies that must be able to punch, but not to save
	off       map[string]bool // the companies that are closed or suspended, and so owe no progress at all
	progress  []workload.Progress
}

// liveness follows how long each activity of each company has gone without progress.
type liveness struct {
	stalls map[stallKey]stall
	// longest holds the longest stall that was judged by each rule.
	longest map[workload.Rule]time.Duration
}

type stallKey struct {
	company  string
	activity workload.Activity
}

type stall struct {
	since    time.Time
	locked   bool // a silent node has held the company's lock during the stall
	reported bool
}

func newLiveness() *liveness {
	return &liveness{stalls: make(map[stallKey]stall), longest: make(map[workload.Rule]time.Duration)}
}

// observe returns a violation for each stall that has just exceeded its limit.
func (l *liveness) observe(o observation) (found []workload.Violation) {
	for _, p := range o.progress {
		key := stallKey{p.Company, p.Activity}
		needsLock := p.Activity != workload.Punching
		s, known := l.stalls[key]
		if !known || !o.counts || o.off[p.Company] || (needsLock && o.excused[p.Company]) {
			s = stall{since: o.at}
		}
		if p.Last.After(s.since) {
			s = stall{since: p.Last}
		}
		if needsLock && o.abandoned[p.Company] && !s.locked {
			// The node is to blame from the moment at which it fell silent, and not for the users' pause before that.
			s.since = times.Later(s.since, o.at.Add(-abandonedAfter-observeEvery))
			s.locked = true
		}

		rule := othersGoOn
		limit := stalledAtMost
		if s.locked {
			rule = locksAreFreed
			limit = blockedAtMost
		}
		length := o.at.Sub(s.since)
		l.longest[rule] = max(l.longest[rule], length)
		if length > limit && !s.reported {
			s.reported = true
			found = append(found, workload.Violation{Rule: rule, Company: p.Company, Detail: fmt.Sprintf("no %s for %s", p.Activity, load.Brief(length))})
		}
		l.stalls[key] = s
	}
	return found
}
