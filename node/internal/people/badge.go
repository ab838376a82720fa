package people

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

// Handover gives a badge to an employee, or takes it back.
type Handover struct {
	Badge    string `json:"-"`
	Employee string `json:"-"`
	Return   bool   `json:"-"`
	// Transfer permits taking the badge from its holder, who keeps the punches made so far.
	Transfer bool `json:"transfer"`
	// Earlier also claims the punches made before the badge had any holder.
	Earlier bool `json:"earlier"`
}

// Entries returns the roster entries that must be stored for the handover. held lists every period in which someone holds
// the badge, ordered by start.
//
// Where such periods overlap, the one that started last decides who holds the badge. Entries ends all current periods and
// not just that one, because otherwise the badge would fall back to a former holder.
func (h Handover) Entries(held []roster.Badge, now time.Time) ([]roster.Badge, error) {
	var ended []roster.Badge
	holder := ""
	for _, b := range held {
		if !b.From.After(now) && (b.To.IsZero() || b.To.After(now)) {
			b.To = now
			holder = b.Employee
			ended = append(ended, b)
		}
	}
	given := roster.Badge{Badge: h.Badge, Employee: h.Employee, From: now}
	if h.Earlier {
		given.From = attendance.MinDate.Time()
	}
	switch {
	case h.Return && holder == h.Employee:
		return ended, nil
	case h.Return, holder == h.Employee && !h.Earlier:
		return nil, nil
	case h.Earlier && slices.ContainsFunc(held, func(b roster.Badge) bool { return b.Employee != h.Employee }):
		return nil, Conflict("earlier", "the badge has had another holder, who keeps its earlier punches")
	case h.Earlier:
		return []roster.Badge{given}, nil
	case holder != "" && !h.Transfer:
		return nil, Conflict("transfer", "must be true to take the badge from "+holder)
	default:
		return append(ended, given), nil
	}
}
