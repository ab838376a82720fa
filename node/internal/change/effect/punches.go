package effect

import (
	"context"
	"maps"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// movedBack is how many days back the punches of a badge that changes hands are followed.
	movedBack = 400
	// maxMoved bounds the memory for those punches.
	maxMoved = 200_000
)

// placePunches finds out for whom the draft's punches count, and the stored punches of the badges that it changes.
func (c *comparison) placePunches(ctx context.Context, firstDay attendance.Date) error {
	carried, err := c.punchesOfBadges(ctx, firstDay)
	if err != nil {
		return err
	}
	for carrier, list := range c.draft.punches {
		for _, p := range list {
			p.Review = c.Now.Sub(p.At) > punch.ReviewAfter
			carried[carrier] = append(carried[carrier], p)
		}
	}
	if len(carried) == 0 {
		return nil
	}
	carriers := slices.Sorted(maps.Keys(carried))
	holdings, err := c.holdings(ctx, carriers)
	if err != nil {
		return err
	}
	for _, carrier := range carriers {
		for _, p := range carried[carrier] {
			owner := carrier
			if h, found := fold.HolderAt(holdings[carrier], p.At); found {
				owner = h.Employee
			}
			c.placed[p.ID] = true
			c.punches[owner] = append(c.punches[owner], p)
		}
	}

	// A badge whose punches all count for its holders has no days of its own, and must not take the place of a person.
	for carrier := range c.draft.punches {
		if len(c.punches[carrier]) == 0 && len(c.draft.people[carrier].corrections) == 0 {
			delete(c.draft.people, carrier)
		}
	}
	for _, owner := range slices.Sorted(maps.Keys(c.punches)) {
		e := c.draft.of(owner)
		for i := range c.punches[owner] {
			e.includePunch(&c.punches[owner][i])
		}
	}
	return nil
}

func (c *comparison) punchesOfBadges(ctx context.Context, firstDay attendance.Date) (map[string][]attendance.Punch, error) {
	carried := make(map[string][]attendance.Punch)
	days := make(map[string][]attendance.Date)
	for _, b := range c.draft.badges {
		first := max(firstDay, attendance.DateOf(b.Key.From.UTC())-1)
		c.Exact = c.Exact && first >= c.Today-movedBack
		for day := max(first, c.Today-movedBack); day <= c.Today; day++ {
			days[b.Key.Badge] = append(days[b.Key.Badge], day)
		}
	}
	if len(days) == 0 {
		return carried, nil
	}
	stored, err := c.store.PunchDetails(ctx, string(c.Home), c.Company, days, maxMoved)
	if punch.CodeOf(err) == punch.TooLarge {
		return nil, errTooManyDays
	}
	for i := range stored {
		p := &stored[i]
		carried[p.Employee] = append(carried[p.Employee], attendance.Punch{ID: attendance.ID(p.ID), Kind: p.Kind, At: p.At, Source: p.Source, Job: p.Job})
	}
	return carried, err
}

// holdings returns the holdings of some badges as the draft would leave them.
func (c *comparison) holdings(ctx context.Context, ids []string) (map[string][]fold.Holding, error) {
	badges := make([]fold.Badge, len(ids))
	for i, id := range ids {
		badges[i] = fold.Badge{Company: c.Company, ID: id}
	}
	stored, err := c.store.Holders(ctx, c.Home, badges)
	byBadge := make(map[string][]fold.Holding)
	for _, h := range stored {
		byBadge[h.ID] = append(byBadge[h.ID], h)
	}
	for _, b := range c.draft.badges {
		list := slices.DeleteFunc(byBadge[b.Key.Badge], func(h fold.Holding) bool { return h.From.Equal(b.Key.From) })
		if b.New != nil {
			list = append(list, fold.Holding{Employee: b.New.Employee, From: b.Key.From, To: b.New.To})
		}
		byBadge[b.Key.Badge] = list
	}
	return byBadge, err
}
