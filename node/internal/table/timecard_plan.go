package table

import (
	"cmp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// planDays and planPeople keep a page of the rota within what the Go client reads.
	planDays   = 14
	planPeople = 100
	// maxPlans bounds the plans that are held in memory, each of which is one person's for planDays.
	maxPlans = 100_000
	// nearShift is how far from a planned shift a time still belongs to it, as in the fold.
	nearShift = 3 * time.Hour
)

// PlanQuery asks for a page of the published rota.
type PlanQuery struct {
	From, To attendance.Date
	Employee string // empty for everyone
	Cursor   string // the Next of the previous page
	Limit    int
}

// PlanPage is the part of a response of GET /v1/shifts that decides zones.
type PlanPage struct {
	Employees []PlanRow `json:"employees"`
	Next      string    `json:"next"`
}

// PlanRow is one person's line of the rota.
type PlanRow struct {
	Employee string    `json:"employee"`
	Days     []PlanDay `json:"days"`
}

// PlanDay has the zone of a date, and the shift that starts on it, if any.
type PlanDay struct {
	Date    attendance.Date   `json:"date"`
	Zone    string            `json:"zone"`
	Planned *attendance.Shift `json:"planned"`
}

// wallClock returns a time of a date in the form of TimecardStamp.Shown.
func wallClock(date attendance.Date, clock attendance.Clock) time.Time {
	return date.Time().Add(time.Duration(clock) * time.Minute)
}

// distance returns how far a wall-clock time lies outside the day's shifts.
func (d *PlanDay) distance(shown time.Time) time.Duration {
	last := d.Planned
	for last.Next != nil {
		last = last.Next
	}
	end := wallClock(d.Date, last.End)
	if last.End <= last.Start {
		end = end.AddDate(0, 0, 1)
	}
	return max(wallClock(d.Date, d.Planned.Start).Sub(shown), shown.Sub(end), 0)
}

// planWindow is what has been read of the rota for planDays, and for one more date at each end.
type planWindow struct {
	visitors map[string][]PlanDay // the days with shifts, of those who have one in another zone
	read     map[string]bool      // by PlanQuery.Employee
}

// ZoneAt returns the zone of a wall-clock time in a file. If the row names no site, the person's planned shift decides.
// That may be the shift of a neighbouring date, because both ends of a night must be read in the same zone.
func (p *TimecardPeople) ZoneAt(id, site string, shown time.Time) string {
	date := attendance.DateOf(shown)
	unplanned := p.zoneOn(id, site, date)
	if site != "" || !p.mayVisit(id, date) {
		return unplanned
	}

	var ofNearest, ofDate string
	nearest := nearShift
	early := shown.Before(wallClock(date, p.Company().On(date).DayBoundary))
	for _, day := range p.planAround(id, date) {
		if distance := day.distance(shown); distance <= nearest {
			nearest = distance
			ofNearest = day.Zone
		}
		if day.Date == date || (day.Date == date-1 && early) {
			ofDate = day.Zone
		}
	}
	return cmp.Or(ofNearest, ofDate, unplanned)
}

// mayVisit reports whether another site than a person's own is in another zone than she is, so that the rota is worth reading.
func (p *TimecardPeople) mayVisit(id string, date attendance.Date) bool {
	person, known := p.byID[id]
	if !known || p.LoadPlan == nil || date < attendance.MinDate || date > attendance.MaxDate {
		return false
	}
	settings := p.Company().On(date)
	if settings.Workplace == nil {
		return false
	}
	home := attendance.PostingOn(person.Postings, date).Site
	usual := p.zoneOn(id, "", date)
	return slices.ContainsFunc(settings.Workplace.Sites, func(site attendance.Site) bool {
		return site.ID != home && cmp.Or(site.Zone, settings.Zone) != usual
	})
}

// planAround returns a person's shifts around a date, or nothing if all of them are in her usual zone.
//
// It is not known in advance whom a file names. People are therefore read one by one until that has cost as many requests
// as the pages of the whole company would, and then those are read. This takes at most twice the requests of the better
// choice.
func (p *TimecardPeople) planAround(id string, date attendance.Date) []PlanDay {
	first := date - (date-attendance.MinDate)%planDays
	window := p.windows[first]
	if window == nil {
		window = &planWindow{visitors: make(map[string][]PlanDay), read: make(map[string]bool)}
		p.windows[first] = window
	}
	if p.Err == nil && !window.read[""] && !window.read[id] {
		q := PlanQuery{From: max(first-1, attendance.MinDate), To: min(first+planDays, attendance.MaxDate), Limit: planPeople}
		if len(window.read) < len(p.byID)/planPeople {
			q.Employee = id
		}
		window.read[q.Employee] = true
		p.Err = p.readPlan(q, window)
	}
	return window.visitors[id]
}

func (p *TimecardPeople) readPlan(q PlanQuery, window *planWindow) error {
	for pages := 0; pages <= MaxTimecardPeople/planPeople && p.plans <= maxPlans; pages++ {
		page, err := p.LoadPlan(q)
		if err != nil {
			return err
		}
		for _, row := range page.Employees {
			days := slices.DeleteFunc(row.Days, func(day PlanDay) bool { return day.Planned == nil })
			if slices.ContainsFunc(days, func(day PlanDay) bool { return day.Zone != p.zoneOn(row.Employee, "", day.Date) }) {
				window.visitors[row.Employee] = days
				p.plans++
			}
		}
		if q.Cursor = page.Next; q.Cursor == "" {
			return nil
		}
	}
	return punch.Errorf(punch.TooLarge, "the rota of the file's dates is too large to look zones up in; split the file by date, or name a zone")
}
