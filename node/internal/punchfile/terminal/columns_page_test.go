package terminal

import (
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/testkit/manual"
)

//go:generate go test -run TheHeadersInTheManual . -write

func TestTheHeadersInTheManualAreCurrent(t *testing.T) {
	// The page says once how the columns of further sessions and breaks are numbered.
	numbered := func(header string) bool { return strings.ContainsAny(header, "123456") }
	var columns []table.Column
	for _, c := range punchSchema.Columns {
		if !numbered(c.Name) {
			c.Words = slices.DeleteFunc(slices.Clone(c.Words), numbered)
			c.Fallback = slices.DeleteFunc(slices.Clone(c.Fallback), numbered)
			columns = append(columns, c)
		}
	}
	manual.Section(t, "../../../../docs/reference/import-columns.md", "punches", manual.Headers(columns))
}
