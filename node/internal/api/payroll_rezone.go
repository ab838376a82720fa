package api

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/punchfile/rezone"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

const (
	// rezoneBack is how many dates before a run its checklist searches. Old tables stay in the binary, so without a limit the
	// search of a company in a changed zone would grow for ever.
	rezoneBack = 366
	// rezonePatience is how long a decision goes on to further people. The rest of the route's deadline is for the last step.
	rezonePatience = rosterDeadline / 3
)

// earliestRezoned returns the first date on which a run may have to list misplaced punches, without reading older periods.
func (r *chosenRun) earliestRezoned() attendance.Date {
	if r.calendar.AdjustsFrom(r.Run) == r.From {
		return r.From
	}
	return max(r.From-rezoneBack, attendance.MinDate)
}

// firstRezoned returns the first date whose misplaced punches an open run lists, because it would pay for moving them.
func (a *API) firstRezoned(ctx context.Context, company string, r *chosenRun) (first attendance.Date, err error) {
	first = r.earliestRezoned()
	if first == r.From {
		return first, nil
	}
	calendar := r.calendar
	calendar.Stored, err = a.store.PeriodsSince(ctx, region.Name(r.home), company, first)
	return max(first, calendar.AdjustsFrom(r.Run)), err
}

// misplacedPunches returns the punches of an open run that were imported with an outdated time zone table. It reads nothing unless
// the tables differ in one of the company's zones. Like ownPay, it says in the list if the search fails or takes too long.
func (a *API) misplacedPunches(c *call, r *chosenRun, u *board.Unsettled) (list rezone.List) {
	zones := rezone.Zones(r.co.Settings, slices.Concat(u.Zones, u.OtherZones)...)
	if r.State == payroll.Closed || len(rezone.OutdatedOffsets(zones, r.earliestRezoned(), r.To)) == 0 {
		return list
	}
	// This is the last search of the checklist, and the rest of the time is for the response.
	deadline, _ := c.ctx.Deadline()
	ctx, cancel := context.WithTimeout(c.ctx, time.Until(deadline)*2/3)
	defer cancel()
	err := a.listMisplaced(ctx, c.caller.Company, r, &list)
	if err != nil {
		list.Incomplete = true
		a.deps.Log.WarnContext(ctx, "the search for misplaced punches did not finish", "company", c.caller.Company, "error", err)
	}
	if err := a.store.NameMisplaced(c.ctx, r.home, c.caller.Company, &list); err != nil {
		a.deps.Log.WarnContext(ctx, "the misplaced punches are listed without names", "company", c.caller.Company, "error", err)
	}
	return list
}

func (a *API) listMisplaced(ctx context.Context, company string, r *chosenRun, list *rezone.List) error {
	first, err := a.firstRezoned(ctx, company, r)
	if err != nil {
		return err
	}
	for step, err := range a.store.RezoneSteps(ctx, r.home, company, first, r.To) {
		if err != nil {
			return err
		}
		found, err := a.store.Misplaced(ctx, r.home, company, step)
		if err != nil || !list.Add(found) {
			return err
		}
	}
	return nil
}

type wireRezoned struct {
	Decided int  `json:"decided"`
	Own     int  `json:"own"`
	More    bool `json:"more"`
}

// decideMisplacedPunches answers POST /v1/pay-runs/misplaced-punches. If a step fails, the earlier ones stay, and repeating the
// request completes the rest.
func (a *API) decideMisplacedPunches(c *call) (reply, error) {
	decision, err := c.rezoneDecision()
	if err != nil {
		return reply{}, err
	}
	var body wireRezoned
	err = a.withPayRun(c, c.parameters("date"), func(r *chosenRun) error {
		if r.State == payroll.Closed {
			return punch.Errorf(punch.Conflict, "the run from %s is closed; name the next open run, which lists its punches", r.From)
		}
		first, err := a.firstRezoned(c.ctx, c.caller.Company, r)
		if err != nil {
			return err
		}
		began := time.Now()
		for step, err := range a.store.RezoneSteps(c.ctx, r.home, c.caller.Company, first, r.To) {
			if err != nil {
				return err
			}
			// A response without progress would make the caller repeat the same search for ever.
			if body.More = body.Decided > 0 && time.Since(began) > rezonePatience; body.More {
				break
			}
			decision.Step = step
			plan, err := a.applyCorrections(c, decision)
			if err != nil {
				return err
			}
			body.Decided += len(plan.Rezoned.Decided)
			body.Own += plan.Rezoned.Own
		}
		return nil
	})
	if err != nil {
		return reply{}, err
	}
	return c.answerChange(body, true)
}

func (c *call) rezoneDecision() (decision change.Rezone, err error) {
	var w struct {
		Source   *string `json:"source"`
		Decision string  `json:"decision"`
		Reason   string  `json:"reason"`
	}
	if err := decodeObject(c.buf.Bytes(), &w); err != nil {
		return decision, err
	}
	if w.Source == nil || (*w.Source != "" && !punch.ValidSource(*w.Source)) {
		return decision, punch.InvalidField("source", "must be a source from misplaced_punches of the run's checklist")
	}
	if w.Decision != "move" && w.Decision != "confirm" {
		return decision, punch.InvalidField("decision", "must be move or confirm")
	}
	decision = change.Rezone{Sources: []string{*w.Source}, Confirm: w.Decision == "confirm", Reason: strings.TrimSpace(w.Reason)}
	return decision, correction.ValidReason(decision.Reason)
}
