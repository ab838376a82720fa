package payroll

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/timesheet"
)

// An export reads each day only once, so the sheets of a workbook agree even if a correction arrives during the download.
// The daily rows are streamed as they are read. The summary's columns depend on everybody's hours, so its rows are buffered
// in a spool until everybody has been read.

// pageDays is the size of a page, counted as people times dates. Two pages are in memory at once.
const pageDays = 3000

// Export is the pay period to export.
type Export struct {
	From, To attendance.Date
	Zone     *time.Location
	MadeAt   time.Time
	Group    Group
	Sources  board.Completeness
	// SourceNames are the names that the company has given its devices.
	SourceNames map[string]string
	// Calculating says that some days may not reflect the latest punches, corrections or roster yet.
	Calculating bool
	// RestoredAt is the time of a restore before which these dates may have been paid, or zero.
	RestoredAt time.Time
	// Settings are all versions of the company's settings, in date order. They supply the names of sites and jobs.
	Settings []attendance.Settings
	// Upgrades say from which dates the newer rules versions apply. Only the amount hoursOver40 needs them.
	Upgrades []attendance.Upgrade
	// Periods are the company's pay periods.
	Periods []payperiod.Period
	// People reads the page of people after an employee id, and reports whether more follow.
	People func(after string, limit int) ([]board.Person, bool, error)
	// Pay has what the period pays beside days and adjustments.
	Pay payable.Run
	// Person reads a page that has only this employee, even if they were not employed in the period.
	Person func(employee string) ([]board.Person, error)
	// Read is like People for other dates. Only the amount hoursOver40 needs it.
	Read func(board.Span) ([]board.Person, bool, error)

	overForty *overForty // nil unless the layout has that amount
}

// List returns what the export pays a person.
func (r *Export) List(p *board.Person) (*payable.List, error) { return r.Pay.List(p, r.From, r.To) }

// Closed reports whether all these dates lie in closed periods, whose hours no fold changes.
func (r *Export) Closed(from, to attendance.Date) bool {
	return payperiod.AllClosed(r.Periods, from, to)
}

// ClosedAt returns the latest time at which a period that overlaps the export was closed, or zero if none is closed.
func (r *Export) ClosedAt() (latest time.Time) {
	for _, p := range r.Periods {
		if p.Closed && p.From <= r.To && r.From <= p.To && p.ChangedAt.After(latest) {
			latest = p.ChangedAt
		}
	}
	return latest
}

// OpenDays counts a person's days that can still change without a correction.
func (r *Export) OpenDays(p *board.Person) (n int) {
	for i := range p.Days {
		d := &p.Days[i]
		if timesheet.IsOpen(&d.Day) && !r.Closed(d.Date, d.Date) {
			n++
		}
	}
	return n
}

// complete reports whether hours are final, given how many of their days can still change.
func (r *Export) complete(openDays int) bool {
	return r.Sources.Complete && !r.Calculating && openDays == 0
}

// person holds one employee's totals and exceptions. It is what the spool keeps after the days have been added up.
type person struct {
	Employee, Name, Team string
	Hours                hours
	Attendance           timesheet.Figures
	OpenDays             int
	Exceptions           []finding
}

// finding is a row of the Exceptions sheet.
type finding struct {
	Date    attendance.Date
	Label   string // a key of labels
	Seconds int64
	arrived time.Time // is set for imported punches
}

// sameImport reports whether two findings are about punches that arrived together. One row then says it for all of the import's
// days, while punches that someone added at another time keep a row of their own.
func (f finding) sameImport(other finding) bool {
	return !f.arrived.IsZero() && f.arrived.Sub(other.arrived).Abs() < time.Hour
}

// read adds up the hours of every person of the group into a spool. It also calls visit for each person, with her list.
func (r *Export) read(visit func(*board.Person, *payable.List) error) (*spool, error) {
	s := newSpool()
	for page, err := range r.payees {
		if err != nil {
			return nil, err
		}
		for i := range page {
			if !r.Group.Has(&page[i]) {
				continue
			}
			p, list, err := r.addUp(&page[i])
			if err == nil {
				err = visit(&page[i], list)
			}
			if err == nil {
				err = s.add(&p)
			}
			if err != nil {
				return nil, err
			}
		}
	}
	return s, s.compressor.Close()
}

// pages is an iterator over the pages of people. It prefetches the next page while the caller works on the current one.
func (r *Export) pages(yield func([]board.Person, error) bool) {
	limit := pageDays / max(int(r.To-r.From)+1, 7)
	page, more, err := r.People("", limit)
	var ahead routine.Group
	defer ahead.Wait() //nolint:errcheck // a caller who stops early does not need the next page
	for more && err == nil {
		current := page
		ahead.Go(func() (err error) {
			page, more, err = r.People(current[len(current)-1].Employee, limit)
			return err
		})
		if !yield(current, nil) {
			return
		}
		err = ahead.Wait()
	}
	yield(page, err)
}

func (r *Export) addUp(stored *board.Person) (p person, list *payable.List, err error) {
	if list, err = r.List(stored); err != nil {
		return p, nil, err
	}
	p = person{Employee: stored.Employee, Name: stored.Name, Team: stored.Team, OpenDays: r.OpenDays(stored)}
	for i := range stored.Days {
		d := &stored.Days[i].Day
		p.Exceptions = appendFindings(p.Exceptions, d, stored.Team)
		p.Attendance.Add(timesheet.FiguresOf(d))
	}
	for i := range list.Later {
		p.Exceptions = append(p.Exceptions, finding{Date: list.Later[i].WorkDate, Label: "paid_later", Seconds: list.Later[i].WorkedRounded})
	}
	p.Hours = hours{Lines: list.Lines, Period: list.Hours().Period, Adjusted: list.Sum.Adjustments.WorkedRounded}
	p.Attendance.AddPayouts(list.Bank)
	if r.overForty != nil {
		p.Hours.OverForty, err = r.overForty.of(stored, list.Adjustments)
	}
	return p, list, err
}

func appendFindings(list []finding, d *attendance.Day, team string) []finding {
	if d.Status == attendance.Absent || d.Status == attendance.NotKnownYet {
		list = append(list, finding{Date: d.Date, Label: string(d.Status), Seconds: d.Totals.Target})
	}
	for _, mark := range d.Marks {
		f := finding{Date: d.Date, Label: string(mark)}
		kind := summary.ExceptionOfMark(mark)
		switch kind {
		case "":
			continue
		case summary.BackDated:
			if timesheet.OnlyImported(d, team) {
				f.Label = "imported"
				f.arrived = timesheet.SentLateAt(d)
			}
			if slices.ContainsFunc(list, f.sameImport) {
				continue
			}
		case summary.Late:
			f.Seconds = d.Totals.Late
		case summary.LeftEarly:
			f.Seconds = d.Totals.Early
		}
		if _, known := labels[f.Label]; !known {
			f.Label = string(kind)
		}
		if len(list) == 0 || list[len(list)-1] != f {
			list = append(list, f)
		}
	}
	return list
}
