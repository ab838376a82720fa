package fold

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/company/storedrules"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
)

const (
	// recentBack is how many days back a pass over the current dates goes: one for a night shift that began yesterday,
	// and one to spare.
	recentBack = 2
	// startBack is how many days back the first pass over a company goes, because its previous owner may have died with
	// late punches in its queue. Devices rarely hold punches for as long as a week.
	startBack = 7
	// comparePage is how many employees one step compares, which takes some tens of milliseconds.
	comparePage = 256
	// routinePause is the pause after a routine step that has found no difference. At this pace a node checks 5,000
	// employees in five minutes.
	routinePause = 15 * time.Second
	// passesAtOnce is how many companies have their employees listed by one statement. Their passes then take turns.
	passesAtOnce = 50
	// The employees of a large company are listed in pages of idPage ids, with at most idPages pages in one step.
	idPage  = 2000
	idPages = 32
)

// lane is a queue of passes that advances at its own pace.
//
// Passes find outdated days by comparing the stored digests with those of the current punches and rules, and fold only
// what differs. The sweeper has two lanes. The urgent lane takes companies that are new to this node, that the queue
// has dropped, or that have reached midnight, and makes no pauses of its own. The audit goes round all companies of this
// node. It waits routinePause after a step without differences, which caps its cost but makes a round slow on a node with
// many employees.
type lane struct {
	waiting, active []*pass
	next            time.Time // when the next step may begin
	// blind is set when most days of the last step needed a fold, as happens at midnight. The next step then folds
	// without comparing first.
	blind bool
}

func (l *lane) length() int { return len(l.waiting) + len(l.active) }

// pass compares some dates of a company's employees with their stored days.
type pass struct {
	*sweep
	began     time.Time // of an urgent pass
	from, to  attendance.Date
	ids       []string // listed, and not yet compared
	backwards bool     // it covers earlier dates, and another pass follows over the preceding ones
	midnight  bool     // it is the pass for a new date
	large     bool     // the company has too many rows to be listed with others
	// document is sweep.saved as it was when a pass of the refold began.
	document *Sweep

	// The employees of a large company are listed while the pass runs: first those in the roster, and then those of each
	// date, newest first. The fields below hold the position.
	seen  map[string]bool // nil once all are listed
	day   attendance.Date // to+1 stands for the roster
	after string
}

// schedule queues the passes that are due. New urgent passes go to the front of their lane, because the many that are
// queued when a node starts rarely find anything.
func (s *sweeper) schedule(now time.Time) {
	today := attendance.DateOf(now.UTC())
	var woken []*pass
	for _, name := range s.all {
		c := s.companies[name]
		if !c.fresh && !s.states[name].May(state.AddDays) {
			continue // the pass at midnight has nothing to do
		}
		if !c.wake.IsZero() && !c.wake.After(now) && !c.retry.After(now) && !c.queued {
			p := &pass{sweep: c, began: now, from: today - recentBack, to: today + ahead, midnight: !c.fresh}
			if c.fresh {
				p.from = today - startBack
			}
			if c.resumed {
				p.from = today - fillBack
			}
			woken = append(woken, p)
			c.resumed = false
			c.wake = time.Time{}
			c.fresh = false
			c.queued = true
			c.rules = ""
			c.incomplete = false
		}
	}
	s.urgent.waiting = append(woken, s.urgent.waiting...)
	s.beginRecentRound(today, now)
	s.beginOldRound(today, now)
}

// auditing reports whether the audit has a pass over the current dates, or over earlier ones.
func (s *sweeper) auditing(backwards bool) bool {
	alike := func(p *pass) bool { return p.backwards == backwards }
	return slices.ContainsFunc(s.audit.waiting, alike) || slices.ContainsFunc(s.audit.active, alike)
}

// beginRecentRound gives each company a pass over its current dates, if that is due and the previous round has ended.
func (s *sweeper) beginRecentRound(today attendance.Date, now time.Time) {
	if now.Before(s.recentRound) || s.auditing(false) {
		return
	}
	s.recentRound = now.Add(s.w.f.cfg.RecentEvery)
	// Map order is random, so even on a node that restarts often no company is always last.
	for _, c := range s.companies {
		if c.owned {
			s.audit.waiting = append(s.audit.waiting, &pass{sweep: c, from: today - recentBack, to: today + ahead})
		}
	}
}

