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
func rebuildByCommand(s attendance.Settings, paidOutUntil attendance.Date) error {
	f := shop()
	f.Settings[today-100] = bankingSettings(today-100, 1)
	f.PaidOutUntil = &paidOutUntil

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

func TestACommandCannotRerateOvertimeThatIsPaidOut(t *testing.T) {
	paidOutUntil := today - 50
	wantConflictAt(t, rebuildByCommand(bankingSettings(paidOutUntil, 2), paidOutUntil), "effective_from")
	if err := rebuildByCommand(bankingSettings(paidOutUntil+1, 2), paidOutUntil); err != nil {
		t.Errorf("another ratio from the day after the last hours that were paid out: %v", err)
	}
}

func TestACommandCannotRemoveTheLastBank(t *testing.T) {
	const nothingPaidOut = -1
	wantConflictAt(t, rebuildByCommand(bankingSettings(today-100, 0), nothingPaidOut), "pay.overtime_bank")
	if err := rebuildByCommand(bankingSettings(today, 0), nothingPaidOut); err != nil {
		t.Errorf("a later version without a bank: %v", err)
	}
}
