package holidays

import (
	"regexp"
	"strings"
)

// makeUpName matches names such as 国庆节（班）, 春节 补班 and 调休上班, but not their negations. 调休 alone does not count,
// because calendars use it for the days off as well.
var makeUpName = regexp.MustCompile(`(?:^|[^不无需用])[补補上]班|(?:^|\PL)班(?:$|\PL)|(?i:(?:make-?up|adjusted|compensatory) work)`)

// NamesMakeUpDay reports whether the name of a calendar's entry marks it as a make-up working day.
func NamesMakeUpDay(name string) bool { return makeUpName.MatchString(name) }

// dropHours turns an event that starts and ends on one date into an all-day event. Some calendars give make-up working
// days office hours for the sake of a reminder, but people's own patterns decide when they work.
func (e *event) dropHours() {
	first, _, _ := strings.Cut(e.value("DTSTART"), "T")
	last, _, _ := strings.Cut(e.value("DTEND"), "T")
	if first != "" && first == last {
		e.properties["DTSTART"][0].value = first
		e.properties["DTEND"][0].value = last
	}
}
