package held

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
)

type personDate struct {
	employee string
	date     attendance.Date
}

// Ledger collects what one import holds back and releases. It is not safe for concurrent use.
type Ledger struct {
	kind     string
	stored   map[personDate]Row
	held     map[personDate]Row
	released map[personDate]bool // has only keys of stored
}

// Begin returns the ledger for an import of a kind. It ignores the stored rows of other kinds.
func Begin(kind string, stored []Row) *Ledger {
	l := &Ledger{kind: kind, stored: make(map[personDate]Row), held: make(map[personDate]Row), released: make(map[personDate]bool)}
	for _, r := range stored {
		if r.Kind == kind {
			l.stored[personDate{r.Employee, r.Date}] = r
		}
	}
	return l
}

// Hold holds a row back, as one of the ledger's kind. Rows with one identity add up their hours, and keep the line and the code
// of the earliest line. Together they replace the stored row, so importing a file twice does not double its hours.
func (l *Ledger) Hold(r Row) {
	r.Kind = l.kind
	key := personDate{r.Employee, r.Date}
	if earlier, found := l.held[key]; found {
		hours := earlier.Hours + r.Hours
		if earlier.Line <= r.Line {
			r = earlier
		}
		r.Hours = hours
	}
	l.held[key] = r
}

// Release notes that the import has stored a row, or has skipped it on purpose. If the import also holds a row with that
// identity, before or afterwards, the identity stays held.
func (l *Ledger) Release(employee string, date attendance.Date) {
	key := personDate{employee, date}
	if _, found := l.stored[key]; found {
		l.released[key] = true
	}
}

// Changes returns the rows to store and those to delete, in the order of their dates. A row that is already stored as it was
// held is in neither list.
func (l *Ledger) Changes() (put, gone []Row) {
	for key, r := range l.held {
		if !r.Same(l.stored[key]) {
			put = append(put, r)
		}
	}
	for key := range l.released {
		if _, again := l.held[key]; !again {
			gone = append(gone, l.stored[key])
		}
	}
	slices.SortFunc(put, compare)
	slices.SortFunc(gone, compare)
	return put, gone
}
