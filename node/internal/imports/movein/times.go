package movein

import (
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/table"
)

const (
	hour    attendance.Clock = 60
	noon                     = 12 * hour
	fullDay                  = 24 * hour
	// longestPlain is the longest shift from before 13:00 into the next day that is believed without a question. A
	// spreadsheet shows "9:00" and "5:00" as 09:00 and 05:00.
	longestPlain = 16 * hour
	// earliestPlain is the earliest start without am that is believed in a file that writes am and pm elsewhere.
	earliestPlain = 7 * hour
	// longestPause is the longest gap after which a part of a cell may still continue the night before it.
	longestPause = 4 * hour
)

const clockPattern = `(\d\d?)(?:[:：.h]?([0-5]\d)(?::00)?)?\s*(?:([ap])\.?(?: ?m)?\b\.?|uhr|h\b)?`

var (
	rangeForm  = regexp.MustCompile(`(?i)` + clockPattern + `\s*(?:[-–—−~～－至到]|to|till|until|bis|a)\s*(?:` + table.NextDay + `\s*)?` + clockPattern)
	markedForm = regexp.MustCompile(`(?i)\d ?[ap]\.?m?\b(?:\.? ?[-–—]|\.?$)`)
	clockWord  = strings.NewReplacer("12 noon", "12pm", "noon", "12pm", "midnight", "12am")

	errNoTimes  = errors.New("is not a shift; write times such as 9-17, 9am-5pm or 22:00-06:00, or OFF")
	errHalfDay  = errors.New("could be before or after noon; add am and pm, or use the 24-hour clock")
	errLacksPM  = errors.New("starts very early, and has no am or pm although other cells do; add it, or write the times as 05:00-11:00")
	errNextDate = errors.New("has a part that starts after midnight; put that part under the next date, or write one shift with a break")
	errTooLong  = errors.New("lasts more than 24 hours; split it between the two dates")
	errMadeDate = errors.New("was turned into a date by a spreadsheet; write the times as 09:00-17:00")
)

func beginsWithDigit(text string) bool {
	first, _ := utf8.DecodeRuneInString(text)
	return unicode.IsDigit(first)
}

func isRange(text string) bool { return rangeForm.MatchString(table.PlainDigits(text)) }

func isBlank(text string) bool { return strings.Trim(text, "-–—/ ") == "" }

// joinTimes writes the cells of a date as a single cell. They are either starts and ends in turn, or whole shifts.
func joinTimes(cells ...string) string {
	var shifts []string
	for pair := range slices.Chunk(cells, 2) {
		if len(pair) == 2 && beginsWithDigit(pair[0]) && !slices.ContainsFunc(pair, isRange) {
			pair = []string{pair[0] + "-" + pair[1]}
		}
		shifts = append(shifts, pair...)
	}
	return strings.Join(slices.Compact(slices.DeleteFunc(shifts, isBlank)), ", ")
}

// writtenTime is a time of day as a cell has it.
type writtenTime struct {
	clock  attendance.Clock
	marked bool // with am or pm
	padded bool // with a leading zero
}

func readTime(match []string) (t writtenTime, ok bool) {
	hours, _ := strconv.Atoi(match[0])
	minutes, _ := strconv.Atoi(match[1]) // 0 if absent
	t = writtenTime{attendance.Clock(hours*60 + minutes), match[2] != "", match[0][0] == '0'}
	if !t.marked {
		return t, t.clock <= fullDay
	}
	t.clock %= noon
	if match[2] == "p" {
		t.clock += noon
	}
	return t, hours <= 12
}

// open reports whether the time could be on the 12-hour clock, in either half of the day.
func (t writtenTime) open() bool { return !t.marked && hour <= t.clock && t.clock < noon+hour }

// until returns the time from start until a clock with the given period next shows end.
func until(start, end, period attendance.Clock) attendance.Clock {
	return (end-start+2*fullDay-1)%period + 1
}

// timesReader reads the cells of one file.
type timesReader struct {
	workplace *attendance.Workplace
	// twelveHours is set once a cell such as "9-5" has shown that the file's "5-11" need not be in the morning.
	twelveHours bool
	marked      bool // some cell has am or pm
	// unknown has the words in the last cell that name no job or site. They are a doubt, because they may say that the shift is cancelled.
	unknown []string
}

