package store

import (
	"context"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/api/etag"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/files/rosterfile"
	"github.com/punchclock/punchclock/node/internal/files/table"
	"github.com/punchclock/punchclock/node/internal/people/names"
	"github.com/punchclock/punchclock/node/roster"
)

// Roster returns a store for imports that makes its changes as the given actor. ifMatch is checked only until a batch
// changes something, because that batch also changes the version. A store that is not a *crdb.DB applies rules of its
// own, and is returned as it is.
func Roster(db rosterfile.Store, by access.Actor, ifMatch etag.Condition) rosterfile.Store {
	nameStore, _ := db.(rosterfile.NameStore)
	if Of(db) == nil {
		return db
	}
	return &importer{db, nameStore, names.NewHandle(actorsMemory{Of(db), by}), change.Request{By: by, IfMatch: ifMatch}}
}

// actorsMemory stores the answers of an import as its actor, and not as an operator.
type actorsMemory struct {
	Store
	by access.Actor
}

func (m actorsMemory) RememberAnswers(ctx context.Context, company string, learned []table.Answer) error {
	_, err := m.Apply(ctx, &change.Request{Change: roster.Change{Company: company}, By: m.by}, change.ImportAnswers{Answers: learned})
	return err
}

type importer struct {
	rosterfile.Store
	rosterfile.NameStore
	names.Handle
	request change.Request
}

func (i *importer) save(ctx context.Context, where roster.Change, c change.Change) ([]roster.Outcome, error) {
	i.request.Change = where
	plan, err := Of(i.Store).Apply(ctx, &i.request, c)
	if err != nil {
		return nil, err
	}
	if len(plan.History) > 0 {
		i.request.IfMatch = ""
	}
	return plan.Outcomes, nil
}

func (i *importer) SaveEmployees(ctx context.Context, c roster.Change, list []roster.Employee) ([]roster.Outcome, error) {
	return i.save(ctx, c, change.Employees(list))
}

func (i *importer) SaveBadges(ctx context.Context, c roster.Change, list []roster.Badge) ([]roster.Outcome, error) {
	return i.save(ctx, c, change.Badges(list))
}

func (i *importer) SaveAssignments(ctx context.Context, c roster.Change, list []roster.Assignment) ([]roster.Outcome, error) {
	return i.save(ctx, c, change.Assignments(list))
}

func (i *importer) SaveHolidays(ctx context.Context, c roster.Change, list []roster.Holiday) ([]roster.Outcome, error) {
	return i.save(ctx, c, change.Holidays(list))
}

func (i *importer) SaveAbsences(ctx context.Context, c roster.Change, list []roster.Absence) ([]roster.Outcome, error) {
	return i.save(ctx, c, change.Absences(list))
}

func (i *importer) SaveSchedules(ctx context.Context, c roster.Change, list []attendance.Schedule) ([]roster.Outcome, error) {
	return i.save(ctx, c, change.Schedules(list))
}

func (i *importer) SaveSettings(ctx context.Context, c roster.Change, list []attendance.Settings) ([]roster.Outcome, error) {
	return i.save(ctx, c, change.Settings(list))
}
