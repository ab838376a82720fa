package api

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/direction"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// maxBoardPage is the most employees in one response, which is then about 100 kB.
const maxBoardPage = 500

// statuses are the statuses that a day can have.
var statuses = []attendance.Status{
	attendance.OnBreak, attendance.Working, attendance.MissingOuts, attendance.Late, attendance.LeftEarly, attendance.Present,
	attendance.NotEmployed, attendance.OnHoliday, attendance.OnLeave, attendance.Off, attendance.Expected, attendance.NotKnownYet,
	attendance.Absent,
}

// wireBoardRow is an employee on the board.
type wireBoardRow struct {
	Employee string               `json:"employee"`
	Name     string               `json:"name,omitempty"`
	Team     string               `json:"team,omitempty"`
	Site     string               `json:"site,omitempty"` // the site of this day
	Zone     string               `json:"zone,omitempty"`
	Rostered bool                 `json:"rostered"`
	Status   attendance.Status    `json:"status"`
	Marks    []attendance.Mark    `json:"marks,omitempty"`
	Since    string               `json:"since,omitempty"`      // the first in of the date
	Until    string               `json:"until,omitempty"`      // the last out; absent while the employee is in
	Shift    string               `json:"shift,omitempty"`      // when the first shift begins
	Next     string               `json:"next_shift,omitempty"` // when someone who has clocked out is due back
	Standby  []attendance.Planned `json:"standby,omitempty"`
	Worked   int64                `json:"worked_seconds"`
	Running  *wireBoardRunning    `json:"running,omitempty"`
	LateBy   int64                `json:"late_seconds"`
	Silent   []string             `json:"silent,omitempty"` // the outstanding sources that concern the day
	Folded   bool                 `json:"folded"`
	Revision int64                `json:"revision,omitzero"`

	Job        string              `json:"job,omitempty"`
	Exceptions []summary.Exception `json:"exceptions,omitempty"`
}

// wireBoardRunning describes an open session, which a day's totals leave out. It does not depend on the time of the
// request, so the ETag holds while the client counts the hours up.
type wireBoardRunning struct {
	Since   string `json:"since"`   // when the current stretch of work, or the current break, began
	Seconds int64  `json:"seconds"` // worked in the session before that
}

func newWireBoardRunning(start time.Time, breaks []attendance.Pause) *wireBoardRunning {
	var worked time.Duration
	for _, b := range breaks {
		if b.From.At.After(start) {
			worked += b.From.At.Sub(start)
			start = b.From.At
		}
		if b.To != nil && b.To.At.After(start) {
			start = b.To.At
		}
	}
	return &wireBoardRunning{Since: start.Format(time.RFC3339), Seconds: int64(worked / time.Second)}
}

// wireBoard is the response of GET /v1/days.
type wireBoard struct {
	Date attendance.Date `json:"date"`
	Zone string          `json:"zone"`
	wireComplete
	Counts    map[attendance.Status]int `json:"counts"`
	Late      int                       `json:"late"`
	NotFolded int                       `json:"not_folded"`
	Total     int                       `json:"total"`
	Employees []wireBoardRow            `json:"employees"`
	Next      string                    `json:"next,omitempty"`
	// BehindSince is the beginning of a move, if the board lacks the punches since then.
	BehindSince string `json:"behind_since,omitempty"`
}

func newCountCache(cfg timesheet.CountCacheConfig, counter timesheet.Counter, deps *Deps) *timesheet.CountCache {
	return timesheet.NewCountCache(cfg, timesheet.CountCacheDeps{
		Counter: counter, Homes: deps.Homes, Log: deps.Log,
		Degraded: func() bool { return deps.Levels.Level() >= region.CachedBoards },
	})
}

// board answers GET /v1/days with one page of the employees on a date, and the number of employees in each status.
func (a *API) board(c *call) (reply, error) {
	p := c.parameters("date", "status", "late", "exceptions", "unknown", "team", "search", "cursor", "limit", "fresh")
	q := board.Query{Scope: c.scope(p), Status: attendance.Status(p.text("status")), Search: p.text("search"), After: p.cursor(), Limit: p.limit(maxBoardPage)}
	q.Late = p.flag("late")
	q.Exceptions = p.flag("exceptions")
	q.Unknown = p.flag("unknown")
	date, given := p.date("date")
	look := a.freshness(p)
	if q.Status != "" && !slices.Contains(statuses, q.Status) {
		p.fail(punch.InvalidField("status", "must be one of %v", statuses))
	}
	if p.err != nil {
		return reply{}, p.err
	}
	var (
		co     company
		page   board.Page
		counts board.Counts
		age    time.Duration
		behind time.Time
	)
	err := a.deps.Homes.AtHome(c.ctx, q.Company, func(home string) (err error) {
		if co, err = a.company(c, home, look); err != nil {
			return err
		}
		behind = timesheet.MovingSince(&co.Company)
		if sites := sitesOf(q.Scope); len(sites) == 1 {
			co = *co.at(sites[0])
		}
		q.Date = date
		if !given {
			q.Date = co.today()
		}
		current := q.Date == co.today() || q.Date == co.today()-1
		if current && !behind.IsZero() {
			var folded bool
			if age, folded = a.foldBoard(c, home, &q, &page, &counts); folded {
				behind = time.Time{}
				return nil
			}
		}
		if page, age, err = a.store.Board(c.ctx, home, q, look); err != nil {
			return err
		}
		var old time.Duration
		counts, old, err = a.counts.Counts(c.ctx, home, q, look)
		age = max(age, old, co.age)
		if err == nil && current && behind.IsZero() {
			a.settleBoard(c, home, q, &page, &counts)
		}
		return err
	})
	if err != nil {
		return reply{}, err
	}
	body := newWireBoard(&co, &q, &page, &counts)
	body.BehindSince = timesheet.LocalTime(behind, co.location(q.Date))
	return c.answerDerived(body, age)
}

