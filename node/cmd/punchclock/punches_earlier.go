package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/files/undo"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/terminal"
	"github.com/punchclock/punchclock/node/timesheet"
)

const (
	// maxPages ends a listing that a broken endpoint would make endless. It allows for millions of entries.
	maxPages = 20_000
	// probeTimeout allows for a failover, but keeps an import from waiting for a service that refuses reads for minutes.
	probeTimeout = 20 * time.Second
	// listSpan, with the slack at both ends, stays within the 62 days for which the API lists punches.
	listSpan = 56 * 24 * time.Hour
)

// errForbidden means that the token cannot see all of the company's corrections.
var errForbidden = errors.New("the token must be that of an operator or of a manager of the whole company")

// errNoReads means that the service serves no corrections at present.
var errNoReads = errors.New("corrections cannot be read")

// checkReach returns an error unless the token may read the data of the whole company.
func checkReach(ctx context.Context, api *client.Client) error {
	// The manager of a team would silently get partial lists. To detect that, the probe asks about an employee id that is
	// in no team, for which such a manager is refused.
	probe, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	err := api.Call(probe, http.MethodGet, "/v1/corrections?employee=@@-@-", nil, &earlierPage{})
	if refusedWith(err, punch.Forbidden) {
		return errForbidden
	} else if err != nil {
		return fmt.Errorf("%w: %w", errNoReads, err)
	}
	return nil
}

// earlier reads and corrects earlier imports through the API.
type earlier struct {
	*undo.Voids
	api      *client.Client
	source   string
	dryRun   bool
	detailed bool // the file is a timecard, so the jobs and sites of stored punches matter
	vague    bool // a node of release 0.4 has answered, which lists neither the sources nor the jobs of punches
}

// openEarlier loads the corrections and badges that concern a file with at least one punch or dropped row.
func openEarlier(ctx context.Context, api *client.Client, f *punchFile) (*earlier, error) {
	if err := checkReach(ctx, api); err != nil {
		return nil, err
	}
	e := &earlier{Voids: undo.New(f.cfg), api: api, source: f.cfg.Source, detailed: f.has("out")}
	from, to := undo.Around(f.from, f.to)
	if err := e.read(ctx, "/v1/corrections", url.Values{"from": {from.String()}, "to": {to.String()}}); err != nil {
		return nil, err
	}
	return e, e.read(ctx, "/v1/roster/badges", url.Values{"fresh": {"1"}})
}

// earlierPage is a page of corrections or of badges.
type earlierPage struct {
	Corrections []timesheet.Entry `json:"corrections"`
	Badges      []undo.Badge      `json:"entries"`
	More        bool              `json:"more"`
	Next        string            `json:"next"`
}

func (e *earlier) read(ctx context.Context, path string, query url.Values) error {
	for range maxPages {
		var p earlierPage
		if err := e.api.Call(ctx, http.MethodGet, path+"?"+query.Encode(), nil, &p); err != nil {
			return fmt.Errorf("read %s: %w", path, err)
		}
		e.AddCorrections(p.Corrections)
		e.AddBadges(p.Badges...)
		switch {
		case p.Next != "":
			query.Set("cursor", p.Next)
		case p.More:
			return fmt.Errorf("read %s: this node lists only the first %d; upgrade it", path, len(p.Corrections))
		default:
			return nil
		}
	}
	return fmt.Errorf("read %s: more than %d pages", path, maxPages)
}

// recorded returns what the service has recorded around the times of some punches of one employee.
func (e *earlier) recorded(ctx context.Context, punches []terminal.Punch) (found []undo.Stored, err error) {
	rest := make([]time.Time, len(punches))
	for i := range punches {
		rest[i] = punches[i].At
	}
	slices.SortFunc(rest, time.Time.Compare)
	for len(rest) > 0 {
		n, _ := slices.BinarySearchFunc(rest, rest[0].Add(listSpan), time.Time.Compare)
		from, to := undo.Around(rest[0], rest[n-1])
		list, err := e.list(ctx, punches[0].Employee, from, to)
		if err != nil {
			return nil, fmt.Errorf("read the punches of %s: %w", punches[0].Employee, err)
		}
		found = append(found, list...)
		rest = rest[n:]
	}
	return found, nil
}

func (e *earlier) list(ctx context.Context, employee string, from, to attendance.Date) ([]undo.Stored, error) {
	var page struct {
		Punches []undo.Stored `json:"punches"`
	}
	if e.detailed && !e.vague {
		path := fmt.Sprintf("/v1/employees/%s/punch-details?from=%s&to=%s", url.PathEscape(employee), from, to)
		err := e.api.Call(ctx, http.MethodGet, path, nil, &page)
		if e.vague = refusedWith(err, punch.NotFound); !e.vague {
			return page.Punches, err
		}
	}
	// Assuming the file's source is safe, because a punch counts as imported only if its id derives from that source.
	receipts, err := e.api.List(ctx, employee, from.Time(), (to + 1).Time())
	for i := range receipts {
		page.Punches = append(page.Punches, undo.Stored{ID: attendance.ID(receipts[i].ID), Kind: receipts[i].Kind, At: receipts[i].PunchedAt, Source: e.source})
	}
	return page.Punches, err
}

func refusedWith(err error, code punch.Code) bool {
	e, ok := errors.AsType[*client.Error](err)
	return ok && e.Code == code
}

// counting returns those of an employee's punches that are recorded and not void.
func (e *earlier) counting(ctx context.Context, punches []terminal.Punch) ([]terminal.Punch, error) {
	list, err := e.recorded(ctx, punches)
	stored := undo.ByID(list)
	return slices.DeleteFunc(punches, func(p terminal.Punch) bool {
		_, found := stored[p.ID]
		return !found || e.Voided(&p)
	}), err
}

// correctionOutcome is what became of a punch.
type correctionOutcome int

const (
	neededNoCorrection correctionOutcome = iota
	corrected
	correctionWaits // its correction is only a request, which another manager must decide
)

// apply sends the corrections of a step, unless this is a dry run.
func (e *earlier) apply(ctx context.Context, step undo.Step) (correctionOutcome, error) {
	switch {
	case step.Waits:
		return correctionWaits, nil
	case len(step.Corrections) == 0:
		return neededNoCorrection, nil
	case e.dryRun:
		return corrected, nil
	}
	outcome := corrected
	for _, c := range step.Corrections {
		var stored timesheet.Entry
		if err := e.api.Call(ctx, http.MethodPost, "/v1/corrections", c, &stored); err != nil {
			return neededNoCorrection, err
		}
		if stored.Decision != attendance.Accepted {
			outcome = correctionWaits
		}
	}
	return outcome, nil
}
