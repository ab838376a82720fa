package wages

import (
	"cmp"
	"slices"
)

// Omission is a part of a person's cost that her rates cannot price.
type Omission string

// The omissions. Countries divide a salary by different numbers of hours and days, so neither rate is derived from the other.
const (
	// NoHours is for a person who had hours, or was employed, without any rate.
	NoHours Omission = "hours"
	// NoOvertime and NoSupplements are for a salary without an hourly rate.
	NoOvertime    Omission = "overtime"
	NoSupplements Omission = "supplements"
	// NoPayouts is for leave that is paid out in days, and for leave or flexitime that is paid out without an hourly rate.
	NoPayouts Omission = "payouts"
	// NoUnpaidLeave is for more unpaid leave than the date has planned hours. The salary is then not lowered by the excess.
	NoUnpaidLeave Omission = "unpaid_leave"
)

// Named is a person whom a report or a preview mentions.
type Named struct {
	Employee string `json:"employee"`
	Name     string `json:"name,omitempty"`
}

// Lacking is a person whose cost leaves something out.
type Lacking struct {
	Named
	LeftOut []Omission `json:"left_out"`
}

// Gaps says what a cost leaves out. All its lists are in order, and have each entry once.
type Gaps struct {
	WithoutRate []Lacking `json:"without_rate"`
	Unpriced    []string  `json:"unpriced"`
}

// Note adds what a bill has left out.
func (g *Gaps) Note(who Named, b *Bill) {
	g.Unpriced = including(g.Unpriced, b.Unpriced...)
	if len(b.LeftOut) == 0 {
		return
	}
	i, found := slices.BinarySearchFunc(g.WithoutRate, who.Employee, func(have Lacking, id string) int { return cmp.Compare(have.Employee, id) })
	if !found {
		g.WithoutRate = slices.Insert(g.WithoutRate, i, Lacking{Named: who})
	}
	g.WithoutRate[i].LeftOut = including(g.WithoutRate[i].LeftOut, b.LeftOut...)
}

// including adds values to a sorted set.
func including[T ~string](set []T, values ...T) []T {
	for _, value := range values {
		if i, found := slices.BinarySearch(set, value); !found {
			set = slices.Insert(set, i, value)
		}
	}
	return set
}

// Text lists what is left out, separated by spaces.
func (l *Lacking) Text() (text string) {
	for i, omission := range l.LeftOut {
		if i > 0 {
			text += " "
		}
		text += string(omission)
	}
	return text
}
