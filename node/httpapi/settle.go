package httpapi

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/tempo"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/region"
)

const (
	// settlePatience is how long an export or a closing waits for its days to be brought up to date. It must stay below
	// the 30 to 60 seconds after which load balancers give up on a silent connection.
	settlePatience = 20 * time.Second
	// pagePatience is the same for a page of totals, which must still be read within readDeadline.
	pagePatience = readDeadline / 2
)

// settle brings the days of a range up to date, and waits for that no longer than patience. If a closed period ends just
// before the range, its days are included, because late changes to them are paid in the range as adjustments.
func (a *API) settle(ctx context.Context, s timesheet.Settlement, patience time.Duration) (timesheet.Settled, error) {
	if a.deps.Settle == nil || a.deps.Timesheet == nil {
		return timesheet.Settled{Done: true}, nil // this node cannot fold, so it relies on the sweeps of other nodes
	}
	periods, err := a.deps.Timesheet.Periods(ctx, s.Home, s.Company)
	if err != nil {
		return timesheet.Settled{}, err
	}
	s.From = timesheet.PaidFrom(s.From, periods)
	return a.deps.Settle(ctx, s, tempo.Limit(ctx, patience)), nil
}

// settlePage brings the days behind a page of totals up to date. If the page is limited to a team or an employee, it
// settles the people on the page. Otherwise it settles the page's whole range of ids, because somebody whose punches have
// never been folded is not on the page yet.
func (a *API) settlePage(c *call, span *board.Span, people []board.Person, more bool) timesheet.Settled {
	s := timesheet.Settlement{From: span.From, To: span.To, After: span.After}
	switch {
	case a.deps.Settle == nil:
		return timesheet.Settled{Done: true}
	case span.Team != "" || span.Employee != "":
		if len(people) == 0 {
			return timesheet.Settled{Done: true}
		}
		for i := range people {
			s.Only = append(s.Only, people[i].Employee)
		}
	case more:
		s.Until = people[len(people)-1].Employee
	}
	// Stored rows can be read from a replica while the home is unavailable, so a failure here must not fail the page.
	ctx, cancel := tempo.WithTimeout(c.ctx, pagePatience+pagePatience/4)
	defer cancel()
	settled := timesheet.Settled{After: span.After}
	_ = a.deps.Homes.AtHome(ctx, span.Company, func(home string) (err error) {
		s.Home = region.Name(home)
		s.Company = span.Company
		settled, err = a.settle(ctx, s, pagePatience)
		return err
	})
	return settled
}