// beginOldRound begins or continues each company's round over its earlier dates, at the stored position. A company whose
// refold is under way is left out, because the refold visits the same days.
func (s *sweeper) beginOldRound(today attendance.Date, now time.Time) {
	if now.Before(s.auditFrom) || s.auditing(true) {
		return
	}
	for name, c := range s.companies {
		if !s.mayFold(name, now) || c.saved == nil || !c.saved.Refold.Current() || len(c.saved.Refold.Left) > 0 {
			continue
		}
		audit := &c.saved.Audit
		if audit.To == 0 && !now.Before(audit.Next) {
			*audit = Audit{Next: now.Add(s.w.f.cfg.OldEvery), To: today - recentBack - 1}
		}
		if audit.To != 0 {
			s.audit.waiting = append(s.audit.waiting, passUntil(c, audit.To))
		}
	}
}

func passUntil(c *sweep, to attendance.Date) *pass {
	return &pass{sweep: c, from: to - rebuildDates + 1, to: to, backwards: true}
}

// compareStep advances each lane whose pause is over.
func (s *sweeper) compareStep(ctx context.Context, now time.Time) (worked bool, err error) {
	for _, l := range []*lane{&s.urgent, &s.audit} {
		if l.length() == 0 || now.Before(l.next) {
			continue
		}
		written, failure := s.advance(ctx, l, now)
		if written == 0 && l != &s.urgent {
			l.next = s.w.f.deps.Clock().Add(min(routinePause, s.w.f.cfg.RecentEvery))
		}
		worked = true
		err = errors.Join(err, failure)
	}
	return worked, err
}

// advance compares a page of employees, and returns how many rows that has changed.
func (s *sweeper) advance(ctx context.Context, l *lane, now time.Time) (written int, err error) {
	err = s.begin(ctx, l)
	var page []touch
	var ended []*pass
	for turns := len(l.active); turns > 0 && len(page) < comparePage; turns-- {
		p := l.active[0]
		l.active = l.active[1:]
		if p.owned || p.lost {
			err = errors.Join(err, s.listMore(ctx, p))
		} else {
			p.ids = nil
			p.seen = nil
			p.incomplete = true
		}
		n := min(len(p.ids), comparePage-len(page))
		for _, id := range p.ids[:n] {
			page = append(page, touch{company: p.company, employee: id, from: p.from - 1, to: p.to + 1, sweep: true})
		}
		if p.ids = p.ids[n:]; len(p.ids) > 0 || p.seen != nil {
			l.active = append(l.active, p)
		} else {
			err = errors.Join(err, s.end(ctx, l, p))
			ended = append(ended, p)
		}
	}
	apart(ctx, page, func(part []touch) error {
		n, err := s.compare(ctx, part, l.blind, s.prepareSearch(now), now)
		written += n
		return err
	}, func(part []touch, failure error) {
		c := s.companies[part[0].company]
		c.incomplete = true
		if fairshare.IsLocked(failure) {
			// The queue folds this page later, so that a large company's pass need not start over. A blind step has not
			// learned when the company's midnight is, which another pass makes up for.
			s.w.queue.putOff(now, part)
			s.w.queue.signal()
			if l.blind {
				c.wakeBy(now)
			}
			return
		}
		s.fail(ctx, c.company, failure, now)
		l.active = slices.DeleteFunc(l.active, func(p *pass) bool { return p.sweep == c })
		if l == &s.urgent {
			c.passAgain(now)
			c.lost = !c.owned
			c.queued = false
		}
	})
	for _, p := range ended {
		if l == &s.urgent {
			s.remember(p, now)
		}
		if p.midnight && p.large && !slices.Contains(s.nightly.waiting, p.company) {
			s.nightly.waiting = append(s.nightly.waiting, p.company)
		}
	}
	l.blind = 2*written > len(page) && l.length() > 0
	return written, err
}

// begin activates the next waiting passes and lists the employees of their companies, unless enough passes are active
// already.
func (s *sweeper) begin(ctx context.Context, l *lane) error {
	next := l.waiting[:min(len(l.waiting), passesAtOnce)]
	if len(next) == 0 || len(l.active) >= passesAtOnce/2 {
		return nil
	}
	// Old dates need no row for everyone on the roster. One statement lists only passes that agree in this.
	roster := !next[0].backwards
	if i := slices.IndexFunc(next, func(p *pass) bool { return p.backwards == roster }); i >= 0 {
		next = next[:i]
	}
	var work []Work
	for _, p := range next {
		if p.owned || p.lost {
			work = append(work, Work{Company: p.company, Spans: []Span{{From: p.from, To: p.to}}})
		}
	}
	// If this fails, listMore lists each company separately, as it does for large ones.
	small, err := s.w.f.deps.Store.SmallCompanies(ctx, s.w.home, work, roster)
	for _, p := range next {
		var listed bool
		if p.ids, listed = small[p.company]; !listed {
			p.large = true
			p.seen = make(map[string]bool)
			p.day = p.to
			if roster {
				p.day++
			}
		}
	}
	l.active = append(l.active, next...)
	l.waiting = l.waiting[len(next):]
	clear(next)
	return err
}

