package api

import (
	"context"
	"encoding/json/v2"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/punchfile"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

const (
	// maxCompared bounds the stored punches, corrections and badges that are held to compare a file with. A file of one
	// day is compared with five.
	maxCompared = 10 * maxFilePunches
	// maxComparedIDs bounds the ids in the records of earlier imports, to about 64 MB.
	maxComparedIDs = 4_000_000
	// comparedPage is how many corrections or badges are read at once.
	comparedPage = 5000
	// maxDetails keeps a response within what the Go client reads.
	maxDetails = 10_000
	// maxDetailDays is the range of the list of receipts too.
	maxDetailDays = 62
)

// punchDetails answers GET /v1/employees/{employee}/punch-details.
func (a *API) punchDetails(c *call) (reply, error) {
	employee, err := a.authorizeRead(c)
	if err != nil {
		return reply{}, err
	}
	p := c.parameters("from", "to")
	from, hasFrom := p.date("from")
	to, hasTo := p.date("to")
	if p.err != nil {
		return reply{}, p.err
	}
	if !hasFrom || !hasTo || to < from || to-from >= maxDetailDays {
		return reply{}, punch.InvalidField("to", "from and to must be the first and the last of 1 to %d dates", maxDetailDays)
	}
	days := make(map[string][]attendance.Date)
	for day := from; day <= to; day++ {
		days[employee] = append(days[employee], day)
	}
	stored, err := storedFiles{a, c}.punches(c.ctx, days, maxDetails)
	if err != nil {
		return reply{}, err
	}
	slices.SortFunc(stored[employee], func(a, b undo.Stored) int { return slices.Compare(a.ID[:], b.ID[:]) })
	return c.answerDerived(map[string][]undo.Stored{"punches": stored[employee]}, 0)
}

// storedFiles reads from the database what the caller's file of punches is resolved and compared with.
type storedFiles struct {
	api  *API
	call *call
}

func (s storedFiles) atHome(ctx context.Context, do func(home, company string) error) error {
	company := s.call.caller.Company
	return s.api.deps.Homes.AtHome(ctx, company, func(home string) error { return do(home, company) })
}

func (s storedFiles) punches(ctx context.Context, days map[string][]attendance.Date, limit int) (map[string][]undo.Stored, error) {
	var list []punch.Request
	err := s.atHome(ctx, func(home, company string) (err error) {
		list, err = s.api.store.PunchDetails(ctx, home, company, days, limit)
		return err
	})
	stored := make(map[string][]undo.Stored)
	for i := range list {
		p := &list[i]
		stored[p.Employee] = append(stored[p.Employee], undo.Stored{ID: attendance.ID(p.ID), Kind: p.Kind, At: p.At.UTC(), Source: p.Source, Job: p.Job})
	}
	return stored, err
}

// Recorded implements punchfile.Source.
func (s storedFiles) Recorded(ctx context.Context, days punchfile.Days) (map[string][]undo.Stored, error) {
	return s.punches(ctx, days, maxCompared)
}

// Voids implements punchfile.Source.
func (s storedFiles) Voids(ctx context.Context, from, to attendance.Date, into *undo.Voids) error {
	var corrections []correction.Entry
	var badges []undo.Badge
	err := s.atHome(ctx, func(home, _ string) (err error) {
		if corrections, err = s.corrections(ctx, home, from, to); err != nil {
			return err
		}
		badges, err = s.badges(ctx, home)
		return err
	})
	into.AddCorrections(corrections)
	into.AddBadges(badges...)
	return err
}

func (s storedFiles) corrections(ctx context.Context, home string, from, to attendance.Date) (all []correction.Entry, _ error) {
	q := correction.Query{From: from, To: to, Limit: comparedPage}
	for len(all) < maxCompared {
		list, err := s.api.store.Corrections(ctx, region.Name(home), s.call.caller.Company, q)
		all = append(all, list...)
		if err != nil || len(list) < q.Limit {
			return all, err
		}
		q.After = list[len(list)-1].ID
	}
	return nil, punch.Errorf(punch.TooLarge, "the file's dates have more than %d corrections; split it, or use punchclock punches import", maxCompared)
}

func (s storedFiles) badges(ctx context.Context, home string) (all []undo.Badge, _ error) {
	q := roster.Query{Company: s.call.caller.Company, Kind: roster.Badges, Limit: comparedPage}
	for len(all) < maxCompared {
		page, _, err := s.api.store.RosterPage(ctx, home, q, board.Look{Fresh: true})
		if err != nil {
			return nil, err
		}
		for _, entry := range page.Entries {
			var badge undo.Badge
			if err := json.Unmarshal(entry, &badge); err != nil {
				return nil, err
			}
			all = append(all, badge)
		}
		if q.After = page.Next; len(q.After) == 0 {
			return all, nil
		}
	}
	return nil, punch.Errorf(punch.TooLarge, "the company has more than %d badges; use punchclock punches import", maxCompared)
}

func (s storedFiles) importsPage(ctx context.Context, q store.ImportQuery) (list []*undo.Record, err error) {
	err = s.atHome(ctx, func(home, _ string) (err error) {
		list, err = s.api.store.Imports(ctx, home, q)
		return err
	})
	return list, err
}

// Imports implements punchfile.Source.
func (s storedFiles) Imports(ctx context.Context, from, to attendance.Date) (all []*undo.Record, _ error) {
	q := store.ImportQuery{Company: s.call.caller.Company, From: from, To: to, Limit: recordsPage, Near: true, MaxIDs: maxComparedIDs}
	for ids := 0; ids < maxComparedIDs; {
		list, err := s.importsPage(ctx, q)
		all = append(all, list...)
		for _, r := range list {
			ids += r.Size()
			q.AfterEmployee = r.Employee
			q.AfterImport = r.Import
		}
		if err != nil || (len(list) < q.Limit && ids < maxComparedIDs) {
			return all, err
		}
	}
	return nil, punch.Errorf(punch.TooLarge, "the earlier imports of the file's dates are too large to compare here; use punchclock punches import")
}

// RecordsOf implements punchfile.Archive.
func (s storedFiles) RecordsOf(ctx context.Context, employees, imports []string) (list []*undo.Record, err error) {
	err = s.atHome(ctx, func(home, company string) (err error) {
		list, err = s.api.store.ImportsOf(ctx, home, company, employees, imports)
		return err
	})
	return list, err
}

// SaveRecords implements punchfile.Archive.
func (s storedFiles) SaveRecords(ctx context.Context, put, gone []*undo.Record) error {
	return s.atHome(ctx, func(home, company string) error { return s.api.store.SaveImports(ctx, home, company, put, gone) })
}

// People implements punchfile.Roster with the caller's roster, including leavers.
func (s storedFiles) People(ctx context.Context) (everyone []table.RosterName, err error) {
	var list []people.Person
	q := people.Query{Company: s.call.caller.Company, Limit: table.MaxTimecardPeople + 1}
	err = s.api.deps.Homes.AtHome(ctx, q.Company, func(home string) (err error) {
		list, _, err = s.api.store.Staff(ctx, home, &q, board.Look{Fresh: true})
		return err
	})
	for i := range list {
		p := &list[i]
		everyone = append(everyone, table.RosterName{ID: p.ID, Name: p.Name, Zone: p.Zone, Postings: p.Postings})
	}
	return everyone, err
}

// Company implements punchfile.Roster.
func (s storedFiles) Company(ctx context.Context) (found table.TimecardCompany, err error) {
	err = s.api.deps.Homes.AtHome(ctx, s.call.caller.Company, func(home string) error {
		co, err := s.api.company(s.call, home, board.Look{Fresh: true})
		found.Settings = co.Settings
		return err
	})
	if err == nil {
		found.Answers, err = s.api.store.ImportAnswers(ctx, s.call.caller.Company)
	}
	return found, err
}

// PlannedZones implements punchfile.Roster.
func (s storedFiles) PlannedZones(ctx context.Context, q table.PlanQuery) (plan table.PlanPage, err error) {
	var page rota.Page
	span := board.Span{Company: s.call.caller.Company, Employee: q.Employee, From: q.From, To: q.To, After: q.Cursor, Limit: q.Limit}
	err = s.api.deps.Homes.AtHome(ctx, span.Company, func(home string) (err error) {
		page, _, err = s.api.store.Rota(ctx, home, span, board.Look{Fresh: true})
		return err
	})
	if err != nil {
		return plan, err
	}
	if page.More {
		plan.Next = page.Members[len(page.Members)-1].Employee
	}
	rows, err := page.Rows(s.call.at)
	for _, row := range rows {
		days := make([]table.PlanDay, len(row.Days))
		for i := range row.Days {
			day := &row.Days[i]
			days[i] = table.PlanDay{Date: day.Date, Zone: day.Zone, Planned: day.Planned}
		}
		plan.Employees = append(plan.Employees, table.PlanRow{Employee: row.Employee, Days: days})
	}
	return plan, err
}

// TakenIDs implements punchfile.Roster.
func (s storedFiles) TakenIDs(ctx context.Context, among []string) (badges, erased []string, err error) {
	return s.api.store.TakenIDs(ctx, s.call.caller.Company, among)
}
