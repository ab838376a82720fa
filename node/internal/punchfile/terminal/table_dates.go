package terminal

import (
	"context"
	"io"
	"maps"
	"slices"

	"github.com/punchclock/punchclock/node/internal/table"
)

// openTimesInDates opens a table that lacks columns of times, because its columns of dates have the times too. It returns nil for
// any other table.
func openTimesInDates(ctx context.Context, file *io.SectionReader, opts table.Options, headers []string) *table.Reader {
	for _, dates := range []map[string]string{{"in": "in_date", "out": "out_date"}, {"time": "date"}} {
		mapped := make(map[string]string)
		for times, column := range dates {
			if header := headerOf(column, headers); header != "" {
				mapped[times] = header
			}
		}
		if len(mapped) < len(dates) {
			continue
		}
		timed := opts
		timed.Implied = merged(opts.Implied, mapped)
		rows, err := table.Open(ctx, fromStart(file), punchSchema, timed)
		lacksTimes := func(times string) bool { return !rows.HasTimes(times) }
		if err == nil && !slices.ContainsFunc(slices.Collect(maps.Keys(dates)), lacksTimes) {
			return rows
		}
	}
	return nil
}

// headerOf returns the header that stands for a column of the schema, or "".
func headerOf(name string, headers []string) string {
	c := punchSchema.Columns[slices.IndexFunc(punchSchema.Columns, func(c table.Column) bool { return c.Name == name })]
	isColumn := table.OneOf(append([]string{c.Name}, c.Words...)...)
	if i := slices.IndexFunc(headers, isColumn); i >= 0 {
		return headers[i]
	}
	return ""
}

func merged(first, second map[string]string) map[string]string {
	all := make(map[string]string)
	maps.Copy(all, first)
	maps.Copy(all, second)
	return all
}
