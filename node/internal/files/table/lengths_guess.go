package table

import (
	"slices"
	"strings"
)

// measuredRow is a row with the length that its times or dates give.
type measuredRow struct {
	fields []string
	length float64
}

// LengthSample recognises a column of lengths under any header. Its values must be plausible for most rows, and rise with the rows'
// own lengths. They need not equal those, because the rows in which they differ are what the column is wanted for.
type LengthSample struct {
	rows []measuredRow
}

// Add adds a row with its own length, in any unit, unless the sample is full.
func (s *LengthSample) Add(row *Row, length float64) {
	if length > 0 && !s.Full() {
		s.rows = append(s.rows, measuredRow{row.fields, length})
	}
}

// Full reports whether the sample takes no more rows.
func (s *LengthSample) Full() bool { return len(s.rows) == judgedCells }

// Measure says how the cells of a column are judged.
type Measure struct {
	// Read returns what a cell may mean, in the unit of the rows' lengths.
	Read func(text string) []float64
	// Least and Most bound a plausible cell, as multiples of the row's length.
	Least, Most float64
	// Apart is the difference between two rows' lengths from which their cells must differ too.
	Apart float64
	// Except has the parts of headers that rule a column out.
	Except []string
}

// Find returns the unused column that follows the lengths best, or the zero Witness. Among equals it takes the one with the smallest
// values, because a larger one includes the breaks.
func (s *LengthSample) Find(r *Reader, m Measure) (best Witness) {
	bestScore := 0.0
	bestSum := 0.0
	for _, w := range r.Witnesses(func(header string) bool { return !mentions(header, m.Except) }) {
		if r.repeatsTime(w.index) {
			continue
		}
		score, sum := s.judge(w.index, m)
		if score > bestScore || (score > 0 && score == bestScore && sum < bestSum) {
			best = w
			bestScore = score
			bestSum = sum
		}
	}
	return best
}

// judge returns the share of pairs of rows in which a column rises with their lengths, or 0 if it is no column of lengths.
func (s *LengthSample) judge(index int, m Measure) (score, sum float64) {
	const mostRows = 0.75
	var cells, lengths []float64
	filled := 0
	for _, row := range s.rows {
		text := plainCell(row.fields, index)
		if text == "" {
			continue
		}
		filled++
		readings := m.Read(text)
		if i := slices.IndexFunc(readings, func(n float64) bool { return m.Least*row.length <= n && n <= m.Most*row.length }); i >= 0 {
			cells = append(cells, readings[i])
			lengths = append(lengths, row.length)
			sum += readings[i]
		}
	}
	if 2*filled < len(s.rows) || float64(len(cells)) < mostRows*float64(filled) || s.countsRows(index) {
		return 0, 0
	}
	var pairs, rising float64
	for i := range cells {
		for j := range cells {
			if lengths[j]-lengths[i] >= m.Apart {
				pairs++
				if cells[j] > cells[i] {
					rising++
				}
			}
		}
	}
	if pairs == 0 {
		return equalShare(cells, lengths), sum
	}
	if rising < mostRows*pairs {
		return 0, 0
	}
	return rising / pairs, sum
}

// equalShare judges a column in a file whose rows are all about equally long. Nothing can rise there, so most cells must agree with
// their rows, or be shorter by no more than a break.
func equalShare(cells, lengths []float64) float64 {
	const shortestNet = 0.85
	near := 0.0
	for i := range cells {
		if shortestNet*lengths[i] <= cells[i] && cells[i] <= 1.01*lengths[i] {
			near++
		}
	}
	if share := near / float64(max(1, len(cells))); share > 0.5 {
		return share / 2 // which ranks below every column that rises
	}
	return 0
}

// countsRows reports whether a column only numbers the rows, which in a short file can look like lengths.
func (s *LengthSample) countsRows(index int) bool {
	for i, row := range s.rows {
		if number(plainCell(row.fields, index)) != i+1 {
			return false
		}
	}
	return true
}

// shiftHours judges the hours of shifts. Planned hours rise with them too, but say nothing about pay.
var shiftHours = Measure{Least: 0.6, Most: 1.25, Apart: 1.25, Except: notPunched, Read: func(text string) (hours []float64) {
	for _, l := range readLength(text) {
		hours = append(hours, l.value.Hours())
	}
	return hours
}}

// Guess gives the lengths the column that a sample of shifts suggests, if no header has named one. A column Total that has only zeros
// names none, because it is the pay of people without a wage.
func (l *Lengths) Guess(r *Reader, sample *LengthSample) {
	if len(l.parts) > 0 || slices.ContainsFunc(l.columns, sample.hasAmounts) {
		return
	}
	if w := sample.Find(r, shiftHours); w.Header != "" {
		l.columns = []Witness{w}
	}
}

func (s *LengthSample) hasAmounts(w Witness) bool {
	return slices.ContainsFunc(s.rows, func(row measuredRow) bool { return strings.ContainsAny(plainCell(row.fields, w.index), "123456789") })
}

// IsEmpty reports whether the file states no lengths.
func (l *Lengths) IsEmpty() bool { return len(l.columns)+len(l.parts) == 0 }
