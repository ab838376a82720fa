package bank_test

import (
	"encoding/json/v2"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/store/compact"
)

const hour = 3600

func on(text string) attendance.Date {
	date, err := attendance.ParseDate(text)
	if err != nil {
		panic(err)
	}
	return date
}

// stored is what the bank reads of a day or an adjustment.
type stored struct {
	Banked   []attendance.Banked       `json:"banked,omitempty"`
	Absences []attendance.AbsenceTotal `json:"absence_totals,omitempty"`
	BookedOn attendance.Date           `json:"booked_on,omitzero"`
}

func banked(hours int64, multiplier, ratio float64, months int) stored {
	seconds := hours * hour
	return stored{Banked: []attendance.Banked{{
		Multiplier: multiplier, Ratio: ratio, Months: months, Seconds: seconds, RoundedSeconds: seconds, TimeOffSeconds: int64(float64(seconds) * ratio),
	}}}
}

func taken(hours int64) stored {
	return stored{Absences: []attendance.AbsenceTotal{{Kind: attendance.BankedOvertime, Seconds: hours * hour}}}
}

func add(t *testing.T, a *bank.Account, date attendance.Date, s stored) {
	t.Helper()
	text, err := json.Marshal(s)
	if err == nil && s.BookedOn == 0 {
		err = a.AddDay(date, text)
	} else if err == nil {
		err = a.AddAdjustment(date, text)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func booked(s stored, date string) stored {
	s.BookedOn = on(date)
	return s
}

func TestWhatIsPaidOut(t *testing.T) {
	january := []ledger.Dates{{From: on("2026-01-01"), To: on("2026-01-31")}}
	february := append(slices.Clone(january), ledger.Dates{From: on("2026-02-01"), To: on("2026-02-28")})
	saturday := bank.Origin{Date: on("2026-01-10"), Expires: on("2026-02-10"), Multiplier: 2, Ratio: 1}
	recorded := []bank.Payout{{Date: saturday.Expires, Of: saturday, Reason: bank.Expired, TimeOff: 8 * hour, Seconds: 8 * hour}}
	type day struct {
		date string
		stored
	}
	for name, c := range map[string]struct {
		days    []day
		account bank.Account
		lastDay string
		payouts string
		balance int64
	}{
		"time off uses the oldest hours, and the rest keeps its rate": {
			days:    []day{{"2026-01-10", banked(8, 2, 1, 1)}, {"2026-01-12", banked(2, 1.5, 1.5, 1)}, {"2026-01-20", taken(9)}},
			payouts: "[2026-02-12 expired 1.33 x1.5]",
		},
		"hours can be taken on their last date, but not after it": {
			days:    []day{{"2026-01-10", banked(8, 2, 1, 1)}, {"2026-02-10", taken(3)}, {"2026-02-11", taken(1)}},
			payouts: "[2026-02-10 expired 5.00 x2]", balance: -1,
		},
		"a short month ends the time": {days: []day{{"2026-01-31", banked(1, 2, 1, 1)}}, payouts: "[2026-02-28 expired 1.00 x2]"},
		"a leaver is paid on her last day": {
			days: []day{{"2026-01-10", banked(8, 2, 1, 6)}}, lastDay: "2026-01-15", payouts: "[2026-01-15 leaving 8.00 x2]",
		},
		"a last day in a closed run is paid in the next": {
			days: []day{{"2026-01-10", banked(8, 2, 1, 6)}}, lastDay: "2026-01-15", account: bank.Account{Closed: january},
			payouts: "[2026-02-01 leaving 8.00 x2]",
		},
		"hours that were taken and then voided leave a debt, which later hours repay": {
			days: []day{
				{"2026-01-10", banked(8, 2, 1, 1)}, {"2026-01-20", taken(8)}, {"2026-01-10", booked(banked(-5, 2, 1, 1), "2026-02-01")},
				{"2026-02-07", banked(2, 2, 1, 1)},
			},
			account: bank.Account{Closed: january}, payouts: "[]", balance: -3,
		},
		"time off that is cancelled after the expiry is paid in the next run": {
			days:    []day{{"2026-01-10", banked(8, 2, 1, 1)}, {"2026-01-20", taken(8)}, {"2026-01-20", booked(taken(-8), "2026-03-01")}},
			account: bank.Account{Closed: february}, payouts: "[2026-03-01 expired 8.00 x2]",
		},
		"a closed run keeps its payout when the hours are voided": {
			days:    []day{{"2026-01-10", banked(8, 2, 1, 1)}, {"2026-01-10", booked(banked(-2, 2, 1, 1), "2026-03-01")}},
			account: bank.Account{Closed: february, Paid: recorded}, payouts: "[2026-02-10 expired 8.00 x2]", balance: -2,
		},
		"an earlier last day does not pay again what a later run has paid": {
			days: []day{{"2026-01-10", banked(8, 2, 1, 1)}}, lastDay: "2026-01-15",
			account: bank.Account{Closed: february[1:], Paid: recorded}, payouts: "[2026-02-10 expired 8.00 x2]",
		},
	} {
		a := &c.account
		a.LastDays = []attendance.Date{attendance.MaxDate}
		if c.lastDay != "" {
			a.LastDays[0] = on(c.lastDay)
		}
		for _, d := range c.days {
			add(t, a, on(d.date), d.stored)
		}
		s := a.Statement(on("2026-01-01"), on("2026-12-31"))
		var payouts []string
		for _, p := range s.Payouts {
			payouts = append(payouts, fmt.Sprintf("%s %s %.2f x%v", p.Date, p.Reason, float64(p.Seconds)/hour, p.Of.Multiplier))
		}
		if got := fmt.Sprint(payouts); got != c.payouts || s.Balance != c.balance*hour {
			t.Errorf("%s: the payouts are %s and the balance is %d, want %s and %d hours", name, got, s.Balance, c.payouts, c.balance)
		}
	}
}

func TestACompactDayKeepsTheMarker(t *testing.T) {
	for _, day := range []attendance.Day{{Banked: banked(1, 2, 1, 6).Banked}, {AbsenceTotals: taken(1).Absences}} {
		day.Employee = "anna"
		day.Date = on("2026-01-10")
		text, err := json.Marshal(day)
		if err != nil {
			t.Fatal(err)
		}
		if packed := compact.Pack(string(text)); packed == string(text) || !strings.Contains(packed, bank.Marker) {
			t.Errorf("%s is stored as %q, want a compact form with %q", text, packed, bank.Marker)
		}
	}
}
