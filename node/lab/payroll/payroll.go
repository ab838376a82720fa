// Package payroll pays every employee once from the feed of changes, as docs/integrating/payroll-consumer.md explains it. It pays
// hours, and knows no wages. This file is the consumer to copy; command.go gives it HTTP and a file.
package payroll

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
)

// Books are all that a consumer must remember. They must be stored as a whole, in one transaction.
type Books struct {
	Last     int64 // number of the last change that was taken
	Lists    Lists // those that wait for their period
	Payments []Payment
	Erased   map[string]int64 // the number of each employee's erasure
	Unnamed  []int64          // closings that a person must check, because they concern an erased employee
	Handled  int64            // after a restore, the changes up to this number are read for the second time
}

// Lists are the lists of one run, by employee.
type Lists map[string][]Line

// Line is a part of a list. A real consumer may also need its site and job.
type Line struct {
	Amount  string
	Seconds int64
	Days    float64
}

// Payment has the key Change, Employee and Amount, for a bank that must not pay twice either.
type Payment struct {
	Change           int64
	Employee, Period string
	Line
}

type change struct {
	Seq            int64
	Kind, Employee string
	Document       struct {
		Period, From, To string
		Payable          []Line
		Closed           bool
		Lists            *int `json:"pay_lists"`
	}
}

// rewind prepares the books for reading the feed from the start, after a restore has lost changes that they contain.
func (b *Books) rewind() {
	b.Handled = max(b.Handled, b.Last)
	b.Last = 0
	clear(b.Lists)
}

// take notes one change. export returns the lists of some dates, for a closing whose lists are not all in the feed.
func (b *Books) take(c *change, export func(from, to string) (Lists, error)) (err error) {
	if c.Seq != b.Last+1 && (c.Kind != "retention" || c.Seq <= b.Last) { // a retention stands for all changes before it
		return fmt.Errorf("change %d follows change %d: the books are of another company or database", c.Seq, b.Last)
	}
	doc := &c.Document
	switch {
	case c.Seq <= b.Handled:
	case c.Kind == "pay":
		b.Lists[c.Employee] = doc.Payable
	case c.Kind == "period" && doc.Closed:
		lists := b.Lists
		if doc.Lists == nil || *doc.Lists != len(lists) {
			if lists, err = export(doc.From, doc.To); err != nil {
				return err
			}
		}
		b.pay(c, lists)
		clear(b.Lists)
	case c.Kind == "erasure":
		b.Erased[c.Employee] = c.Seq
	}
	b.Last = c.Seq
	return nil
}

// pay pays the lists of a closing, less what earlier closings of the same period have paid.
func (b *Books) pay(closing *change, lists Lists) {
	type key struct{ employee, amount string }
	due := make(map[key]Line)
	add := func(employee string, l Line, sign int64) {
		k := key{employee, l.Amount}
		days := math.Round((due[k].Days+float64(sign)*l.Days)*1e6) / 1e6
		due[k] = Line{l.Amount, due[k].Seconds + sign*l.Seconds, days}
	}
	renamed := false
	for employee, lines := range lists {
		renamed = renamed || strings.HasPrefix(employee, "erased-")
		for _, l := range lines {
			add(employee, l, 1)
		}
	}
	gone := make(map[string]bool) // who was paid for this period, and has been erased since or may have been
	for _, p := range b.Payments {
		if p.Period == closing.Document.Period {
			add(p.Employee, p.Line, -1)
			gone[p.Employee] = gone[p.Employee] || p.Change < b.Erased[p.Employee] || (renamed && len(lists[p.Employee]) == 0)
		}
	}
	inOrder := func(x, y key) int {
		return cmp.Or(cmp.Compare(x.employee, y.employee), cmp.Compare(x.amount, y.amount))
	}
	for _, k := range slices.SortedFunc(maps.Keys(due), inOrder) {
		switch l := due[k]; {
		case l.Seconds == 0 && l.Days == 0:
		case !gone[k.employee] && !strings.HasPrefix(k.employee, "erased-"):
			b.Payments = append(b.Payments, Payment{closing.Seq, k.employee, closing.Document.Period, l})
		case !slices.Contains(b.Unnamed, closing.Seq):
			b.Unnamed = append(b.Unnamed, closing.Seq)
		}
	}
}
