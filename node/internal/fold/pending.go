package fold

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/plumbing/lookback"
)

const (
	// maxPending is the most rows that one query returns, and so also the most rows in one job.
	maxPending = 500
	// sweepPage is about how many employees one step folds, often with a month of dates each.
	sweepPage = 50
)

// pendingScan works through the home's table pending. Roster changes, corrections and imports add rows to that table in
// their own transaction, so their refolds survive a crash. Each poll asks which companies have new rows. The rows of those
// companies are then read a page at a time, and become jobs, which take turns. A row is deleted only after its days are
// written, and only if its Mark is unchanged, so work may be repeated but is never lost.
type pendingScan struct {
	polled    bool // the search for companies is due
	since     lookback.Cursor
	companies []string // a company stays until a read finds none of its rows
	unread    []string // those of them that the current pass over all companies has not reached yet
	more      bool     // a page is due
	jobs      []*job
}

// job is a company's work from the table pending: either one row that stands for all employees, or rows of single
// employees.
type job struct {
	rows  []Pending // the rows that are not done yet; never empty
	after string    // the last employee who was folded, in a job for all
}

func (j *job) company() string { return j.rows[0].Company }
func (j *job) forAll() bool    { return j.rows[0].Employee == "" }

// pollPending adds this node's companies that have new rows in the table to those whose rows are read.
func (s *sweeper) pollPending(ctx context.Context, now time.Time) error {
	scan := &s.pending
	found, err := s.w.f.deps.Store.WithPending(ctx, s.w.home, scan.since.Next(now))
	if err != nil {
		scan.since.Rewind()
	}
	found = slices.DeleteFunc(append(found, scan.companies...), func(company string) bool { return !s.owns(company) })
	slices.Sort(found)
	scan.companies = slices.Compact(found)
	scan.polled = false
	scan.more = len(scan.companies) > 0
	return err
}

// findPending reads a page of the table and turns it into jobs. The next page has other companies, so that one
// company's large import does not hide the work of others.
func (s *sweeper) findPending(ctx context.Context) error {
	scan := &s.pending
	if len(scan.unread) == 0 {
		scan.unread = slices.Clone(scan.companies)
	}
	asked := scan.unread[:min(len(scan.unread), maxPending)]
	rows, err := s.w.f.deps.Store.Pending(ctx, s.w.home, asked, maxPending)
	if err != nil {
		scan.more = false // until the next poll
		return err
	}
	scan.advance(asked, rows)
	for part := range runs(rows, func(p *Pending) string { return p.Company }) {
		if !s.owns(part[0].Company) {
			continue
		}
		if len(part) > 1 && part[0].Employee == "" {
			scan.add(&job{rows: part[:1]})
			part = part[1:]
		}
		scan.add(&job{rows: part})
	}
	return nil
}

// advance moves past the companies that a page has covered, and forgets those that have no rows. It compares no ids,
// because the database may sort them differently.
func (p *pendingScan) advance(asked []string, rows []Pending) {
	withRows := make(map[string]bool)
	for i := range rows {
		withRows[rows[i].Company] = true
	}
	// A full page says nothing about the companies that it lacks.
	if len(rows) == maxPending {
		p.unread = slices.DeleteFunc(p.unread, func(company string) bool { return withRows[company] })
	} else {
		p.companies = slices.DeleteFunc(p.companies, func(company string) bool { return !withRows[company] && slices.Contains(asked, company) })
		p.unread = p.unread[len(asked):]
	}
	p.more = len(p.unread) > 0
}

// add queues a job. If the company already has a job of the same scope, which is either all employees or single ones, the
// new job replaces it. A job for all employees keeps its progress, unless work was added to its row in the table pending.
func (p *pendingScan) add(j *job) {
	i := slices.IndexFunc(p.jobs, func(o *job) bool { return o.company() == j.company() && o.forAll() == j.forAll() })
	if i < 0 {
		p.jobs = append(p.jobs, j)
	} else if !j.forAll() || p.jobs[i].rows[0].Mark != j.rows[0].Mark {
		p.jobs[i].rows = j.rows
		p.jobs[i].after = ""
	}
}

// pendingStep folds a page of the oldest jobs. Jobs take turns, so an import of a large roster does not delay the others.
func (s *sweeper) pendingStep(ctx context.Context, now time.Time) (worked bool, err error) {
	scan := &s.pending
	if scan.polled {
		err = s.pollPending(ctx, now)
	}
	if worked = scan.more && len(scan.jobs) < maxPending; worked {
		err = errors.Join(err, s.findPending(ctx))
	}

	var page []touch
	pages := make(map[*job][]touch)
	for turns := len(scan.jobs); turns > 0 && max(len(page), len(pages)) < sweepPage; turns-- {
		j := scan.jobs[0]
		scan.jobs = append(scan.jobs[1:], j)
		if !s.mayFold(j.company(), now) {
			continue
		}
		own, failure := s.pageOf(ctx, j, now)
		pages[j] = own
		page = append(page, own...)
		if failure != nil {
			s.fail(ctx, j.company(), failure, now)
		}
	}
	apart(ctx, page, func(part []touch) error { return s.foldPending(ctx, part, now) }, func(part []touch, failure error) {
		s.fail(ctx, part[0].company, failure, now)
	})

	var done []Pending
	for j, own := range pages {
		n := min(len(j.rows), sweepPage)
		switch {
		case !s.mayFold(j.company(), now):
		case j.forAll() && len(own) == sweepPage:
			j.after = own[sweepPage-1].employee
		default:
			done = append(done, j.rows[:n]...)
			j.rows = j.rows[n:]
			scan.more = scan.more || (n == sweepPage && len(j.rows) == 0) // its company may have further rows
		}
	}
	if len(done) > 0 {
		scan.jobs = slices.DeleteFunc(scan.jobs, func(j *job) bool { return len(j.rows) == 0 })
		err = errors.Join(err, s.removePending(ctx, done))
	}
	return worked || len(pages) > 0, err
}

