package change

import (
	"errors"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

// bankingSettings returns a version of the settings that banks overtime at a ratio. With the ratio 0 it has no bank.
func bankingSettings(from attendance.Date, ratio float64) attendance.Settings {
	s := attendance.DefaultSettings("UTC")
	s.EffectiveFrom = from
	s.Pay = new(attendance.PayRules)
	if ratio > 0 {
		s.Pay.OvertimeBank = &attendance.OvertimeBank{Months: 6, WorkingDays: &attendance.BankRule{Ratio: ratio}}
	}
	return s
}

// rebuildByCommand imports a version of the settings into a company that has banked overtime for 100 days, and returns the
// refusal, if there is one.
func rebuildByCommand(s attendance.Settings) error {
	f := shop()
	f.Settings[today-100] = bankingSettings(today-100, 1)

	request := &Request{By: operator.By, Today: today, Rebuild: true}
	plan, err := Decide(request, f, Settings{s})
	if err != nil {
		return err
	}
	return plan.Outcomes[0].Err
}

func wantConflictAt(t *testing.T, err error, field string) {
	t.Helper()
	refusal, ok := errors.AsType[*punch.Error](err)
	if !ok || refusal.Code != punch.Conflict || refusal.Field != field {
		t.Errorf("got %v, want a conflict at %s", err, field)
	}
}

func TestACommandCannotRemoveTheLastBank(t *testing.T) {
	wantConflictAt(t, rebuildByCommand(bankingSettings(today-100, 0)), "pay.overtime_bank")
	if err := rebuildByCommand(bankingSettings(today, 0)); err != nil {
		t.Errorf("a later version without a bank: %v", err)
	}
}
