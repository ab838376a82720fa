package main

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"strconv"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/punchfile"
	"github.com/punchclock/punchclock/node/internal/table"
)

// readEntries returns the roster's entries of one kind. It stops once it has more than a file can be read with.
func readEntries[T any](ctx context.Context, api *client.Client, kind string) (entries []T, err error) {
	for query := (url.Values{"fresh": {"1"}, "limit": {"500"}}); len(entries) <= table.MaxTimecardPeople; {
		var page struct {
			Entries []T    `json:"entries"`
			Next    string `json:"next"`
		}
		if err := api.Call(ctx, http.MethodGet, "/v1/roster/"+kind+"?"+query.Encode(), nil, &page); err != nil {
			return nil, err
		}
		entries = append(entries, page.Entries...)
		if page.Next == "" || len(page.Entries) == 0 {
			break
		}
		query.Set("cursor", page.Next)
	}
	return entries, nil
}

// People implements punchfile.Roster. It refuses a token that sees only one team, because a name that is unique in the team
// may not be unique in the company.
func (s *service) People(ctx context.Context) (everyone []table.RosterName, err error) {
	if err := s.checkReach(ctx); err != nil {
		return nil, err
	}
	type entry struct {
		table.RosterName
		PostingsText string `json:"postings"`
	}
	entries, err := readEntries[entry](ctx, s.api, "employees")
	if err != nil {
		return nil, err
	}
	for _, e := range entries {
		if e.Postings, err = employment.ParsePostings(e.PostingsText); err != nil {
			return nil, err
		}
		everyone = append(everyone, e.RosterName)
	}
	return everyone, nil
}

// Company implements punchfile.Roster. It returns the company's zones, sites and jobs by date, and its answers about earlier files.
func (s *service) Company(ctx context.Context) (company table.TimecardCompany, err error) {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	type version struct {
		From      attendance.Date       `json:"effective_from"`
		Zone      string                `json:"zone"`
		Workplace *attendance.Workplace `json:"workplace"`
		Longest   int                   `json:"longest_session_minutes"`
	}
	versions, err := readEntries[version](ctx, s.api, "settings")
	if (err == nil && len(versions) == 0) || isForbidden(err) {
		// A company that has never changed its settings has only the zone with which it was created. A kiosk may
		// read no more than today's sites and jobs, without their pay codes.
		versions = make([]version, 1)
		err = s.api.Call(ctx, http.MethodGet, "/v1/company?fresh=1", nil, &versions[0])
	}
	if err != nil {
		return company, err
	}
	for _, v := range versions {
		company.Settings = append(company.Settings, attendance.Settings{EffectiveFrom: v.From, Zone: v.Zone, Workplace: v.Workplace, LongestSessionMinutes: v.Longest})
	}
	var remembered importAnswers
	err = s.api.Call(ctx, http.MethodGet, "/v1/import-answers", nil, &remembered)
	company.Answers = remembered.Answers
	return company, err
}

// TakenIDs implements punchfile.Roster.
func (s *service) TakenIDs(ctx context.Context, among []string) (badges, erased []string, err error) {
	var taken struct {
		Badges []string `json:"badges"`
		Erased []string `json:"erased"`
	}
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	err = s.api.Call(ctx, http.MethodGet, "/v1/imports/taken-ids?"+url.Values{"ids": {strings.Join(among, ",")}}.Encode(), nil, &taken)
	return taken.Badges, taken.Erased, err
}

// PlannedZones implements punchfile.Roster.
func (s *service) PlannedZones(ctx context.Context, q table.PlanQuery) (page table.PlanPage, err error) {
	query := url.Values{"fresh": {"1"}, "from": {q.From.String()}, "to": {q.To.String()}, "limit": {strconv.Itoa(q.Limit)}}
	if q.Employee != "" {
		query.Set("employee", q.Employee)
	}
	if q.Cursor != "" {
		query.Set("cursor", q.Cursor)
	}
	if err := s.api.Call(ctx, http.MethodGet, "/v1/shifts?"+query.Encode(), nil, &page); err != nil {
		return page, fmt.Errorf("read the rota: %w", err)
	}
	return page, nil
}

// remember stores the answers for the company's next file. The import does not depend on that.
func (in *punchImport) remember(ctx context.Context, f *punchfile.File) {
	if f.Report == nil || len(f.Report.Learned) == 0 {
		return
	}
	if err := in.api.Call(ctx, http.MethodPost, "/v1/import-answers", importAnswers{f.Report.Learned}, nil); err != nil {
		fmt.Fprintf(os.Stderr, "note: the answers are not remembered: %v\n", err)
	}
}

type importAnswers struct {
	Answers []table.Answer `json:"answers"`
}
