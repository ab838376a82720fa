package table

import (
	"math"
	"slices"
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
	// Whole is the share of the cells that must be exceeded by those that agree with their rows, if all rows are equally long.
	Whole float64
	// Priced says that the file may have wages, which rise with the lengths too.
	Priced bool
	// Except has the parts of headers that rule a column out.
	Except []string
}

// Find returns the unused column that follows the lengths best, or the zero Witness. Among equals it takes the one with the smallest
// values, because a larger one includes the breaks.
func (s *LengthSample) Find(r *Reader, m Measure) Witness {
	unused := r.Witnesses(func(header string) bool { return !mentions(header, m.Except) })
	return s.find(slices.DeleteFunc(unused, func(w Witness) bool { return r.repeatsTime(w.index) }), m)
}

func (s *LengthSample) find(columns []Witness, m Measure) (best Witness) {
	bestScore := 0.0
	bestSum := 0.0
	for _, w := range columns {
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
		return equalShare(cells, lengths, m.Whole), sum
	}
	if rising < mostRows*pairs || (m.Priced && isPrice(cells, lengths)) {
		return 0, 0
	}
	return rising / pairs, sum
}

// isPrice reports whether all cells are the same multiple of their lengths, other than 1. A deducted break does not grow with its shift.
func isPrice(cells, lengths []float64) bool {
	const precision = 0.001
	rate := cells[0] / lengths[0]
	for i := range cells {
		if math.Abs(cells[i]/lengths[i]-rate) > precision {
			return false
		}
	}
	return math.Abs(rate-1) > precision
}

// equalShare judges a column in a file whose rows are all about equally long. Nothing can rise there, so enough cells must agree with
// their rows, or be shorter by no more than a break.
func equalShare(cells, lengths []float64, whole float64) float64 {
	const shortestNet = 0.8
	near := 0.0
	for i := range cells {
		if shortestNet*lengths[i] <= cells[i] && cells[i] <= 1.01*lengths[i] {
			near++
		}
	}
	if share := near / float64(max(1, len(cells))); share > whole {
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
var shiftHours = Measure{Least: 0.6, Most: 1.25, Apart: 1.25, Whole: 0.5, Priced: true, Except: notPunched, Read: func(text string) (hours []float64) {
	for _, l := range readLength(text) {
		hours = append(hours, l.value.Hours())
	}
	return hours
}}

// Guess chooses among the columns that headers have named, or else gives the lengths the column that a sample of shifts suggests.
func (l *Lengths) Guess(r *Reader, sample *LengthSample) {
	if len(l.parts) > 0 {
		return
	}
	l.columns = slices.DeleteFunc(l.columns, sample.isMoney)
	if best := sample.find(l.columns, shiftHours); best.Header != "" {
		// A total that includes the breaks always agrees with the times, and would hide one that does not.
		l.columns = slices.DeleteFunc(l.columns, func(w Witness) bool { return sample.exceeds(w, best) })
	}
	if len(l.columns) > 0 {
		return
	}
	if w := sample.Find(r, shiftHours); w.Header != "" {
		l.columns = []Witness{w}
	}
}

// exceeds reports whether a column has more than another in any row, apart from rounding.
func (s *LengthSample) exceeds(w, other Witness) bool {
	const rounding = 0.1
	return slices.ContainsFunc(s.rows, func(row measuredRow) bool {
		own := shiftHours.Read(plainCell(row.fields, w.index))
		others := shiftHours.Read(plainCell(row.fields, other.index))
		return len(own) > 0 && len(others) > 0 && own[0] > others[0]+rounding
	})
}

// isMoney reports whether a column such as Total has wages. Those are zeros for people without a wage, and otherwise far from any reading
// of their shifts' lengths. One row cannot show that.
func (s *LengthSample) isMoney(w Witness) bool {
	const longestDay = 24
	isLength := func(row measuredRow) bool {
		readings := shiftHours.Read(plainCell(row.fields, w.index))
		fits := func(hours float64) bool {
			return shiftHours.Least*row.length <= hours && hours <= shiftHours.Most*row.length
		}
		return len(readings) > 0 && readings[0] > 0 && (readings[0] <= longestDay || slices.ContainsFunc(readings, fits))
	}
	return len(s.rows) > 1 && !slices.ContainsFunc(s.rows, isLength)
}

// IsEmpty reports whether the file states no lengths.
func (l *Lengths) IsEmpty() bool { return len(l.columns)+len(l.parts) == 0 }
