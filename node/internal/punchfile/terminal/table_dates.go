package terminal

import (
	"context"
	"errors"
	"io"
	"maps"
	"slices"

	"github.com/punchclock/punchclock/node/internal/table"
)

// openTimesInDates opens a table that lacks columns of times, because its columns of dates have the times too. It returns nil for
// any other table, and an error only if the dates of such a table need an order.
func openTimesInDates(ctx context.Context, file *io.SectionReader, opts table.Options, headers []string) (*table.Reader, error) {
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
		maps.Copy(mapped, opts.Map)
		timed := opts
		timed.Map = mapped
		// The order of the dates does not matter for telling whether they have times.
		trial := timed
		trial.DateOrder = table.DMY
		rows, err := table.Open(ctx, fromStart(file), punchSchema, trial)
		lacksTimes := func(times string) bool { return !rows.HasTimes(times) }
		if err != nil || slices.ContainsFunc(slices.Collect(maps.Keys(dates)), lacksTimes) {
			continue
		}
		rows, err = table.Open(ctx, fromStart(file), punchSchema, timed)
		if e, ok := errors.AsType[*table.Error](err); err == nil || (ok && e.Code == table.AmbiguousDateOrder) {
			return rows, err
		}
	}
	return nil, nil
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
