package ledger

import (
	"encoding/json/v2"
	"fmt"
	"hash/fnv"
	"math"
	"slices"
	"strconv"

	"github.com/punchclock/punchclock/node/attendance"
)

const (
	// DeductionDays is for how many days before today an account knows which time off in lieu it has deducted.
	DeductionDays = 731
	// subtotalVersion must be raised when the same stored records give another balance than before. A subtotal of another
	// version is then ignored.
	subtotalVersion = 1
	// keptMonths lets a correction or an export of the past year start from a subtotal.
	keptMonths = 13
	// quietDays is how long a month must be over before it gets a subtotal, because recent days often change.
	quietDays = 7
)

// Subtotals are the sums of a flexitime account's days and adjustments at the ends of recent months, so that a balance has
// to add only what follows. They are a cache. They include neither the opening balance nor payouts and manual entries, and
// no writer has to maintain them. Instead, the reader checks them against the company's feed, in which every release
// records each new day, each adjustment, and each closing or reopening of a period. "Subtotals of balances" in
// node/internal/store/DESIGN.md gives the argument.
type Subtotals struct {
	// From is the account's opening date. It is stored as "date", by which retention deletes a person's documents.
	From  attendance.Date `json:"date"`
	Basis string          `json:"basis"`
	// Seq is the number of the first change in the feed that the subtotals do not reflect.
	Seq    int64      `json:"seq"`
	Months []Subtotal `json:"months"` // in the order of their dates
	// Open lists the dates that were not closed. Only their days can change without a change to a period.
	Open     []Dates     `json:"open,omitempty"`
	Deducted []Deduction `json:"deducted,omitempty"`
}

// Subtotal is the sum of the days up to a date, and of the adjustments that are booked up to that date.
type Subtotal struct {
	Until     attendance.Date `json:"until"`
	Seconds   int64           `json:"seconds"`
	Adjusted  int64           `json:"adjusted,omitzero"`
	Uncounted int             `json:"uncounted,omitzero"`
	LacksDay  bool            `json:"lacks_day,omitzero"` // an open date has no stored day
	// Adjustments is a sequence number below which every adjustment is booked by Until, and so need not be read.
	Adjustments int64 `json:"adjustments"`
}

// Dates are the dates from From to To.
type Dates struct {
	From attendance.Date `json:"from"`
	To   attendance.Date `json:"to"`
}

// Deduction says that the line of the date On has deducted the time off in lieu of a work date.
type Deduction struct {
	On       attendance.Date `json:"on"`
	WorkDate attendance.Date `json:"work_date"`
}

// Basis returns a digest of what a subtotal has been computed from, and of the version of that computation.
func Basis(inputs ...any) (string, error) {
	h := fnv.New64a()
	if err := json.MarshalWrite(h, append(inputs, subtotalVersion), json.Deterministic(true)); err != nil {
		return "", fmt.Errorf("encode the inputs of a subtotal: %w", err)
	}
	return strconv.FormatUint(h.Sum64(), 36), nil
}

// MonthStart returns the first date of a date's month.
func MonthStart(date attendance.Date) attendance.Date {
	return date - attendance.Date(date.Time().Day()-1)
}

func monthEnd(date attendance.Date) attendance.Date { return MonthStart(MonthStart(date)+31) - 1 }

// dayState is what a sum has learnt about a date.
type dayState uint8

const (
	noDay dayState = iota
	countedDay
	uncountedDay
)

// booking is the sequence number of an adjustment, and the date on which it is booked.
type booking struct {
	seq int64
	on  attendance.Date
}

// Sum adds up an account until a date. Its caller adds the days from First on and the adjustments from FirstAdjustment on,
// and reports the changes that the feed has had since Seq. The result is right only if StaleFrom is still zero afterwards.
type Sum struct {
	FlexitimeAccount
	// Closed must list the closed periods that end on First or later, before any day is added.
	Closed []Dates
	// StaleFrom is the earliest date that has changed although the sum's subtotal covers it.
	StaleFrom attendance.Date

	to       attendance.Date
	basis    string
	stored   Subtotals // without the months after start
	start    Subtotal
	latest   bool // no later month is stored that may still be valid
	days     []dayState
	bookings []booking
}

