package rosterfile

import (
	"slices"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/testkit/manual"
)

//go:generate go test -run TheHeadersInTheManual . -write

func TestTheHeadersInTheManualAreCurrent(t *testing.T) {
	const page = "../../../../docs/reference/import-columns.md"
	chain := Import{workplace: &attendance.Workplace{Sites: make([]attendance.Site, 1), Jobs: make([]attendance.Job, 1)}}
	manual.Section(t, page, "people", manual.Headers(chain.withPostings(schemas[roster.Employees]).Columns))
	manual.Section(t, page, "holidays", manual.Headers(schemas[roster.Holidays].Columns))

	// The page lists the columns that identify a person only once.
	for name, kind := range map[string]roster.Kind{"badges": roster.Badges, "assignments": roster.Assignments, "absences": roster.Absences} {
		columns := slices.DeleteFunc(slices.Clone(schemas[kind].Columns), func(c table.Column) bool {
			return slices.Contains([]string{"employee", "name", "first_name", "last_name"}, c.Name)
		})
		manual.Section(t, page, name, manual.Headers(columns))
	}
}
