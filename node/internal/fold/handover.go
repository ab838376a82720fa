package fold

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold/refold"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// An owner stores a handover after each complete pass over a company's current dates, so that the next owner need not repeat
// the pass. Otherwise a node that starts would compare the days of all its employees. A handover lasts until the company's
// next midnight, and only while its rules and its roster are unchanged. What else can outdate a day has a search of its own:
// due days, the table pending, and the punches that were recorded since the pass.
//
// The same document holds the positions of the refold and of the audit, from which the next owner continues.

const (
	// inheritAtOnce is how many companies one step takes over.
	inheritAtOnce = 5000
	// savedAtOnce is how many companies one transaction locks to store their documents.
	savedAtOnce = 200
)

func codeVersion() string { return fmt.Sprint(attendance.FoldVersion, " ", zone.Version()) }

// inheritStep takes over some of the companies that this node has gained. Those without a valid handover get an urgent pass.
func (s *sweeper) inheritStep(ctx context.Context, now time.Time) (worked bool, err error) {
	if len(s.gained) == 0 {
		return false, nil
	}
	companies := s.gained[:min(len(s.gained), inheritAtOnce)]
	s.gained = s.gained[len(companies):]
	stored, err := s.w.f.deps.Store.Sweeps(ctx, s.w.home, companies)
	for _, name := range companies {
		c := s.companies[name]
		switch {
		case !s.owns(name):
		case err == nil:
			s.inherit(c, stored[name], now)
		default:
			// The current days cannot wait for the document. It is read again, because its positions must not be replaced.
			if c.wake.IsZero() && !c.queued {
				s.startOver(c, now)
			}
			s.gained = append(s.gained, name)
		}
	}
	s.schedule(now)
	s.scheduleRefolds(now)
	return true, err
}

func (s *sweeper) inherit(c *sweep, stored Sweep, now time.Time) {
	if stored.Until.After(now) && stored.Code == codeVersion() {
		c.wakeBy(stored.Until)
		s.missed.suspect(c.company, stored.Began)
	} else {
		s.startOver(c, now)
	}
	if stored.Audit.Next.IsZero() {
		stored.Audit.Next = now.Add(s.w.f.cfg.OldEvery)
	}
	// Every stored day has taken a sequence number, and the first one is 1.
	if !stored.Refold.Current() && stored.NextSeq <= 1 {
		stored.Refold = refold.Empty()
	}
	c.saved = &stored
	c.refolding = false
}

// startOver gives a company the pass and the search that assume nothing about its days.
func (s *sweeper) startOver(c *sweep, now time.Time) {
	c.passAgain(now)
	s.missed.suspect(c.company, now)
}

// passAgain asks for an urgent pass that goes startBack days back.
func (c *sweep) passAgain(now time.Time) {
	c.wake = now
	c.fresh = true
}

// remember keeps an urgent pass that has ended for saveStep, if the pass has seen every day and nothing calls for another.
func (s *sweeper) remember(p *pass, now time.Time) {
	if p.owned && !p.fresh && !p.incomplete && p.rules != "" && p.wake.After(now) {
		s.passed[p.company] = Handover{Began: p.began, Until: p.wake, Rules: p.rules, Code: codeVersion()}
	}
}

// handOver adds the remembered passes to their companies' documents. It waits until the search for missed punches has
// ended, because a handover says that the punches before it need no search.
func (s *sweeper) handOver() {
	if s.missed.busy() {
		return
	}
	for company, handover := range s.passed {
		if c := s.companies[company]; s.owns(company) && c.saved != nil {
			c.saved.Handover = handover
			s.unsaved[company] = true
		}
	}
	clear(s.passed)
}

// saveStep stores some of the documents that have changed. It collects them for a while, because a document that is lost
// only makes the next owner repeat some work.
func (s *sweeper) saveStep(ctx context.Context, now time.Time) (worked bool, err error) {
	s.handOver()
	collecting := s.urgent.length() > 0 || now.Sub(s.savedAt) < s.w.f.cfg.PollEvery
	if collecting && len(s.unsaved) < savedAtOnce {
		return false, nil
	}
	documents := make(map[string]Sweep)
	for company := range s.unsaved {
		if c := s.companies[company]; !s.owns(company) || c.saved == nil {
			delete(s.unsaved, company)
		} else if s.mayFold(company, now) {
			documents[company] = *c.saved
		}
		if len(documents) == savedAtOnce {
			break
		}
	}
	if len(documents) == 0 {
		return false, nil
	}
	s.savedAt = now
	err = s.w.f.deps.Store.SaveSweeps(fairshare.Impatient(ctx), s.w.home, documents)
	if locked, ok := errors.AsType[*fairshare.LockedError](err); ok {
		for _, company := range locked.Companies {
			s.fail(ctx, company, err, now)
		}
		return true, nil
	}
	if err != nil {
		return true, err
	}
	for company := range documents {
		delete(s.unsaved, company)
	}
	return true, nil
}
