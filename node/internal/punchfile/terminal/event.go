package terminal

import (
	"crypto/sha256"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

// Event holds the fields from which the id of an imported punch is derived. Equal events have equal ids.
type Event struct {
	Company string
	Source  string // serial number of the terminal, or name of the program
	User    string // user number as the terminal shows it, or employee id
	// Time is the wall-clock time that the source shows, and its location is ignored. If the source gave an offset, UTC
	// is set and Time is in UTC.
	Time time.Time
	UTC  bool
	// State is the state of the terminal in digits, or the kind of punch in a CSV file.
	State string
	// Counter tells events apart whose other fields are equal. It is 0 for the first of them in a file.
	Counter int
}

// digestVersion is the first line of the digested text. Another rule would need another version.
const digestVersion = "punchclock-event-1"

// ID derives the id of the event. The API contract publishes this rule for other programs, so it must never change.
//
// The result is a UUID of version 7, because nodes accept no other version. Its timestamp is the wall-clock time that the
// source shows, read as if it were UTC. If a file is imported again with a wrong zone, its punches therefore get the same
// ids, and the node rejects them as conflicts because their times differ. An id that was derived from the true instant
// would duplicate every punch instead.
func (e *Event) ID() punch.ID {
	sum := sha256.Sum256([]byte(e.text()))
	id := punch.IDAt(asUTC(e.Time))
	copy(id[6:], sum[:10])
	id[6] = 0x70 | id[6]&0x0f // version 7
	id[8] = 0x80 | id[8]&0x3f // the variant of RFC 9562
	return id
}

// asUTC returns the instant at which a clock in UTC shows what t shows.
func asUTC(t time.Time) time.Time {
	return time.Date(t.Year(), t.Month(), t.Day(), t.Hour(), t.Minute(), t.Second(), t.Nanosecond(), time.UTC)
}

// text returns the string that is hashed: seven lines, with no newline after the last. No field can contain a newline.
func (e *Event) text() string {
	return strings.Join([]string{digestVersion, e.Company, e.Source, e.User, e.timeText(), e.State, strconv.Itoa(e.Counter)}, "\n")
}

const localLayout = "2006-01-02T15:04:05.999999"

func (e *Event) timeText() string {
	text := e.Time.Format(localLayout)
	if e.UTC {
		text += "Z"
	}
	return text
}

// SetTime reads the time as a line of a file shows it.
func (e *Event) SetTime(text string) error {
	c, err := parseClock(text)
	e.Time = c.shown
	e.UTC = c.exact
	return err
}

// Validate names the field that is wrong.
func (e *Event) Validate() error {
	switch {
	case !punch.ValidCompany(e.Company):
		return punch.InvalidField("company", punch.NameRule)
	case !punch.ValidSource(e.Source):
		return punch.InvalidField("source", punch.NameRule)
	case !punch.ValidEmployee(e.User):
		return punch.InvalidField("user", punch.EmployeeRule)
	case e.Time.Year() < firstYear || e.Time.Year() > lastYear:
		return punch.InvalidField("time", "must lie in the years %d to %d", firstYear, lastYear)
	case !validState(e.State):
		return punch.InvalidField("state", "must be 1 to %d lower-case letters, digits and '_'", maxState)
	case e.Counter < 0:
		return punch.InvalidField("counter", "must not be negative, is %d", e.Counter)
	default:
		return nil
	}
}

const (
	// firstYear is the earliest year that an id can hold, and lastYear is the latest that package attendance accepts.
	firstYear = 1970
	lastYear  = 2199
	// maxState bounds the state: the longest kind is break_start.
	maxState = 16
)

func validState(s string) bool {
	return s != "" && len(s) <= maxState && strings.Trim(s, "abcdefghijklmnopqrstuvwxyz0123456789_") == ""
}

// userPrefix begins the employee id of a punch that names only the user of a terminal. No e-mail address, phone number or
// handle begins this way, and the roster refuses employee ids that do.
const userPrefix = "@@"

// EmployeeOf returns the employee id for a terminal's punch, such as @@CJ9H194460043@00012. When days are folded, the
// roster's badges map this id to a person. It includes the source, so user 7 of one terminal differs from user 7 of
// another.
func EmployeeOf(source, user string) (string, error) {
	id := userPrefix + source + "@" + user
	switch {
	case !punch.ValidSource(source):
		return "", punch.InvalidField("source", punch.NameRule)
	case !punch.ValidSource(user):
		return "", punch.InvalidField("user", punch.NameRule)
	case !punch.ValidEmployee(id):
		return "", punch.InvalidField("user", "source and user number must have at most %d characters together, have %d",
			punch.MaxName-len(userPrefix)-1, len(source)+len(user))
	default:
		return id, nil
	}
}

// UserOf reads an id that EmployeeOf made.
func UserOf(employee string) (source, user string, ok bool) {
	rest, ok := strings.CutPrefix(employee, userPrefix)
	if !ok {
		return "", "", false
	}
	source, user, ok = strings.Cut(rest, "@")
	if !ok || !punch.ValidSource(source) || !punch.ValidSource(user) || !punch.ValidEmployee(employee) {
		return "", "", false
	}
	return source, user, true
}

// Reserved reports whether an employee id has the prefix that is reserved for the users of terminals. A roster must
// refuse such an id.
func Reserved(employee string) bool { return strings.HasPrefix(employee, userPrefix) }

// kindOf says what a state of ATTLOG means. An unknown state is no reason to refuse a punch, so its kind is auto.
func kindOf(state int) punch.Kind {
	switch state {
	case 0, 4: // check-in, overtime-in
		return punch.In
	case 1, 5: // check-out, overtime-out
		return punch.Out
	case 2: // break-out: the person leaves for a break
		return punch.BreakStart
	case 3:
		return punch.BreakEnd
	default: // 255 is a terminal without keys
		return punch.Auto
	}
}

// Punch is one line of a file as it is sent.
type Punch struct {
	Line     int // as an editor counts, from 1
	ID       punch.ID
	Employee string
	Kind     punch.Kind
	At       time.Time
	Source   string
	Note     string
	Job      string
}

// Refusal is a line that cannot be sent, with the reason.
type Refusal struct {
	Line int
	Err  error
	// Employee and Date say whose shift a row of a table is, as far as that can be read.
	Employee string
	Date     attendance.Date
	// NoShift says that the row is refused because it is no work.
	NoShift bool
}

func (r *Refusal) Error() string { return fmt.Sprintf("line %d: %v", r.Line, r.Err) }

// Unwrap returns the reason.
func (r *Refusal) Unwrap() error { return r.Err }
