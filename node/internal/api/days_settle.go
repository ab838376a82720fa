package api

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/region"
)

const (
	// settlePatience is how long an export or a closing waits for its days to be brought up to date. It must stay below
	// the 30 to 60 seconds after which load balancers give up on a silent connection.
	settlePatience = 20 * time.Second
	// pagePatience is the same for a page of totals, which must still be read within readDeadline.
	pagePatience = readDeadline / 2
)

// reliance names the days that a response is about to rely on. Its Settlement needs neither Home nor Company.
type reliance struct {
	fold.Settlement
	// sources says how far the company's devices have reported. It must have been read already, so that the settlement sees
	// every punch that it vouches for.
	sources  wireComplete
	patience time.Duration
	// othersPending says that the people were chosen by their days, and that a pending fold of someone else may add to them.
	othersPending bool
	// payouts says that the response has payouts of banked overtime, which depend on all earlier dates.
	payouts bool
}

// coverage is how complete a response is (invariant 11).
type coverage struct {
	wireComplete
	fold.Settled
	// err says that the settlement could not begin. A change must return it. A read is only incomplete, because stored days
	// can be read from a replica while the home is away.
	err error
}

// settle brings days up to date, and is the one place that decides whether they are complete. They are if all sources have
// reported, and the stored days equal a rebuild. The caller must read the days afterwards, and not from an old snapshot.
func (a *API) settle(c *call, home string, r reliance) coverage {
	r.Home = region.Name(home)
	r.Company = c.caller.Company
	r.Only = slices.Clone(r.Only)
	slices.Sort(r.Only)
	settled, err := a.settleDays(c, &r)
	if err != nil || r.othersPending {
		settled = fold.Settled{After: r.After}
	}
	covered := covering(r.sources, settled)
	covered.err = err
	return covered
}

func covering(sources wireComplete, settled fold.Settled) coverage {
	sources.Complete = sources.Complete && settled.Done
	return coverage{wireComplete: sources, Settled: settled}
}

// settleDays folds the days whose hours are paid in a range.
func (a *API) settleDays(c *call, r *reliance) (fold.Settled, error) {
	if r.Only != nil && len(r.Only) == 0 {
		return fold.Settled{Done: true}, nil
	}
	ctx, cancel := a.cfg.Tempo.WithTimeout(c.ctx, r.patience)
	defer cancel()
	began := time.Now()
	if deleting, err := a.store.IsDeleting(ctx, string(r.Home), r.Company, r.From); err != nil || deleting {
		return fold.Settled{After: r.After}, err
	}
	periods, err := a.store.PeriodsSince(ctx, r.Home, r.Company, r.From)
	if err != nil {
		return fold.Settled{}, err
	}
	if r.payouts && !payperiod.AllClosed(periods, r.From, r.To) {
		if r.Since, err = a.store.FirstRecord(ctx, string(r.Home), r.Company, max(r.From-bank.Reach, attendance.MinDate+1)); err != nil {
			return fold.Settled{}, err
		}
	}
	r.From = timesheet.PaidFrom(r.From, r.To, periods)
	return a.deps.Settle(c.ctx, r.Settlement, a.cfg.Tempo.Limit(r.patience)-time.Since(began)), nil
}

// payRun reads what some dates pay beside their days. The caller must have settled them, with their payouts.
func (a *API) payRun(c *call, co *company, q store.RunQuery) (run payable.Run, err error) {
	q.Company = c.caller.Company
	if bank.Exists(co.Settings) {
		q.Today = co.today()
	}
	err = a.deps.Homes.AtHome(c.ctx, q.Company, func(home string) error {
		read, err := a.store.Run(c.ctx, home, q)
		if err == nil {
			run = *read
		}
		return err
	})
	return run, err
}

// checkPaidOnce refuses figures that would pay used hours again, which is only possible until a company with a bank has the newest rules.
func (a *API) checkPaidOnce(c *call, co *company, q store.RunQuery) error {
	if !bank.IsUnsettled(co.Settings, co.Upgrades) {
		return nil
	}
	q.Company = c.caller.Company
	return a.store.CheckPaidOnce(c.ctx, q)
}

// mayBePending reports whether anyone's days up to a date may be waiting for a refold.
func (a *API) mayBePending(c *call, home string, to attendance.Date) bool {
	ctx, cancel := a.cfg.Tempo.WithTimeout(c.ctx, pagePatience)
	defer cancel()
	pending, err := a.store.FoldsPending(ctx, home, c.caller.Company, to)
	return pending || err != nil
}

// lacks marks the response as incomplete, because the days that it has read can still change or could not be counted.
func (c *coverage) lacks(something bool) {
	c.Complete = c.Complete && !something
}
