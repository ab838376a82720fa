package table

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// Reports are written for readers, who understand a name that stands once above its rows, and a day's punches in one cell. This file
// turns such records into plain ones, so that no importer needs to know those shapes.

// shape is what a file does that plain rows do not. The zero value changes nothing.
type shape struct {
	person []int // the columns that say whose a row is
	clocks []int // those of dated that hold times, or all of them if none does
	dated  []int // the columns with a row's dates and times, apart from those of breaks
	// repeats says that a row without a name belongs to the person above.
	repeats  bool
	doubtful bool // such a row may also be nobody's
	several  int  // the position of the column with several punches in a cell, or 0
}

// plainRows yields the plain records below a header. A copy saves its position.
type plainRows struct {
	scanner
	shape   *shape
	above   []string // the last record that named a person, unless her rows have ended
	hasRows bool     // a row has followed that record
	pending []record
	// skip, if set, learns of the records with content that give no row.
	skip func(line int, reason string)
}

func (r *Reader) plainRows() plainRows { return plainRows{scanner: r.header.body, shape: &r.shape} }

func anyFilled(fields []string, columns []int) bool {
	return slices.ContainsFunc(columns, func(i int) bool { return plainCell(fields, i) != "" })
}

// isSum reports whether a record has a label such as "Day total" or "Totals for Anna".
func isSum(fields []string) bool {
	return slices.ContainsFunc(fields, func(cell string) bool {
		first, _, _ := strings.Cut(cell, " ")
		folded := Fold(cell)
		for word := range totalWords {
			if strings.HasSuffix(folded, word) {
				return true
			}
		}
		return totalWords[Fold(first)] > 0
	})
}

// unnamedDoubt is about a row that may be a shift which nobody has taken.
var unnamedDoubt = Finding{Code: Unnamed, Message: "the row names nobody, and may belong to the person above it or to no one", Choices: []Choice{
	{Name: "repeat_names", Parameter: "repeat_names", Value: "1", Effect: "each belongs to the person above it"},
}}

// hasRemark reports whether a record has words, which may say that its shift is open.
func hasRemark(fields []string) bool {
	return slices.ContainsFunc(fields, func(cell string) bool {
		return isLabel(cell) && !strings.ContainsFunc(cell, unicode.IsDigit) && weekdayNumbers[Fold(cell)] == 0
	})
}

// isTitle reports whether a record has only words, as the title of a group of rows has.
func isTitle(fields []string) bool {
	return !slices.ContainsFunc(fields, func(cell string) bool {
		return numeric(cell) || IsDate(cell) || clockList.MatchString(cell) || IsTime(cell)
	})
}

// read returns the next record with content.
func (p *plainRows) read() (rec record, ok bool) {
	for len(p.pending) == 0 && p.rest != "" {
		rec := p.next()
		if !p.name(&rec) || rec.empty() {
			continue
		}
		if p.shape.several == 0 || rec.err != nil {
			return rec, true
		}
		p.pending = p.split(rec)
	}
	if len(p.pending) == 0 {
		return rec, false
	}
	rec = p.pending[0]
	p.pending = p.pending[1:]
	return rec, true
}

// name gives a record the name above it, and reports whether the record is a row. A gap, a label, a sum and an unreadable line each
// end a person's rows, because what follows may be nobody's, or somebody else's. The sum of one date gets no name, but ends nothing.
func (p *plainRows) name(rec *record) (isRow bool) {
	switch {
	case !p.shape.repeats:
	case rec.empty() && !p.hasRows:
	case rec.empty(), rec.err != nil:
		p.above = nil
	case isSum(rec.fields):
		if !slices.ContainsFunc(p.shape.dated, func(i int) bool { return IsDate(plainCell(rec.fields, i)) }) || anyFilled(rec.fields, p.shape.person) {
			p.above = nil
		}
	case anyFilled(rec.fields, p.shape.person):
		p.above = rec.fields
		p.hasRows = anyFilled(rec.fields, p.shape.dated)
		if !p.hasRows && p.skip != nil {
			p.skip(rec.line, "names the person of the rows below")
		}
		return p.hasRows
	case isTitle(rec.fields):
		p.above = nil
	case p.above != nil && anyFilled(rec.fields, p.shape.dated):
		p.hasRows = true
		rec.unnamed = anyFilled(rec.fields, p.shape.clocks)
		for _, i := range p.shape.person {
			if i < len(rec.fields) {
				rec.fields[i] = fieldAt(p.above, i)
			}
		}
	}
	return true
}

