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

// randomShifts has up to five weeks of day and night shifts, often many in a row.
func randomShifts(dice *rand.Rand) attendance.Timeline {
	t := attendance.Timeline{From: firstDate - 2, To: firstDate + 40, Location: time.UTC, Rostered: true}
	begins := []int{5, 9, 18, 22}[dice.IntN(4)]
	for date := range attendance.Date(1 + dice.IntN(35)) {
		if dice.IntN(5) == 0 {
			continue
		}
		in := (firstDate + date).Time().Add(time.Duration(begins) * time.Hour)
		out := in.Add(time.Duration(7+dice.IntN(6)) * time.Hour)
		t.Punches = append(t.Punches,
			attendance.Punch{ID: attendance.ID{byte(date), 1}, Kind: punch.In, At: in}, attendance.Punch{ID: attendance.ID{byte(date), 2}, Kind: punch.Out, At: out})
	}
	return t
}

func foldWithRandomRules(t *testing.T, dice *rand.Rand, timeline attendance.Timeline, banks bool) []attendance.Day {
	t.Helper()
	s := attendance.DefaultSettings("UTC")
	s.WorkDate = []attendance.WorkDate{attendance.ByStart, attendance.ByEnd, attendance.ByLongerPart, attendance.BySplit}[dice.IntN(4)]
	s.DayBoundary = []attendance.Clock{4 * 60, 7 * 60}[dice.IntN(2)]
	tiers := []attendance.OvertimeTier{
		{Basis: attendance.PerDay, AfterMinutes: 480, Multiplier: 2}, {Basis: attendance.PerDay, AfterMinutes: 600, Multiplier: 2},
		{Basis: attendance.PerWeek, AfterMinutes: 2400, Multiplier: 2},
	}
	s.Pay = &attendance.PayRules{OvertimeTiers: []attendance.OvertimeTier{tiers[dice.IntN(3)]}, OvertimeBank: &attendance.OvertimeBank{Months: 6}}
	if banks {
		s.Pay.OvertimeBank.WorkingDays = &attendance.BankRule{Ratio: 1}
		s.Pay.OvertimeBank.RestDays = &attendance.BankRule{Ratio: 1}
	}
	rules, err := attendance.NewRules(attendance.RuleSet{Settings: []attendance.Settings{s}, Upgrades: []attendance.Upgrade{{RulesVersion: 6}}})
	if err != nil {
		t.Fatal(err)
	}
	return attendance.Fold(timeline, rules, (timeline.To + 9).Time())
}

// Whatever date the new rules give to the work, each hour is either paid, or banked, or one that was taken, and nobody gets into debt.
func TestNoRuleThatMovesWorkPaysSettledHoursAgain(t *testing.T) {
	var followed int
	seeds := []uint64{15473} // two records compete for one date
	for seed := range uint64(400) {
		seeds = append(seeds, seed)
	}
	for _, seed := range seeds {
		dice := rand.New(rand.NewPCG(seed, 0))
		timeline := randomShifts(dice)
		days := foldWithRandomRules(t, dice, timeline, true)
		account := &bank.Account{LastDays: []attendance.Date{attendance.MaxDate}}
		for i := range days {
			document, err := json.Marshal(days[i])
			if err != nil || account.AddDay(days[i].Date, document) != nil {
				t.Fatal(err)
			}
		}
		earned := summary.Of(days...).BankedRounded
		taken := min(earned, dice.Int64N(2*earned/3600+1)*3600)
		account = account.With([]bank.Use{{Date: timeline.To + 1, Seconds: taken}})
		for range 3 + dice.IntN(4) {
			next := foldWithRandomRules(t, dice, timeline, dice.IntN(3) == 0)
			changes := make(bank.Changes)
			for i := range days {
				changes[days[i].Date] = bank.ChangeOf(&days[i], &next[i])
			}
			account = account.Changed(changes)
			days = next
		}

		pay := summary.Of(days...)
		for _, offset := range account.Offsets(attendance.MinDate, attendance.MaxDate) {
			pay.Add(offset.Pay())
		}
		balance := account.Statement(timeline.From, timeline.To+2).Balance
		if paid := pay.Regular() + pay.Overtime(); balance < 0 || paid+taken+balance != pay.WorkedRounded || pay.Overtime() < 0 {
			t.Errorf("seed %d: of %d hours, %d were taken, %d are regular, %d are paid overtime and %d are in the bank",
				seed, pay.WorkedRounded/3600, taken/3600, pay.Regular()/3600, pay.Overtime()/3600, balance/3600)
		}
		for _, s := range account.Settled {
			followed += len(s.Moved)
		}
	}
	if followed < 100 {
		t.Errorf("settled hours have moved only %d times", followed)
	}
}

func TestACorrectionOfMovedWorkIsADebt(t *testing.T) {
	night := func(day attendance.Day) *attendance.Day {
		begins := firstDate.Time().Add(22 * time.Hour)
		day.Sessions = []attendance.Session{{Start: begins, End: begins.Add(time.Duration(day.Totals.Worked) * time.Second)}}
		return &day
	}
	banked := night(dayWith(8, hoursAt{4, 2, 1}))
	holiday := night(dayWith(0, hoursAt{12, 3, 0}))
	shortened := night(dayWith(0, hoursAt{9, 3, 0}))
	account := &bank.Account{LastDays: []attendance.Date{attendance.MaxDate}}
	document, err := json.Marshal(banked)
	if err != nil || account.AddDay(firstDate, document) != nil {
		t.Fatal(err)
	}
	none := new(dayWith(0))
	account = account.With([]bank.Use{{Date: firstDate + 3, Seconds: 4 * 3600}})
	account = account.Changed(bank.Changes{firstDate: bank.ChangeOf(banked, none), firstDate + 1: bank.ChangeOf(none, holiday)})
	if got, want := paidWithOffsets(summary.OfDay(holiday), account), "2=-4 3=12 balance=0"; got != want {
		t.Errorf("on the holiday: got %s, want %s", got, want)
	}
	account = account.Changed(bank.Changes{firstDate + 1: bank.ChangeOf(holiday, shortened)})
	if got, want := paidWithOffsets(summary.OfDay(shortened), account), "2=-1 3=9 balance=-3"; got != want {
		t.Errorf("after the correction: got %s, want %s", got, want)
	}
}
