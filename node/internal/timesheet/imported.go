package timesheet

import (
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/bearer"
)

// OnlyImported reports whether a day is back-dated only because someone who may correct it has sent its punches later, as every
// import does. That says nothing about the day itself, so a page says it once instead of flagging each day. A punch that the person
// may have sent herself keeps the flag, and so do one from the manager of another team, and a day whose lists are too long to show
// every punch. If team is empty, only a manager of the whole company counts.
func OnlyImported(d *attendance.Day, team string) bool {
	if !slices.Contains(d.Marks, attendance.MarkSentLate) || slices.Contains(d.Marks, attendance.MarkShortened) {
		return false
	}
	late := slices.DeleteFunc(stampsOf(d), func(s *attendance.Stamp) bool { return s == nil || s.SentLateAt.IsZero() })
	return len(late) > 0 && !slices.ContainsFunc(late, func(s *attendance.Stamp) bool {
		credential, coversTeam := bearer.CutLimit(s.Sender.Subject, team)
		if s.Sender.Teams != "" { // the subject may have only the first of them
			coversTeam = team != "" && slices.Contains(strings.Split(s.Sender.Teams, "\n"), team)
		}
		return !coversTeam || s.Sender.Role == "employee" || namesHer(credential, d.Employee) || namesHer(s.Sender.Subject, d.Employee)
	})
}

// SentLateAt returns when the last of a day's back-dated punches arrived.
func SentLateAt(d *attendance.Day) (last time.Time) {
	for _, s := range stampsOf(d) {
		if s != nil && s.SentLateAt.After(last) {
			last = s.SentLateAt
		}
	}
	return last
}

func stampsOf(d *attendance.Day) (stamps []*attendance.Stamp) {
	for i := range d.Sessions {
		stamps = append(stamps, d.Sessions[i].In, d.Sessions[i].Out)
	}
	for i := range d.Breaks {
		stamps = append(stamps, d.Breaks[i].From, d.Breaks[i].To)
	}
	for i := range d.Switches {
		stamps = append(stamps, &d.Switches[i])
	}
	for i := range d.Unpaired {
		stamps = append(stamps, &d.Unpaired[i])
	}
	return stamps
}

// namesHer reports whether a subject is the employee, or a credential that she sponsors or that names her beside a sponsor.
func namesHer(subject, employee string) bool {
	return subject == employee || strings.HasPrefix(subject, employee+" ") || strings.HasSuffix(subject, bearer.Sponsored("", employee))
}
