package table

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// dateEvidence determines the date order by elimination: 24/12/2026 rules out month-first for the file's other dates.
// Evidence is kept per separator, because dates that are punctuated differently come from different people or programs. A
// date with a single possible reading needs no evidence, so a file may mix orders as long as no date is ambiguous.
type dateEvidence struct {
	given    DateOrder
	ruledOut map[byte][len(orders)]bool
	serials  serialDates
	parsed   map[string]moment

	usual       DateOrder           // applies where the file settles nothing
	first, last [len(orders)]string // the range of the file's dates in each order
	doubt       []Finding           // about the last date that could not be settled
}

// parse is parseMoment with a cache, because a file repeats its dates and times, and is read several times.
func (e *dateEvidence) parse(text string) (moment, bool) {
	const mostCached = 4096
	m, known := e.parsed[text]
	if known {
		return m, true
	}
	m, ok := parseMoment(text)
	if ok && e.parsed != nil && len(e.parsed) < mostCached {
		e.parsed[strings.Clone(text)] = m // the original would keep a streamed file's text alive
	}
	return m, ok
}

// possible returns the readings of a date that the options allow.
func (e *dateEvidence) possible(m moment) [len(orders)]string {
	for i, order := range orders {
		// 24.12.26 is the ordinary German short form, so with dots the year comes first only on request.
		if e.given != order && (e.given != "" || (order == YMD && m.separator == '.')) {
			m.readings[i] = ""
		}
	}
	return m.readings
}

// observe records which orders a date rules out, and reports whether the date itself is ambiguous.
func (e *dateEvidence) observe(m moment) (doubtful bool) {
	readings := e.possible(m)
	n := len(distinct(readings))
	if n > 0 {
		out := e.ruledOut[m.separator]
		for i, date := range readings {
			out[i] = out[i] || date == ""
			e.first[i] = min(cmp.Or(e.first[i], date), date)
			e.last[i] = max(e.last[i], date)
		}
		e.ruledOut[m.separator] = out
	}
	return n > 1
}

func distinct(readings [len(orders)]string) (dates []string) {
	for _, date := range readings {
		if date != "" && !slices.Contains(dates, date) {
			dates = append(dates, date)
		}
	}
	return dates
}

// resolve returns the date of m, whose cell is text, once the whole file has been observed.
func (e *dateEvidence) resolve(m moment, text string) (string, *Error) {
	if m.separator == 0 {
		return m.date, nil
	}
	readings := e.possible(m)
	dates := distinct(readings)
	switch {
	case len(dates) == 1:
		return dates[0], nil
	case len(dates) == 0 && e.given != "":
		return "", errorf(BadDate, "%q is not a date with --date-order=%s", clip(text), e.given)
	case len(dates) == 0:
		return "", errorf(BadDate, "the date %q does not exist", clip(text))
	}
	left := readings
	for i, out := range e.ruledOut[m.separator] {
		if out {
			left[i] = ""
		}
	}
	if dates := distinct(left); len(dates) == 1 {
		return dates[0], nil
	}
	if i := slices.Index(orders[:], e.usual); i >= 0 && left[i] != "" {
		return left[i], nil
	}
	return e.ask(readings, text), nil
}

// ask notes the doubt about a date. Meanwhile the date is read in the order that puts the file's dates closest together.
func (e *dateEvidence) ask(readings [len(orders)]string, text string) string {
	doubt := Found(AmbiguousDateOrder, "%q could be %s, and the file's other dates do not settle it", clip(text), strings.Join(distinct(readings), " or "))
	doubt.Value = clip(text)
	span := func(i int) time.Duration {
		first, _ := time.Parse(time.DateOnly, e.first[i]) // the zero time for an order that some date rules out
		last, _ := time.Parse(time.DateOnly, e.last[i])
		return last.Sub(first)
	}
	best := -1
	for i, date := range readings {
		if date == "" {
			continue
		}
		order := string(orders[i])
		doubt.Choices = append(doubt.Choices, Choice{Name: order, Parameter: "date_order", Value: order, Effect: "it is", Sample: date})
		if best < 0 || span(i) < span(best) {
			best = i
		}
	}
	e.doubt = []Finding{doubt}
	return readings[max(best, 0)]
}

// order returns the one order that is left for all separators, or "".
func (e *dateEvidence) order() (order DateOrder) {
	for _, out := range e.ruledOut {
		i := slices.Index(out[:], false)
		if i < 0 || slices.Contains(out[i+1:], false) || (order != "" && order != orders[i]) {
			return ""
		}
		order = orders[i]
	}
	return order
}
