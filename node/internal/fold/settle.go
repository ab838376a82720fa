package fold

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold/checked"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/region"
)

// Settlement names days that somebody is about to rely on for pay. The queue and the sweep keep days current only
// eventually, and give old dates without punches no row, so totals, exports and closings settle their days first.
type Settlement struct {
	Home     region.Name
	Company  string
	From, To attendance.Date
	// After and Until limit the employees to After < id <= Until. An empty Until is no limit.
	After, Until string
	// Only, unless it is nil, lists the employees in place of After and Until.
	Only []string
	// Refold folds every day. Otherwise a day is folded only if it is missing or its digests are out of date.
	Refold bool
	// Balances also settles the earlier dates that the flexitime balances of the employees include.
	Balances bool
	// Since, unless it is zero, also settles the open dates from this date until From, on which payouts of banked overtime depend.
	Since attendance.Date
	// Resumes lets a retry take the result of a run that has outlasted the first request, as it always does for a Refold.
	Resumes bool
}

// SettleStore is a Store whose reads see the latest committed data, and not data that is a few seconds old.
type SettleStore interface {
	Store
	// Everyone returns the employees after s.After and up to s.Until who are in the roster, have a day, or have punched
	// near the dates. They are sorted by id.
	Everyone(ctx context.Context, s Settlement, limit int) ([]string, error)
	// Facts reads what proves which of a company's days are current.
	Facts(ctx context.Context, q checked.Query) (checked.Facts, error)
	// SaveNotes gives up soon if it has to wait.
	SaveNotes(ctx context.Context, home, company string, notes checked.Notes) error
	// LookWithPending is like Look, and also reads Sheet.Queued.
	// neighbours says that few other people lie between their ids, which allows a cheaper read.
	LookWithPending(ctx context.Context, home string, work Work, neighbours bool) (Sheet, error)
	// FlexitimeAccounts and Periods tell which earlier days a balance includes.
	FlexitimeAccounts(ctx context.Context, home string, q ledger.FlexitimeQuery) ([]ledger.FlexitimeBalance, error)
	Periods(ctx context.Context, home region.Name, company string) ([]payperiod.Period, error)
}

// settleDays bounds the days that one step compares. It is enough for a full page of monthly totals.
const settleDays = 8000

// settling is one run of a Settlement.
type settling struct {
	Settlement
	store SettleStore
	clock func() time.Time
	rules *attendance.Rules // if set, lets inputDates return a narrower range
	// step runs one piece of database work, after waiting for its turn.
	step func(ctx context.Context, do func() error) error
	// reached is called with the last employee whose days are all settled.
	reached func(employee string)
	// compared, if it is set, replaces inputDates, because notes vouch for the other dates.
	compared *checked.Dates
	// banked, unless it is zero, is the Since of the whole settlement, which its parts do not have.
	banked attendance.Date
	// neighbours says that the employees being settled are one whole page of everyone.
	neighbours bool
}

// inputDates returns the dates whose punches and rules can change the days of the settlement. The range begins earlier,
// because weekly overtime depends on the earlier dates of the week. It ends later, because a clock-out on a later date
// can end a session, and a later holiday lowers the target of its week.
func (s *settling) inputDates() (from, to attendance.Date) {
	if s.compared != nil {
		return s.compared.From, s.compared.To
	}
	for from = max(s.From-affectedForward, attendance.MinDate); s.rules != nil; from++ {
		if _, reach := s.rules.Affected(from.Time()); reach >= s.From {
			break
		}
	}
	return from, s.To + plansBack
}

func (s *settling) run(ctx context.Context) error {
	if s.Since != 0 {
		s.banked = s.Since
		if err := s.settleBefore(ctx, s.Since, func(Span) []string { return s.Only }); err != nil {
			return err
		}
	}
	if s.To = min(s.To, attendance.DateOf(s.clock().UTC())+ahead); s.From > s.To && !s.Balances {
		return nil
	}
	s.From = min(s.From, s.To) // a balance at a future date still needs the past
	everyone := (s.Only == nil && s.After == "" && s.Until == "") || len(s.Only) > mostListed
	if everyone && !s.Refold {
		if err := s.settleCompany(ctx); err != nil {
			return err
		}
		return s.settleBalances(ctx, s.Only)
	}
	return s.settleEach(ctx)
}

// pageSize returns how many employees one step compares.
func (s *settling) pageSize() int {
	// A fold reads about this many dates of an employee, however few are compared.
	const leastDates = 8
	from, to := s.inputDates()
	return max(1, settleDays/max(leastDates, int(to-from+1)))
}

// settleEach settles the employees of the settlement, one page after the other.
func (s *settling) settleEach(ctx context.Context) error {
	limit := s.pageSize()
	if s.Only != nil {
		for employees := range slices.Chunk(s.Only, limit) {
			if err := s.settle(ctx, employees); err != nil {
				return err
			}
		}
		return nil
	}
	listed := s.Settlement
	if s.compared != nil {
		listed.From = s.compared.From
		listed.To = s.compared.To
	}
	for {
		ids, err := s.store.Everyone(ctx, listed, limit)
		if err != nil || len(ids) == 0 {
			return err
		}
		if err := s.settleWithHolders(ctx, ids); err != nil || len(ids) < limit {
			return err
		}
		listed.After = ids[len(ids)-1]
		s.reached(listed.After)
	}
}

