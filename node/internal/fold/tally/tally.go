// Package tally keeps the counts of a large company's board current, so that a reader need not count the company's days. It
// has no SQL, and no fold depends on it. "Counts of boards" in node/internal/fold/DESIGN.md lists the writers of days and of
// the roster, and shows how each is noticed.
//
// The counts are the sum of two stored documents. Folds write the Tally, which is a running sum of the differences that
// they have made. Readers write the baseline, which is a count of the rows minus the tally of the same snapshot. Folds that
// commit during or after that count only add to the tally, so the reader needs no lock while it counts, and its baseline is
// still right when it is stored.
package tally

import (
	"encoding/json/v2"
	"maps"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

const (
	// datesBack reaches yesterday in the westernmost time zone, and datesAhead today in the easternmost.
	datesBack  = 2
	datesAhead = 1
	// maxDates bounds the size of a tally. Only days in the future can fill it, such as those of a device with a wrong clock.
	maxDates = 16
)

// Covers reports whether the counts of a date are stored at the time now.
func Covers(date attendance.Date, now time.Time) bool {
	today := attendance.DateOf(now.UTC())
	return today-datesBack <= date && date <= today+datesAhead
}

// Tally is the sum of the differences that an unbroken run of a company's changes has made to the counts. The run is
// given in sequence numbers of the change feed. Each write of a day takes such a number, so a writer that does not maintain
// the tally leaves Until behind the company's next number, which ends the run.
type Tally struct {
	Since int64 `json:"since"` // the number of the run's first change, which identifies the run
	Until int64 `json:"until"` // the number after its last change
	// From is the first date whose differences are kept. It never falls, even if the clocks of two nodes differ.
	From  attendance.Date             `json:"from,omitzero"`
	Dates map[attendance.Date]numbers `json:"dates"`
}

// Resume returns the tally of a company whose next change has the number nextSeq. If the stored document has missed a change
// or cannot be read, the result is an empty tally that begins a new run.
func Resume(stored string, nextSeq int64) *Tally {
	var t Tally
	err := json.Unmarshal([]byte(stored), &t, json.RejectUnknownMembers(true))
	if err != nil || t.Until != nextSeq || t.Dates == nil {
		return &Tally{Since: nextSeq, Until: nextSeq, Dates: make(map[attendance.Date]numbers)}
	}
	return &t
}

// forgetOldDates drops the dates that Covers no longer accepts.
func (t *Tally) forgetOldDates(now time.Time) {
	t.From = max(t.From, attendance.DateOf(now.UTC())-datesBack)
	maps.DeleteFunc(t.Dates, func(date attendance.Date, _ numbers) bool { return date < t.From })
}

// Document returns the text to store once the tally includes all changes before the number nextSeq. It returns "" for a
// tally that is nil or too large. The caller then stores nothing, which ends the run.
func (t *Tally) Document(nextSeq int64) string {
	if t == nil || len(t.Dates) > maxDates {
		return ""
	}
	t.Until = nextSeq
	return encode(t)
}

// encode returns "" for a value that cannot be encoded, which no reader accepts as a document.
func encode(value any) string {
	text, err := json.Marshal(value, json.Deterministic(true))
	if err != nil {
		return ""
	}
	return string(text)
}
