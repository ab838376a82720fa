package leave

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// Subtotal is what remained of each kind of leave when the current leave year began, so that a balance with carry-over need
// not compute every earlier year again. Unlike the Closing that retention stores, it is only a cache, and counts only while
// its Basis matches what the reader finds.
type Subtotal struct {
	// From is the first date that the subtotal depends on. It is stored as "date", by which retention deletes a person's
	// documents.
	From    attendance.Date `json:"date"`
	Basis   string          `json:"basis"`
	Closing Closing         `json:"closing"`
}

// CurrentYear returns the first date of the leave year that contains Today.
func (a *Account) CurrentYear() attendance.Date { return a.years().First(a.years().YearOf(a.Today)) }

// TakesSubtotal reports whether the account's balances depend on the years before the current one, and only through what
// remained of them. A pending request in such a year needs the year itself, because it is checked as if it were approved.
func (a *Account) TakesSubtotal() bool {
	start := a.CurrentYear()
	from, _ := a.Reach()
	earlier := func(r Request) bool { return r.From < start }
	return from < start && a.years().First(a.Year) >= start && !slices.ContainsFunc(a.Pending, earlier)
}

// basis covers all that the earlier years depend on. records is the version of those inputs that an account holds only in
// part, or not at all: the person's employment, plans, absences, entries and hours, and the company's rules.
func (a *Account) basis(records string) (string, error) {
	return ledger.Basis(records, a.CurrentYear(), a.Company, a.Personal, a.Closing, a.KeptFrom, attendance.FoldVersion, zone.Version())
}

// Resumed returns a copy of the account that takes the years before the current one from a subtotal, or nil if the subtotal
// does not hold for this version of the records.
func (a *Account) Resumed(s Subtotal, records string) (*Account, error) {
	basis, err := a.basis(records)
	if err != nil || basis != s.Basis {
		return nil, err
	}
	resumed := *a
	resumed.Closing = s.Closing
	return &resumed, nil
}

// Subtotal computes the subtotal of an account of the current year, which must cover the dates from the one that Reach returns.
func (a *Account) Subtotal(records string) (s Subtotal, err error) {
	before := *a
	before.Year--
	s.From, _ = a.Reach()
	s.Closing = before.Close()
	s.Basis, err = a.basis(records)
	return s, err
}
