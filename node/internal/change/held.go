package change

import (
	"fmt"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/day/held"
	"github.com/punchclock/punchclock/node/punch"
)

// HeldRows stores the rows that an import has held back, and deletes those that it has released. A row in both lists stays, and so
// do the actor's own rows.
//
// The audit entries of this file have counts but no ids, because an id need not be anybody's, and no erasure would find it there.
type HeldRows struct{ Put, Gone []held.Row }

// importRight returns the permission that an import of a kind requires.
func importRight(kind string) auth.Action {
	if kind == held.Wages {
		return rights.ManageWages
	}
	return rights.WriteRoster
}

// MayImport reports whether the actor may hold, release and dismiss rows of a kind.
func MayImport(by access.Actor, kind string) bool { return by.Reach(importRight(kind)) == auth.Company }

// kind returns the kind of the first row. All rows come from one import.
func (h HeldRows) kind() string {
	if len(h.Put) > 0 {
		return h.Put[0].Kind
	}
	if len(h.Gone) > 0 {
		return h.Gone[0].Kind
	}
	return ""
}

func (h HeldRows) needs() (Needs, error) {
	for _, r := range slices.Concat(h.Put, h.Gone) {
		if err := r.Validate(); err != nil {
			return Needs{}, err
		}
		if r.Kind != h.kind() {
			return Needs{}, punch.InvalidField("kind", "must be the same in all rows")
		}
	}
	return Needs{Held: true}, nil
}

func (h HeldRows) decide(d *decision) error {
	var stored, released int
	for _, r := range h.Gone {
		if !d.isOwnHeld(r.Employee) {
			released += d.next.Held.Remove(r.Key(), r.Date, r.Date)
		}
	}
	for _, r := range h.Put {
		r.MadeAt = d.stored.Now
		if d.next.Held.Put(r) {
			stored++
		}
	}
	if d.next.Held.Count() > held.MaxRows {
		return punch.Errorf(punch.TooLarge, "the rows that this import has held back are not on the checklist, because a company can have at most %d "+
			"such rows; answer the import's questions, or dismiss the rows of earlier pay runs and import the file again", held.MaxRows)
	}
	if stored+released > 0 {
		d.audit("held_rows", h.kind(), object{"held": stored, "released": released})
	}
	return nil
}

// isOwnHeld reports whether the rows of an employee must be left to somebody else than the actor, because a row that is never imported
// can be an unpaid absence or a shorter day.
func (d *decision) isOwnHeld(employee string) bool {
	return employee != "" && d.By.Is(employee) && !d.selfApproval(employee)
}

// HeldDismissal takes the held rows of some dates off the checklist. It leaves the kinds that the actor may not import, and her own rows.
type HeldDismissal struct {
	From, To attendance.Date
	Kind     string    // empty for all kinds
	Seen     time.Time // the held.Summary.Latest that the actor saw
}

// Dismissed is the result of a HeldDismissal.
type Dismissed struct {
	Dismissed int `json:"dismissed"`
	// Own and Forbidden count the rows that are left to somebody else.
	Own       int `json:"own"`
	Forbidden int `json:"forbidden"`
}

func (h HeldDismissal) needs() (Needs, error) {
	if h.Kind != "" && !slices.Contains(held.Kinds, h.Kind) {
		return Needs{}, punch.InvalidField("kind", "must be one of %v", held.Kinds)
	}
	if h.Seen.IsZero() {
		return Needs{}, punch.InvalidField("latest", "must be the member latest of held_rows in the run's checklist")
	}
	return Needs{Held: true}, nil
}

func (h HeldDismissal) decide(d *decision) error {
	if h.Kind != "" && !MayImport(d.By, h.Kind) {
		return punch.Errorf(punch.Forbidden, "only somebody who may import %s may dismiss their rows", h.Kind)
	}
	result := &d.plan.Dismissed
	var gone held.Summary
	for key, document := range d.stored.Held {
		rows := document.Between(h.From, h.To)
		switch {
		case h.Kind != "" && key.Kind != h.Kind:
		case !MayImport(d.By, key.Kind):
			result.Forbidden += len(rows)
		case d.isOwnHeld(key.Employee):
			result.Own += len(rows)
		default:
			d.next.Held.Remove(key, h.From, h.To)
			for _, r := range rows {
				gone.Add(key.Row(r), "")
			}
		}
	}
	if gone.Latest.After(h.Seen) {
		return refuse(punch.Conflict, "latest", "an import has held back further rows, so nothing was dismissed; read the checklist again")
	}
	result.Dismissed = gone.Count
	if gone.Count > 0 {
		d.audit("held_rows_dismissed", fmt.Sprintf("from %s to %s", h.From, h.To), object{"dismissed": gone.Count, "hours": gone.Hours, "kinds": gone.Kinds})
	}
	return nil
}

// deriveHeld adds the changed documents to the plan, and says for each of their months whether it still has rows.
func (d *decision) deriveHeld() {
	months := make(map[string]bool)
	d.plan.Held = diff(d.stored.Held, d.next.Held, func(key held.Key, _, _ *held.Document) { months[key.Month] = false })
	for key := range d.next.Held {
		if _, changed := months[key.Month]; changed {
			months[key.Month] = true
		}
	}
	if len(months) > 0 {
		d.plan.HeldMonths = months
	}
}
