package bank_test

import (
	"encoding/json/v2"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/punch"
)

// fortnight is one person's work, from a Monday on, with her account.
type fortnight struct {
	t       *testing.T
	hours   [14]int
	tier    attendance.OvertimeTier
	banks   bool
	days    []attendance.Day
	account *bank.Account
}

const monday = firstDate + 3

var (
	afterEightHours = attendance.OvertimeTier{Basis: attendance.PerDay, AfterMinutes: 480, Multiplier: 2}
	afterFortyHours = attendance.OvertimeTier{Basis: attendance.PerWeek, AfterMinutes: 2400, Multiplier: 2}
)

// newFortnight has five days of ten hours, whose ten hours of overtime are banked. Some of those are taken.
func newFortnight(t *testing.T, tier attendance.OvertimeTier, taken int64) *fortnight {
	t.Helper()
	f := &fortnight{t: t, hours: [14]int{10, 10, 10, 10, 10}, tier: tier, banks: true, account: &bank.Account{LastDays: []attendance.Date{attendance.MaxDate}}}
	f.days = f.calculate()
	for i := range f.days {
		document, err := json.Marshal(f.days[i])
		if err != nil || f.account.AddDay(f.days[i].Date, document) != nil {
			t.Fatal(err)
		}
	}
	f.account = f.account.With([]bank.Use{{Date: monday + 20, Seconds: taken * 3600}})
	return f
}

func (f *fortnight) calculate() []attendance.Day {
	timeline := attendance.Timeline{From: monday, To: monday + 13, Location: time.UTC, Rostered: true}
	for i, hours := range f.hours {
		if in := (monday + attendance.Date(i)).Time().Add(6 * time.Hour); hours > 0 {
			timeline.Punches = append(timeline.Punches, attendance.Punch{ID: attendance.ID{byte(i), 1}, Kind: punch.In, At: in},
				attendance.Punch{ID: attendance.ID{byte(i), 2}, Kind: punch.Out, At: in.Add(time.Duration(hours) * time.Hour)})
		}
	}
	s := attendance.DefaultSettings("UTC")
	s.Pay = &attendance.PayRules{OvertimeTiers: []attendance.OvertimeTier{f.tier}, OvertimeBank: &attendance.OvertimeBank{Months: 6}}
	if f.banks {
		s.Pay.OvertimeBank.WorkingDays = &attendance.BankRule{Ratio: 1}
		s.Pay.OvertimeBank.RestDays = &attendance.BankRule{Ratio: 1}
	}
	rules, err := attendance.NewRules(attendance.RuleSet{Settings: []attendance.Settings{s}, Upgrades: []attendance.Upgrade{{RulesVersion: 6}}})
	if err != nil {
		f.t.Fatal(err)
	}
	return attendance.Fold(timeline, rules, (monday + 30).Time())
}

// fold stores what has changed since the last one, and returns what the runs then pay, and the balance.
func (f *fortnight) fold() (pay summary.Summary, balance int64) {
	next := f.calculate()
	changes := make(bank.Changes)
	for i := range next {
		changes[next[i].Date] = bank.ChangeOf(&f.days[i], &next[i])
	}
	f.account = f.account.Changed(changes)
	f.days = next
	pay = summary.Of(next...)
	for _, offset := range f.account.Offsets(attendance.MinDate, attendance.MaxDate) {
		pay.Add(offset.Pay())
	}
	return pay, f.account.Statement(monday, monday+20).Balance
}

// Corrections shorten and restore the days of a week, at times in one fold with new work of the next week, and banking goes on and off.
func TestACorrectedWeekNeitherDeductsADebtNorKeepsIt(t *testing.T) {
	seeds := []uint64{1391} // a day is shortened whose overtime has moved to Friday
	for seed := range uint64(300) {
		seeds = append(seeds, seed)
	}
	for _, seed := range seeds {
		dice := rand.New(rand.NewPCG(seed, 0))
		taken := 1 + dice.Int64N(10)
		f := newFortnight(t, []attendance.OvertimeTier{afterFortyHours, afterEightHours}[seed%2], taken)
		f.tier = afterFortyHours
		f.banks = dice.IntN(2) == 0
		f.fold()
		for range 1 + dice.IntN(5) {
			if dice.IntN(3) == 0 {
				f.banks = !f.banks
			} else {
				f.hours[dice.IntN(4)] = 10 - dice.IntN(2)*dice.IntN(6)
				f.hours[7+dice.IntN(3)] = 8
			}
			pay, balance := f.fold()
			if regular := new(summary.Of(f.days...)).Regular(); pay.Regular() != regular || regular+pay.Overtime()+taken*3600+balance != pay.WorkedRounded {
				t.Fatalf("seed %d: of the hours %v, %d were taken, %d are paid as regular work and %d as overtime, and %d are in the bank",
					seed, f.hours, taken, pay.Regular()/3600, pay.Overtime()/3600, balance/3600)
			}
		}
		copy(f.hours[:], []int{10, 10, 10, 10})
		if pay, balance := f.fold(); balance < 0 || pay.Overtime()+taken*3600+balance != 10*3600 {
			t.Fatalf("seed %d: with all work restored and %d hours taken, %d are paid as overtime and %d are in the bank",
				seed, taken, pay.Overtime()/3600, balance/3600)
		}
	}
}
