package change

import (
	"cmp"
	"encoding/json/v2"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/punch"
)

// checkKeepsBank refuses a version of the settings that would remove the company's last bank, because that would hide what people
// are owed or have taken in advance. later are the versions that the same import brings next.
func (d *decision) checkKeepsBank(s *attendance.Settings, later []attendance.Settings) error {
	if !bank.Exists(d.stored.versions()) {
		return nil
	}
	remaining := clone(d.next.Settings)
	remaining[s.EffectiveFrom] = *s
	if bank.Exists(inOrder(remaining, cmp.Compare)) || bank.Exists(later) {
		return nil
	}
	return d.guard(lastBank, refuse(punch.Conflict, "pay.overtime_bank", "must stay in one version of the settings, "+
		"because people's accounts depend on it; to stop banking, keep its months and set the kinds of day to null"))
}

// EntersBank returns the employee for whom a change makes an entry in the bank, if it does.
func EntersBank(c Change) []string {
	if e, isEntry := c.(BalanceEntry); isEntry && e.Entry.Kind == attendance.BankedOvertime {
		return []string{e.Employee}
	}
	return nil
}

// Banking is what the store must know about a plan, so that the company's bank pays no hour twice. It is zero without a bank.
type Banking struct {
	// Past has the plan's refolds that reach a date which has begun. They can re-rate banked hours.
	Past []fold.Span
	// Books has the people for whom the plan books time off from the bank. It must not use hours that a queued change takes away.
	Books []string
	// Unsettled says that the company records no settled hours yet.
	Unsettled bool
}

func (d *decision) banking() (b Banking) {
	if !bank.Exists(d.stored.versions()) {
		return b
	}
	b.Unsettled = bank.IsUnsettled(d.stored.versions(), d.stored.Upgrades.Rules)
	// An upgrade and the reopening of a period fold dates again without changing their records.
	if d.plan.Upgrades != nil || d.plan.Period.Reopened {
		return b
	}
	for i := range d.plan.Absences {
		if a := &d.plan.Absences[i]; a.New != nil && a.New.Kind == attendance.BankedOvertime {
			b.Books = append(b.Books, a.Key.Employee)
		}
	}
	for _, span := range d.plan.Refold {
		if span.From <= attendance.DateOf(d.stored.Now.In(d.zone)) {
			b.Past = append(b.Past, span)
		}
	}
	return b
}

// followBank offers time off for overtime when a company's settings gain their first bank.
func (d *decision) followBank() error {
	if bank.Exists(d.stored.versions()) || !bank.Exists(inOrder(d.next.Settings, cmp.Compare)) {
		return nil
	}
	policy, err := d.stored.policy("")
	if err != nil {
		return err
	}
	policy.OfferBanked()
	if err := policy.Validate(); err != nil {
		return punch.InvalidField("pay.overtime_bank", "needs the type of leave %s, which cannot be added: %s", attendance.BankedOvertime, err)
	}
	d.next.Documents[DocumentKey{Name: AllowancesDocument}], err = json.Marshal(policy, json.Deterministic(true))
	return err
}

// checkBankEntry refuses an entry for banked overtime that is invalid or not covered, and gives added hours their date of expiry.
func (d *decision) checkBankEntry(employee string, e *ledger.Entry) error {
	if !bank.Exists(d.stored.versions()) {
		return punch.InvalidField("kind", "the company banks no overtime; its setting is pay.overtime_bank")
	}
	site := attendance.PostingOn(d.stored.People[employee].Postings, d.today).Site
	if err := bank.CompleteEntry(e, bank.RuleAt(d.stored.settingsOn(d.today), site), d.today); err != nil {
		return err
	}
	if e.Type != ledger.Payout {
		return nil
	}
	if d.stored.Balance == nil {
		return &NeedsBalance{Employee: employee, From: e.Date, Today: d.today, Bank: true}
	}
	// Hours beyond the balance would have no rate, so this payout cannot overdraw.
	balance := d.stored.Balance
	covered := min(balance.Bank.Statement(e.Date, e.Date).Balance, *balance.Leave.Banked(balance.Bank).Available)
	if hours := ledger.Round(float64(covered) / 3600); ledger.Round(e.Value()) > hours {
		return refuse(punch.Conflict, "hours", "the payout exceeds the %v hours of banked overtime that are available on %s "+
			"and have not been taken or paid out since", max(hours, 0), e.Date)
	}
	return nil
}
