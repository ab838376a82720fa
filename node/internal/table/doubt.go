package table

import (
	"fmt"
	"slices"
	"strings"
)

// Unexplained is the fault of a row with a value that nobody could be asked about, and that could change pay.
const Unexplained Code = "unexplained"

// Doubt says which rows with an open value are refused if the caller cannot be asked. A program cannot answer a question, and
// must not lose its whole file to one, so all other rows are imported with a warning.
type Doubt int

// Each of these refuses the rows of the one before it too.
const (
	// DoubtNone is for columns that describe a person or a place, and do not say whether hours are paid.
	DoubtNone Doubt = iota
	// DoubtSuggestive refuses values that resemble an unusual meaning, such as "Unpaid sabbatical".
	DoubtSuggestive
	// DoubtOutliers refuses values that stand among others that are known to be usual, such as "VAC" among "Regular".
	DoubtOutliers
	// DoubtAll refuses every open value.
	DoubtAll
)

// asks reports whether the caller can answer questions. One who has given an answer can give another.
func (r *Reader) asks() bool { return r.opts.Ask || len(r.opts.Means) > 0 }

// doubts reports whether the rows with an open value are refused. An empty cell never is, because many programs fill such a
// column only where a row is special.
func (c *candidate) doubts(value string) bool {
	s := c.sorter
	suggestion := s.suggest(value)
	switch {
	case s.Doubt == DoubtNone || value == "":
		return false
	case isTick(value) && c.share(isTick) == 1:
		// Under a header such as "Paid" the doubtful rows have a no, and under any other a yes.
		return isNo(value) == (s.know(strings.TrimPrefix(Fold(c.header), "is")) == s.Usual)
	case s.Doubt == DoubtAll || (suggestion != "" && suggestion != s.Usual):
		return true
	}
	return s.Doubt == DoubtOutliers && (c.usualRows() > 0 || c.flag(s) != "")
}

// usualRows counts the rows whose value is known to be usual.
func (c *candidate) usualRows() (rows int) {
	for _, k := range c.kinds {
		if k.value != "" && c.sorter.know(k.value) == c.sorter.Usual {
			rows += k.rows
		}
	}
	return rows
}

// leavesOpen reports whether a value is an empty cell in a column that says so when a row is usual, as among "Approved". Unless
// the sorter has a meaning for open values, the empty cells must be no more than those usual ones.
func (c *candidate) leavesOpen(value string) bool {
	s := c.sorter
	if value != "" || c.flag(s) != "" || c.usualRows() == 0 {
		return false
	}
	if c.bound != nil && s.Open != "" {
		return true
	}
	empty := c.kinds[slices.IndexFunc(c.kinds, func(k *kind) bool { return k.value == "" })]
	return s.Doubt != DoubtNone && c.named(s) && empty.rows <= c.usualRows()
}

// checkExplained refuses a row that has a doubted value.
func (s *sorting) checkExplained(row *Row) *Error {
	for _, c := range s.columns {
		value, doubted := c.doubted[fieldAt(row.fields, c.index)]
		if !doubted || (c.sorter.Settled != nil && c.sorter.Settled(row)) {
			continue
		}
		return &Error{Code: Unexplained, Column: c.column, Value: value, Message: fmt.Sprintf(
			"%q in the column %q may say %s; explain it with %s", value, c.header, c.sorter.What, shellOption("--means", c.header+":"+value+"=MEANING"))}
	}
	return nil
}
