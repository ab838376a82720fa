package correction

import (
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

// maxReason is the most bytes that the reason of a correction or decision may have. It equals the limit on a punch's
// note.
const maxReason = punch.MaxNote

// Input is a correction as a caller sends it.
type Input struct {
	ID        string `json:"id"`
	Employee  string `json:"employee"`
	Op        string `json:"op"`
	WorkDate  string `json:"work_date"`
	Target    string `json:"target"`
	Kind      string `json:"kind"`
	At        string `json:"at"`
	Source    string `json:"source"`
	From      string `json:"from"`
	Until     string `json:"until"`
	BySeconds int64  `json:"by_seconds"`
	Reason    string `json:"reason"`
	Job       string `json:"job"`
	// Version is that of the day as the caller saw it. It is checked, but not stored.
	Version string `json:"version"`
}

// Parse reads what a caller has sent. loc is the zone of the employee, for times without an offset. Without a work date
// the correction belongs to the local date of its time.
func (w *Input) Parse(loc *time.Location) (c attendance.Correction, err error) {
	c = attendance.Correction{
		Op: attendance.Op(w.Op), Kind: punch.Kind(w.Kind), Source: w.Source, BySeconds: w.BySeconds, Reason: strings.TrimSpace(w.Reason),
		Job: w.Job,
	}
	if err = ParseID("id", w.ID, &c.ID); err != nil {
		return c, err
	}
	if w.Target != "" {
		if err = ParseID("target", w.Target, &c.Target); err != nil {
			return c, err
		}
	}
	for _, t := range []struct {
		field, text string
		into        *time.Time
	}{{"at", w.At, &c.At}, {"from", w.From, &c.From}, {"until", w.Until, &c.Until}} {
		if t.text == "" {
			continue
		}
		if *t.into, err = ParseLocal(t.field, t.text, loc); err != nil {
			return c, err
		}
		if err = validTime(t.field, *t.into); err != nil {
			return c, err
		}
	}
	if err = ValidReason(c.Reason); err != nil {
		return c, err
	}
	switch {
	case w.WorkDate != "":
		if c.WorkDate, err = attendance.ParseDate(w.WorkDate); err != nil {
			return c, punch.InvalidField("work_date", "%s", err)
		}
	case !c.At.IsZero():
		c.WorkDate = attendance.DateOf(c.At.In(loc))
	case !c.From.IsZero():
		c.WorkDate = attendance.DateOf(c.From.In(loc))
	default:
		return c, punch.InvalidField("work_date", "must be the date of the day that is wrong")
	}
	return c, nil
}

// validTime checks that a time falls on a supported date in some zone.
func validTime(field string, t time.Time) error {
	if t.Before((attendance.MinDate - 1).Time()) || t.After((attendance.MaxDate + 2).Time()) {
		return punch.InvalidField(field, "must be a time from %s to %s", attendance.MinDate, attendance.MaxDate)
	}
	return nil
}

// ParseID reads the id of a correction or of its target. The error names the field.
func ParseID(field, s string, into *attendance.ID) error {
	id, err := punch.ParseID(s)
	if err != nil {
		return punch.InvalidField(field, "%s", punch.ErrNotUUIDv7)
	}
	*into = attendance.ID(id)
	return nil
}

// ParseDecision reads a manager's decision. A refusal needs a reason, and an acceptance may have one.
func ParseDecision(decision, reason string) (attendance.Decision, string, error) {
	d := attendance.Decision(decision)
	reason = strings.TrimSpace(reason)
	if !decides(d) {
		return "", "", punch.InvalidField("decision", "must be accepted or refused")
	}
	if d == attendance.Accepted && reason == "" {
		return d, "", nil
	}
	return d, reason, ValidReason(reason)
}

// ValidReason checks the reason of a correction or decision. It must not be empty, because payroll may need it months
// later.
func ValidReason(s string) error {
	if s == "" {
		return punch.InvalidField("reason", "must say why, in 1 to %d bytes", maxReason)
	}
	return usertext.CheckParagraph("reason", s, maxReason)
}
