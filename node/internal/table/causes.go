package table

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
)

// Cause sums up the warnings with one code, so that a fact that holds for hundreds of rows does not hide the few that need a look.
type Cause struct {
	Code Code `json:"code"`
	Rows int  `json:"rows"`
	// Hours and Days add up what is at stake, where that is known.
	Hours float64 `json:"hours,omitzero"`
	Days  float64 `json:"days,omitzero"`
	// Examples has the warnings with the most at stake, and Lines has the first lines.
	Examples []Warning `json:"examples"`
	Lines    []int     `json:"lines"`

	last int
}

const (
	maxExamples = 3
	maxLines    = 50
	// hoursInDay ranks days of leave among hours.
	hoursInDay = 8
)

// Causes are the causes of a file's warnings, in the order in which they were found.
type Causes []Cause

func (w *Warning) stake() float64 { return w.Hours + hoursInDay*w.Days }

// Add counts a warning.
func (all *Causes) Add(w Warning) {
	i := slices.IndexFunc(*all, func(c Cause) bool { return c.Code == w.Code })
	if i < 0 {
		i = len(*all)
		*all = append(*all, Cause{Code: w.Code})
	}
	c := &(*all)[i]
	c.Hours += w.Hours
	c.Days += w.Days
	if c.Rows == 0 || w.Line != c.last {
		c.Rows++
		c.last = w.Line
		if len(c.Lines) < maxLines {
			c.Lines = append(c.Lines, w.Line)
		}
	}
	c.Examples = append(c.Examples, w)
	slices.SortStableFunc(c.Examples, func(a, b Warning) int { return cmp.Or(cmp.Compare(b.stake(), a.stake()), a.Line-b.Line) })
	c.Examples = c.Examples[:min(len(c.Examples), maxExamples)]
}

// Ranked returns the causes with the most at stake first, and then those with the most rows.
func (all Causes) Ranked() Causes {
	ranked := slices.Clone(all)
	for i := range ranked {
		c := &ranked[i]
		c.Hours = math.Round(c.Hours*100) / 100
		c.Lines = slices.Compact(slices.Sorted(slices.Values(c.Lines)))
	}
	slices.SortStableFunc(ranked, func(a, b Cause) int {
		return cmp.Or(cmp.Compare(b.Hours+hoursInDay*b.Days, a.Hours+hoursInDay*a.Days), b.Rows-a.Rows)
	})
	return ranked
}

// Notes returns the causes for a terminal. unit is what a warning's number counts, such as "line".
func (all Causes) Notes(unit string) (notes []string) {
	for _, c := range all.Ranked() {
		others := c.Lines
		for _, w := range c.Examples {
			notes = append(notes, fmt.Sprintf("%s %d: warning: %s", unit, w.Line, w.Message))
			others = slices.DeleteFunc(others, func(line int) bool { return line == w.Line })
		}
		if len(others) > 0 {
			notes = append(notes, fmt.Sprintf("  this warning applies to %d rows%s; the others begin with %s", c.Rows, c.atStake(), listNumbers(others)))
		}
	}
	return notes
}

func (c *Cause) atStake() string {
	switch {
	case c.Hours > 0:
		return fmt.Sprintf(", with %.6g hours at stake", c.Hours)
	case c.Days > 0:
		return fmt.Sprintf(", with %.6g days at stake", c.Days)
	}
	return ""
}

func listNumbers(numbers []int) string {
	texts := make([]string, min(len(numbers), shownValues))
	for i := range texts {
		texts[i] = strconv.Itoa(numbers[i])
	}
	return strings.Join(texts, ", ")
}