// NewSum starts a sum until the date to. It starts from the latest subtotal before the month of that date, so that it has
// the lines of that month for a statement. Subtotals from the date staleFrom on are ignored, unless that date is zero.
func NewSum(opened FlexitimeBalance, policy *FlexitimePolicy, stored Subtotals, to, staleFrom attendance.Date) (*Sum, error) {
	basis, err := Basis(opened.From, opened.Carried, policy)
	if err != nil {
		return nil, err
	}
	if stored.Basis != basis || opened.Seconds == nil {
		stored = Subtotals{}
	}
	if staleFrom != 0 {
		stored.Months = monthsBefore(stored.Months, staleFrom)
	}
	valid := len(stored.Months)
	stored.Months = monthsBefore(stored.Months, MonthStart(to))

	s := &Sum{to: to, basis: basis, latest: len(stored.Months) == valid}
	s.FlexitimeAccount = FlexitimeAccount{FlexitimeBalance: opened, FlexitimePolicy: policy}
	s.start.Until = opened.From - 1
	if len(stored.Months) > 0 {
		s.resume(stored)
	}
	s.days = make([]dayState, max(0, to-s.start.Until))
	return s, nil
}

func monthsBefore(months []Subtotal, date attendance.Date) []Subtotal {
	for len(months) > 0 && months[len(months)-1].Until >= date {
		months = months[:len(months)-1]
	}
	return months
}

// resume takes over the last of the stored months.
func (s *Sum) resume(stored Subtotals) {
	s.start = stored.Months[len(stored.Months)-1]
	s.stored = Subtotals{Seq: stored.Seq, Months: stored.Months}
	for _, open := range stored.Open {
		if open.From <= s.start.Until {
			s.stored.Open = append(s.stored.Open, Dates{open.From, min(open.To, s.start.Until)})
		}
	}
	s.deducted = slices.DeleteFunc(slices.Clone(stored.Deducted), func(d Deduction) bool { return d.On > s.start.Until })
	s.add(Line{Date: s.start.Until, Type: Opening, Amount: float64(s.start.Seconds)})
	s.Adjusted += s.start.Adjusted
	s.Uncounted += s.start.Uncounted
}

// First returns the first date whose day must be added.
func (s *Sum) First() attendance.Date { return s.start.Until + 1 }

// FirstAdjustment returns the lowest sequence number of an adjustment that must be added.
func (s *Sum) FirstAdjustment() int64 { return s.start.Adjustments }

// Watched returns the number of the first change that the sum's subtotal does not reflect, and the dates on which such a
// change can have replaced a day. The number is zero if the sum does not start from a subtotal.
func (s *Sum) Watched() (seq int64, open []Dates) { return s.stored.Seq, s.stored.Open }

// Changed reports a change in the feed that may alter the balance from a date on.
func (s *Sum) Changed(seq int64, date attendance.Date) {
	covered := len(s.stored.Months) > 0 && date <= s.start.Until
	if !covered || seq < s.stored.Seq {
		return
	}
	date = max(date, s.From)
	if s.StaleFrom == 0 || date < s.StaleFrom {
		s.StaleFrom = date
	}
}

// AddDay adds a stored day, unless the subtotal covers it or it lies outside the dates of the sum.
func (s *Sum) AddDay(date attendance.Date, text []byte) error {
	if date < s.First() || date > s.to {
		return nil
	}
	var d document
	if err := json.Unmarshal(text, &d); err != nil {
		return err
	}
	state := uncountedDay
	if s.addDay(date, &d, s.isClosed(date)) {
		state = countedDay
	}
	s.days[date-s.First()] = state
	return nil
}

