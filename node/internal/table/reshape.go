package table

import (
	"context"
	"slices"
	"strings"
)

// maxReshapedCells bounds the cells of a file with a Reshaper, which are all in memory at once.
const maxReshapedCells = 2_000_000

// Line is a line with content, before any header is known.
type Line struct {
	Number int
	Cells  []string
	Err    *Error // why the line cannot be split
}

// Cell returns a cell's text, or "" beyond the end of the line.
func (l Line) Cell(index int) string { return strings.TrimPrefix(fieldAt(l.Cells, index), dateMark) }

// A Reshaper unpivots a wide table, such as one with a column for each date, so that it can be read like any other. It
// emits a header and then the rows, each with the number of the line that it comes from, until emit returns false. If it
// emits nothing, the file is read as it is.
type Reshaper func(lines []Line, opts *Options, emit func(Line) bool) *Error

// reshapedHeader returns the header of the reshaped text, or nil if the text keeps its shape.
func reshapedHeader(ctx context.Context, text, separators string, schema Schema, opts Options) *header {
	if schema.Reshape == nil {
		return nil
	}
	out := reshaped{separator: likelySeparator(text, separators), maxRows: opts.MaxRows}
	lines, err := splitAll(ctx, scanner{rest: text, separator: out.separator})
	if err != nil {
		return &header{err: err}
	}
	err = schema.Reshape(lines, &opts, out.add)
	switch {
	case err != nil:
		return &header{err: err, reshaped: true}
	case out.full():
		return &header{reshaped: true, err: errorf(TooLarge, "the table has more than %d cells to import, or is too wide; split it into several files", opts.MaxRows)}
	case len(out.origins) == 0:
		return nil
	}
	h := readHeader(scanner{rest: out.text.String(), separator: out.separator, origins: out.origins}, schema, opts.Map, opts.ignoredKeys())
	for _, l := range lines {
		if l.Number < h.line {
			h.skipped = append(h.skipped, Skipped{l.Number, "above the header"})
		}
	}
	return h
}

func (o Options) ignoredKeys() map[string]bool {
	ignored := make(map[string]bool)
	for _, name := range o.Ignore {
		ignored[ignoreKey(name)] = true
	}
	return ignored
}

// likelySeparator returns the separator that splits the first lines into the most fields.
func likelySeparator(text, separators string) (best byte) {
	most := -1
	for _, separator := range []byte(separators) {
		fields := 0
		for s := (scanner{rest: text, separator: separator}); s.rest != "" && s.line < headerLines; {
			fields += len(s.next().fields)
		}
		if fields > most {
			most = fields
			best = separator
		}
	}
	return best
}

func splitAll(ctx context.Context, s scanner) (lines []Line, _ *Error) {
	const leastCells = 8 // a line takes about as much memory as this many cells
	for cells := 0; s.rest != "" && ctx.Err() == nil; {
		rec := s.next()
		if rec.empty() {
			continue
		}
		cells += max(leastCells, cap(rec.fields))
		if cells > maxReshapedCells || slices.ContainsFunc(rec.fields[min(maxColumns, len(rec.fields)):], filled) {
			return nil, errorf(TooLarge, "the file has more than %d cells or %d columns; split it into several files", maxReshapedCells, maxColumns)
		}
		lines = append(lines, Line{rec.line, rec.fields[:min(maxColumns, len(rec.fields))], rec.err})
	}
	return lines, nil
}

// reshaped collects what a Reshaper emits as CSV.
type reshaped struct {
	text      strings.Builder
	origins   []record // without fields
	separator byte
	maxRows   int
}

// full also bounds the text, because each row repeats the other columns of its line.
func (r *reshaped) full() bool { return len(r.origins) > 1+r.maxRows || r.text.Len() > leastText }

func (r *reshaped) add(l Line) bool {
	for i, cell := range l.Cells {
		if i > 0 {
			r.text.WriteByte(r.separator)
		}
		r.text.WriteString(`"` + strings.ReplaceAll(cell, `"`, `""`) + `"`)
	}
	r.text.WriteByte('\n')
	r.origins = append(r.origins, record{line: l.Number, err: l.Err})
	return !r.full()
}
