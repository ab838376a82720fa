package wages

import (
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/timesheet"
)

var csvColumns = []string{
	"employee", "name", "team", "site", "job", "planned", "actual", "currency", "without_rate", "left_out", "unpriced",
	"complete", "complete_until", "outstanding",
}

// WriteCSV writes the rows of a report. A person whose cost leaves something out gets a row even if nothing of hers has a cost.
// A CSV file has no footer, so each row repeats what holds for the whole report. complete is nil for a plan, which does not depend
// on punches.
func (r *Report) WriteCSV(out io.Writer, complete *timesheet.Completeness) error {
	w := table.NewCSVWriter(out, ',')
	if err := w.Write(csvColumns); err != nil {
		return err
	}
	lacking := make(map[string]string)
	priced := make(map[string]bool)
	rows := slices.Clone(r.Rows)
	for i := range rows {
		priced[rows[i].Employee] = true
	}
	for _, who := range r.WithoutRate {
		lacking[who.Employee] = who.Text()
		if !priced[who.Employee] {
			rows = append(rows, Row{Named: who.Named})
		}
	}
	ofReport := []string{w.Guard(strings.Join(r.Unpriced, " / ")), "", "", ""}
	if complete != nil {
		ofReport = append(ofReport[:1], strconv.FormatBool(complete.Complete), complete.CompleteUntil, w.Guard(outstanding(complete)))
		if len(rows) == 0 && !complete.Complete { // an empty file would pass for a complete one
			rows = []Row{{}}
		}
	}
	for i := range rows {
		row := &rows[i]
		costs := []string{"", ""}
		if priced[row.Employee] {
			costs = []string{row.Planned.withDecimals(r.Decimals), row.Actual.withDecimals(r.Decimals)}
		}
		texts := []string{w.Guard(row.Employee), w.Guard(row.Name), w.Guard(row.Team), w.Guard(row.Site), w.Guard(row.Job)}
		leftOut := lacking[row.Employee]
		if err := w.WriteGuarded(slices.Concat(texts, costs, []string{r.Currency, strconv.FormatBool(leftOut != ""), leftOut}, ofReport)); err != nil {
			return err
		}
	}
	return w.Flush()
}

// outstanding names the sources that may still send punches.
func outstanding(c *timesheet.Completeness) string {
	var names []string
	for _, s := range c.Outstanding {
		names = append(names, s.Source)
	}
	if c.More > 0 {
		names = append(names, "(+"+strconv.Itoa(c.More)+")")
	}
	return strings.Join(names, " / ")
}
