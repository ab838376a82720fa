package wages

import (
	"io"
	"slices"
	"strconv"

	"github.com/punchclock/punchclock/node/internal/table"
)

// WriteCSV writes the rows of a report. A person who lacks a rate is marked, and gets a row even if nothing of hers has a cost.
func (r *Report) WriteCSV(out io.Writer) error {
	w := table.NewCSVWriter(out, ',')
	if err := w.Write([]string{"employee", "name", "team", "site", "job", "planned", "actual", "currency", "without_rate"}); err != nil {
		return err
	}
	unrated := make(map[string]bool)
	priced := make(map[string]bool)
	rows := slices.Clone(r.Rows)
	for i := range rows {
		priced[rows[i].Employee] = true
	}
	for _, who := range r.WithoutRate {
		unrated[who.Employee] = true
		if !priced[who.Employee] {
			rows = append(rows, Row{Named: who})
		}
	}
	for i := range rows {
		row := &rows[i]
		costs := []string{"", ""}
		if priced[row.Employee] {
			costs = []string{row.Planned.String(), row.Actual.String()}
		}
		texts := []string{w.Guard(row.Employee), w.Guard(row.Name), w.Guard(row.Team), w.Guard(row.Site), w.Guard(row.Job)}
		if err := w.WriteGuarded(slices.Concat(texts, costs, []string{r.Currency, strconv.FormatBool(unrated[row.Employee])})); err != nil {
			return err
		}
	}
	return w.Flush()
}
