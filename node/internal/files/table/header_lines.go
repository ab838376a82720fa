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
	joined := record{line: upper.line, fields: make([]string, max(len(upper.fields), len(lower.fields)))}
	group := ""
	for i := range joined.fields {
		own := fieldAt(lower.fields, i)
		if own == "" {
			group = ""
		}
		group = cmp.Or(fieldAt(upper.fields, i), group)
		both := strings.TrimSpace(group + " " + own)
		// The lower heading counts alone only if it says everything, unlike the "In" below both "Scheduled" and "Actual".
		isUnique := slices.Index(lower.fields, own) == i && !slices.Contains(lower.fields[min(i+1, len(lower.fields)):], own)
		if !isKnown(both) && isKnown(own) && isUnique && !mentions(group, notPunched) && !mentions(group, breakWords) {
			both = own
		}
		joined.fields[i] = both
	}
	return newHeader(joined, s, schema, mapped, ignored)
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
