package table

import (
	"cmp"
	"slices"
	"strings"
)

// isHeading reports whether a line could be a line of headings: it has several words, and no number, date or time.
func isHeading(fields []string) bool {
	words := slices.DeleteFunc(slices.Clone(fields), func(cell string) bool { return cell == "" })
	return len(words) > 1 && !slices.ContainsFunc(words, func(cell string) bool { return numeric(cell) || IsDate(cell) || IsTime(cell) })
}

// readTwoLines reads a header whose upper line names groups of columns, such as "Break" above "Start" and "End".
func readTwoLines(s scanner, schema Schema, mapped map[string]string, ignored map[string]bool) *header {
	upper := s.next()
	var lower record
	if s.rest != "" {
		lower = s.next()
	}
	// Only a merged cell leaves a gap. Without one, the second line is a row of data or a header of its own.
	hasGap := false
	for i := range max(len(upper.fields), len(lower.fields)) {
		hasGap = hasGap || (fieldAt(upper.fields, i) == "") != (fieldAt(lower.fields, i) == "")
	}
	if upper.err != nil || lower.err != nil || !hasGap || !isHeading(upper.fields) || !isHeading(lower.fields) || len(lower.fields) > maxColumns {
		return &header{line: upper.line, err: errorf(NoHeader, "the line is no header")}
	}

	var words []string
	for _, c := range schema.Columns {
		words = slices.Concat(words, c.Words, c.Fallback, []string{c.Name, mapped[c.Name]})
	}
	isKnown := OneOf(slices.DeleteFunc(words, func(word string) bool { return word == "" })...)
	joined := record{line: upper.line, fields: joinHeadings(upper.fields, lower.fields, isKnown)}
	h := newHeader(joined, s, schema, mapped, ignored)
	h.lower = lower.fields
	return h
}

// joinHeadings gives each column the one heading that a plain table would have.
func joinHeadings(upper, lower []string, isKnown func(string) bool) []string {
	groups := make([]string, max(len(upper), len(lower)))
	punched := make(map[string]int) // how often each lower heading stands outside the groups of planned times
	for i := range groups {
		groups[i] = fieldAt(upper, i)
		if i > 0 && fieldAt(lower, i) != "" && fieldAt(lower, i-1) != "" {
			groups[i] = cmp.Or(groups[i], groups[i-1])
		}
		if !mentions(groups[i], notPunched) {
			punched[fieldAt(lower, i)]++
		}
	}

	joined := make([]string, len(groups))
	for i, group := range groups {
		own := fieldAt(lower, i)
		both := strings.TrimSpace(group + " " + own)
		isAlone := fieldAt(upper, i) != "" && (fieldAt(upper, i+1) != "" || fieldAt(lower, i+1) == "")
		switch {
		case isKnown(both):
			joined[i] = both
		case isKnown(own + " " + group):
			joined[i] = own + " " + group
		case isKnown(group) && isAlone:
			joined[i] = group
		case mentions(group, notPunched), mentions(group, breakWords), mentions(own, notPunched):
			joined[i] = both
		case isKnown(own) && punched[own] == 1:
			joined[i] = own
		case isKnown(group) && !slices.Contains(joined, group):
			joined[i] = group
		default:
			joined[i] = both
		}
	}
	return joined
}

// refines reports whether h has two lines, of which the upper one has passed for a header alone, although it has groups of columns.
// The lower line then names nobody.
func (h *header) refines(upper *header, schema Schema) bool {
	if !h.found() || h.line != upper.line || len(schema.Person) == 0 {
		return false
	}
	namesSomeone := func(m Match) bool {
		return slices.Contains(schema.Person, m.Column) && fieldAt(h.lower, m.Position-1) != ""
	}
	for i, own := range h.lower {
		if own != "" && upper.cell(i) == "" {
			return !slices.ContainsFunc(upper.matches, namesSomeone)
		}
	}
	return false
}

// mentions reports whether a header contains one of some parts of words.
func mentions(header string, parts []string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(Fold(header), Fold(part)) })
}

// skipSecondLine passes over a second line of headings below a line that was enough to find the columns.
func (r *Reader) skipSecondLine() {
	rest := r.header.body
	if rest.rest == "" {
		return
	}
	second := rest.next()
	isData := func(c boundColumn) bool { return !c.Type.dated() && fieldAt(second.fields, c.index) != "" }
	if second.err == nil && isHeading(second.fields) && !slices.ContainsFunc(r.columns, isData) {
		r.header.body = rest
		r.report.Skipped = append(r.report.Skipped, Skipped{second.line, "a second line of headings"})
	}
}
