package table

import (
	"math"
	"regexp"
	"strconv"
	"strings"
)

// serialDates reads the numbers that a spreadsheet shows for dates once their cells have lost their format.
type serialDates struct {
	date1904 bool
	// ruledOut is set by a date of six digits such as 150126, next to which 50126 is the fifth of that month.
	ruledOut bool
	example  string
}

var serialForm = regexp.MustCompile(`^(?:\d{5}|2958465)(?:[.,](\d+))?$`)

// The serial numbers from 1970 to 2049 are read, and that of 9999-12-31. Others are more likely to be mistakes.
const (
	firstSerial = 25569
	endSerial   = 54789
	noEndSerial = 2958465
)

func (s *serialDates) observe(text string, t Type) {
	s.ruledOut = s.ruledOut || (t != Time && len(text) == 6 && number(text) > 0)
	if s.example == "" && s.read(text, t) != text {
		s.example = text
	}
}

// read returns a serial number as an ISO date with its time, and any other text as it is.
func (s *serialDates) read(text string, t Type) string {
	if s.ruledOut || len(text) < 5 || text[4] == '-' {
		return text
	}
	p := serialForm.FindStringSubmatch(text)
	if p == nil || (t == Time && p[1] == "") { // 43000 may be half past four
		return text
	}
	n, _ := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64) // the pattern has checked it
	// Fewer than five decimals cannot tell seconds apart, so they have been rounded unless they give a quarter of an hour.
	rounded := len(p[1]) < 5 && math.Mod(n*24*4, 1) != 0
	if rounded || n < firstSerial || (n >= endSerial && n != noEndSerial) {
		return text
	}
	book := workbook{date1904: s.date1904}
	return strings.TrimPrefix(book.dateText(n, t == Time), dateMark)
}

// note says what was assumed, because a text file does not say from which year its spreadsheet counts.
func (s *serialDates) note() string {
	if s.example == "" || s.ruledOut {
		return ""
	}
	return "numbers were read as a spreadsheet's dates, such as " + clip(s.example) + " as " + s.read(s.example, Date)
}
