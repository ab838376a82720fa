package fold

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/storedrules"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/zone"
)

const (
	// maxDue is the most due days that one query returns.
	maxDue = 500
	// maxDueScans bounds the stack of scans that newer scans have interrupted. When it is full, scanning starts over.
	maxDueScans = 100
)

// dueScan is a cursor over the days that are due by until. A day is due when its FoldAgain time has passed. at and after
// are the due time and the key of the last day that was read.
type dueScan struct {
	at, until time.Time
	after     Due
}

// pollDue starts a scan of the due days. If a scan is still under way, the new one covers only the days that have become
// due since the last poll, and it runs first, because the scans form a stack. That way a no-show does not have to wait
// behind a million days that have just ended in another time zone.
func (s *sweeper) pollDue(now time.Time) {
	if len(s.due) == maxDueScans {
		s.due = nil
		s.dueSince.Rewind()
	}
	for company := range s.dueLeft {
		// The days that a company was held back from may have grown too old for an ordinary poll.
		if s.mayFold(company, now) {
			s.dueSince.Rewind()
		}
		if s.mayFold(company, now) || !s.owns(company) {
			delete(s.dueLeft, company)
		}
	}
	scan := dueScan{at: s.polled, until: now}
	if len(s.due) == 0 {
		scan.at = s.dueSince.Next(now)
	}
	s.due = append(s.due, scan)
}

// dueStep folds one page of the days that the passing of time may have changed, from the newest scan.
func (s *sweeper) dueStep(ctx context.Context, now time.Time) (worked bool, err error) {
	if len(s.due) == 0 {
		return false, nil
	}
	scan := &s.due[len(s.due)-1]
	list, last, err := s.w.f.deps.Store.DueAtHome(ctx, s.w.home, scan.at, scan.after, scan.until, maxDue)
	if err != nil {
		s.dueSince.Rewind()
	}
	if last.IsZero() {
		s.due = s.due[:len(s.due)-1]
	} else {
		scan.at = last
		scan.after = list[len(list)-1]
	}
	var touches []touch
	for _, d := range list {
		if s.mayFold(d.Company, now) {
			touches = append(touches, touch{company: d.Company, employee: d.Employee, from: d.Date, to: d.Date})
		}
	}
	slices.SortFunc(touches, compareTouches)
	for part := range s.paced(ctx, touches, now) {
		s.foldDue(ctx, part, now)
	}
	for _, d := range list {
		if s.owns(d.Company) && !s.mayFold(d.Company, now) {
			s.dueLeft[d.Company] = true
		}
	}
	// When a scan has ended, the one below it gets a step at once. Otherwise, if steps are slow, each poll would add a
	// new scan before the older ones got a turn.
	if err == nil && last.IsZero() {
		_, err = s.dueStep(ctx, now)
	}
	return true, err
}

// foldDue folds due days. It backs off from companies whose folds fail, and also from those whose rules do not compile,
// because their days stay due and would be retried at every poll.
func (s *sweeper) foldDue(ctx context.Context, touches []touch, now time.Time) {
	compiled := make(map[string]bool)
	apart(ctx, touches, func(part []touch) error {
		_, err := s.w.foldAnd(ctx, part, func(sheet *Sheet, _ storedrules.Compiled) {
			s.keepToState(sheet)
			compiled[sheet.Company] = true
		})
		return err
	}, func(part []touch, err error) { s.fail(ctx, part[0].company, err, now) })
	for part := range chunkByCompany(touches) {
		if !compiled[part[0].company] {
			s.holdBack(part[0].company, now)
		}
	}
}

// wakeAtMidnight returns a function that schedules an urgent pass over a sheet's company for the next midnight in any
// time zone of its rostered employees. The scan of due days cannot do this, because the new date has no row yet that
// could be due.
func (s *sweeper) wakeAtMidnight(now time.Time) func(*Sheet, storedrules.Compiled) {
	return func(sheet *Sheet, rules storedrules.Compiled) {
		if c := s.companies[sheet.Company]; c != nil {
			c.rules = cmp.Or(c.rules, sheet.RulesVersion)
		}
		zones := make(map[*time.Location]bool)
		for i := range sheet.Rows {
			if row := &sheet.Rows[i]; row.Rostered {
				zones[row.Location] = true
			}
		}
		for i := 0; len(zones) > 0 && i < len(rules.Settings); i++ {
			if i+1 == len(rules.Settings) || rules.Settings[i+1].EffectiveFrom >= attendance.DateOf(now.UTC()) {
				addZones(zones, &rules.Settings[i])
			}
		}
		for loc := range zones {
			if loc != nil && s.owns(sheet.Company) {
				s.companies[sheet.Company].wakeBy(employment.StartOf(attendance.DateOf(now.In(loc))+1, loc))
			}
		}
	}
}

// addZones adds the time zones that the settings make relevant. The company's zone is added if some employee has no zone
// of her own, which the key nil stands for. The zones of all sites are added, because anybody can have a shift at any
// site.
func addZones(zones map[*time.Location]bool, s *attendance.Settings) {
	add := func(name string) {
		loc, _ := zone.Load(name) // cannot fail, because the rules have compiled
		zones[loc] = true
	}
	if zones[nil] {
		add(s.Zone)
	}
	for i := 0; s.Workplace != nil && i < len(s.Workplace.Sites); i++ {
		add(s.At(s.Workplace.Sites[i].ID).Zone)
	}
}
