package rosterfile

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/table"
)

// These are no columns of a file. A guessedLength adds them to a row, and lengthCheck reads them.
const (
	comparedDays = "compared days"
	lengthAdvice = "advice on the length"
)

const (
	// totalHoursColumn has the hours of a whole absence, unlike the column hours, which has those of each of its dates.
	totalHoursColumn = "total_hours"
	usualDayHours    = 8
	workweek         = 5 // days
)

// guessedLength is a column with the lengths of absences that no header has announced, or that is mapped to totalHoursColumn. Unless
// it is mapped, it is only compared, because its values might be something else.
type guessedLength struct {
	column table.Witness
	mapped bool
	perDay float64 // what the column says for a whole day: 1, or that day's hours
}

// absenceLengths returns how a column in days, or in hours, is judged against calendar days. Days off shorten a length, and a
// wrong last date is what the column is compared for.
func absenceLengths(perDay float64) table.Measure {
	return table.Measure{Least: 0.25, Most: 2, Apart: 1, Except: notLengths, Read: func(text string) []float64 {
		if n, ok := readAmount(text); ok {
			return []float64{n / perDay}
		}
		return nil
	}}
}

// readAmount reads a number, or hours and minutes.
func readAmount(text string) (float64, bool) {
	hours, minutes, hasMinutes := strings.Cut(table.PlainDigits(text), ":")
	if !hasMinutes {
		return amount(text)
	}
	length, err := time.ParseDuration(hours + "h" + strings.TrimSuffix(minutes, ":00") + "m")
	return length.Hours(), err == nil
}

// guessLength looks for such a column in a file that has no other length. It stops the import only for a caller who can answer, and
// only if the column would make a part of a day out of a whole one.
func guessLength(r *table.Reader, opts *table.Options, timed bool) (*guessedLength, error) {
	if slices.ContainsFunc([]string{"days", "hours", "minutes"}, r.Has) {
		return nil, nil
	}
	var sample table.LengthSample
	var singles []table.Row // the first of those that have one date
	var short []shortAbsence
	r.Rewind()
	defer r.Rewind()
	for line, err := r.Next(); err == nil && !sample.Full(); line, err = r.Next() {
		first, last, err := absenceDates(row{cells: splitMoments(&line, timed)})
		if line.Err != nil || err != nil {
			continue
		}
		sample.Add(&line, float64(last-first+1))
		if first == last {
			singles = append(singles, line)
		}
		if last-first < workweek {
			short = append(short, shortAbsence{line, float64(last - first + 1)})
		}
	}

	g := &guessedLength{mapped: r.Has(totalHoursColumn), perDay: 1}
	if !g.mapped {
		g.column = sample.Find(r, absenceLengths(1))
	}
	if g.column.Header == "" {
		if !g.mapped {
			g.column = sample.Find(r, absenceLengths(usualDayHours))
		}
		g.perDay = g.hoursOfDay(short)
	}
	if !g.mapped && g.column.Header == "" {
		return nil, nil
	}
	isPart := func(line table.Row) bool { return g.isPart(&line) }
	_, declined := opts.Map[totalHoursColumn]
	if i := slices.IndexFunc(singles, isPart); i >= 0 && opts.AskValues && g.perDay > 1 && !declined {
		return nil, &table.Error{
			Code: table.UnusedColumn, Line: r.Report().HeaderLine, Column: totalHoursColumn, Value: g.textIn(&singles[i]), Candidates: []string{g.column.Header},
			Message: fmt.Sprintf("the column %q looks like the hours of each absence; %s, or leave it out with --ignore %[1]q", g.column.Header, g.advice()),
		}
	}
	return g, nil
}

func (g *guessedLength) advice() string {
	return fmt.Sprintf("read it with --map %q", totalHoursColumn+"="+g.column.Header)
}

func (g *guessedLength) textIn(line *table.Row) string {
	if g.mapped {
		return line.Field(totalHoursColumn)
	}
	return g.column.In(line)
}

// shortAbsence is a row whose dates may all be working days.
type shortAbsence struct {
	line  table.Row
	dates float64
}

// hoursOfDay returns the most frequent length of one date, if that can be a working day.
func (g *guessedLength) hoursOfDay(short []shortAbsence) float64 {
	counts := make(map[float64]int)
	best := float64(usualDayHours)
	for i := range short {
		total, _ := readAmount(g.textIn(&short[i].line))
		if hours := total / short[i].dates; hours >= shortestDay.Hours() && hours <= longestNight.Hours() {
			counts[hours]++
			if counts[hours] > counts[best] {
				best = hours
			}
		}
	}
	return best
}

// isPart reports whether a row states clearly less than a day.
func (g *guessedLength) isPart(line *table.Row) bool {
	n, ok := readAmount(g.textIn(line))
	return ok && n > 0 && n/g.perDay <= 1-leastDays
}

// apply gives a row its length, which decides its hours only if the column is mapped.
func (g *guessedLength) apply(r *row, line *table.Row) {
	n, ok := readAmount(g.textIn(line))
	first, last, err := absenceDates(*r)
	if !ok || err != nil {
		return
	}
	isPart := first == last && g.perDay > 1 && g.isPart(line)
	if isPart && g.mapped && r.Field("part")+r.Field("from_part")+r.Field("half_day") == "" {
		r.cells = editedCells{r.cells, "hours", g.textIn(line)}
		return
	}
	r.cells = editedCells{r.cells, comparedDays, strconv.FormatFloat(n/g.perDay, 'f', -1, 64)}
	if isPart && !g.mapped {
		r.cells = editedCells{r.cells, lengthAdvice, fmt.Sprintf("; if %q has its hours, %s", g.column.Header, g.advice())}
	}
}

// lengthsAreNoTimes replaces the question whether a column such as "4:00" has times of day, if its values follow the dates.
func lengthsAreNoTimes(question error, r *table.Reader, opts table.Options) error {
	asked, ok := errors.AsType[*table.Error](question)
	if !ok || asked.Code != table.UnusedColumn || !slices.Contains(timeColumns, asked.Column) {
		return question
	}
	opts.AskValues = true
	_, err := guessLength(r, &opts, false)
	if better, ok := errors.AsType[*table.Error](err); ok && slices.Equal(better.Candidates, asked.Candidates) {
		return better
	}
	return question
}
