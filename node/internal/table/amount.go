package table

import (
	"regexp"
	"strconv"
	"strings"
)

var (
	// daysOrHours matches "-2,5", "7:30" and "3 days". An amount has fewer than 9,000 hours, so "12.125" has three decimals,
	// whereas "1,250" could be either, and is refused.
	daysOrHours   = regexp.MustCompile(`^([-+−]?)(?:(\d{0,4}[.,]\d+)|(\d{1,4})(?::([0-5]\d)(?::([0-5]\d))?)?)\s*(\pL*)\.?$`)
	thousandsForm = regexp.MustCompile(`^[1-8][.,]\d{3}$`)
	minusAfter    = regexp.MustCompile(`^([\d.,:]+) ?[-−]$|^\(([\d.,:]+)\)$`)

	isHours = OneOf(list("hours, hour, hrs, hr, h, stunden, stunde, std, horas, hora, 小时")...)
	isDays  = OneOf(list("days, day, d, tage, tag, días, día, 天")...)
)

// SignFirst rewrites a negative number as SAP and DATEV write it, or in an accountant's brackets, with a leading minus.
func SignFirst(text string) string { return minusAfter.ReplaceAllString(PlainDigits(text), "-$1$2") }

// UnitOf returns "days" or "hours" for a word that names that unit, and otherwise "".
func UnitOf(word string) string {
	switch {
	case word == "": // OneOf matches an empty cell
	case isHours(word):
		return "hours"
	case isDays(word):
		return "days"
	}
	return ""
}

// IsAmount reports whether a cell has the form that ParseAmount reads, whatever its unit.
func IsAmount(text string) bool { return daysOrHours.MatchString(SignFirst(text)) }

// ParseAmount reads a number of days or hours. The unit is empty unless the cell names it or has minutes.
func ParseAmount(text string) (n float64, unit string, ok bool) {
	p := daysOrHours.FindStringSubmatch(SignFirst(text))
	if p == nil || thousandsForm.MatchString(p[2]) {
		return 0, "", false
	}
	n, _ = strconv.ParseFloat(strings.Replace(p[2]+p[3], ",", ".", 1), 64) // the pattern has checked it
	unit = UnitOf(p[6])
	ok = unit != "" || p[6] == ""
	if p[4] != "" {
		n += float64(number(p[4]))/60 + float64(number(p[5]))/3600
		ok = ok && unit != "days"
		unit = "hours"
	}
	if p[1] != "" && p[1] != "+" {
		n = -n
	}
	return n, unit, ok
}
