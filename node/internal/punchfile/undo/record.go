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
// so it also covers an import that was interrupted. The lists come last, because the store reads the members before them alone.
type Record struct {
	Import   string    `json:"import"`
	Employee string    `json:"employee,omitempty"` // left out of the stored document, which is filed under it
	MadeAt   time.Time `json:"made_at,omitzero"`
	// From and To are the first and the last date of the punches. Retention looks for the member "date".
	From attendance.Date `json:"from,omitzero"`
	To   attendance.Date `json:"date,omitzero"`

	Punches  IDs `json:"punches,omitempty"`  // all that the file has
	Found    IDs `json:"found,omitempty"`    // those of Punches that counted before the import
	Replaced IDs `json:"replaced,omitempty"` // the punches of earlier imports that it has voided
	// Undone says that an undo was begun. Whether it took effect is for an Undoing to find out.
	Undone bool `json:"undone,omitzero"`
	// Finished says, of a record that is about to be marked as undone, that no correction of the undo is outstanding.
	Finished bool `json:"-"`
}

// Summary adds up the records of one import.
type Summary struct {
	Import string    `json:"import"`
	MadeAt time.Time `json:"made_at"` // of its latest run, or of its undo
	// From and To are the dates of its first and its last punch, including those that it has replaced.
	From    attendance.Date `json:"from"`
	To      attendance.Date `json:"to"`
	People  int             `json:"people"`
	Punches int             `json:"punches"`
	Undone  bool            `json:"undone"` // for all of its people
}

// SetDates takes the dates of the import's records, which Around has widened.
func (s *Summary) SetDates(from, to attendance.Date) {
	s.From = min(from+slackDays, to)
	s.To = max(to-slackDays, s.From)
}

// ChangedNothing reports whether the import found all of the person's punches in place.
func (r *Record) ChangedNothing() bool { return len(r.Found) == len(r.Punches) && len(r.Replaced) == 0 }

func (r *Record) added(id punch.ID) bool { return r.Punches.Has(id) && !r.Found.Has(id) }

// Near returns the record without the punches that lie outside some dates, because a nightly import of a clock's whole log leaves
// far larger records than a small file needs. It keeps one punch that the import has added, which can prove that it was sent.
func (r *Record) Near(from, to attendance.Date) *Record {
	witness := slices.IndexFunc(r.Punches, r.added)
	near := func(ids IDs) (kept IDs) {
		for _, id := range ids {
			date := attendance.DateOf(id.Day())
			if (from <= date && date <= to) || (witness >= 0 && id == r.Punches[witness]) {
				kept = append(kept, id)
			}
		}
		return kept
	}
	short := *r
	short.Punches = near(r.Punches)
	short.Found = near(r.Found)
	short.Replaced = near(r.Replaced)
	return &short
}

// Size counts the ids in the record's lists.
func (r *Record) Size() int { return len(r.Punches) + len(r.Found) + len(r.Replaced) }

// Added returns the punches that did not count before the import.
func (r *Record) Added() IDs { return slices.DeleteFunc(slices.Clone(r.Punches), r.Found.Has) }

// Continue returns the record to store for a run of an import. sent has the punches of the run and what it replaces, earlier is the
// record of the same import or nil, and counts says whether a punch counts now.
//
// The run may repeat an interrupted one, so a punch that the import has once added stays its own, and a punch that it has replaced
// stays replaced unless it counts again.
func Continue(sent, earlier *Record, counts func(punch.ID) bool) *Record {
	next := Record{Import: sent.Import, Employee: sent.Employee, MadeAt: sent.MadeAt}
	if earlier == nil {
		earlier = new(Record)
	}
	next.Punches = earlier.Punches.With(sent.Punches...)
	next.Found = slices.DeleteFunc(slices.Clone(next.Punches), func(id punch.ID) bool {
		return earlier.added(id) || (sent.Punches.Has(id) && !counts(id))
	})
	next.Replaced = slices.DeleteFunc(slices.Clone(earlier.Replaced), counts).With(sent.Replaced...)
	if all := next.Punches.With(next.Replaced...); len(all) > 0 {
		next.From, next.To = Around(all[0].Time(), all[len(all)-1].Time())
	}
	return &next
}
