package rezone

import (
	"cmp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/payroll"
)

// maxCounted is the number of punches at which a List stops its search. That is enough to tell which sources are affected, and
// counting on would fold the days of everybody in a large company whenever someone opens the checklist.
const maxCounted = 5000

// List is what the checklist of a pay run shows of the misplaced punches.
type List struct {
	Count int `json:"count"`
	// Incomplete says that there may be more, because the list is full or the search has failed.
	Incomplete bool     `json:"incomplete,omitzero"`
	Sources    []Source `json:"sources"`
}

// Source counts the misplaced punches of one source, and names the earliest.
type Source struct {
	Source string          `json:"source"`
	Count  int             `json:"count"`
	From   attendance.Date `json:"from"`
	To     attendance.Date `json:"to"`
	First  []Item          `json:"first"`
}

// Item is a misplaced punch, with both times in the zone of its day.
type Item struct {
	payroll.Item
	At       time.Time `json:"at"`
	FileTime time.Time `json:"file_time"`
}

// Add counts some punches, and reports whether the list has room for more.
func (l *List) Add(found []Misplaced) (hasRoom bool) {
	for i := range found {
		m := &found[i]
		place, known := slices.BinarySearchFunc(l.Sources, m.Source, func(s Source, name string) int { return cmp.Compare(s.Source, name) })
		if !known && len(l.Sources) == payroll.MaxItems {
			l.Incomplete = true
			continue
		}
		if !known {
			l.Sources = slices.Insert(l.Sources, place, Source{Source: m.Source, From: m.Date, To: m.Date})
		}
		l.Sources[place].add(m)
		l.Count++
	}
	l.Incomplete = l.Incomplete || l.Count >= maxCounted
	return !l.Incomplete
}

func (s *Source) add(m *Misplaced) {
	s.Count++
	s.From = min(s.From, m.Date)
	s.To = max(s.To, m.Date)

	item := Item{Employee: m.Employee, Date: m.Date, At: m.At.In(m.To.Location()), FileTime: m.To}
	place, _ := slices.BinarySearchFunc(s.First, item, func(a, b Item) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Employee, b.Employee)) })
	s.First = slices.Insert(s.First, place, item)
	s.First = s.First[:min(len(s.First), payroll.MaxItems)]
}

// Items returns the punches that the list names, so that the caller can add the people's names.
func (l *List) Items() (items []*Item) {
	for i := range l.Sources {
		for j := range l.Sources[i].First {
			items = append(items, &l.Sources[i].First[j])
		}
	}
	return items
}
