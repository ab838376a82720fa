package table

import (
	"context"
	"fmt"
	"slices"
	"strings"
)

// Lack describes a column without which an import may store a wrong result, so that CheckUnused can recognise the column
// under an unknown header. Set Headers if the values alone prove little: a date may be a birthday as well as a first day
// of work.
type Lack struct {
	Column  string                  // of the schema
	What    string                  // completes "looks like", as in "times of day"
	Fits    func(value string) bool // must hold for most filled cells
	Usual   func(value string) bool // if set, a column with only such values, like "Full day", is not reported
	Headers []string                // if any, the header must contain one of these, after Fold
	Except  []string                // the header must contain none of these
	// Tolerated says that a caller who cannot be asked gets only a warning, so that unattended imports go on.
	Tolerated bool
}

// IsDate reports whether a cell holds a date, with or without a time.
func IsDate(value string) bool {
	m, ok := parseMoment(withoutOffset(value))
	return ok && (m.date != "" || m.separator != 0)
}

// IsTime reports whether a cell holds a time of day, with or without a date. Midnight on a date counts as a date only.
func IsTime(value string) bool {
	m, ok := parseMoment(withoutOffset(value))
	return ok && m.clock != "" && (m.clock != "00:00:00" || !IsDate(value))
}

func withoutOffset(value string) string {
	colon := strings.IndexByte(value, ':')
	i := strings.LastIndexAny(value, "Z+-")
	if colon >= 0 && i > colon {
		return value[:i]
	}
	return value
}

// OneOf returns a Lack.Fits for cells that hold one of the words, compared like Column.Values.
func OneOf(words ...string) func(string) bool {
	values := bind(Column{Values: map[string][]string{"": words}}, 0).values
	return func(value string) bool {
		_, ok := values[valueKey(value)]
		return ok
	}
}

// judgedCells is how many filled cells of a column are sampled. That is enough to recognise a column, and keeps large
// files quick.
const judgedCells = 200

// CheckUnused returns an *Error with the code UnusedColumn if an unused column looks like one that the import lacks. Its
// one candidate is what to pass to Options.Map or Options.Ignore. A column is not lacking if the file has it, or if
// Options.Map leaves it out.
func (r *Reader) CheckUnused(ctx context.Context, lacks ...Lack) error {
	lacks = slices.DeleteFunc(slices.Clone(lacks), func(l Lack) bool {
		_, answered := r.opts.Map[l.Column]
		return answered || r.Has(l.Column)
	})
	if len(lacks) == 0 || len(r.report.Ignored) == 0 {
		return nil
	}
	samples, err := r.sampleUnused(ctx)
	if err != nil {
		return err
	}
	for _, l := range lacks {
		examples, err := r.examples(ctx, samples, &l)
		if err != nil {
			return err
		}
		for i, example := range examples {
			if example == "" || r.repeatsTime(i) {
				continue
			}
			name := r.header.name(i)
			e := errorf(UnusedColumn, "the column %q looks like %s, such as %q; read it with --map %q, or leave it out with --ignore %[1]q",
				name, l.What, clip(example), l.Column+"="+name)
			if end, paired := r.endBeside(l.Column, i, samples); paired {
				e.Message = fmt.Sprintf("the columns %q and %q look like %s; read them with --map %q and --map %q, or leave them out with --ignore",
					name, end.Header, l.What, l.Column+"="+name, end.Column+"="+end.Header)
				samples[i] = nil
				samples[i+1] = nil
				examples[i+1] = ""
			}
			e.Value = clip(example)
			if r.opts.AskValues || (!r.header.wasPassedOver(i) && (!l.Tolerated || r.asks())) {
				return e.choose(l.Column, []string{name}).at(r.header.line)
			}
			r.report.Warn(Warning{Line: r.header.line, Code: UnusedColumn, Value: name, Message: e.Message})
		}
	}
	return nil
}

// endBeside returns the unused column of times that follows the start of a break, because neither can be read alone.
func (r *Reader) endBeside(column string, index int, samples [][]string) (end Match, found bool) {
	if !strings.HasPrefix(column, "break_start") || index+1 == len(samples) || !slices.ContainsFunc(samples[index+1], IsTime) {
		return end, false
	}
	return Match{Column: strings.Replace(column, "start", "end", 1), Header: r.header.name(index + 1)}, true
}

// clockIn returns the hour and minute of a cell, or "".
func clockIn(fields []string, index int) string {
	m, _ := parseMoment(withoutOffset(plainCell(fields, index)))
	return m.clock[:min(len(m.clock), len("08:00"))]
}