// settleWithHolders also settles the holders of those ids that are badges.
func (s *settling) settleWithHolders(ctx context.Context, ids []string) error {
	from, to := s.inputDates()
	holders, err := holdersOf(ctx, s.store, s.Home, s.Company, ids, from, to)
	if err != nil {
		return err
	}
	s.neighbours = s.compared != nil && len(holders) == 0
	return s.settle(ctx, slices.Concat(ids, holders))
}

// settle folds those days of the employees that need it. As for a punch, each day is folded together with all dates that
// it can affect, because the sweep takes a current digest to mean that the rest of the week is correct too.
func (s *settling) settle(ctx context.Context, employees []string) error {
	var spans []Span
	if s.Refold {
		spans = s.work(employees, s.From, s.To).Spans
	} else if err := s.step(ctx, func() (err error) {
		spans, err = s.outdated(ctx, employees)
		return err
	}); err != nil {
		return err
	}
	for part := range transactions(touchesOf(s.Company, spans), mostDates, s.clock()) {
		if err := s.fold(ctx, part); err != nil {
			return err
		}
	}
	return s.settleBalances(ctx, employees)
}

// fold folds touches in one transaction. While the company is locked, it leaves the turns to other settlements.
func (s *settling) fold(ctx context.Context, touches []touch) error {
	for {
		err := s.step(ctx, func() error {
			now := s.clock()
			work := workOf(touches, attendance.DateOf(now.UTC()))[0]
			work.Fill = true
			_, err := foldOnce(fairshare.Impatient(ctx), s.store, s.Home, work, s.purpose(), now)
			return err
		})
		if !fairshare.IsLocked(err) || !routine.Sleep(ctx, pauseInterval) {
			return err
		}
	}
}

func (s *settling) purpose() purpose { return purpose{fillOnly: &Span{From: s.From, To: s.To}} }

func (s *settling) work(employees []string, from, to attendance.Date) Work {
	work := Work{Company: s.Company, Fill: true}
	for _, e := range employees {
		work.Spans = append(work.Spans, Span{Employee: e, From: from, To: to})
	}
	return work
}

// outdated returns the days that are missing, pending or due, or whose inputs have changed. It also
// returns the settlement's past days that are still waiting for a later time, because a source may have reported since.
func (s *settling) outdated(ctx context.Context, employees []string) ([]Span, error) {
	from, to := s.inputDates()
	sheet, err := s.store.LookWithPending(ctx, string(s.Home), s.work(employees, from, to), s.neighbours)
	if err != nil {
		return nil, err
	}
	rules, err := attendance.NewRules(*sheet.RuleSet)
	if err != nil {
		return nil, fmt.Errorf("company %s: %w", s.Company, err)
	}
	// The rules may narrow the range of input dates only in the simple case. If the first date is closed, earlier closed
	// periods may pass adjustments on to it, and recent settings may have replaced others with a different start of the
	// week. If the range turns out to be too narrow, it is read again.
	recent := func(v attendance.Settings) bool {
		return s.From-affectedForward <= v.EffectiveFrom && v.EffectiveFrom <= s.To
	}
	s.rules = rules
	if sheet.closed(s.From) || slices.ContainsFunc(sheet.RuleSet.Settings, recent) {
		s.rules = nil
	}
	if needed, _ := s.inputDates(); needed < from {
		return s.outdated(ctx, employees)
	}
	sheet.purpose = s.purpose()
	now := s.clock()
	spans := append(stale(&sheet, rules, now), s.pendingSpans(&sheet, employees)...)
	settings := sheet.RuleSet.Settings
	current := today(&attendance.Day{Zone: settings[len(settings)-1].Zone}, now)
	for key, stored := range sheet.Days {
		over := s.From <= key.Date && key.Date <= s.To && key.Date < current
		if !stored.FoldAgain.IsZero() && (over || !stored.FoldAgain.After(now)) {
			spans = append(spans, Span{Employee: key.Employee, From: key.Date, To: key.Date})
		}
	}
	return spans, nil
}

// pendingSpans returns the part of the queued refolds that can change what the settlement's dates pay. Digests would not show
// all of it, because a changed date need not have a row. The refolds stay queued, for the sweep to do the rest.
func (s *settling) pendingSpans(sheet *Sheet, employees []string) (spans []Span) {
	today := attendance.DateOf(s.clock().UTC())
	banks := bank.Exists(sheet.RuleSet.Settings)
	banked := min(today-emptyBack, cmp.Or(s.banked, today))
	first := s.From
	// An adjustment is paid on the first open date, however many closed periods lie in between.
	for first > today-emptyBack && sheet.closed(first-1) {
		first--
	}
	for _, p := range sheet.Queued {
		from := max(p.From, first-affectedForward)
		to := min(p.To, s.To+affectedBack, today+ahead)
		if banks {
			// An account depends on all of a person's dates.
			from = min(from, max(p.From, banked))
			to = min(p.To, today+ahead)
		}
		concerned := []string{p.Employee}
		if p.Employee == "" {
			concerned = employees
		}
		for _, employee := range concerned {
			spans = append(spans, Span{Employee: employee, From: from, To: to})
		}
	}
	return spans
}

// PaidFrom returns the earliest date whose hours are likely to be paid in a range that begins on first. If a closed
// period ends just before first, that is the period's first date, because late changes to the period are booked on first.
func PaidFrom(first attendance.Date, periods []payperiod.Period) attendance.Date {
	s := Sheet{Periods: periods}
	if p := s.periodOn(first-1, true); p != nil && !s.closed(first) {
		return p.From
	}
	return first
}
