package fold

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/storedrules"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold/checked"
	"github.com/punchclock/punchclock/node/internal/fold/refold"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
)

// refoldPage is how many employees one step folds, each with up to refold.Step dates. That takes about a tenth of a second,
// during which the company's other folds and changes wait.
const refoldPage = 16

// refolds applies this program's fold version to the days that older versions have stored. It searches for nothing, because
// each company's refold.Position says which dates are left. A company has one pass at a time, over the newest of those dates,
// and goes to the back of the lane when the pass has ended. So recent dates come first in all companies.
type refolds struct {
	lane
	unbegun []string // companies that have no position yet
}

// stillRefolds reports whether a pass of the refold may go on. After a change of owner the company's document is read again,
// and may have another position, about which the folds so far prove nothing.
func (p *pass) stillRefolds() bool { return p.owned && p.saved == p.document }

// pastRollback reports whether a company's closed days may get the new fold version.
func (s *sweeper) pastRollback(c *sweep) bool {
	deployed := s.w.f.deps.Deployed
	return c.saved.Refold.Current() && (deployed == nil || deployed().Raised())
}

// scheduleRefolds gives a pass to each company that has dates left and no pass, and counts what is left.
func (s *sweeper) scheduleRefolds(now time.Time) {
	s.refolds.unbegun = nil
	var left refold.Progress
	for _, name := range s.all {
		c := s.companies[name]
		if !c.owned || c.saved == nil || c.saved.Refold.Finished() {
			continue
		}
		position := &c.saved.Refold
		switch {
		case !s.mayFold(name, now) || c.refolding:
		case position.Current():
			s.queueRefold(c)
		default:
			s.refolds.unbegun = append(s.refolds.unbegun, name)
		}
		left.Add(position)
	}
	s.w.refold.Store(&left)
}

// queueRefold gives a company the pass over its next dates, if any can be folded now.
func (s *sweeper) queueRefold(c *sweep) {
	position := &c.saved.Refold
	if len(position.Waiting) > 0 && s.pastRollback(c) {
		position.Resume()
	}
	dates, found := position.Next()
	if found {
		s.refolds.waiting = append(s.refolds.waiting, &pass{sweep: c, from: dates.From, to: dates.To, backwards: true, document: c.saved})
	}
	c.refolding = found
}

// refoldStep gives some companies their positions, or folds one page. It waits while anything more recent is behind.
func (s *sweeper) refoldStep(ctx context.Context, now time.Time) (worked bool, err error) {
	r := &s.refolds
	if len(r.unbegun)+r.length() == 0 || s.urgent.length() > 0 || s.w.isBehind() {
		return false, nil
	}
	if len(r.unbegun) > 0 {
		return true, s.beginRefolds(ctx, now)
	}
	before := r.length()
	err = s.begin(ctx, &r.lane)
	page, taken := s.nextRefoldPage(ctx, now)
	s.refoldEach(ctx, page, taken, now)
	return len(taken) > 0 || r.length() != before, err
}

// beginRefolds makes the positions of some companies. Their sequence numbers were read earlier than their first dates, so
// every day with a lower number lies within the dates, or in the future.
func (s *sweeper) beginRefolds(ctx context.Context, now time.Time) error {
	r := &s.refolds
	companies := r.unbegun[:min(len(r.unbegun), passesAtOnce)]
	r.unbegun = r.unbegun[len(companies):]
	last := attendance.DateOf(now.UTC()) + ahead
	// Without the periods, the refold notices each closed one only when it gets there. So the failure of one company need not
	// stop the others.
	periods, unread := s.periodsOf(ctx, companies, last)
	for _, name := range companies {
		c := s.companies[name]
		if !s.owns(name) || c.saved == nil || c.saved.Refold.Current() {
			continue
		}
		first, found, err := s.w.f.deps.Store.FirstDay(ctx, s.w.home, name)
		if err != nil {
			s.fail(ctx, name, err, now)
			return nil
		}
		c.saved.Refold = refold.Empty()
		if found && first <= last {
			c.saved.Refold = refold.Begin(c.saved.NextSeq, checked.Dates{From: first, To: last})
		}
		postponeClosed(&c.saved.Refold, periods[name])
		s.unsaved[name] = true
	}
	if len(r.unbegun) == 0 {
		s.scheduleRefolds(now)
	}
	return unread
}

