package wages

import (
	"cmp"
	"encoding/json/v2"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/history"
)

// Change is an entry in the history of a person's rates.
type Change struct {
	At  time.Time `json:"at"`
	By  string    `json:"by"`
	Old *Rate     `json:"old,omitzero"`
	New *Rate     `json:"new,omitzero"`
}

// ChangesSince returns what has turned old into list, in the order of the rates' dates.
func (list Rates) ChangesSince(old Rates) (changes []Change) {
	for i := range old {
		if list.At(&old[i]) == nil {
			changes = append(changes, Change{Old: &old[i]})
		}
	}
	for i := range list {
		if was := old.At(&list[i]); was == nil || !was.PaysLike(&list[i]) {
			changes = append(changes, Change{Old: was, New: &list[i]})
		}
	}
	slices.SortStableFunc(changes, func(a, b Change) int { return cmp.Compare(a.From(), b.From()) })
	return changes
}

// From returns the first date whose cost the change can alter.
func (c Change) From() attendance.Date { return cmp.Or(c.New, c.Old).From }

// Logged is a change of a rate or of the options as the audit log has it. It reads as a history.Difference.
type Logged[T any] struct {
	Old *T `json:"old,omitzero"`
	New *T `json:"new,omitzero"`
}

// ChangesIn returns the changes of a person's entries in the audit log, together with those of her HistoryDocument. The oldest
// comes first.
func ChangesIn(entries []history.AuditEntry, stored []Change) ([]Change, error) {
	all := slices.Clone(stored)
	for _, e := range slices.Backward(entries) {
		var logged []Logged[Rate]
		text, err := json.Marshal(e.Changes)
		if err == nil {
			err = json.Unmarshal(text, &logged)
		}
		if err != nil {
			return nil, err
		}
		for _, each := range logged {
			all = append(all, Change{At: e.At, By: cmp.Or(e.Actor, e.Role), Old: each.Old, New: each.New})
		}
	}
	slices.SortStableFunc(all, func(a, b Change) int { return a.At.Compare(b.At) })
	return all, nil
}
