package payable

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// A payout is paid in the unit in which it was entered. Days are not converted to hours, because the length of a day of leave
// follows the person's plan for the whole year, so the export of a closed run could change.
const (
	PayoutDays      = "payout_days"
	PayoutHours     = "payout_hours"
	FlexitimePayout = "flexitime_payout_hours"
)

// BankPaidOut is the part of the overtime that was banked earlier. Those hours are in the amounts of overtime, so that a layout which
// was saved before the company had a bank pays them.
const BankPaidOut = "banked_paid_out_hours"

// IsTotal reports whether an amount of the export adds up the payable amounts that begin with its name.
func IsTotal(amount string) bool {
	return amount == summary.OvertimeHours || amount == summary.AbsenceHours
}

// Is reports whether an amount of the export is payable. All other amounts are sums of payable ones, or pay nothing.
func Is(amount string) bool {
	group, part, _ := strings.Cut(amount, ":")
	if part == "" {
		return slices.Contains([]string{summary.RegularHours, summary.HolidayHours, summary.StandbyHours, FlexitimePayout}, amount)
	}
	return group == summary.OvertimeHours || group == summary.PremiumHours || namesKind(group)
}

func namesKind(group string) bool {
	return group == summary.AbsenceHours || group == PayoutDays || group == PayoutHours
}

// Source says where a line comes from.
type Source string

// The sources.
const (
	Day        Source = "day"
	Adjustment Source = "adjustment"
	Payout     Source = "payout"
	Bank       Source = "bank"
	Settled    Source = "settled"
)

// Line is one payable amount from one source, at one site and in one job.
type Line struct {
	Amount  string  `json:"amount"`
	Source  Source  `json:"source"`
	Site    string  `json:"site,omitempty"`
	Job     string  `json:"job,omitempty"`
	Seconds int64   `json:"seconds,omitzero"`
	Days    float64 `json:"days,omitzero"` // in place of Seconds, for a payout in days
}

// Units returns the line's hours or days, in multiples of 1/summary.Unit.
func (l *Line) Units() int64 { return l.Seconds + int64(math.Round(l.Days*summary.Unit)) }

// Multiplier returns that of an amount of overtime, or 0.
func (l *Line) Multiplier() float64 {
	part, isOvertime := strings.CutPrefix(l.Amount, summary.OvertimeHours+":")
	multiplier, err := strconv.ParseFloat(part, 64)
	if !isOvertime || err != nil {
		return 0
	}
	return multiplier
}

func (l *Line) group() string {
	group, _, _ := strings.Cut(l.Amount, ":")
	return group
}

// AddTo adds the line to its own amount of an export, and to the sums that it is part of.
func (l *Line) AddTo(amounts map[string]int64) {
	amounts[l.Amount] += l.Units()
	if IsTotal(l.group()) {
		amounts[l.group()] += l.Units()
	}
	if l.Source == Bank {
		amounts[BankPaidOut] += l.Units()
	}
}

// Lines are in the order of their amounts, sources, sites and jobs. No two have all of those in common, and none is zero.
type Lines []Line

// Add adds a line.
func (list *Lines) Add(l Line) {
	if l.Units() == 0 {
		return
	}
	i, found := slices.BinarySearchFunc(*list, l, func(a, b Line) int {
		return cmp.Or(strings.Compare(a.Amount, b.Amount), cmp.Compare(a.Source, b.Source), strings.Compare(a.Site, b.Site), strings.Compare(a.Job, b.Job))
	})
	if !found {
		*list = slices.Insert(*list, i, l)
		return
	}
	sum := &(*list)[i]
	sum.Seconds += l.Seconds
	sum.Days = math.Round((sum.Days+l.Days)*1e6) / 1e6 // so that a sum of decimals stays one
	if sum.Units() == 0 {
		*list = slices.Delete(*list, i, i+1)
	}
}

// addHours adds all that a summary pays. Banked overtime is in none of these figures.
func (list *Lines) addHours(source Source, s *summary.Summary) {
	for _, share := range s.PaidShares() {
		list.Add(Line{Amount: summary.AmountOfShare(share), Source: source, Site: share.Site, Job: share.Job, Seconds: share.RoundedSeconds})
	}
	for _, a := range s.AbsenceTotals {
		list.Add(Line{Amount: summary.AbsenceHours + ":" + a.Kind, Source: source, Seconds: a.Seconds})
	}
	for _, p := range s.Premiums {
		list.Add(Line{Amount: summary.PremiumHours + ":" + p.Premium, Source: source, Seconds: p.Seconds})
	}
	list.Add(Line{Amount: summary.HolidayHours, Source: source, Seconds: s.Holiday})
	list.Add(Line{Amount: summary.StandbyHours, Source: source, Seconds: s.Standby})
}

// OfPayout returns the line of a payout of leave or flexitime.
func OfPayout(e *ledger.Entry) Line {
	if e.Days != nil {
		return Line{Amount: PayoutDays + ":" + e.Kind, Source: Payout, Days: *e.Days}
	}
	l := Line{Amount: FlexitimePayout, Source: Payout, Seconds: int64(math.Round(e.Value() * summary.Unit))}
	if e.Kind != "" {
		l.Amount = PayoutHours + ":" + e.Kind
	}
	return l
}

// Sums returns one line for each amount that is not zero, without a source, a site or a job.
func (list Lines) Sums() (sums Lines) {
	for _, l := range list {
		sums.Add(Line{Amount: l.Amount, Seconds: l.Seconds, Days: l.Days})
	}
	return sums
}

// Minus returns the list less another one.
func (list Lines) Minus(other Lines) Lines {
	difference := slices.Clone(list)
	for _, l := range other {
		l.Seconds = -l.Seconds
		l.Days = -l.Days
		difference.Add(l)
	}
	return difference
}

// Renamed returns the lines with other names for the kinds of absence and of leave. rename gets the amount's group and its kind.
func (list Lines) Renamed(rename func(group, kind string) string) (renamed Lines) {
	for _, l := range list {
		if group, kind, _ := strings.Cut(l.Amount, ":"); namesKind(group) {
			l.Amount = group + ":" + rename(group, kind)
		}
		renamed.Add(l)
	}
	return renamed
}

// Erased returns the lines without their kinds of absence, as the erasure of the person leaves her days. A payout keeps its kind,
// because it tells nothing about her, and payroll needs it.
func (list Lines) Erased() Lines {
	return list.Renamed(func(group, kind string) string {
		if group == summary.AbsenceHours {
			return fold.ErasedKind
		}
		return kind
	})
}
