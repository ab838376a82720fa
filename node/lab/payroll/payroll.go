// Package payroll pays every employee once from the feed of changes, as docs/integrating/payroll-consumer.md explains it. It pays
// worked seconds, and knows no wages. This file is the consumer to copy; command.go gives it HTTP and a file.
package payroll

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Books are all that a consumer must remember. They must be stored as a whole, in one transaction.
type Books struct {
	Last     int64          // number of the last change that was taken
	Days     map[string]Day // by date and employee
	Payments []Payment
	Unnamed  []int64 // changes that an erasure renamed before they were read
	Handled  int64   // after a restore, the changes up to this number are read for the second time
}

// Day is a work date of an employee, in seconds.
type Day struct {
	Worked, Paid     int64
	Adjusted, Erased bool
	SetAside         int64 // what was owed before a restore, until the feed delivers the day again
}

// Payment has the key Change, Employee and Date, for a bank that must not pay twice either.
type Payment struct {
	Employee, Date  string
	Change, Seconds int64
}

type change struct {
	Seq                  int64
	Kind, Employee, Date string
	Document             struct {
		Totals   map[string]int64 // of a day; of an adjustment the difference
		From, To string           // of a period
		Closed   bool
		// Day is the whole day that results from an adjustment.
		Day struct{ Totals map[string]int64 }
	}
}

// rewind prepares the books for reading the feed from the start, after a restore has lost changes that they contain.
//
// What was paid is taken from the payments, because the books have dropped the days of erased employees, and the restore
// may have lost the erasure. Each day then counts as settled until the feed delivers it again, so that nothing is paid for
// a day that the restore has lost, and nothing is taken back for a day that retention has deleted.
func (b *Books) rewind() {
	days := make(map[string]Day)
	for _, p := range b.Payments {
		key := p.Date + " " + p.Employee
		paid := days[key].Paid + p.Seconds
		days[key] = Day{Worked: paid, Paid: paid}
	}
	for key, d := range b.Days {
		days[key] = Day{Worked: d.Paid, Paid: d.Paid, SetAside: d.SetAside + d.Worked - d.Paid}
	}
	b.Days = days
	b.Handled = max(b.Handled, b.Last)
	b.Last = 0
}

// take notes one change. A closing pays what each closed day has now, less what was paid for it.
func (b *Books) take(c *change) error {
	if c.Seq != b.Last+1 && (c.Kind != "retention" || c.Seq <= b.Last) { // a retention stands for all changes before it
		return fmt.Errorf("change %d follows change %d: the books are of another company or database", c.Seq, b.Last)
	}
	b.Last = c.Seq
	key := c.Date + " " + c.Employee
	doc := &c.Document
	was := b.Days[key]
	again := c.Seq <= b.Handled
	switch {
	case strings.HasPrefix(c.Employee, "erased-"): // the books may have the same day under the real name
		if !again {
			b.Unnamed = append(b.Unnamed, c.Seq)
		}
	case c.Kind == "day":
		b.Days[key] = Day{Worked: doc.Totals["worked_seconds"], Paid: was.Paid}
	case c.Kind == "adjustment" && b.Handled > 0: // after a restore, the books may lack the day that the difference refers to
		b.Days[key] = Day{Worked: doc.Day.Totals["worked_seconds"], Paid: was.Paid, Adjusted: true}
	case c.Kind == "adjustment":
		b.Days[key] = Day{Worked: was.Worked + doc.Totals["worked_seconds"], Paid: was.Paid, Adjusted: true}
	case c.Kind == "period" && doc.Closed && !again:
		b.pay(c)
		b.dropErased()
	case c.Kind == "erasure":
		b.markErased(c.Employee)
		if !again { // the id may have been used again, and the days of that employment are still to come
			b.dropErased()
		}
	}
	return nil
}

// pay pays what is owed for the days of a period that has closed, and for every adjusted day.
func (b *Books) pay(closing *change) {
	for _, key := range slices.Sorted(maps.Keys(b.Days)) {
		date, employee, _ := strings.Cut(key, " ")
		d := b.Days[key]
		inPeriod := closing.Document.From <= date && date <= closing.Document.To
		if (inPeriod || d.Adjusted) && d.Worked != d.Paid {
			b.Payments = append(b.Payments, Payment{employee, date, closing.Seq, d.Worked - d.Paid})
			d.Paid = d.Worked
			b.Days[key] = d
		}
	}
}

// markErased notes an erasure in the employee's days. The feed no longer has these days under her id, so what rewind has
// set aside is owed again, at the next closing.
func (b *Books) markErased(employee string) {
	for key, d := range b.Days {
		if _, whose, _ := strings.Cut(key, " "); whose == employee {
			b.Days[key] = Day{Worked: d.Worked + d.SetAside, Paid: d.Paid, Adjusted: d.Adjusted || d.SetAside != 0, Erased: true}
		}
	}
}

// dropErased deletes the days of erased employees for which nothing is owed.
func (b *Books) dropErased() {
	maps.DeleteFunc(b.Days, func(_ string, d Day) bool { return d.Erased && d.Worked == d.Paid })
}
