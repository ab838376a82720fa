package httpapi

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/store/optional"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/region"
)

// newerTimesheet is what Deps.Timesheet has gained since it was released, together with Deps.Settle.
type newerTimesheet struct {
	changeTimesheet func(*call, *change.Request, change.Change) (*change.Plan, error)
	openPoints      func(ctx context.Context, home, company string, run payroll.Run, hasSites bool) (payroll.OpenPoints, error)
	periodsSince    func(ctx context.Context, home region.Name, company string, since attendance.Date) ([]timesheet.Period, error)
	dayHistory      func(
		ctx context.Context, home region.Name, company, employee string, date attendance.Date, after int64,
	) (list []timesheet.Change, more bool, err error)

	fold          func(ctx context.Context, s timesheet.Settlement, patience time.Duration) timesheet.Settled
	bringUpToDate func(*call, *reliance) (timesheet.Settled, error)
	foldQueue     foldQueue
}

// foldQueue is the queue of dates that must be folded again.
type foldQueue interface {
	Pending(ctx context.Context, home region.Name, companies []string, limit int) ([]timesheet.Pending, error)
	Done(ctx context.Context, home region.Name, rows []timesheet.Pending) error
}

func (b *backend) adaptTimesheet(deps *Deps) {
	b.newerTimesheet = newerTimesheet{
		changeTimesheet: b.applyToOtherTimesheet, openPoints: b.openPointsOfOtherTimesheet, dayHistory: b.wholeDayHistory,
		fold: foldNothing, bringUpToDate: relyOnNodes, foldQueue: hiddenQueue{}, periodsSince: b.allPeriods,
	}
	if pager, ok := deps.Timesheet.(optional.DayHistoryPages[timesheet.Change]); ok {
		b.dayHistory = pager.DayHistoryPage
	}
	db := store.OfUnwrapped(deps.Timesheet)
	if db != nil {
		b.changeTimesheet = func(c *call, r *change.Request, what change.Change) (*change.Plan, error) {
			return db.Apply(c.ctx, r, what)
		}
		b.openPoints = b.Store.OpenPoints
		b.periodsSince = db.PeriodsSince
	}

	if deps.Settle == nil {
		return
	}
	b.fold = deps.Settle
	if deps.Timesheet != nil {
		b.bringUpToDate = b.foldPaidDays
	}
	if db != nil {
		b.foldQueue = db
	}
}

func foldNothing(context.Context, timesheet.Settlement, time.Duration) timesheet.Settled {
	return timesheet.Settled{}
}

// relyOnNodes is for a program that folds nothing itself. The nodes' sweeps do not create the old days of a balance.
func relyOnNodes(c *call, r *reliance) (timesheet.Settled, error) {
	ofBalances := r.Balances && r.Only != nil
	return timesheet.Settled{Done: !ofBalances && !c.api.mayBePending(c, string(r.Home), r.To), After: r.After}, nil
}

// hiddenQueue looks empty, so that the real queue is left to the nodes.
type hiddenQueue struct{ foldQueue }

func (hiddenQueue) Pending(context.Context, region.Name, []string, int) ([]timesheet.Pending, error) {
	return nil, nil
}

func (b *backend) wholeDayHistory(
	ctx context.Context, home region.Name, company, employee string, date attendance.Date, _ int64,
) (list []timesheet.Change, more bool, err error) {
	list, err = b.DayHistory(ctx, home, company, employee, date)
	return list, false, err
}

func (b *backend) allPeriods(ctx context.Context, home region.Name, company string, _ attendance.Date) ([]timesheet.Period, error) {
	return b.Periods(ctx, home, company)
}

func (b *backend) openPointsOfOtherTimesheet(ctx context.Context, home, company string, run payroll.Run, hasSites bool) (payroll.OpenPoints, error) {
	open, err := b.OpenPoints(ctx, home, company, run, hasSites)
	if err == nil {
		open.Unsettled, err = b.Unsettled(ctx, region.Name(home), company, run.From, run.To)
	}
	return open, err
}

// applyToOtherTimesheet is the fallback for a program that passes its own Timesheet, even one that wraps a *crdb.DB. No
// node takes it. The same rules decide the change, but the facts are read through the released interfaces and without a
// lock. That Timesheet then stores the result, and says itself whether it is a replay.
func (b *backend) applyToOtherTimesheet(c *call, request *change.Request, what change.Change) (*change.Plan, error) {
	needs, err := request.Needs(what)
	if err != nil {
		return nil, err
	}
	facts, err := b.factsOfOtherTimesheet(c, request.Home, what, &needs)
	if err != nil {
		return nil, err
	}
	plan, err := change.Decide(request, facts, what)
	if err != nil {
		return nil, err
	}

	var replayed bool
	switch what := what.(type) {
	case change.Correction:
		plan.Correction, replayed, err = b.AddCorrection(c.ctx, request.Home, request.Company, what.Employee, plan.Correction.Correction)
	case change.CorrectionDecision:
		plan.Correction, replayed, err = b.DecideCorrection(c.ctx, request.Home, request.Company, timesheet.Decision(what))
	case change.Period:
		plan.Period.Period, err = b.SetPeriod(c.ctx, request.Home, request.Company, what.Period, plan.Period.Document)
	}
	if replayed {
		plan.Corrections = nil
	}
	return plan, err
}

func (b *backend) factsOfOtherTimesheet(c *call, home region.Name, what change.Change, needs *change.Needs) (*change.Facts, error) {
	co, err := c.api.company(c, string(home), board.Look{Fresh: true})
	if err != nil {
		return nil, err
	}
	facts := change.NewFacts()
	facts.Now = punch.Microseconds(c.at)
	for i := range co.Settings {
		facts.Settings[co.Settings[i].EffectiveFrom] = co.Settings[i]
	}

	if needs.Periods {
		periods, err := b.Periods(c.ctx, home, c.caller.Company)
		if err != nil {
			return nil, err
		}
		for _, stored := range periods {
			facts.Periods[stored.Name] = stored
		}
		if p := needs.Closing; p != nil {
			facts.Unsettled, err = b.Unsettled(c.ctx, home, c.caller.Company, p.From, p.To)
		}
		return facts, err
	}

	if len(needs.Days) > 0 {
		if err := b.require(withStore); err != nil {
			return nil, err
		}
		if facts.Days, err = b.DayFolds(c.ctx, string(home), c.caller.Company, needs.Days); err != nil {
			return nil, err
		}
	}

	var employee string
	switch what := what.(type) {
	case change.Correction:
		employee = what.Employee
	case change.CorrectionDecision:
		entry, err := b.Correction(c.ctx, home, c.caller.Company, what.Correction)
		if err != nil {
			return nil, err
		}
		facts.Corrections[what.Correction] = entry
		employee = entry.Employee
	}
	if c.by().OnlyForTeam(c.action) {
		member, _, err := b.Member(c.ctx, string(home), c.caller.Company, employee)
		if err != nil {
			return nil, err
		}
		facts.Members = map[string]board.Member{employee: member}
	}
	return facts, nil
}
