package table

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"
)

var orders = [...]DateOrder{DMY, MDY, YMD}

var (
	clockForm   = regexp.MustCompile(`(?i)^(\d\d?):(\d\d)(?::(\d\d)([.,]\d{1,9})?)? ?(?:([ap])\.? ?m\.?|uhr|h)?$`)
	numericForm = regexp.MustCompile(`^(\d{4}|\d\d?)([-./]) ?(\d\d?)([-./]) ?(\d{4}|\d\d?)\.?$`)
	compactForm = regexp.MustCompile(`^((?:19|20|99)\d\d)(\d\d)(\d\d)$`)
	wordsForm   = regexp.MustCompile(`\d+|[\pL\pM]+`)
)

var months = numbered("january jan januar janner enero ene", "february feb februar febrero", "march mar marz maerz mrz marzo",
	"april apr abril abr", "may mai mayo", "june jun juni junio", "july jul juli julio", "august aug agosto ago",
	"september sep sept septiembre setiembre", "october oct oktober okt octubre", "november nov noviembre",
	"december dec dezember dez diciembre dic")

// fillers are the words of a written date that add nothing to it.
var fillers = numbered("st nd rd th of de del den", "monday tuesday wednesday thursday friday saturday sunday mon tue wed thu fri sat sun",
	"montag dienstag mittwoch donnerstag freitag samstag sonntag mo di mi do fr sa so",
	"lunes martes miercoles jueves viernes sabado domingo lun mie jue vie sab dom")

// numbered maps each word to the number of its group, from 1.
func numbered(groups ...string) map[string]int {
	m := make(map[string]int)
	for i, group := range groups {
		for word := range strings.FieldsSeq(group) {
			m[word] = i + 1
		}
	}
	return m
}

// moment is a cell that has the form of a date, a time or both.
type moment struct {
	clock string
	date  string // set if the form of the date is unambiguous
	// An ambiguous date such as 01/02/26 sets separator instead of date. It has a reading for each order in which it is a
	// valid date.
	separator byte
	readings  [len(orders)]string
	shortYear bool
}

func parseMoment(text string) (m moment, ok bool) {
	text = strings.Join(strings.Fields(plainMoment(text)), " ")
	if colon := strings.IndexByte(text, ':'); colon >= 0 {
		start := strings.LastIndexAny(text[:colon], " T") + 1
		if m.clock = parseClock(text[start:]); m.clock == "" || start == 0 {
			return m, m.clock != ""
		}
		text = strings.TrimRight(text[:start-1], ", ")
	}
	if weekday, rest, _ := strings.Cut(text, " "); rest != "" && fillers[Fold(weekday)] > 0 {
		text = rest
	}
	p := numericForm.FindStringSubmatch(text)
	switch {
	case p == nil || p[2] != p[4]:
		m.date, m.shortYear = writtenDate(text)
	case len(p[1]) == 4:
		m.date = isoDate(p[1], p[3], p[5])
	default:
		m.separator = p[2][0]
		m.shortYear = len(p[5]) < 4
		m.readings = [...]string{isoDate(p[5], p[3], p[1]), isoDate(p[5], p[1], p[3]), isoDate(p[1], p[3], p[5])}
	}
	return m, m.date != "" || m.separator != 0
}

func parseClock(text string) string {
	p := clockForm.FindStringSubmatch(text)
	if p == nil {
		return ""
	}
	hour := number(p[1])
	minute := number(p[2])
	second := number(p[3])
	if hour > 23 || minute > 59 || second > 59 || (p[5] != "" && hour > 12) {
		return ""
	}
	switch p[5] {
	case "a", "A":
		hour %= 12
	case "p", "P":
		hour = hour%12 + 12
	}
	fraction := strings.TrimRight(strings.Replace(p[4], ",", ".", 1), ".0")
	return fmt.Sprintf("%02d:%02d:%02d%s", hour, minute, second, fraction)
}

// writtenDate reads 20261224, and dates with a month's name such as "Dec 24, 2026" and "24-Dec-26".
func writtenDate(text string) (date string, shortYear bool) {
	if p := compactForm.FindStringSubmatch(text); p != nil {
		return isoDate(p[1], p[2], p[3]), false
	}
	var month string
	var numbers []string
	for _, word := range wordsForm.FindAllString(text, -1) {
		switch word = Fold(word); {
		case numeric(word):
			numbers = append(numbers, word)
		case months[word] > 0 && month == "":
			month = strconv.Itoa(months[word])
		case fillers[word] == 0:
			return "", false
		}
	}
	switch {
	case len(numbers) != 2:
		return "", false
	case len(numbers[0]) == 4:
		return isoDate(numbers[0], month, numbers[1]), false
	}
	return isoDate(numbers[1], month, numbers[0]), len(numbers[1]) == 2
}

// isoDate returns "" for a date that does not exist. Two-digit years are 1969 to 2068, as in package time.
func isoDate(year, month, day string) string {
	layout := "2006-1-2"
	if len(year) == 2 {
		layout = "06-1-2"
	}
	t, err := time.Parse(layout, year+"-"+month+"-"+day)
	if err != nil {
		return ""
	}
	return t.Format(time.DateOnly)
}

// number converts digits that a pattern has matched. An absent group is 0.
func number(digits string) int {
	n, _ := strconv.Atoi(digits)
	return n
}
