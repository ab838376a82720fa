package workload

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strings"
)

// item identifies a write within a company.
type item struct {
	kind Kind
	key  string
}

// inventory says how often each write is stored.
type inventory map[item]int

// takeInventory reads back what the journeys may have written, except sessions and the facts of errands.
//
// Most records have a unique key, so a write that was applied twice would still be listed once. Such a write shows in the
// feed or in the company's history, which is why the entries there are counted too.
func (c *company) takeInventory(ctx context.Context) (inventory, error) {
	stored := make(inventory)
	for _, count := range []func(context.Context, inventory) error{
		c.countPunches, c.countCorrections, c.countShifts, c.countLeave, c.countHires, c.countClosings,
	} {
		if err := count(ctx, stored); err != nil {
			return nil, err
		}
	}
	logged := countInFeed(c.consumed())
	if err := c.countInHistory(ctx, logged); err != nil {
		return nil, err
	}
	for it, n := range logged {
		if n > 1 {
			stored[it] = n
		}
	}
	return stored, nil
}

// readList reads all pages of a list. member is the name of the list in each page, and path must have a query.
func readList[T any](ctx context.Context, c *company, path, member string) (all []T, _ error) {
	for cursor := ""; ; {
		var page map[string]json.RawMessage
		if err := c.api.fetchJSON(ctx, c.asOwner("GET "+path+cursor, nil), &page); err != nil {
			return nil, err
		}
		var entries []T
		if err := json.Unmarshal(page[member], &entries); err != nil {
			return nil, fmt.Errorf("GET %s: %s: %w", path, member, err)
		}
		all = append(all, entries...)
		if page["next"] == nil {
			return all, nil
		}
		var next string
		if err := json.Unmarshal(page["next"], &next); err != nil {
			return nil, fmt.Errorf("GET %s: next: %w", path, err)
		}
		cursor = "&cursor=" + url.QueryEscape(next)
	}
}

// readExport returns the rows of an export that covers every date on which the journeys record time.
func (c *company) readExport(ctx context.Context, what string) (rows []object, _ error) {
	path := "/v1/export/" + what + "?format=jsonl&from=" + c.firstDate() + "&to=" + c.lastDate()
	text, err := c.api.fetch(ctx, c.asOwner("GET "+path, nil))
	if err != nil {
		return nil, err
	}
	for line := range bytes.Lines(text) {
		var row object
		if err := json.Unmarshal(line, &row); err != nil {
			return nil, fmt.Errorf("GET %s: %w", path, err)
		}
		if row["employee"] != nil { // the last line describes the export
			rows = append(rows, row)
		}
	}
	return rows, nil
}

// firstDate and lastDate have a day to spare, because the export of punches takes dates in UTC.
func (c *company) firstDate() string { return c.date(-pastDays - 1) }
func (c *company) lastDate() string  { return c.date(1) }

func (c *company) countPunches(ctx context.Context, stored inventory) error {
	rows, err := c.readExport(ctx, "punches")
	for _, row := range rows {
		kind := Punch
		if row["employee"] == imported {
			kind = ImportedPunch
		}
		stored[item{kind, fmt.Sprint(row["id"])}]++
	}
	return err
}

func (c *company) countCorrections(ctx context.Context, stored inventory) error {
	list, err := readList[struct{ ID, Author, Decision string }](ctx, c, "/v1/corrections?employee="+corrected, "corrections")
	for _, correction := range list {
		stored[item{Correction, correction.ID}]++
		if correction.Author == corrected && correction.Decision == "accepted" {
			stored[item{Decision, correction.ID}]++
		}
	}
	return err
}