const (
	listedClock = `\d\d?:\d\d(?::\d\d)?(?: ?[AaPp]\.?[Mm]\.?)?`
	// maxListed bounds the rows that one cell can become, each of which repeats its whole line.
	maxListed = 50
)

var (
	listedClocks = regexp.MustCompile(listedClock)
	clockList    = regexp.MustCompile(`^` + listedClock + `(?:[,;，、 ]+` + listedClock + `)+[,;，、]?$`)
)

// split returns a record for each punch in the record's cell. A day without punches gives none.
func (p *plainRows) split(rec record) (list []record) {
	index := p.shape.several - 1
	text := plainCell(rec.fields, index)
	switch {
	case text == "" && index < len(rec.fields):
		if p.skip != nil {
			p.skip(rec.line, "no punches")
		}
		return nil
	case !clockList.MatchString(text):
		return []record{rec}
	}
	clocks := listedClocks.FindAllString(text, maxListed+1)
	if len(clocks) > maxListed || !slices.IsSortedFunc(clocks, func(a, b string) int { return strings.Compare(parseClock(a), parseClock(b)) }) {
		rec.err = errorf(BadDate, "the times %q are out of order or more than %d, so some may belong to another date; give each punch a row with its date",
			clip(text), maxListed)
		return []record{rec}
	}
	for _, clock := range clocks {
		one := record{line: rec.line, fields: slices.Clone(rec.fields), unnamed: rec.unnamed}
		one.fields[index] = clock
		list = append(list, one)
	}
	return list
}

// findShape looks at all records. A name is repeated unasked only if no row has both a name and a date, because in any other file
// a row without a name may be a shift that nobody has taken. Nor is it repeated unasked if such a row has a
// remark, or if several names stand above the first row and none below it, which says nothing about whose the rows are.
func (r *Reader) findShape(ctx context.Context, schema Schema) error {
	var found shape
	listing := 0
	for _, c := range r.columns {
		switch {
		case slices.Contains(schema.Person, c.Name):
			found.person = append(found.person, c.index)
		case c.Type.dated() && !strings.HasPrefix(c.Name, "break"):
			found.dated = append(found.dated, c.index)
			if c.Type == Time || !(r.Has("in") || r.Has("time")) {
				found.clocks = append(found.clocks, c.index)
			}
		}
		if c.Several && !r.Has("kind") && !r.Has("out") {
			listing = c.index + 1
		}
	}
	if found.person == nil && listing == 0 {
		return nil
	}

	namesAbove := 0 // before the first row without a name
	namesBelow := 0
	namesBesideDates := false
	hasOpenShift := false
	unnamed := 0
	err := r.each(ctx, func(rec record) error {
		if listing > 0 && found.several == 0 && clockList.MatchString(fieldAt(rec.fields, listing-1)) {
			found.several = listing
		}
		named := anyFilled(rec.fields, found.person)
		dated := anyFilled(rec.fields, found.dated)
		switch {
		case !named, namesBelow > 0, isSum(rec.fields):
		case unnamed == 0:
			namesAbove++
		default:
			namesBelow++
		}
		switch {
		case !dated, named && namesBesideDates:
		case named:
			namesBesideDates = !isSum(rec.fields) && r.checkIsData(rec) == nil
		case namesAbove > 0 && !isSum(rec.fields):
			unnamed++
			hasOpenShift = hasOpenShift || (hasRemark(rec.fields) && !isTitle(rec.fields))
		}
		return nil
	})
	isList := namesAbove > 1 && namesBelow == 0
	ambiguous := namesBesideDates || hasOpenShift || isList
	found.repeats = unnamed > 0
	if found.repeats && ambiguous {
		found.doubtful = r.settle("repeat_names", map[bool]string{true: "1"}[r.opts.RepeatNames]) == ""
	}
	r.shape = found
	return err
}