// listMore lists further employees of a large company until there are enough for a page.
func (s *sweeper) listMore(ctx context.Context, p *pass) (err error) {
	for pages := 0; p.seen != nil && len(p.ids) < comparePage && pages < idPages; pages++ {
		var ids []string
		if p.day > p.to {
			ids, err = s.w.f.deps.Store.Employees(ctx, s.w.home, p.company, p.after, idPage)
		} else {
			ids, err = s.w.f.deps.Store.OnDate(ctx, s.w.home, p.company, p.day, p.after, idPage)
		}
		if err != nil {
			return err
		}
		for _, id := range ids {
			if !p.seen[id] {
				p.seen[id] = true
				p.ids = append(p.ids, id)
			}
		}
		if len(ids) == idPage {
			p.after = ids[idPage-1]
			continue
		}
		p.day--
		p.after = ""
		if p.day < p.from {
			p.seen = nil
		}
	}
	return nil
}

// end finishes a pass. A pass that goes backwards is followed by another, until the company's first day is reached.
func (s *sweeper) end(ctx context.Context, l *lane, p *pass) error {
	if l == &s.urgent {
		p.queued = false
		p.lost = p.lost && p.fresh
	}
	if !p.backwards || !p.owned || p.saved == nil {
		return nil
	}
	first, found, err := s.w.f.deps.Store.FirstDay(ctx, s.w.home, p.company)
	p.saved.Audit.To = 0
	if err != nil || (found && first < p.from) {
		p.saved.Audit.To = p.from - 1
		l.waiting = append(l.waiting, passUntil(p.sweep, p.from-1))
	}
	s.unsaved[p.company] = true
	return err
}

// seeSheet is called with each sheet before its days are compared or derived.
type seeSheet = func(*Sheet, storedrules.Compiled)

// prepare tells the sweeper a company's midnight, and the sheet how far its refold is.
func (s *sweeper) prepare(now time.Time) seeSheet {
	return func(sheet *Sheet, rules storedrules.Compiled) {
		s.wakeAtMidnight(now)(sheet, rules)
		if c := s.companies[sheet.Company]; c != nil && c.saved != nil {
			sheet.closedToo = s.pastRollback(c)
			sheet.position = &c.saved.Refold
		}
	}
}

// prepareSearch is prepare for a pass, which no edit has asked for.
func (s *sweeper) prepareSearch(now time.Time) seeSheet {
	return func(sheet *Sheet, rules storedrules.Compiled) {
		s.prepare(now)(sheet, rules)
		s.keepToState(sheet)
	}
}

// compare folds those employees of a page whose stored days do not match their current punches and rules, and returns how
// many rows have changed. If blind is set, it folds all of them without comparing.
func (s *sweeper) compare(ctx context.Context, page []touch, blind bool, see seeSheet, now time.Time) (written int, err error) {
	if !blind {
		if page, err = s.outdated(ctx, page, see, now); err != nil {
			return 0, err
		}
	}
	for part := range s.paced(ctx, page, now) {
		underived := s.w.underived.Load()
		outcomes, err := s.w.foldAnd(ctx, part, see)
		// A fold that panics is no error, because the other companies go on. But no handover may vouch for its days.
		for _, t := range part {
			if c := s.companies[t.company]; c != nil && s.w.underived.Load() != underived {
				c.incomplete = true
			}
		}
		for i := range outcomes {
			written += len(outcomes[i].Days) + len(outcomes[i].Touched)
		}
		if err != nil {
			return written, err
		}
	}
	return written, nil
}

// outdated returns touches for the days of a page that need a fold. It also checks the holders of any badges in the page,
// because they need not be in the roster of employees.
func (s *sweeper) outdated(ctx context.Context, page []touch, see seeSheet, now time.Time) (touches []touch, err error) {
	if page, err = s.w.withHolders(ctx, page); err != nil {
		return nil, err
	}
	var work []Work
	for part := range chunkByCompany(page) {
		var spans []Span
		for _, t := range part {
			spans = append(spans, Span{t.employee, t.from, t.to})
		}
		work = append(work, Work{Company: part[0].company, Spans: slices.Compact(spans)})
	}
	held := s.w.f.holdRules()
	sheets, err := s.w.f.deps.Store.LookAtAll(ctx, s.w.home, work, held.version)
	for i := range sheets {
		sheet := &sheets[i]
		rules, err := held.of(sheet)
		if err != nil {
			return nil, err
		}
		see(sheet, rules)
		touches = append(touches, touchesOf(sheet.Company, stale(sheet, rules.Rules, now))...)
	}
	return touches, err
}