// observe must see every cell before the first is read.
func (r *timesReader) observe(cell string) {
	if r.twelveHours {
		return
	}
	_, err := r.read(cell, "")
	r.twelveHours = errors.Is(err, errHalfDay)
	r.marked = r.marked || (err == nil && markedForm.MatchString(cell))
}

// read returns the shifts in a cell such as "9-12, 17:30-22 Bar". If meaning is startsAM or startsPM, the times are on
// the 12-hour clock.
func (r *timesReader) read(cell, meaning string) (shifts []attendance.Shift, err error) {
	text := clockWord.Replace(strings.ToLower(strings.Join(strings.Fields(table.PlainDigits(cell)), " ")))
	labels := rangeForm.Split(text, -1)
	r.unknown = nil
	switch {
	case table.IsDate(cell):
		return nil, errMadeDate
	case len(labels) < 2 || labels[0] != "":
		return nil, errNoTimes
	}
	for i, match := range rangeForm.FindAllStringSubmatch(text, -1) {
		start, startOK := readTime(match[1:4])
		end, endOK := readTime(match[4:7])
		var s attendance.Shift
		if !startOK || !endOK || start.clock+end.clock == 0 {
			return nil, errNoTimes
		}
		if !r.label(&s, labels[i+1]) {
			return nil, errNoTimes
		}
		if start.open() && end.open() {
			if start, err = r.settle(start, end, meaning, shifts); err != nil {
				return nil, err
			}
		}
		s.Start = start.clock % fullDay
		s.End = end.clock
		switch {
		case start.marked && end.open():
			s.End = (s.Start + until(s.Start, s.End, noon)) % fullDay
		case end.marked && start.open() && !start.padded:
			s.Start = (s.End + fullDay - until(s.Start, s.End, noon)) % fullDay
		}
		switch {
		case s.End > s.Start && strings.Contains(match[0], table.NextDay):
			return nil, errTooLong
		case (start.clock == fullDay && !start.marked) || continuesNight(shifts, &s):
			return nil, errNextDate
		}
		shifts = append(shifts, s)
	}
	return shifts, nil
}

// continuesNight reports whether a part of a cell follows the part before it after midnight. All shifts of a date start on
// that date, so it would be planned a day early.
func continuesNight(earlier []attendance.Shift, s *attendance.Shift) bool {
	if len(earlier) == 0 {
		return false
	}
	last := &earlier[len(earlier)-1]
	pause := until(last.End, s.Start, fullDay) % fullDay
	return !last.Standby && s.Start < last.Start && pause <= longestPause
}

// settle decides the half of the day for a shift whose start and end are both open.
func (r *timesReader) settle(start, end writtenTime, meaning string, earlier []attendance.Shift) (writtenTime, error) {
	var after attendance.Clock
	if len(earlier) > 0 {
		after = earlier[len(earlier)-1].End
	} else if meaning == startsPM {
		after = noon
	}
	length := until(start.clock, end.clock, fullDay)
	switch {
	case meaning == startsAM || meaning == startsPM:
		return writtenTime{clock: after + until(after, start.clock, noon)%noon, marked: true}, nil
	case end.clock <= start.clock && (!end.padded || (length > longestPlain && length < fullDay)),
		!start.padded && !end.padded && (r.twelveHours || start.clock < after):
		return start, errHalfDay
	case r.marked && !start.padded && !end.padded && start.clock < earliestPlain:
		return start, errLacksPM
	}
	return start, nil
}

// label reads what follows the times of a shift, and reports whether that is nothing or only words.
func (r *timesReader) label(s *attendance.Shift, text string) bool {
	text = strings.Trim(text, " ,;/&+|()@")
	if slices.Contains([]string{"", "and", "und", "y"}, text) {
		return true
	}
	found := 0
	for field, meanings := range map[*string][]table.Meaning{&s.Site: sitesOf(r.workplace), &s.Job: jobsOf(r.workplace)} {
		for _, m := range meanings {
			if strings.EqualFold(text, table.PlainDigits(m.Label)) || strings.EqualFold(text, m.Name) {
				*field = m.Name
				found++
			}
		}
	}
	s.Standby = found == 0 && isStandby(text)
	if found == 1 || s.Standby {
		return true
	}
	s.Site = ""
	s.Job = ""
	r.unknown = append(r.unknown, text)
	return !strings.ContainsFunc(text, unicode.IsDigit) && strings.ContainsFunc(text, unicode.IsLetter)
}