// repeatsTime reports whether a column has the same times as one that is read, as "Clock Out Date/Time" has beside "Clock Out Time".
func (r *Reader) repeatsTime(index int) bool {
	sample := r.header.sample()
	hasClock := slices.ContainsFunc(sample, func(fields []string) bool { return clockIn(fields, index) != "" })
	return hasClock && slices.ContainsFunc(r.columns, func(c boundColumn) bool {
		differs := func(fields []string) bool { return clockIn(fields, index) != clockIn(fields, c.index) }
		return c.Type == Time && !slices.ContainsFunc(sample, differs)
	})
}

// HasTimes reports whether most cells under a header have both a date and a time of day.
func (r *Reader) HasTimes(column string) bool {
	i, ok := r.index[column]
	return ok && mostly(r.header.sample(), r.columns[i].index, func(text string) bool { return IsDate(text) && IsTime(text) })
}

// sampleUnused returns the first filled cells of each column that is neither read nor ignored on request.
func (r *Reader) sampleUnused(ctx context.Context) ([][]string, error) {
	samples := make([][]string, maxColumns)
	unused := make([]bool, maxColumns)
	for i := range unused {
		unused[i] = !r.header.taken(i) && !r.header.ignores(i)
	}
	err := r.each(ctx, func(rec record) error {
		if r.checkShape(rec) == nil {
			for i, field := range rec.fields[:min(len(rec.fields), maxColumns)] {
				if unused[i] && len(samples[i]) < judgedCells && strings.Trim(field, "-–") != "" {
					samples[i] = append(samples[i], unwrap(strings.TrimPrefix(field, dateMark)))
				}
			}
		}
		return nil
	})
	return samples, err
}

// examples returns, for each column that looks like the lacking one, a value to quote in the error. If l.Usual is set, it
// searches all rows for a value that is not usual, and a column without one gets "".
func (r *Reader) examples(ctx context.Context, samples [][]string, l *Lack) ([]string, error) {
	found := make([]string, len(samples))
	var open []int // columns in which any row may have an unusual value
	for i, values := range samples {
		if found[i] = l.recognise(r.header.cell(i), values); found[i] != "" && l.Usual != nil {
			found[i] = ""
			open = append(open, i)
		}
	}
	if open == nil {
		return found, nil
	}
	err := r.each(ctx, func(rec record) error {
		if r.checkShape(rec) == nil {
			for _, i := range open {
				if i >= len(rec.fields) {
					break
				}
				if value := unwrap(rec.fields[i]); found[i] == "" && l.Fits(value) && !l.Usual(value) {
					found[i] = value
				}
			}
		}
		return nil
	})
	return found, err
}

// recognise returns a value that fits if the column looks like the lacking one, and otherwise "".
func (l *Lack) recognise(header string, values []string) string {
	if len(values) == 0 || (len(l.Headers) > 0 && !mentions(header, l.Headers)) || mentions(header, l.Except) {
		return ""
	}
	fitting := slices.DeleteFunc(slices.Clone(values), func(v string) bool { return !l.Fits(v) })
	if 2*len(fitting) <= len(values) {
		return ""
	}
	return fitting[0]
}

func (h *header) cell(index int) string {
	if index < len(h.cells) {
		return h.cells[index]
	}
	return ""
}

// name returns a column's header if that identifies it, and otherwise its position.
func (h *header) name(index int) string {
	cell := h.cell(index)
	for i, other := range h.folded {
		if (other == Fold(cell) && i != index) || Fold(cell) == "" {
			return position(index)
		}
	}
	return cell
}

func (h *header) ignores(index int) bool {
	return h.ignored[position(index)] || (index < len(h.folded) && h.folded[index] != "" && h.ignored[h.folded[index]])
}

// ignoreKey is what header.ignored holds for an entry of Options.Ignore.
func ignoreKey(name string) string {
	if digits, ok := strings.CutPrefix(name, "#"); ok && number(digits) > 0 {
		return name
	}
	return Fold(name)
}

// checkIgnored refuses a mistyped header, because the column that was meant would be read.
func (h *header) checkIgnored(names []string) error {
	for _, name := range names {
		if key := ignoreKey(name); !strings.HasPrefix(key, "#") && !slices.Contains(h.folded, key) {
			return errorf(BadOption, "--ignore: there is no column %q; the header has %s", clip(name), quoted(h.cells))
		}
	}
	return nil
}
