package rosterfile

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// maxSuggestions bounds the unknown names of an import that get a suggestion, since each is compared with all known ones.
const maxSuggestions = 100

// reference is a name in an entry that refers to a record of another kind, such as the schedule of an assignment.
type reference struct {
	kind roster.Kind
	name string
}

var unknownName = map[roster.Kind]struct {
	field, problem string
	doubt          table.Code
}{
	roster.Employees: {"employee", "is not in the roster", table.UnknownEmployee},
	roster.Schedules: {"schedule", "does not exist", table.UnknownSchedule},
	roster.Holidays:  {"calendar", "has no holidays", table.UnknownCalendar},
	roster.Settings:  {"calendar", "is not used by the settings or any schedule", table.UnknownCalendar},
}

// references checks that the names in the entries of one import exist.
type references[T any] struct {
	Import
	names   map[roster.Kind][]string // all known names, once one has been missing
	unknown map[reference]string     // names that the roster lacks, with their suggestions
	next    func(context.Context, []*Item[T]) error
}

// referencesOf returns the names that an entry refers to. A removal has none, because removing is how an entry with a
// mistyped name is taken back.
func referencesOf(entry any) (list []reference) {
	remove := false
	switch e := entry.(type) {
	case *roster.Badge:
		list = []reference{{roster.Employees, e.Employee}}
		remove = e.Remove
	case *roster.Assignment:
		list = []reference{{roster.Employees, e.Employee}, {roster.Schedules, e.Schedule}}
		remove = e.Remove
	case *roster.Absence:
		list = []reference{{roster.Employees, e.Employee}}
		remove = e.Remove
	case *roster.Holiday:
		list = []reference{{roster.Settings, e.Calendar}}
		remove = e.Remove
	case *attendance.Schedule:
		list = []reference{{roster.Holidays, e.Calendar}}
	case *attendance.Settings:
		list = []reference{{roster.Holidays, e.Calendar}}
	}
	return slices.DeleteFunc(list, func(r reference) bool { return remove || r.name == "" })
}

// findUnknown notes the names in the batch that the roster lacks. It reads all names of a kind only when it needs a
// suggestion, so a correct request stays cheap in a large company.
func (i *references[T]) findUnknown(ctx context.Context, batch []*Item[T]) error {
	// The cache of unknown names is trimmed, because every line of a large file may have a different one. A name that is
	// dropped is looked up again when it recurs.
	maps.DeleteFunc(i.unknown, func(_ reference, suggestion string) bool {
		return suggestion == "" && len(i.unknown) > table.MaxRefused
	})
	wanted := make(map[roster.Kind][]string)
	for _, item := range batch {
		for _, r := range referencesOf(&item.Entries[0]) {
			if _, noted := i.unknown[r]; !noted && !slices.Contains(wanted[r.kind], r.name) {
				wanted[r.kind] = append(wanted[r.kind], r.name)
			}
		}
	}
	// Suggestions are limited, so the kinds are taken in reverse order to serve the few schedules before the many
	// employees.
	for _, kind := range slices.Backward(roster.Kinds) {
		if len(wanted[kind]) == 0 {
			continue
		}
		found, err := i.Store.RosterNames(ctx, i.Change.Company, kind, wanted[kind]...)
		if err != nil {
			return err
		}
		missing := slices.DeleteFunc(wanted[kind], func(name string) bool { return slices.Contains(found, name) })
		if _, read := i.names[kind]; !read && len(missing) > 0 {
			if i.names[kind], err = i.Store.RosterNames(ctx, i.Change.Company, kind); err != nil {
				return err
			}
		}
		i.noteUnknown(kind, missing)
	}
	return nil
}

func (i *references[T]) noteUnknown(kind roster.Kind, missing []string) {
	if kind == roster.Holidays && len(i.names[kind]) == 0 {
		return // a new company imports its holidays last, and that import checks the calendar
	}
	for _, name := range missing {
		suggestion := ""
		if len(i.unknown) < maxSuggestions {
			suggestion = names.Suggest(name, i.names[kind])
		}
		i.unknown[reference{kind, name}] = suggestion
	}
}

// check implements Job.Check. A company that has nobody in its roster knows people only by their ids, and a calendar is named before
// it has holidays, so those are only noted unless a known name is nearly the same.
func (i *references[T]) check(ctx context.Context, batch []*Item[T]) error {
	if err := i.findUnknown(ctx, batch); err != nil {
		return err
	}
	for _, item := range batch {
		for _, r := range referencesOf(&item.Entries[0]) {
			suggestion, unknown := i.unknown[r]
			if !unknown {
				continue
			}
			text := unknownName[r.kind]
			f := table.Finding{Code: text.doubt, Value: r.name, Message: fmt.Sprintf("%s %q %s", text.field, r.name, text.problem)}
			if suggestion != "" {
				f.Message += fmt.Sprintf("; did you mean %q?", suggestion)
			} else if text.doubt == table.UnknownCalendar || (r.kind == roster.Employees && len(i.names[r.kind]) == 0) {
				f.Code = table.Code(text.field)
			}
			item.checked = append(item.checked, f)
		}
	}
	if i.next == nil {
		return nil
	}
	return i.next(ctx, batch)
}
