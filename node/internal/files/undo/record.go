package undo

import (
	"encoding/base64"
	"errors"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

// MaxRecordedIDs bounds each list of a Record, so that a record fits into one request.
const MaxRecordedIDs = 15_000

// IDs is a sorted set of punch ids. Its text is the base64 of their bytes, which is half as long as a list of strings.
type IDs []punch.ID

func compareIDs(a, b punch.ID) int { return slices.Compare(a[:], b[:]) }

// With returns the union of a set and some ids.
func (ids IDs) With(more ...punch.ID) IDs {
	union := slices.Concat(ids, more)
	slices.SortFunc(union, compareIDs)
	return slices.Compact(union)
}

// Has reports whether the set has an id.
func (ids IDs) Has(id punch.ID) bool {
	_, found := slices.BinarySearchFunc(ids, id, compareIDs)
	return found
}

// MarshalText implements encoding.TextMarshaler.
func (ids IDs) MarshalText() ([]byte, error) {
	var raw []byte
	for _, id := range ids {
		raw = append(raw, id[:]...)
	}
	return base64.StdEncoding.AppendEncode(nil, raw), nil
}

// UnmarshalText implements encoding.TextUnmarshaler.
func (ids *IDs) UnmarshalText(text []byte) error {
	const size = len(punch.ID{})
	raw, err := base64.StdEncoding.AppendDecode(nil, text)
	if err != nil || len(raw)%size != 0 {
		return errors.New("must be the base64 of whole punch ids")
	}
	var list []punch.ID
	for id := range slices.Chunk(raw, size) {
		list = append(list, punch.ID(id))
	}
	*ids = IDs(nil).With(list...)
	return nil
}

// Record says what one import has done to the punches under one id. Two files that have the same row give it the same punch
// ids, so the punches alone cannot tell which import they belong to. A record is written before the first punch is sent, and
// so it also covers an import that was interrupted.
type Record struct {
	Import   string    `json:"import"`
	Employee string    `json:"employee,omitempty"` // left out of the stored document, which is filed under it
	MadeAt   time.Time `json:"made_at,omitzero"`
	// From and To are the first and the last date of the punches. Retention looks for the member "date".
	From attendance.Date `json:"from,omitzero"`
	To   attendance.Date `json:"date,omitzero"`

	Punches  IDs  `json:"punches,omitempty"`  // all that the file has
	Found    IDs  `json:"found,omitempty"`    // those of Punches that counted before the import
	Replaced IDs  `json:"replaced,omitempty"` // the punches of earlier imports that it has voided
	Undone   bool `json:"undone,omitzero"`
}

// ChangedNothing reports whether the import found all of the person's punches in place.
func (r *Record) ChangedNothing() bool { return len(r.Found) == len(r.Punches) && len(r.Replaced) == 0 }

func (r *Record) added(id punch.ID) bool { return r.Punches.Has(id) && !r.Found.Has(id) }

// Undoing decides what the undo of an import does to the punches under one id.
type Undoing struct {
	Own    *Record // nil if the import has no record, because an earlier release or a kiosk's token made it
	Others []*Record
	// Idle says that the import changed nothing for anyone. It then repeated an earlier import, and stands for that one
	// unless that has a record of its own.
	Idle bool
}

func (u *Undoing) other(undone bool, test func(*Record) bool) bool {
	return slices.ContainsFunc(u.Others, func(r *Record) bool { return r.Undone == undone && test(r) })
}

// Shared reports whether another import that has not been undone has a punch too.
func (u *Undoing) Shared(id punch.ID) bool {
	return u.other(false, func(r *Record) bool { return r.Punches.Has(id) })
}

// abandoned reports whether a punch came from an import that has been undone, and no other import has it.
func (u *Undoing) abandoned(id punch.ID) bool {
	return !u.Shared(id) && u.other(true, func(r *Record) bool { return r.added(id) })
}

// Spares reports whether a punch of the file must stay, because it was there before the import, or because a later import
// has found it in place. The last import that has a punch takes it back.
func (u *Undoing) Spares(id punch.ID) bool {
	switch {
	case u.Own == nil:
		return false
	case !u.Own.Found.Has(id):
		return u.other(false, func(r *Record) bool { return r.Found.Has(id) })
	case u.Idle:
		return u.Shared(id)
	}
	return !u.abandoned(id)
}

// Reinstates reports whether a punch that the import has replaced must count again.
func (u *Undoing) Reinstates(id punch.ID) bool {
	return u.Own != nil && u.Own.Replaced.Has(id) && !u.abandoned(id)
}

// Buried reports whether a later import has replaced a punch of an import that was itself a replacement. Undoing the middle
// one of three would put the first one's shifts beside those of the last.
func (u *Undoing) Buried() bool {
	if u.Own == nil || u.Own.Undone || len(u.Own.Replaced) == 0 {
		return false
	}
	return u.other(false, u.Own.replacedBy)
}

func (r *Record) replacedBy(other *Record) bool {
	return other.MadeAt.After(r.MadeAt) && slices.ContainsFunc(other.Replaced, r.Punches.Has)
}

// Continue returns the record to store for a run of an import. sent has the punches of the run and what it replaces, stored
// has all records of the same person, and counts says whether a punch counts now.
//
// A run continues the stored record of its import, because it may repeat an interrupted run, whose punches it must not take
// for those of another import. It begins a new record if the import has been undone or replaced since. The punches that a
// replacement has left in place stay the import's own.
func Continue(sent *Record, stored []*Record, counts func(punch.ID) bool) *Record {
	next := Record{Import: sent.Import, Employee: sent.Employee, MadeAt: sent.MadeAt}
	var earlier Record
	for _, r := range stored {
		if r.Import == sent.Import && !r.Undone {
			earlier = *r
		}
	}
	if earlier.Import != "" && !slices.ContainsFunc(stored, func(o *Record) bool { return !o.Undone && earlier.replacedBy(o) }) {
		next = earlier
	}
	found := slices.DeleteFunc(slices.Clone(sent.Punches), func(id punch.ID) bool { return earlier.added(id) || !counts(id) })
	next.Found = slices.DeleteFunc(slices.Clone(next.Found), sent.Punches.Has).With(found...)
	next.Punches = next.Punches.With(sent.Punches...)
	next.Replaced = next.Replaced.With(sent.Replaced...)
	if all := next.Punches.With(next.Replaced...); len(all) > 0 {
		next.From, next.To = Around(all[0].Time(), all[len(all)-1].Time())
	}
	return &next
}
