package table

import (
	"context"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// header is one line, split by one separator and matched against a schema.
type header struct {
	line       int
	cells      []string // without trailing empty ones
	folded     []string
	fields     int // including trailing empty ones
	knownWords int
	matches    []Match
	ignored    map[string]bool // Options.Ignore, by ignoreKey
	skipped    []Skipped
	start      scanner // at the header
	body       scanner // at the line after the header
	err        *Error  // why the line cannot serve as the header
	reshaped   bool    // err comes from a Reshaper that has recognised the table

	lower []string // the second line of headings, if the cells are joined from two
}

// found reports whether the line has all required columns, even if some of them twice.
func (h *header) found() bool { return h.err == nil || h.reshaped || h.err.Code == AmbiguousColumn }

func (h *header) has(column string) bool {
	return slices.ContainsFunc(h.matches, func(m Match) bool { return m.Column == column })
}

func (h *header) taken(index int) bool {
	return slices.ContainsFunc(h.matches, func(m Match) bool { return m.Position == index+1 })
}

// epochMillis matches a Unix time in milliseconds, of the years from 2001 to 2286.
var epochMillis = regexp.MustCompile(`^\d{13}$`)

// dropTimestamps gives up a column of dates that was recognised only by a word and holds a program's timestamps, if the
// file has the dates in another column too. A timestamp is no date without a zone.
func (h *header) dropTimestamps(schema Schema) {
	names := schema.names()
	isDate := func(m Match) bool { return schema.Columns[slices.Index(names, m.Column)].Type == Date }
	sample := h.sample()
	kept := slices.DeleteFunc(slices.Clone(h.matches), func(m Match) bool {
		return m.By == "word" && isDate(m) && mostly(sample, m.Position-1, epochMillis.MatchString)
	})
	if slices.ContainsFunc(kept, isDate) {
		h.matches = kept
	}
}

// withoutEmptyIDs returns a map of columns that also leaves out the columns of ids which a program exports although nobody has filled
// them in. They would hide the names beside them.
func (h *header) withoutEmptyIDs(mapped map[string]string) map[string]string {
	all := maps.Clone(mapped)
	sample := slices.DeleteFunc(h.sample(), func(fields []string) bool { return len(fields) < 2 })
	for _, m := range h.matches {
		isFilled := func(fields []string) bool { return plainCell(fields, m.Position-1) != "" && !isSum(fields) }
		if m.By != "map" && slices.Contains(list("employee, user, payroll_id"), m.Column) && len(sample) > 0 && !slices.ContainsFunc(sample, isFilled) {
			all[m.Column] = ""
		}
	}
	return all
}

// sample returns the first rows below the header. No single row can stand for a column, because the first may be a second line of
// headings or a day off.
func (h *header) sample() (rows [][]string) {
	for s := h.body; s.rest != "" && len(rows) < judgedCells; {
		if rec := s.next(); !rec.empty() {
			rows = append(rows, rec.fields)
		}
	}
	return rows
}

// mostly reports whether most filled cells of a column pass a test.
func mostly(rows [][]string, index int, test func(string) bool) bool {
	balance := 0
	for _, fields := range rows {
		switch text := plainCell(fields, index); {
		case text == "":
		case test(text):
			balance++
		default:
			balance--
		}
	}
	return balance > 0
}

// plainCell returns a cell's text, or "" if it has only the dashes with which reports fill empty cells.
func plainCell(fields []string, index int) string {
	text := unwrap(strings.TrimPrefix(fieldAt(fields, index), dateMark))
	if strings.Trim(text, "-–—") == "" {
		return ""
	}
	return text
}

// better reports whether h is more likely than other to be the line that the user meant as the header.
func (h *header) better(other *header) bool {
	switch {
	case other == nil:
		return true
	case h.found() != other.found():
		return h.found()
	case len(h.matches) != len(other.matches):
		return len(h.matches) > len(other.matches)
	case h.line == other.line && (h.cells == nil || other.cells == nil):
		// Both are the same line, and at least one separator failed to split it. If the other separator finds only a
		// single cell, the failure wins, because its quoting error is worth reporting.
		return len(h.cells) > 1 || (h.cells == nil && len(other.cells) == 1)
	}
	return len(h.cells) > len(other.cells)
}

// findHeader returns the first line that has the required columns under one of the separators. Failing that, it returns
// the closest line, whose error says what is missing.
func findHeader(ctx context.Context, text scanner, separators string, schema Schema, opts Options) *header {
	ignored := opts.ignoredKeys()
	if h := reshapedHeader(ctx, text.rest, separators, schema, opts); h != nil {
		return h
	}
	h := searchHeader(ctx, text, separators, func(s scanner) *header { return readHeader(s, schema, opts.Map, ignored) })
	if !h.found() {
		joined := searchHeader(ctx, text, separators, func(s scanner) *header { return readTwoLines(s, schema, opts.Map, ignored) })
		isLowerLine := len(joined.matches) > 0 && h.line == joined.line+1
		if joined.found() || isLowerLine || len(joined.matches) >= max(1, len(h.matches)) {
			return joined
		}
	} else if joined := readTwoLines(h.start, schema, opts.Map, ignored); joined.refines(h, schema) && (joined.err == nil || h.err != nil) {
		joined.skipped = h.skipped
		return joined
	}
	if h.line == 0 {
		h.err = errorf(NoHeader, "the file is empty, or its first %d lines are; it needs a header with the columns %s",
			headerLines, strings.Join(schema.names(), ", ")).at(1)
	}
	return h
}

// searchHeader tries each of the first lines. The result has no line if all are empty.
func searchHeader(ctx context.Context, text scanner, separators string, read func(scanner) *header) *header {
	var best *header
	var skipped []Skipped
	for s := text; s.rest != "" && s.line < headerLines && ctx.Err() == nil; {
		start := s
		line := s.nextLine()
		if named, ok := namedSeparator(line); ok && s.line == 1 && len(separators) > 1 {
			separators = named
			skipped = append(skipped, Skipped{s.line, "names the separator"})
			continue
		}
		if strings.Trim(line, Separators+`" `) == "" {
			continue
		}
		for _, separator := range []byte(separators) {
			start.separator = separator
			if h := read(start); h.better(best) {
				best = h
				best.start = start
			}
		}
		if best.found() {
			best.skipped = skipped
			break
		}
		skipped = append(skipped, Skipped{s.line, "above the header"})
	}
	if best == nil {
		return &header{err: errorf(NoHeader, "the file is empty")}
	}
	if best.err != nil {
		best.err.Line = best.line
	}
	return best
}

func readHeader(s scanner, schema Schema, mapped map[string]string, ignored map[string]bool) *header {
	r := s.next()
	return newHeader(r, s, schema, mapped, ignored)
}

// newHeader matches a record, which the scanner has passed.
func newHeader(r record, s scanner, schema Schema, mapped map[string]string, ignored map[string]bool) *header {
	h := &header{line: r.line, cells: r.fields, fields: len(r.fields), ignored: ignored, body: s, err: r.err}
	for len(h.cells) > 0 && h.cells[len(h.cells)-1] == "" {
		h.cells = h.cells[:len(h.cells)-1]
	}
	if len(h.cells) > maxColumns {
		h.err = errorf(TooLarge, "the line has more than %d columns; delete those that are not needed", maxColumns)
	}
	if h.err != nil {
		return h
	}
	h.body.width = len(h.cells)
	for i, cell := range h.cells {
		h.cells[i] = clip(cell)
		h.folded = append(h.folded, Fold(cell))
	}
	h.knownWords = h.countKnownWords(schema, mapped)
	h.match(schema, mapped)
	if err := h.missing(schema, mapped); err != nil {
		h.err = err
	}
	return h
}

// match assigns the header's cells to the schema's columns, from the strongest evidence to the weakest: Options.Map, then
// the column's name, its words and its fallback words. Columns with a When condition come last. A cell is assigned to one
// column at most.
func (h *header) match(schema Schema, mapped map[string]string) {
	var open, conditional []Column
	for _, c := range schema.Columns {
		want, ok := mapped[c.Name]
		switch {
		case !ok && c.MappedOnly:
		case !ok && c.When != nil:
			conditional = append(conditional, c)
		case !ok:
			open = append(open, c)
		case want != "":
			h.claim(&c, "map", h.exactly(want))
			h.claim(&c, "map", h.atPosition(want))
			h.claim(&c, "map", h.oneOf(want))
		}
	}
	h.recognise(open...)
	for _, c := range conditional {
		// Words such as In are values as well as headers. So if nothing has matched so far, a line with a number in it is
		// taken for a row of data.
		if c.When(h.has) && (len(h.matches) > 0 || !slices.ContainsFunc(h.cells, numeric)) {
			h.recognise(c)
		}
	}
	slices.SortFunc(h.matches, func(a, b Match) int { return a.Position - b.Position })
}

func (h *header) recognise(open ...Column) {
	for _, c := range open {
		h.claim(&c, "name", h.exactly(c.Name))
		h.claim(&c, "name", h.oneOf(c.Name))
	}
	for _, c := range open {
		h.claim(&c, "word", h.oneOf(c.Words...))
	}
	for _, c := range open {
		h.claim(&c, "word", h.oneOf(c.Fallback...))
	}
}

func (h *header) exactly(word string) func(int) bool {
	return func(i int) bool { return strings.EqualFold(h.cells[i], word) }
}

func (h *header) oneOf(words ...string) func(int) bool {
	set := make(map[string]bool, len(words))
	for _, word := range words {
		if !strings.HasPrefix(word, "#") { // a position must not match the number in a data row
			set[Fold(word)] = true
		}
	}
	return func(i int) bool { return h.folded[i] != "" && set[h.folded[i]] }
}

// atPosition matches a position such as "#3". Every line has positions, so the line must also look like a header.
// Otherwise a title would be taken for the header, and a file without a header would lose its first row.
func (h *header) atPosition(want string) func(int) bool {
	return func(i int) bool { return want == position(i) && (h.knownWords > 1 || h.plausible()) }
}

// plausible reports whether the line has several cells, none with a digit, and is as wide as the row below it.
func (h *header) plausible() bool {
	if len(h.cells) < 2 || strings.ContainsFunc(strings.Join(h.cells, ""), unicode.IsDigit) {
		return false
	}
	for s := h.body; s.rest != "" && s.line < h.line+headerLines; {
		if r := s.next(); !r.empty() {
			return len(r.fields) >= len(h.cells) && !slices.ContainsFunc(r.fields[len(h.cells):], filled)
		}
	}
	return true
}

// countKnownWords counts the cells that the schema or the map has a word for.
func (h *header) countKnownWords(schema Schema, mapped map[string]string) (n int) {
	var words []string
	for _, c := range schema.Columns {
		if (c.When == nil && !c.MappedOnly) || mapped[c.Name] != "" { // the words of conditional columns, such as In, are also values
			words = slices.Concat(words, c.Words, c.Fallback, []string{c.Name, mapped[c.Name]})
		}
	}
	known := h.oneOf(words...)
	for i := range h.cells {
		if known(i) {
			n++
		}
	}
	return n
}

func numeric(s string) bool {
	return strings.ContainsFunc(s, unicode.IsDigit) && !strings.ContainsFunc(s, unicode.IsLetter)
}

func position(index int) string { return "#" + strconv.Itoa(index+1) }

// claim assigns the first unassigned cell that fits to a column, unless the column already has a cell. If several cells
// fit, it records an AmbiguousColumn error.
func (h *header) claim(c *Column, by string, fits func(index int) bool) {
	column := c.Name
	if h.has(column) {
		return
	}
	var names, positions []string
	for i, cell := range h.cells {
		if !fits(i) || h.taken(i) || h.ignores(i) || (c.Repeats && slices.Contains(names, cell)) {
			continue
		}
		if names == nil {
			h.matches = append(h.matches, Match{Column: column, Header: cell, Position: i + 1, By: by})
		}
		names = append(names, cell)
		positions = append(positions, position(i))
	}
	if len(names) > 1 && h.err == nil {
		h.err = errorf(AmbiguousColumn, "the columns %s could each be %s; choose one, as in --map '%[2]s=%[3]s' or --map '%[2]s=%[4]s'",
			quoted(names), column, positions[0], positions[1]).choose(column, positions)
	}
}
