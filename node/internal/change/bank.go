package change

import (
	"cmp"
	"encoding/json/v2"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/upgrade"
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
	return refuse(punch.Conflict, "pay.overtime_bank", "must stay in one version of the settings, because people's accounts depend on it; "+
		"to stop banking, keep its months and leave out the kinds of day")
}

// EntersBank returns the employee for whom a change makes an entry in the bank, if it does.
func EntersBank(c Change) []string {
	if e, isEntry := c.(BalanceEntry); isEntry && e.Entry.Kind == attendance.BankedOvertime {
		return []string{e.Employee}
	}
	return nil
}

// TakeBankedHours returns, in order, the people for whom the plan books time off for overtime.
func (p *Plan) TakeBankedHours() (employees []string) {
	for _, c := range p.Absences {
		if c.New != nil && c.New.Kind == attendance.BankedOvertime {
			employees = append(employees, c.Key.Employee)
		}
	}
	slices.Sort(employees)
	return slices.Compact(employees)
}

func (d *decision) isUnsettled() bool {
	return bank.IsUnsettled(d.stored.versions(), d.stored.Upgrades.Rules)
}

// checkRerating withholds other rules for past overtime until the company has the newest rules, because its folds do not
// keep settled hours from being paid again before that.
func (d *decision) checkRerating() error {
	if d.isUnsettled() && d.plan.Upgrades == nil && d.firstRerating() < d.today {
		return upgrade.Withheld("a company that banks overtime can change the overtime rules, work dates, holidays and sites of past dates")
	}
	return nil
}

// firstRerating returns the first date from which the plan changes the bank, the tiers or the work dates of the company, a site or a
// pattern, a holiday, or somebody's site.
func (d *decision) firstRerating() attendance.Date {
	from := attendance.MaxDate
	for _, c := range d.plan.Settings {
		if c.New != nil && !sameOvertime(d.stored.settingsOn(c.Key), c.New) {
			from = min(from, c.Key)
		}
	}
	for _, c := range d.plan.Holidays {
		from = min(from, c.Key.Date)
	}
	for _, c := range d.plan.People {
		if c.Old == nil || c.New == nil {
			continue
		}
		for _, p := range slices.Concat(c.Old.Postings, c.New.Postings) {
			if attendance.PostingOn(c.Old.Postings, p.From).Site != attendance.PostingOn(c.New.Postings, p.From).Site {
				from = min(from, p.From)
			}
		}
	}
	before := inEffect(d.stored.Schedules)
	for _, c := range d.plan.Schedules {
		earlier := before(c.Key)
		old := cmp.Or(c.Old, earlier)
		if old != nil && c.New != nil && (!slices.Equal(old.OvertimeTiers, c.New.OvertimeTiers) || !same(old.DayBoundary, c.New.DayBoundary)) {
			from = min(from, c.Key.Date)
		}
	}
	return from
}

// sameOvertime reports whether two versions of the settings date, pay and bank overtime alike at all sites of the older one.
func sameOvertime(old, next *attendance.Settings) bool {
	sites := []attendance.Site{{}}
	if old.Workplace != nil {
		sites = append(sites, old.Workplace.Sites...)
	}
	return old.WorkDate == next.WorkDate && old.DayBoundary == next.DayBoundary && !slices.ContainsFunc(sites, func(site attendance.Site) bool {
		was := cmp.Or(old.At(site.ID).Pay, new(attendance.PayRules))
		is := cmp.Or(next.At(site.ID).Pay, new(attendance.PayRules))
		return !same(was.OvertimeBank, is.OvertimeBank) || !slices.Equal(was.OvertimeTiers, is.OvertimeTiers)
	})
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
