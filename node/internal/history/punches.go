package history

import (
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
)

// PunchesKind is the kind of the entries about imported punches.
const PunchesKind = "punches"

// Import sums up the punches that one request of an import has recorded. Its entries name no employees, because each
// punch is stored with its sender.
type Import struct {
	Punches  int
	From, To attendance.Date
	// Recent has the employee or badge of each punch that was imported so soon that its row looks like a live punch.
	Recent []string
}

// Add counts a punch on a date.
func (i *Import) Add(date attendance.Date) {
	i.Punches++
	i.From = min(cmp.Or(i.From, date), date)
	i.To = max(i.To, date)
}

// Records returns the audit entries of the request. They take the form of a bulk change, so that the history merges the
// requests of one file.
func (i *Import) Records() ([]Record, error) {
	values, err := valuesOf(map[string]int{PunchesKind: i.Punches})
	return []Record{
		{Kind: PunchesKind, Listing: Detail, Changes: []Difference{{From: i.From, To: i.To, New: values}}},
		{Kind: PunchesKind, Listing: Summary, Counts: &Counts{Created: i.Punches}},
	}, err
}

// OwnEvents returns the event for the recent punches that are the importer's own. ids are her id and her badges.
func (i *Import) OwnEvents(importer string, ids []string) []Event {
	own := slices.DeleteFunc(slices.Clone(i.Recent), func(id string) bool { return !slices.Contains(ids, id) })
	if len(own) == 0 {
		return nil
	}
	return []Event{{Employee: importer, Kind: OwnPayKind, From: i.To, To: i.To, New: OwnPay{What: PunchesKind, Punches: len(own)}}}
}