// removePending deletes the rows whose days are written. It tries a few times if a company is locked, because the work
// of rows that stay is done again. It does not wait for as long as a dead node's lock lasts, which would stop the sweep.
func (s *sweeper) removePending(ctx context.Context, done []Pending) (err error) {
	const tries = 5
	for range tries {
		if err = s.w.f.deps.Store.Done(fairshare.Impatient(ctx), s.w.home, done); !fairshare.IsLocked(err) {
			break
		}
	}
	return err
}

// pageOf returns the next employees of a job.
func (s *sweeper) pageOf(ctx context.Context, j *job, now time.Time) (page []touch, err error) {
	if !j.forAll() {
		for _, p := range j.rows[:min(len(j.rows), sweepPage)] {
			// The range is extended back to the current dates. Someone who starts next week has no day yet, but only a
			// fold tells the sweep when midnight is in that person's time zone.
			page = append(page, touch{company: p.Company, employee: p.Employee, from: min(p.From, attendance.DateOf(now.UTC())+ahead), to: p.To})
		}
		return page, nil
	}
	employees, err := s.w.f.deps.Store.Folded(ctx, s.w.home, j.company(), j.after, sweepPage)
	for _, e := range employees {
		page = append(page, touch{company: j.company(), employee: e, from: j.rows[0].From, to: j.rows[0].To})
	}
	return page, err
}

// foldPending folds the recent dates of a page, and those older dates that have a row or lie in a closed period. No
// settlement visits an old closed period again, so a new employee's adjustments in it must be found here.
func (s *sweeper) foldPending(ctx context.Context, page []touch, now time.Time) error {
	page, err := s.w.withHolders(ctx, page)
	if err != nil {
		return err
	}
	today := attendance.DateOf(now.UTC())
	closed, err := s.oldClosedDates(ctx, page, today)
	if err != nil {
		return err
	}
	var touches []touch
	for _, p := range page {
		from := p.from - affectedBack
		to := min(p.to+affectedForward, today-fillBack)
		if from <= to {
			dates, err := s.w.f.deps.Store.Dates(ctx, s.w.home, p.company, p.employee, from, to)
			if err != nil {
				return err
			}
			dates = slices.DeleteFunc(append(dates, closed[p.company]...), func(d attendance.Date) bool { return d < from || d > to })
			slices.Sort(dates)
			var old []touch
			for _, d := range slices.Compact(dates) {
				old = extend(old, touch{company: p.company, employee: p.employee, from: d, to: d})
			}
			touches = append(touches, old...)
		}
		p.from = max(p.from, today-fillBack)
		p.to = min(p.to, today+ahead)
		if p.from <= p.to {
			touches = append(touches, p)
		}
	}
	slices.SortFunc(touches, compareTouches)
	underived := s.w.underived.Load()
	_, err = s.compare(ctx, touches, true, s.prepare(now), now)
	if err == nil && s.w.underived.Load() != underived {
		// The rows must stay, because they are all that tells a settlement that its notes are out of date.
		return errors.New("a fold had no result")
	}
	return err
}

// oldClosedDates returns the dates in closed periods between emptyBack and fillBack days ago, for each company that has a
// touch which goes back that far.
func (s *sweeper) oldClosedDates(ctx context.Context, page []touch, today attendance.Date) (map[string][]attendance.Date, error) {
	var companies []string
	for part := range chunkByCompany(page) {
		if slices.ContainsFunc(part, func(t touch) bool { return t.from <= today-fillBack }) {
			companies = append(companies, part[0].company)
		}
	}
	periods, err := s.periodsOf(ctx, companies, today)
	dates := make(map[string][]attendance.Date)
	for company := range periods {
		sheet := Sheet{Periods: periods[company]}
		for d := today - emptyBack; d <= today-fillBack; d++ {
			if sheet.closed(d) {
				dates[company] = append(dates[company], d)
			}
		}
	}
	return dates, err
}

// periodsOf reads the periods of some companies. Every sheet that is only looked at includes all periods of its company, so
// the smallest possible one is requested.
func (s *sweeper) periodsOf(ctx context.Context, companies []string, today attendance.Date) (map[string][]payperiod.Period, error) {
	var work []Work
	for _, company := range companies {
		work = append(work, Work{Company: company, Spans: []Span{{Employee: "anyone", From: today, To: today}}})
	}
	sheets, err := s.w.f.deps.Store.LookAtAll(ctx, s.w.home, work, s.w.f.holdRules().version)
	periods := make(map[string][]payperiod.Period)
	for i := range sheets {
		periods[sheets[i].Company] = sheets[i].Periods
	}
	return periods, err
}
