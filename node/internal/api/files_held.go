package api

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/held"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// heldPage is how many documents of held rows are read at once. Each has up to 31 rows, and a page must stay within what the
	// Go client reads.
	heldPage = 250
	// maxHeldChanges bounds the rows of one request, so that they fit into its body.
	maxHeldChanges = 10_000
	// maxTakenIDs ids of the greatest length fit into a URL.
	maxTakenIDs = 1000
)

type wireHeldPage struct {
	Rows []held.Row `json:"rows"`
	Next string     `json:"next,omitempty"`
}

// listHeldRows answers GET /v1/imports/held.
func (a *API) listHeldRows(c *call) (reply, error) {
	p := c.parameters("after")
	var after held.Key
	cursor := p.text("after")
	if p.err != nil {
		return reply{}, p.err
	}
	if cursor != "" {
		parts := strings.Split(cursor, ":")
		if len(parts) != 3 || !punch.ValidSource(parts[0]) || !punch.ValidSource(parts[1]) || (parts[2] != "" && !punch.ValidEmployee(parts[2])) {
			return reply{}, punch.InvalidField("after", "must be the member next of the page before")
		}
		after = held.Key{Month: parts[0], Kind: parts[1], Employee: parts[2]}
	}

	// The cursor names a person and a kind, so a page must not end with a document of wages.
	var page wireHeldPage
	for {
		var rows []held.Row
		var next held.Key
		err := storedFiles{a, c}.atHome(c.ctx, func(_, company string) (err error) {
			rows, next, err = a.store.HeldPage(c.ctx, company, after, heldPage)
			return err
		})
		if err != nil {
			return reply{}, readError(err)
		}
		page.Rows = slices.DeleteFunc(rows, func(r held.Row) bool { return r.Kind != held.Punches })
		if next == (held.Key{}) {
			return c.answerDerived(page, 0)
		}
		if len(page.Rows) > 0 {
			last := page.Rows[len(page.Rows)-1].Key()
			page.Next = last.Month + ":" + last.Kind + ":" + last.Employee
			return c.answerDerived(page, 0)
		}
		after = next
	}
}

// changeHeldRows answers POST /v1/imports/held.
func (a *API) changeHeldRows(c *call) (reply, error) {
	if err := c.parameters().err; err != nil {
		return reply{}, err
	}
	var body struct {
		Hold    []held.Row `json:"hold"`
		Release []held.Row `json:"release"`
	}
	if err := decodeObject(c.buf.Bytes(), &body); err != nil {
		return reply{}, err
	}
	rows := slices.Concat(body.Hold, body.Release)
	if len(rows) > maxHeldChanges {
		return reply{}, punch.Errorf(punch.TooLarge, "a request may hold and release at most %d rows", maxHeldChanges)
	}
	if slices.ContainsFunc(rows, func(r held.Row) bool { return r.Kind != held.Punches }) {
		return reply{}, punch.InvalidField("kind", "must be %s", held.Punches)
	}
	if slices.ContainsFunc(rows, func(r held.Row) bool { return r.Date == 0 }) {
		return reply{}, punch.InvalidField("date", "is required")
	}
	slot, err := c.take(c.limits.costly)
	if err != nil {
		return reply{}, err
	}
	defer slot.release()
	return a.answerApplied(c, roster.Change{}, change.HeldRows{Put: body.Hold, Gone: body.Release})
}

type wireHeldRows struct {
	held.Summary
	// MayDismiss has the kinds that the caller may dismiss.
	MayDismiss []string `json:"may_dismiss"`
}

// heldRows returns the member held_rows of a checklist, or nil if the run has none.
func (c *call) heldRows(summary held.Summary) *wireHeldRows {
	if summary.Count == 0 {
		return nil
	}
	by := c.by()
	kinds := slices.Sorted(maps.Keys(summary.Kinds))
	return &wireHeldRows{summary, slices.DeleteFunc(kinds, func(kind string) bool { return by.IsKey() || !change.MayImport(by, kind) })}
}

// dismissHeldRows answers POST /v1/pay-runs/held-rows/dismiss.
func (a *API) dismissHeldRows(c *call) (reply, error) {
	var body struct {
		Kind   string    `json:"kind"`
		Latest time.Time `json:"latest"`
	}
	if err := decodeObject(c.buf.Bytes(), &body); err != nil {
		return reply{}, err
	}
	var plan *change.Plan
	err := a.withPayRun(c, c.parameters("date"), func(r *chosenRun) (err error) {
		plan, err = a.applyToTimesheet(c, r.home, "", change.HeldDismissal{From: r.From, To: r.To, Kind: body.Kind, Seen: body.Latest})
		return err
	})
	if err != nil {
		return reply{}, err
	}
	return c.answerChange(plan.Dismissed, true)
}

// findTakenIDs answers GET /v1/imports/taken-ids.
func (a *API) findTakenIDs(c *call) (reply, error) {
	p := c.parameters("ids")
	if p.err != nil {
		return reply{}, p.err
	}
	ids := strings.Split(p.values.Get("ids"), ",")
	if len(ids) > maxTakenIDs {
		return reply{}, punch.InvalidField("ids", "must list at most %d ids", maxTakenIDs)
	}
	// A file may have any text in its column of ids. What cannot be an id is not taken.
	ids = slices.DeleteFunc(ids, func(id string) bool { return !punch.ValidEmployee(id) })
	badges, erased, err := a.store.TakenIDs(c.ctx, c.caller.Company, ids)
	if err != nil {
		return reply{}, readError(err)
	}
	return c.answerDerived(map[string][]string{"badges": badges, "erased": erased}, 0)
}
