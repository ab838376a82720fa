package table

import (
	"fmt"
	"slices"
	"strings"
)

// Need lists the ways in which a file can give something that an import requires. Each way has one column, or several that are
// separated by spaces, as in Need{"in out", "time"}.
type Need []string

// Missing is a column that a header lacks.
type Missing struct {
	Column string `json:"column"`
	Or     string `json:"or,omitempty"` // a column that could serve instead
	// Likely is a header whose cells would fit. It is only a proposal, with which a dry run can find the file's other questions.
	Likely string `json:"likely,omitempty"`
}

// lacking returns the columns that each way lacks, beginning with the way of which the header has most. It returns nil if one is complete.
func (n Need) lacking(has func(string) bool) (ways [][]string) {
	found := func(way string) int {
		return len(strings.Fields(way)) - len(slices.DeleteFunc(strings.Fields(way), has))
	}
	for _, way := range slices.SortedStableFunc(slices.Values(n), func(a, b string) int { return found(b) - found(a) }) {
		columns := slices.DeleteFunc(strings.Fields(way), has)
		if len(columns) == 0 {
			return nil
		}
		ways = append(ways, columns)
	}
	return ways
}

func (s Schema) needs() (all []Need) {
	for _, c := range s.Columns {
		if c.Required {
			all = append(all, Need{c.Name})
		}
	}
	return append(all, s.Needs...)
}

func (h *header) missing(schema Schema, mapped map[string]string) *Error {
	if len(h.matches) == 0 {
		// The line may be a row of data that includes a PIN, so the error does not quote it.
		e := errorf(NoHeader, "no header found in the first %d lines; the columns are %s; name other headers with --map COLUMN=HEADER",
			headerLines, strings.Join(schema.names(), ", "))
		if !slices.ContainsFunc(h.cells, numeric) && len(h.cells) > 1 {
			e.Candidates = h.cells
		}
		return e
	}
	for _, c := range schema.Columns {
		if mapped[c.Name] != "" && !h.has(c.Name) {
			return errorf(MissingColumn, "--map: there is no unused column %q for %s; the header has %s",
				clip(mapped[c.Name]), c.Name, quoted(h.cells)).choose(c.Name, h.cells)
		}
	}
	for _, need := range schema.needs() {
		if ways := need.lacking(h.has); ways != nil {
			return h.lacks(ways...)
		}
	}
	if schema.Check == nil {
		return nil
	}
	e := schema.Check(h.has)
	if e != nil {
		e.Message += "; the header has " + quoted(h.cells) + "; name other headers with --map COLUMN=HEADER"
		e.Candidates = h.cells
	}
	return e
}

func (h *header) lacks(ways ...[]string) *Error {
	parts := []string{"the column " + ways[0][0] + " is missing"}
	for _, other := range ways[1:] {
		parts = append(parts, strings.Join(other, " and "))
	}
	return errorf(MissingColumn, "%s; the header has %s; if it is one of these, add --map '%s=HEADER'",
		strings.Join(parts, ", or "), quoted(h.cells), ways[0][0]).choose(ways[0][0], h.cells)
}

// proposal finds headers for the columns that a file lacks.
type proposal struct {
	*Reader
	schema Schema
	sample [][]string
	chosen map[int]bool
	dated  bool // a column that is read or proposed has dates
}

// checkColumns returns the fault of the header, if any. If columns are missing, the fault lists all of them.
func (r *Reader) checkColumns(schema Schema) error {
	h := r.header
	if repeated := h.mostRepeated(schema); h.err != nil && repeated != "" {
		return errorf(RepeatedColumns, "the heading %q comes more than %d times, as in a table with columns for each day or month, "+
			"which cannot be imported; export a list with a row for each", repeated, maxPairs).at(h.line)
	}
	if h.err != nil && (h.err.Candidates == nil || (h.err.Code != MissingColumn && h.err.Code != NoHeader)) {
		return h.err
	}
	p := proposal{Reader: r, schema: schema, sample: h.sample(), chosen: make(map[int]bool)}
	for _, m := range h.matches {
		p.take(m.Position - 1)
	}
	missing := p.missing()
	if h.err == nil && missing == nil {
		return p.checkIDs()
	}
	if h.err == nil {
		h.err = h.lacks([]string{missing[0].Column}).at(h.line)
	}
	h.err.Missing = missing
	h.err.Matched = make(map[string]string)
	for _, m := range h.matches {
		h.err.Matched[m.Column] = m.Header
	}
	for _, m := range missing {
		if m.Likely != "" {
			h.err.Message += fmt.Sprintf("; %s may be %q", m.Column, m.Likely)
		}
	}
	return h.err
}

// mostRepeated returns the heading of one of the schema's columns if it comes more often than any import could use it, or "".
func (h *header) mostRepeated(schema Schema) string {
	counts := make(map[string]int)
	for i, word := range h.folded {
		counts[word]++
		isColumn := func(c Column) bool { return h.oneOf(slices.Concat(c.Words, c.Fallback, []string{c.Name})...)(i) }
		if counts[word] == maxPairs+1 && slices.ContainsFunc(schema.Columns, isColumn) {
			return h.cells[i]
		}
	}
	return ""
}

