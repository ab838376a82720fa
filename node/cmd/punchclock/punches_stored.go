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
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/punchfile"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// maxPages ends a listing that a broken endpoint would make endless. It allows for millions of entries.
	maxPages = 20_000
	// probeTimeout allows for a failover, but keeps an import from waiting for a service that refuses reads for minutes.
	probeTimeout = 20 * time.Second
	// listedDays is how many dates of punches the API lists at once.
	listedDays = 62
)

// errForbidden means that the token cannot see all of the company's corrections.
var errForbidden = errors.New("the token must be that of an operator or of a manager of the whole company")

// errNoReads means that the service serves no corrections at present.
var errNoReads = errors.New("corrections cannot be read")

// service reads through the API what a file of punches is resolved and compared with.
type service struct {
	api     *client.Client
	reached bool // checkReach has passed
}

// checkReach returns an error unless the token may read the data of the whole company.
func (s *service) checkReach(ctx context.Context) error {
	if s.reached {
		return nil
	}
	// The manager of a team would silently get partial lists. To detect that, the probe asks about an employee id that is
	// in no team, for which such a manager is refused.
	probe, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	err := s.api.Call(probe, http.MethodGet, "/v1/corrections?employee=@@-@-", nil, &storedPage{})
	if isForbidden(err) {
		return errForbidden
	} else if err != nil {
		return fmt.Errorf("%w: %w", errNoReads, err)
	}
	s.reached = true
	return nil
}

// storedPage is a page of corrections, of badges or of the records of imports.
type storedPage struct {
	Corrections []correction.Entry `json:"corrections"`
	Badges      []undo.Badge       `json:"entries"`
	Records     []*undo.Record     `json:"records"`
	Imports     []undo.Summary     `json:"imports"`
	Next        string             `json:"next"`
}

// eachPage visits the pages of a list. cursor names the parameter that continues it.
func (s *service) eachPage(ctx context.Context, path string, query url.Values, cursor string, visit func(*storedPage)) error {
	if err := s.checkReach(ctx); err != nil {
		return err
	}
	for range maxPages {
		var p storedPage
		if err := s.api.Call(ctx, http.MethodGet, path+"?"+query.Encode(), nil, &p); err != nil {
			return fmt.Errorf("read %s: %w", path, err)
		}
		visit(&p)
		if p.Next == "" {
			return nil
		}
		query.Set(cursor, p.Next)
	}
	return fmt.Errorf("read %s: more than %d pages", path, maxPages)
}

func between(from, to attendance.Date) url.Values {
	return url.Values{"from": {from.String()}, "to": {to.String()}}
}

// Voids implements punchfile.Source.
func (s *service) Voids(ctx context.Context, from, to attendance.Date, into *undo.Voids) error {
	err := s.eachPage(ctx, "/v1/corrections", between(from, to), "cursor", func(p *storedPage) { into.AddCorrections(p.Corrections) })
	if err != nil {
		return err
	}
	return s.eachPage(ctx, "/v1/roster/badges", url.Values{"fresh": {"1"}}, "cursor", func(p *storedPage) { into.AddBadges(p.Badges...) })
}

// Imports implements punchfile.Source.
func (s *service) Imports(ctx context.Context, from, to attendance.Date) (records []*undo.Record, err error) {
	err = s.eachPage(ctx, "/v1/imports", between(from, to), "after", func(p *storedPage) {
		for _, r := range p.Records {
			records = append(records, r.Near(from, to))
		}
	})
	return records, err
}

// Dates implements punchfile.Source.
func (s *service) Dates(ctx context.Context, id string) (from, to attendance.Date, found bool, err error) {
	from = attendance.MaxDate
	cover := func(first, last attendance.Date) {
		from = min(from, first)
		to = max(to, last)
		found = true
	}
	visit := func(p *storedPage) {
		for _, summary := range p.Imports {
			cover(summary.From, summary.To)
		}
		for _, r := range p.Records {
			if r.Import == id {
				cover(r.From, r.To)
			}
		}
	}
	err = s.eachPage(ctx, "/v1/imports", url.Values{"import": {id}}, "after", visit)
	if e, ok := errors.AsType[*client.Error](err); ok && e.Code == punch.Invalid {
		// A node of release 0.7 finds records only by their dates.
		err = s.eachPage(ctx, "/v1/imports", between(attendance.MinDate, attendance.MaxDate), "after", visit)
	}
	return from, to, found, err
}

// Recorded implements punchfile.Source.
func (s *service) Recorded(ctx context.Context, days punchfile.Days) (map[string][]undo.Stored, error) {
	stored := make(map[string][]undo.Stored)
	for employee, dates := range days {
		if err := s.checkReach(ctx); err != nil {
			return nil, err
		}
		for len(dates) > 0 {
			n, _ := slices.BinarySearch(dates, dates[0]+listedDays)
			list, err := s.list(ctx, employee, dates[0], dates[n-1])
			if err != nil {
				return nil, fmt.Errorf("read the punches of %s: %w", employee, err)
			}
			stored[employee] = append(stored[employee], list...)
			dates = dates[n:]
		}
	}
	return stored, nil
}

func (s *service) list(ctx context.Context, employee string, from, to attendance.Date) ([]undo.Stored, error) {
	var page struct {
		Punches []undo.Stored `json:"punches"`
	}
	path := fmt.Sprintf("/v1/employees/%s/punch-details?%s", url.PathEscape(employee), between(from, to).Encode())
	err := s.api.Call(ctx, http.MethodGet, path, nil, &page)
	return page.Punches, err
}

// replays is a service whose stored punches are known from the receipts of an import, which saves a request for each employee.
type replays struct {
	*service
	replayed *punchfile.Spool
}

// Recorded implements punchfile.Source.
func (r replays) Recorded(_ context.Context, days punchfile.Days) (map[string][]undo.Stored, error) {
	stored := make(map[string][]undo.Stored)
	for employee := range days {
		for _, p := range r.replayed.Of(employee) {
			stored[employee] = append(stored[employee], undo.Stored{ID: attendance.ID(p.ID), Kind: p.Kind, At: p.At})
		}
	}
	return stored, r.replayed.Err()
}

func isForbidden(err error) bool {
	e, ok := errors.AsType[*client.Error](err)
	return ok && e.Code == punch.Forbidden
}
