package fold

import (
	"context"
	"maps"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold/checked"
)

const (
	// sessionReach is how many work dates after its own a session can end.
	sessionReach = 2
	// sweepDelay is how many days the sweep may need for a change, including the difference between time zones.
	sweepDelay = 2
	// mostListed is how many people are settled without notes, because counting a large company's punches costs more than
	// comparing them. For more people that might never end within a request, so the whole company is settled.
	mostListed = 500
)

// settleCompany settles everyone's days. It compares only those that the stored facts do not prove to be current, and then
// renews the notes.
func (s *settling) settleCompany(ctx context.Context) error {
	query := s.query()
	var facts checked.Facts
	if err := s.step(ctx, func() (err error) {
		facts, err = s.store.Facts(ctx, query)
		return err
	}); err != nil {
		return err
	}
	plan := facts.Plan(query)

	part := *s
	part.Settlement = Settlement{Home: s.Home, Company: s.Company, From: s.From, To: s.To} // notes vouch for everyone
	if s.Balances || len(plan.Dates) > 1 {
		part.reached = func(string) {} // nobody is settled before the last part has ended
	}
	if err := part.settleDoubted(ctx, plan.Employees); err != nil {
		return err
	}
	for _, dates := range plan.Dates {
		part.compared = &dates
		if err := part.settleEach(ctx); err != nil {
			return err
		}
	}
	if !maps.Equal(plan.Notes, facts.Notes) {
		// The days are settled either way. Without the notes, the next settlement only has to compare them again.
		_ = s.store.SaveNotes(ctx, query.Home, s.Company, plan.Notes)
	}
	return nil
}

func (s *settling) query() checked.Query {
	now := s.clock()
	today := attendance.DateOf(now.UTC())
	return checked.Query{
		Home: string(s.Home), Company: s.Company, Now: now,
		Shown:            checked.Dates{From: s.From, To: s.To},
		Inputs:           checked.Dates{From: max(s.From-affectedForward, attendance.MinDate), To: s.To + sessionReach},
		Maintained:       today - fillBack + sweepDelay,
		MaintainedClosed: today - emptyBack + sweepDelay,
	}
}

func (s *settling) settleDoubted(ctx context.Context, ids []string) error {
	for page := range slices.Chunk(ids, s.pageSize()) {
		if err := s.settleWithHolders(ctx, page); err != nil {
			return err
		}
	}
	return nil
}