// nextRefoldPage takes the next employees from the active passes, which take turns. It also returns how many it has taken from
// each pass. All of them have about the same dates, because a transaction reads the punches of one range of dates.
func (s *sweeper) nextRefoldPage(ctx context.Context, now time.Time) (page []touch, taken map[*pass]int) {
	l := &s.refolds.lane
	l.active = slices.DeleteFunc(l.active, func(p *pass) bool { return !p.stillRefolds() })
	taken = make(map[*pass]int)
	for turns := len(l.active); turns > 0 && len(page) < refoldPage && len(l.active) > 0; turns-- {
		p := l.active[0]
		if len(page) > 0 && p.to/refold.Step != page[0].to/refold.Step {
			break
		}
		l.active = append(l.active[1:], p)
		if !s.mayFold(p.company, now) {
			continue
		}
		if err := s.listMore(ctx, p); err != nil {
			s.failRefold(ctx, p, err, now)
			continue
		}
		taken[p] = min(len(p.ids), refoldPage-len(page))
		for _, id := range p.ids[:taken[p]] {
			page = append(page, touch{company: p.company, employee: id, from: p.from, to: p.to, sweep: true, exact: true})
		}
	}
	return page, taken
}

var errNoOutcome = errors.New("the company is moving, or its days could not be derived")

// refoldEach folds a page, and advances those of its passes whose days were folded.
func (s *sweeper) refoldEach(ctx context.Context, page []touch, taken map[*pass]int, now time.Time) {
	failed := make(map[string]error)
	apart(ctx, page, func(part []touch) error {
		outcomes, err := s.w.foldAnd(ctx, part, s.prepareRefold)
		for own := range chunkByCompany(part) {
			if err == nil && !hasOutcome(outcomes, own[0].company) {
				failed[own[0].company] = errNoOutcome
			}
		}
		return err
	}, func(part []touch, err error) { failed[part[0].company] = err })

	for p, n := range taken {
		if err := failed[p.company]; err != nil {
			s.failRefold(ctx, p, err, now)
			continue
		}
		p.ids = p.ids[n:]
		position := &p.saved.Refold
		dates := checked.Dates{From: p.from, To: p.to}
		if (len(p.ids) > 0 || p.seen != nil) && position.Needs(dates) {
			continue
		}
		position.Finish(dates)
		s.unsaved[p.company] = true
		s.refolds.drop(p)
		s.queueRefold(p.sweep)
	}
}

// prepareRefold sees each sheet of a refold. A period may have been closed since the refold began.
// The sheet was read under the company's lock, so the position never passes a date that the fold holds back.
func (s *sweeper) prepareRefold(sheet *Sheet, _ storedrules.Compiled) {
	c := s.companies[sheet.Company]
	s.keepToState(sheet)
	sheet.refold = true
	sheet.closedToo = s.pastRollback(c)
	if !sheet.closedToo {
		postponeClosed(&c.saved.Refold, sheet.Periods)
	}
}

func postponeClosed(position *refold.Position, periods []payperiod.Period) {
	for _, period := range periods {
		if period.Closed {
			position.Postpone(checked.Dates{From: period.From, To: period.To})
		}
	}
}

// failRefold backs off from a company. Unless the company was only locked, its pass starts over afterwards, so that faulty
// companies do not keep the places of the active passes.
func (s *sweeper) failRefold(ctx context.Context, p *pass, err error, now time.Time) {
	s.fail(ctx, p.company, err, now)
	if !fairshare.IsLocked(err) {
		s.refolds.drop(p)
		p.refolding = false
	}
}

func (r *refolds) drop(p *pass) {
	r.active = slices.DeleteFunc(r.active, func(other *pass) bool { return other == p })
}
