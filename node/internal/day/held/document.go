package held

import (
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
)

// MonthLayout is the format of Key.Month.
const MonthLayout = "2006-01"

// Key identifies a Document.
type Key struct{ Employee, Month, Kind string }

// Key returns the key of the document that stores r.
func (r Row) Key() Key { return Key{r.Employee, r.Date.Time().Format(MonthLayout), r.Kind} }

// Document is the stored form of one person's rows of one kind in one month. A month bounds its size, lets a checklist read only
// the months of its run, and lets retention delete old rows although newer ones are held.
type Document struct {
	// Date is that of the last row. Retention reads it.
	Date attendance.Date `json:"date"`
	// Rows are in the order of their dates. They lack Kind and Employee, which the key has.
	Rows []Row `json:"rows"`
}

// Row returns one of the rows of the document with this key, with its whole identity.
func (k Key) Row(stored Row) Row {
	stored.Kind = k.Kind
	stored.Employee = k.Employee
	return stored
}

// Between returns the document's rows of some dates.
func (d Document) Between(from, to attendance.Date) []Row {
	return slices.DeleteFunc(slices.Clone(d.Rows), func(r Row) bool { return r.Date < from || r.Date > to })
}

// Documents are a company's rows. The methods replace a document instead of modifying it, so a shallow copy can be edited.
type Documents map[Key]Document

// Put stores a row, and reports whether it is new or differs from the stored one. A row of wages loses its hours, in case they
// say something about the rate.
func (all Documents) Put(r Row) bool {
	key := r.Key()
	r.Kind = ""
	r.Employee = ""
	if key.Kind == Wages {
		r.Hours = 0
	}
	if slices.ContainsFunc(all[key].Rows, r.Same) {
		return false
	}
	rows := slices.DeleteFunc(slices.Clone(all[key].Rows), func(old Row) bool { return old.Date == r.Date })
	rows = append(rows, r)
	slices.SortFunc(rows, func(a, b Row) int { return cmp.Compare(a.Date, b.Date) })
	all.set(key, rows)
	return true
}

// Remove deletes a document's rows of some dates, and returns how many there were.
func (all Documents) Remove(key Key, from, to attendance.Date) int {
	old := all[key].Rows
	all.set(key, slices.DeleteFunc(slices.Clone(old), func(r Row) bool { return from <= r.Date && r.Date <= to }))
	return len(old) - len(all[key].Rows)
}

// Count returns the number of rows.
func (all Documents) Count() (n int) {
	for _, document := range all {
		n += len(document.Rows)
	}
	return n
}

func (all Documents) set(key Key, rows []Row) {
	if len(rows) == 0 {
		delete(all, key)
		return
	}
	all[key] = Document{Date: rows[len(rows)-1].Date, Rows: rows}
}