// checkIDs asks which column has the people's ids if the one that is read has none of the roster's, and another has. A list of punches
// is exempt, because it may have the numbers of badges.
func (p *proposal) checkIDs() error {
	h := p.header
	at := slices.IndexFunc(h.matches, func(m Match) bool { return m.Column == "employee" && m.By != "map" })
	if at < 0 || p.opts.Roster == nil || h.has("time") {
		return nil
	}
	own := h.matches[at]
	isKnown := func(fields []string) bool {
		_, err := p.opts.Roster().Find(plainCell(fields, own.Position-1))
		return err == nil || p.opts.Roster().Nearly(plainCell(fields, own.Position-1)) != ""
	}
	for i, other := range h.cells {
		if p.chosen[i] || h.ignores(i) || !identifies(other) || describes(other) || slices.ContainsFunc(p.sample, isKnown) {
			continue
		}
		if mostly(p.sample, i, p.opts.Roster().Has) {
			return errorf(AmbiguousColumn, "the column %q has none of the roster's ids, but %q has; choose one with --map employee=HEADER",
				own.Header, other).at(h.line).choose("employee", []string{h.name(i), own.Header})
		}
	}
	return nil
}

func (p *proposal) take(index int) {
	p.chosen[index] = true
	p.dated = p.dated || mostly(p.sample, index, IsDate)
}

func (p *proposal) missing() (all []Missing) {
	for _, need := range p.schema.needs() {
		all = append(all, p.meet(need.lacking(p.header.has))...)
	}
	for i := range p.schema.Columns {
		c := &p.schema.Columns[i]
		if _, mapped := p.opts.Map[c.Name]; !c.Wanted || mapped || p.header.has(c.Name) || (c.Type == Date && p.dated) {
			continue
		}
		if index := p.likely(c.Name, nil); index >= 0 {
			all = append(all, Missing{Column: c.Name, Likely: p.header.name(index)})
		}
	}
	return all
}

// meet returns the columns of the first way for which the file has enough fitting headers, or else those of the first way.
func (p *proposal) meet(ways [][]string) (missing []Missing) {
	if ways == nil {
		return nil
	}
	indexes := make([][]int, len(ways))
	for n, way := range ways {
		for _, column := range way {
			indexes[n] = append(indexes[n], p.likely(column, indexes[n]))
		}
		if slices.Equal(way, list("first_name, last_name")) {
			indexes[n] = p.likelyNames()
		}
	}
	best := max(0, slices.IndexFunc(indexes, func(found []int) bool { return !slices.Contains(found, -1) }))
	others := slices.DeleteFunc(slices.Clone(ways), func(way []string) bool { return slices.Contains(ways[best], way[0]) })
	for i, index := range indexes[best] {
		m := Missing{Column: ways[best][i]}
		if len(others) > 0 {
			m.Or = others[0][0]
		}
		if index >= 0 {
			m.Likely = p.header.name(index)
			p.take(index)
		}
		missing = append(missing, m)
	}
	return missing
}

// likely returns the index of the first unused header whose cells fit a column, or -1. One that contains a word for the column wins.
func (p *proposal) likely(name string, except []int) int {
	at := slices.Index(p.schema.names(), name)
	if at < 0 {
		return -1
	}
	c := &p.schema.Columns[at]
	suggests := HasWord(slices.Concat(c.Words, c.Fallback, []string{c.Name})...)
	fits := p.testOf(c)
	// The heading alone may do for a type of leave, but not for dates or for people, whose cells must be readable.
	mustFit := c.Type.dated() || (p.opts.Roster != nil && (name == "employee" || name == "name"))
	best := -1
	for i, cell := range p.header.cells {
		if p.chosen[i] || slices.Contains(except, i) || p.header.ignores(i) || addedLater(cell) {
			continue
		}
		hasFitting := fits != nil && mostly(p.sample, i, fits)
		if suggests(cell) && (hasFitting || (!mustFit && !mostly(p.sample, i, isMeasure))) {
			return i
		}
		if hasFitting && best < 0 {
			best = i
		}
	}
	return best
}

// likelyNames returns two neighbouring columns that together have the name of somebody in the roster.
func (p *proposal) likelyNames() []int {
	for i := 1; p.opts.Roster != nil && i < len(p.header.cells); i++ {
		for _, pair := range [][]int{{i - 1, i}, {i, i - 1}} {
			isName := func(fields []string) bool {
				first := plainCell(fields, pair[0])
				last := plainCell(fields, pair[1])
				_, err := p.opts.Roster().Find(first + " " + last)
				return err == nil && first != "" && last != ""
			}
			if slices.ContainsFunc(p.sample, isName) {
				return pair
			}
		}
	}
	return []int{-1, -1}
}

// testOf returns the test for the cells of a column, or nil if they can be anything.
func (p *proposal) testOf(c *Column) func(string) bool {
	switch {
	case c.Fits != nil:
		return c.Fits
	case c.Type == Time:
		return IsTime
	case c.Type == Date: // Any date would fit an EndDate, but only its heading can say that it is one.
		return IsDate
	case p.opts.Roster == nil && c.Name == "name":
		return func(cell string) bool { return isLabel(cell) && strings.Contains(cell, " ") }
	case p.opts.Roster == nil:
		return nil
	case c.Name == "employee":
		return p.opts.Roster().Has
	case c.Name == "name":
		return func(cell string) bool {
			_, err := p.opts.Roster().Find(cell)
			return err == nil
		}
	}
	return nil
}
