package payroll

import (
	"cmp"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/table"
)

// maxListed bounds the outstanding sources that every row repeats.
const maxListed = 20

// CSV is an export whose data has been read completely and is ready to be written. A CSV file has no footer, so a client
// can detect a truncated download only if it is told the size in advance. Size is found by rendering the file once and
// counting the bytes.
type CSV struct {
	Size     int64
	Complete bool
	run      *Export
	layout   *Layout
	spool    *spool
}

// CSV reads the period for a valid layout. Without one, the file has every field under its own name.
func (r *Export) CSV(l *Layout) (_ *CSV, err error) {
	if l.needsOverForty() {
		if r.overForty, err = r.newOverForty(); err != nil {
			return nil, err
		}
	}
	s, err := r.read(func(*board.Person, *payable.List) error { return nil })
	if err != nil {
		return nil, err
	}
	if err := l.checkAnswered(s); err != nil {
		return nil, err
	}
	if err := l.checkNamesakes(s); err != nil {
		return nil, err
	}
	if l == nil {
		l = &Layout{Separator: ",", DecimalMark: "."}
		for _, field := range slices.Concat(personFields, s.amounts.columns(), periodFields, s.amounts.lastColumns()) {
			l.Columns = append(l.Columns, Field{field, field})
		}
	}
	f := &CSV{Complete: r.complete(s.openDays), run: r, layout: l, spool: s}
	return f, f.Write((*byteCount)(&f.Size))
}

type byteCount int64

func (n *byteCount) Write(b []byte) (int, error) {
	*n += byteCount(len(b))
	return len(b), nil
}

// Write writes exactly Size bytes.
func (f *CSV) Write(out io.Writer) error {
	l := f.layout
	texts := f.run.periodTexts()
	w := table.NewCSVWriter(out, rune(l.Separator[0]))
	cells := make([]string, len(l.Columns))
	if !l.OmitHeader {
		for i, c := range l.Columns {
			cells[i] = c.Label
		}
		if err := w.Write(cells); err != nil {
			return err
		}
	}
	r := &rows{w: w, layout: l, directory: f.run.directory(), texts: texts, cells: cells, amounts: l.amountColumns()}
	err := f.spool.each(func(p *person) error {
		texts["employee"] = p.Employee
		texts["name"] = p.Name
		texts["team"] = p.Team
		texts["first_name"], texts["last_name"] = splitName(p.Name)
		texts["complete"] = strconv.FormatBool(f.run.complete(p.OpenDays))
		return r.person(&p.Hours)
	})
	flushErr := w.Flush()
	return cmp.Or(err, flushErr)
}

// splitName divides a name at its comma, as in "de la Cruz, Ana", or else before its last word.
func splitName(name string) (first, last string) {
	if last, first, found := strings.Cut(name, ","); found {
		return strings.TrimSpace(first), strings.TrimSpace(last)
	}
	name = strings.TrimSpace(name)
	i := strings.LastIndexByte(name, ' ') + 1
	return strings.TrimSpace(name[:i]), name[i:]
}

// rows writes the rows of a layout.
type rows struct {
	w         *table.CSVWriter
	layout    *Layout
	directory directory
	texts     map[string]string // of the current row, by field
	cells     []string
	amounts   []string // the amounts that the layout has columns for
}

func (r *rows) person(h *hours) error {
	l := r.layout
	parts := h.parts(l.hasAny(siteFields), l.hasAny(jobFields))
	var codes []string
	for _, code := range l.PayCodes {
		// The sum for a pay code is stored as one more amount, so that it is rounded once and not term by term.
		key := payCode + ":" + code.Label
		for _, p := range parts {
			p.amounts[key] += p.amounts[code.Field]
		}
		if !slices.Contains(codes, key) {
			codes = append(codes, key)
		}
	}
	roundTogether(parts)

	for _, p := range withoutEmptyRest(parts, slices.Concat(r.amounts, codes)) {
		r.directory.describe(&p, r.texts)
		r.texts[payCode] = ""
		if (len(codes) == 0 && !l.OmitEmpty) || p.hasAny(r.amounts) {
			if err := r.write(r.filled(&p), p.amounts); err != nil {
				return err
			}
		}
		for _, key := range codes {
			if n := p.amounts[key]; n != 0 {
				r.texts[payCode] = strings.TrimPrefix(key, payCode+":")
				if err := r.write([]string{quantity}, map[string]int64{quantity: n}); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// filled returns the amount columns that get a number in the row of a part. Under OmitEmpty, a row without work has blanks
// for its zeros. Otherwise a salaried person's holiday would bring back the zeros that erase their regular hours.
func (r *rows) filled(p *part) []string {
	if !r.layout.OmitEmpty || p.amounts[summary.WorkedHours] != 0 {
		return r.amounts
	}
	return slices.DeleteFunc(slices.Clone(r.amounts), func(field string) bool { return p.amounts[field] == 0 })
}

// write writes one row. Of the numeric columns, it fills those that are named in fields and leaves the others blank.
func (r *rows) write(fields []string, amounts map[string]int64) error {
	for i, c := range r.layout.Columns {
		text, fixed := strings.CutPrefix(c.Field, fixedText)
		switch {
		case fixed:
			r.cells[i] = r.w.Guard(text)
		case slices.Contains(fields, c.Field):
			r.cells[i] = decimal(amounts[c.Field], r.layout.DecimalMark)
		default:
			r.cells[i] = r.w.Guard(r.texts[c.Field])
		}
	}
	return r.w.WriteGuarded(r.cells)
}

// CompleteUntil returns the local time up to which every source has reported, or "" if there is no such time.
func (r *Export) CompleteUntil() string {
	if r.Sources.Until.IsZero() {
		return ""
	}
	return r.Sources.Until.In(r.Zone).Format(time.RFC3339)
}

func (r *Export) periodTexts() map[string]string {
	var names []string
	for i, s := range r.Sources.Outstanding {
		if i == maxListed {
			names = append(names, "(+"+strconv.Itoa(len(r.Sources.Outstanding)-i)+")")
			break
		}
		names = append(names, cmp.Or(r.SourceNames[s.Name], s.Name))
	}
	return map[string]string{"from": r.From.String(), "to": r.To.String(), "complete_until": r.CompleteUntil(), "outstanding": strings.Join(names, " / ")}
}

// hundredths rounds half away from zero, so that an adjustment cancels the hours it reverses.
func hundredths(n int64) int64 { return int64(math.Round(float64(n) / (summary.Unit / 100))) }

func decimal(n int64, mark string) string {
	return strings.Replace(strconv.FormatFloat(float64(hundredths(n))/100, 'f', 2, 64), ".", mark, 1)
}
