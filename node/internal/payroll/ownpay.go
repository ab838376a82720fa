package payroll

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/bearer"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/punch"
)

// MaxOwnPayItems is how many items about people's own pay a checklist names.
const MaxOwnPayItems = 1000

// These are the values of OwnPayItem.What for punches. Any other value is a kind of entry in the history.
const (
	OwnPunches    = "punches"        // she sent them herself
	DevicePunches = "device_punches" // a kiosk or a key that she made sent them
)

// OwnPayItem sums up a person's actions of one kind that raise her own pay, or can do so.
type OwnPayItem struct {
	Employee string          `json:"employee"`
	Name     string          `json:"name,omitempty"`
	What     string          `json:"what"`
	From     attendance.Date `json:"from"`
	To       attendance.Date `json:"to"`
	Raised   bool            `json:"raised,omitzero"` // a change of rules was seen to raise one of her days
	Punches  int             `json:"punches,omitzero"`
}

// OwnPayItems counts the items and names the first.
type OwnPayItems struct {
	Count      int          `json:"count"`
	First      []OwnPayItem `json:"first"`
	Incomplete bool         `json:"incomplete,omitzero"` // the search did not finish
	// SoleManager is set if the records show only one person who has held a manager's, an owner's or a payroll role since the
	// run began. Nobody else could have made her changes, or can review them.
	SoleManager string `json:"sole_manager,omitempty"`
}

// Review says which actions the checklist of a run covers: those that concern its dates, and those that may have caused
// its adjustments.
type Review struct {
	Run     Run
	End     time.Time // when the run's last shift can end
	Zone    *time.Location
	Periods []payperiod.Period
	// Adjusted has, by employee, the first and the last closed date that the run adjusts. The store fills it in.
	Adjusted map[string]fold.Span
}

// Start returns the beginning of the run's first date in the company's zone.
func (r *Review) Start() time.Time {
	year, month, day := r.Run.From.Time().Date()
	return time.Date(year, month, day, 0, 0, 0, 0, r.Zone)
}

// ClosedAt returns when the first of some dates was closed, or the zero time if all are open. An action from before that
// time was on the checklist of an earlier run.
func (r *Review) ClosedAt(from, to attendance.Date) (first time.Time) {
	for _, period := range r.Periods {
		if period.Closed && period.From <= to && from <= period.To && (first.IsZero() || period.ChangedAt.Before(first)) {
			first = period.ChangedAt
		}
	}
	return first
}

// Dates returns the part of the dates of a person's change that the review covers.
func (r *Review) Dates(employee string, from, to attendance.Date, madeAt time.Time) (first, last attendance.Date, covered bool) {
	const week = 7 // weekly targets and overtime let a change adjust the other days of its week
	span, adjusted := r.Adjusted[employee]
	adjusted = adjusted && from-week < span.To && span.From < to+week && madeAt.After(r.ClosedAt(span.From, span.To))
	if !adjusted {
		from = max(from, r.Run.From)
	}
	to = min(to, r.Run.To)
	return from, to, from <= to
}

// Senders maps the subject of a credential to the people who may be holding it: the maker of a kiosk or a key, an enrolled
// manager and her sponsor, and the owner of a work account.
type Senders map[string][]string

// Add notes who has made and who sponsors a credential of a role.
func (s Senders) Add(role, subject, maker, sponsor string) {
	holders := []string{maker, sponsor}
	if role == "manager" {
		holders = append(holders, subject)
		subject = bearer.Sponsored(subject, sponsor)
	}
	s[subject] = append(s[subject], holders...)
}

// Own returns OwnPunches or DevicePunches if an employee is behind the sender of her punches, and otherwise nothing.
func (s Senders) Own(employee string, sender punch.Sender) string {
	credential, _ := bearer.CutLimit(sender.Subject, "")
	holds := slices.Contains(s[credential], employee)
	switch sender.Role {
	case "employee":
		return OwnPunches
	case "manager", "payroll", "owner":
		// Erasing an enrolled manager takes her id out of her session's row. Her punches still end with the sponsor's id, which
		// Punchclock has put there and no user can imitate in an id.
		sponsors := strings.HasSuffix(sender.Subject, bearer.Sponsored("", employee))
		if holds || sponsors || sender.Subject == employee {
			return OwnPunches
		}
	case "kiosk":
		if holds {
			return DevicePunches
		}
	}
	return ""
}

// OwnPayList merges items by person and kind, so that many small actions cannot push another off the checklist.
type OwnPayList map[[2]string]OwnPayItem

// Add merges an item into the list.
func (l OwnPayList) Add(item OwnPayItem) {
	key := [2]string{item.Employee, item.What}
	if known, found := l[key]; found {
		item.From = min(item.From, known.From)
		item.To = max(item.To, known.To)
		item.Raised = item.Raised || known.Raised
		item.Punches += known.Punches
	}
	l[key] = item
}

// Items returns the changes first, and then the people with the most punches. In a large company, the items that exceed
// the limit are therefore those of phones that were briefly offline.
func (l OwnPayList) Items() OwnPayItems {
	items := slices.SortedFunc(maps.Values(l), func(a, b OwnPayItem) int {
		changesFirst := cmp.Compare(min(a.Punches, 1), min(b.Punches, 1))
		return cmp.Or(changesFirst, cmp.Compare(b.Punches, a.Punches), cmp.Compare(a.Employee, b.Employee), cmp.Compare(a.What, b.What))
	})
	return OwnPayItems{Count: len(items), First: items[:min(len(items), MaxOwnPayItems)]}
}
