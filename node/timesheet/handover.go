package timesheet

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/store/fairshare"
	"github.com/punchclock/punchclock/node/internal/store/optional"
	"github.com/punchclock/punchclock/node/zone"
)

// An owner notes each complete pass over a company's current dates in the database, so that the next owner need not repeat
// it. Otherwise a node that starts would compare the days of all its employees. A note lasts until the company's next
// midnight, and only while its rules and its roster are unchanged. What else can outdate a day has a search of its own: due
// days, the table pending, and the punches that were recorded since the pass.

const (
	// inheritAtOnce is how many companies one step takes over.
	inheritAtOnce = 5000
	// notesAtOnce is how many companies one transaction locks to note their passes.
	notesAtOnce = 200
)

func codeVersion() string { return fmt.Sprint(attendance.FoldVersion, " ", zone.Version()) }

// inheritStep takes over some of the companies that this node has gained. Those without a valid note get an urgent pass.
func (s *sweeper) inheritStep(ctx context.Context, now time.Time) (worked bool, err error) {
	if len(s.gained) == 0 {
		return false, nil
	}
	companies := s.gained[:min(len(s.gained), inheritAtOnce)]
	s.gained = s.gained[len(companies):]
	notes, err := s.w.f.store.Sweeps(ctx, s.w.home, companies)
	for _, name := range companies {
		if !s.owns(name) {
			continue
		}
		if note := notes[name]; err == nil && note.Until.After(now) && note.Code == codeVersion() {
			s.companies[name].wakeBy(note.Until)
			s.missed.suspect(name, note.Began)
		} else {
			s.startOver(s.companies[name], now)
		}
	}
	s.schedule(now)
	return true, err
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

// remember keeps an urgent pass that has ended for noteStep, if the pass has seen every day and nothing calls for another.
func (s *sweeper) remember(p *pass, now time.Time) {
	if p.owned && !p.fresh && !p.incomplete && p.rules != "" && p.wake.After(now) {
		s.passed[p.company] = optional.Sweep{Began: p.began, Until: p.wake, Rules: p.rules, Code: codeVersion()}
	}
}

// noteStep stores some of the remembered passes. It waits until the search for missed punches has ended, because a note
// says that the punches before it need no search. A note that is lost only costs the next owner a pass, so a failure drops
// the notes.
func (s *sweeper) noteStep(ctx context.Context, _ time.Time) (worked bool, err error) {
	if len(s.passed) == 0 || (len(s.passed) < notesAtOnce && s.urgent.length() > 0) || s.missed.busy() {
		return false, nil
	}
	notes := make(map[string]optional.Sweep)
	for company := range s.passed {
		if len(notes) == notesAtOnce {
			break
		}
		notes[company] = s.passed[company]
		delete(s.passed, company)
	}
	err = s.w.f.store.NoteSweeps(fairshare.Impatient(ctx), s.w.home, notes)
	locked, ok := errors.AsType[*fairshare.LockedError](err)
	if !ok {
		return true, err
	}
	for _, company := range locked.Companies {
		delete(notes, company)
	}
	maps.Copy(s.passed, notes)
	return true, nil
}
