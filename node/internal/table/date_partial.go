package table

import (
	"slices"
	"strings"
	"time"
)

var weekdayNumbers = numbered("sunday sun su sonntag so domingo dom", "monday mon montag mo lunes lun", "tuesday tue tues tu dienstag di martes mar",
	"wednesday wed weds we mittwoch mi miercoles mie", "thursday thu thur thurs th donnerstag do jueves jue", "friday fri freitag fr viernes vie",
	"saturday sat samstag sa sabado sab")

// PartialDate is a date without a year, such as "Monday", "Mon 4", "4th", "4 Jan" or "04.01.".
type PartialDate struct {
	Words   []string // weekdays and months, folded
	Numbers []int    // the day, or the day and the month in either order
}

// ParsePartialDate accepts neither "9-17" nor "9.30", which are times, and no bare number.
func ParsePartialDate(text string) (p PartialDate, ok bool) {
	const longest = 40
	if len(text) > longest || strings.Contains(text, ":") {
		return p, false
	}
	isOrdinal := false
	for _, word := range wordsForm.FindAllString(plainPartialDate(text), -1) {
		switch word = Fold(word); {
		case numeric(word) && len(word) <= 2:
			p.Numbers = append(p.Numbers, number(word))
		case slices.Contains(list("st, nd, rd, th"), word) && len(p.Numbers) > 0:
			isOrdinal = true
		case weekdayNumbers[word]+months[word] > 0:
			p.Words = append(p.Words, word)
		case fillers[word] == 0:
			return p, false
		}
	}
	switch {
	case len(p.Numbers) == 0:
		return p, len(p.Words) == 1 && weekdayNumbers[p.Words[0]] > 0
	case len(p.Words) == 0 && !isOrdinal:
		return p, len(p.Numbers) == 2 && (strings.Contains(text, "/") || strings.HasSuffix(text, "."))
	}
	return p, len(p.Numbers) <= 2
}

// Fits reports whether p can stand for a date.
func (p PartialDate) Fits(date time.Time) bool {
	day := date.Day()
	month := int(date.Month())
	for _, word := range p.Words {
		if weekdayNumbers[word] != int(date.Weekday())+1 && (months[word] != month || len(p.Numbers) == 0) {
			return false
		}
	}
	return slices.ContainsFunc([][]int{nil, {day}, {day, month}, {month, day}}, func(n []int) bool { return slices.Equal(n, p.Numbers) })
}