// AddAdjustment adds a stored adjustment that is booked no later than bookedBy, unless the subtotal covers it or its work
// date is after the dates of the sum.
func (s *Sum) AddAdjustment(seq int64, date attendance.Date, text []byte, bookedBy attendance.Date) error {
	var d document
	if err := json.Unmarshal(text, &d); err != nil {
		return err
	}
	if d.BookedOn <= s.start.Until {
		s.Changed(seq, d.BookedOn)
		return nil
	}
	s.bookings = append(s.bookings, booking{seq, d.BookedOn})
	if date <= s.to && d.BookedOn <= bookedBy {
		s.addAdjustment(date, &d)
	}
	return nil
}

func (s *Sum) isClosed(date attendance.Date) bool {
	return slices.ContainsFunc(s.Closed, func(p Dates) bool { return p.From <= date && date <= p.To })
}

// LacksDay reports whether an open date up to last has no stored day. last must not be after the dates of the sum.
func (s *Sum) LacksDay(last attendance.Date) bool {
	for date := s.First(); date <= last; date++ {
		if s.days[date-s.First()] == noDay && !s.isClosed(date) {
			return true
		}
	}
	return s.start.LacksDay
}

// Renewed returns the subtotals that should replace the stored ones, or nil if the sum has covered no further month.
// nextSeq is the number of the feed's next change, in the snapshot from which the sum has been read.
func (s *Sum) Renewed(today attendance.Date, nextSeq int64) *Subtotals {
	last := min(s.to, today-quietDays)
	if !s.latest || s.Seconds == nil || monthEnd(s.First()) > last {
		return nil
	}
	next := &Subtotals{From: s.From, Basis: s.basis, Seq: nextSeq, Months: slices.Clone(s.stored.Months)}
	until := s.start.Until
	for end := monthEnd(s.First()); end <= last; end = monthEnd(end + 1) {
		next.Months = append(next.Months, s.subtotal(end, nextSeq))
		until = end
	}
	next.Months = next.Months[max(0, len(next.Months)-keptMonths):]
	next.Open = s.openUntil(until)

	next.Deducted = slices.Clone(s.deducted)
	for i := range s.lines {
		if l := &s.lines[i]; l.deducts() != 0 && l.Date <= until {
			next.Deducted = append(next.Deducted, Deduction{l.Date, l.deducts()})
		}
	}
	forgotten := next.Months[0].Until - DeductionDays
	next.Deducted = slices.DeleteFunc(next.Deducted, func(d Deduction) bool { return d.WorkDate < forgotten })
	return next
}

// subtotal returns the part of the sum up to a date.
func (s *Sum) subtotal(until attendance.Date, nextSeq int64) Subtotal {
	t := s.start
	t.Until = until
	t.LacksDay = s.LacksDay(until)
	for i := range s.lines {
		l := &s.lines[i]
		if l.Date > until || (l.Type != Day && l.Type != InLieu && l.Type != Adjustment) {
			continue
		}
		seconds := int64(math.Round(l.Amount))
		t.Seconds += seconds
		if l.Type == Adjustment {
			t.Adjusted += seconds
		}
	}
	for _, state := range s.days[:until-s.start.Until] {
		if state == uncountedDay {
			t.Uncounted++
		}
	}
	t.Adjustments = nextSeq
	for _, b := range s.bookings {
		if b.on > until {
			t.Adjustments = min(t.Adjustments, b.seq)
		}
	}
	return t
}

// openUntil returns the account's dates up to last that are not closed.
func (s *Sum) openUntil(last attendance.Date) []Dates {
	open := slices.Clone(s.stored.Open)
	for date := s.First(); date <= last; date++ {
		if !s.isClosed(date) {
			open = append(open, Dates{date, date})
		}
	}
	return Union(open)
}

// Union returns the same dates as ranges that neither overlap nor touch, in their order. It overwrites list.
func Union(list []Dates) []Dates {
	slices.SortFunc(list, func(a, b Dates) int { return int(a.From - b.From) })
	joined := list[:0]
	for _, dates := range list {
		if last := len(joined) - 1; last >= 0 && dates.From <= joined[last].To+1 {
			joined[last].To = max(joined[last].To, dates.To)
		} else {
			joined = append(joined, dates)
		}
	}
	return joined
}