func newWireBoard(co *company, q *board.Query, page *board.Page, counts *board.Counts) wireBoard {
	// Someone whose last day is entered afterwards keeps her stored days, although she no longer belongs on those boards. The
	// counts may be shared with other requests.
	hidden := func(status attendance.Status) bool { return status == attendance.NotEmployed && q.Status != status }
	shown := *counts
	if _, counted := counts.ByStatus[attendance.NotEmployed]; counted && hidden(attendance.NotEmployed) {
		shown.ByStatus = maps.Clone(counts.ByStatus)
		delete(shown.ByStatus, attendance.NotEmployed)
	}
	body := wireBoard{
		Date: q.Date, Zone: co.On(q.Date).Zone, wireComplete: co.waitingFor(sitesOfBoard(q, page), q.Date).complete(q.Date),
		Counts: shown.ByStatus, NotFolded: shown.NotFolded, Late: shown.Late, Total: totalOf(&shown), Employees: make([]wireBoardRow, 0, len(page.Rows)),
	}
	bySites := make(map[string][]wireSource)
	silent := func(d *attendance.Day) []wireSource {
		key := strings.Join(people.SitesOfDay(d), " ")
		if bySites[key] == nil {
			bySites[key] = co.forDay(d).complete(d.Date).Outstanding
		}
		return bySites[key]
	}
	for i := range page.Rows {
		if row := newWireBoardRow(&page.Rows[i], silent); !hidden(row.Status) {
			body.Employees = append(body.Employees, row)
		}
	}
	if page.More {
		body.Next = nextAfter(page.Rows[len(page.Rows)-1].Employee)
	}
	return body
}

// sitesOfBoard returns the sites whose devices count for a board's completeness: the sites that the query selects, and
// those where the people on the page work that day. It returns nothing if all devices count.
func sitesOfBoard(q *board.Query, page *board.Page) []string {
	sites := sitesOf(q.Scope)
	for i := 0; len(sites) > 0 && i < len(page.Rows); i++ {
		if d := page.Rows[i].Day; d != nil {
			sites = append(sites, people.SitesOfDay(d)...)
		}
	}
	return slices.Compact(sites)
}

// newWireBoardRow describes an employee on the board. If the day is not folded yet, the status is NotKnownYet.
func newWireBoardRow(r *board.Row, silent func(*attendance.Day) []wireSource) wireBoardRow {
	w := wireBoardRow{Employee: r.Employee, Name: r.Name, Team: r.Team, Rostered: r.Rostered, Status: attendance.NotKnownYet, Revision: r.Revision}
	if r.Day == nil {
		return w
	}
	d := r.Day
	w.Site = d.Site
	w.Zone = d.Zone
	w.Job = currentJob(d)
	w.Exceptions = summary.ExceptionsOf(d)
	w.Status = d.Status
	w.Marks = d.Marks
	w.Standby = d.Standby
	w.Worked = d.Totals.Worked
	w.LateBy = d.Totals.Late
	w.Folded = true
	if n := len(d.Sessions); n > 0 {
		w.Since = d.Sessions[0].Start.Format(time.RFC3339)
		if last := d.Sessions[n-1]; last.State != attendance.SessionOpen {
			w.Until = last.End.Format(time.RFC3339)
			for _, shift := range slices.Backward(d.Shifts) {
				if shift.Start.After(last.End) {
					w.Next = shift.Start.Format(time.RFC3339)
				}
			}
		} else {
			w.Running = newWireBoardRunning(last.Start, d.Breaks)
		}
	}
	if len(d.Shifts) > 0 {
		w.Shift = direction.InDue(&d.Shifts[0]).Format(time.RFC3339)
	}
	if d.Status == attendance.NotKnownYet {
		for _, s := range silent(d) {
			w.Silent = append(w.Silent, s.Source)
		}
	}
	return w
}
