package rosterfile

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/imports/tally"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// maxSuggestions bounds the unknown names of an import that get a suggestion, since each is compared with all known ones.
const maxSuggestions = 100

// Warning is an entry that was imported and that a person should look at. An unknown name is no reason to refuse an
// entry, because files come in any order.
type Warning struct {
	Number     int // as in Refusal
	Field      string
	Detail     string
	Suggestion string // a known name that is nearly the same; empty without one
	unit       string
}

func (w Warning) String() string {
	return fmt.Sprintf("%s %d: warning: %s", cmp.Or(w.unit, "line"), w.Number, w.Detail)
}

// reference is a name in an entry that refers to a record of another kind, such as the schedule of an assignment.
type reference struct {
	kind roster.Kind
	name string
}

var unknownName = map[roster.Kind]struct{ field, problem string }{
	roster.Employees: {"employee", "is not in the roster"},
	roster.Schedules: {"schedule", "does not exist"},
	roster.Holidays:  {"calendar", "has no holidays"},
	roster.Settings:  {"calendar", "is not used by the settings or any schedule"},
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
func (i *importer[T]) findUnknown(ctx context.Context, batch []T) error {
	// The cache of unknown names is trimmed, because every line of a large file may have a different one. A name that is
	// dropped is looked up again when it recurs.
	maps.DeleteFunc(i.unknown, func(_ reference, suggestion string) bool {
		return suggestion == "" && len(i.unknown) > tally.MaxWarnings
	})
	wanted := make(map[roster.Kind][]string)
	for n := range batch {
		for _, r := range referencesOf(&batch[n]) {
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

func (i *importer[T]) noteUnknown(kind roster.Kind, missing []string) {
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

// warnOf adds the warnings about a line that is stored.
func (i *importer[T]) warnOf(item tally.Item[T], o roster.Outcome) {
	line := item.Lines[0]
	for _, r := range referencesOf(&item.Entries[0]) {
		suggestion, unknown := i.unknown[r]
		if !unknown {
			continue
		}
		text := unknownName[r.kind]
		detail := fmt.Sprintf("%s %q %s", text.field, r.name, text.problem)
		if suggestion != "" {
			detail += fmt.Sprintf("; did you mean %q?", suggestion)
		}
		i.warn(Warning{Number: line, Field: text.field, Detail: detail, Suggestion: suggestion})
	}
	if o.Warning != "" {
		i.loop.Warn(tally.DoubtOf(o, line, "this entry"))
	}
}

// warnOnce adds a warning unless an earlier line has caused one with the same text.
func (i *importer[T]) warnOnce(number int, w Warning) {
	if key := digestOf(w.Detail); i.seen[key] == 0 {
		i.seen[key] = int32(number)
		w.Number = number
		i.warn(w)
	}
}

func (i *importer[T]) warn(w Warning) {
	i.loop.Warn(tally.Warning{
		Line: w.Number, Code: table.Code(w.Field), Value: w.Suggestion, Message: w.Detail, Suggestion: w.Suggestion,
	})
}
