package held

import (
	"slices"
	"time"
)

// maxNamed is how many rows a Summary names.
const maxNamed = 20

// Summary is what the checklist of a pay run shows of its rows.
type Summary struct {
	Count int     `json:"count"`
	Hours float64 `json:"hours"`
	// Latest is the MadeAt of the newest row. A dismissal names it, so that it cannot remove a row that nobody has seen.
	Latest time.Time `json:"latest"`
	// Kinds counts the rows of each kind.
	Kinds map[string]int `json:"kinds"`
	// First has the earliest rows. Rows of wages are only counted, because managers read the checklist too.
	First []Named `json:"first"`
}

// Named is a row with the name of its person, if she is on the roster.
type Named struct {
	Row
	Name string `json:"name,omitempty"`
}

// Add counts a row.
func (s *Summary) Add(r Row, name string) {
	if s.Kinds == nil {
		s.Kinds = make(map[string]int)
	}
	s.Count++
	s.Kinds[r.Kind]++
	s.Hours += r.Hours
	if r.MadeAt.After(s.Latest) {
		s.Latest = r.MadeAt
	}
	at, _ := slices.BinarySearchFunc(s.First, r, func(n Named, r Row) int { return compare(n.Row, r) })
	if r.Kind != Wages && at < maxNamed {
		s.First = slices.Insert(s.First, at, Named{r, name})
		s.First = s.First[:min(len(s.First), maxNamed)]
	}
}