// countShifts counts planned shifts, open shifts and claims. An approval takes an open shift off the list of offers, so a
// claimant's shift stands for the open shift, her claim and its approval.
func (c *company) countShifts(ctx context.Context, stored inventory) error {
	type row struct {
		Employee string
		Days     []struct {
			Date   string
			Shifts []object
		}
	}
	rows, err := readList[row](ctx, c, "/v1/shifts?fresh=1&from="+c.date(2)+"&to="+c.date(2+futureDays), "employees")
	if err != nil {
		return err
	}
	for _, r := range rows {
		for _, day := range r.Days {
			if r.Employee == planned {
				stored[item{Shift, day.Date}] += len(day.Shifts)
			}
			if !slices.Contains(claimants, r.Employee) {
				continue
			}
			stored[item{OpenShift, day.Date}] += len(day.Shifts)
			stored[item{Claim, day.Date + " " + r.Employee}] += len(day.Shifts)
			stored[item{ClaimApproval, day.Date}] += len(day.Shifts)
		}
	}

	var open struct {
		Offers []struct {
			ID, Date string
			Claim    *struct{ Employee string }
		}
	}
	err = c.api.fetchJSON(ctx, c.asOwner("GET /v1/shift-offers", nil), &open)
	for _, offer := range open.Offers {
		if offer.ID != offerID {
			continue
		}
		stored[item{OpenShift, offer.Date}]++
		if offer.Claim != nil {
			stored[item{Claim, offer.Date + " " + offer.Claim.Employee}]++
		}
	}
	return err
}

func (c *company) countLeave(ctx context.Context, stored inventory) error {
	requests, err := readList[struct{ ID string }](ctx, c, "/v1/leave-requests?employee="+absent, "requests")
	if err != nil {
		return err
	}
	for _, r := range requests {
		stored[item{Leave, r.ID}]++
	}
	absences, err := readList[struct{ ID string }](ctx, c, "/v1/roster/absences?fresh=1&employee="+absent, "entries")
	for _, absence := range absences {
		stored[item{LeaveApproval, strings.TrimPrefix(absence.ID, "request:")}]++
	}
	return err
}

func (c *company) countHires(ctx context.Context, stored inventory) error {
	staff, err := readList[struct{ Employee string }](ctx, c, "/v1/roster/employees?fresh=1", "entries")
	for _, person := range staff {
		if strings.HasPrefix(person.Employee, hirePrefix) {
			stored[item{ImportedHire, person.Employee}]++
		}
	}
	return err
}

func (c *company) closedPeriods(ctx context.Context) (closed []period, _ error) {
	var list struct {
		Periods []struct {
			period
			Closed bool
		}
	}
	err := c.api.fetchJSON(ctx, c.asOwner("GET /v1/periods", nil), &list)
	for _, p := range list.Periods {
		if p.Closed {
			closed = append(closed, p.period)
		}
	}
	return closed, err
}

func (c *company) countClosings(ctx context.Context, stored inventory) error {
	closed, err := c.closedPeriods(ctx)
	for _, p := range closed {
		stored[item{Closing, p.From}]++
	}
	return err
}

func countInFeed(feed []change) inventory {
	logged := make(inventory)
	for _, ch := range feed {
		switch ch.Kind {
		case "correction":
			logged[item{Correction, fmt.Sprint(ch.Document["id"])}]++
		case "decision":
			logged[item{Decision, fmt.Sprint(ch.Document["id"])}]++
		case "period":
			logged[item{Closing, fmt.Sprint(ch.Document["period"])}]++
		}
	}
	return logged
}

func (c *company) countInHistory(ctx context.Context, logged inventory) error {
	type entry struct {
		Kind, Employee string
		Changes        []struct {
			Key, From string
			Old       object
		}
	}
	entries, err := readList[entry](ctx, c, "/v1/history?fresh=1&kind=shifts,employees,leave_requests", "entries")
	for _, e := range entries {
		for _, ch := range e.Changes {
			switch {
			case e.Kind == "shifts" && e.Employee == planned:
				logged[item{Shift, ch.From}]++
			case e.Kind == "shifts" && slices.Contains(claimants, e.Employee):
				logged[item{ClaimApproval, ch.From}]++
			case e.Kind == "employees" && strings.HasPrefix(e.Employee, hirePrefix):
				logged[item{ImportedHire, e.Employee}]++
			case e.Kind == "leave_requests" && ch.Old == nil:
				logged[item{Leave, ch.Key}]++
			case e.Kind == "leave_requests":
				logged[item{LeaveApproval, ch.Key}]++
			}
		}
	}
	return err
}
