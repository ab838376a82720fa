package main

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strconv"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/files/table"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/terminal"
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

// readPeople returns the whole roster. It refuses a token that sees only one team, because a name that is unique in the
// team may not be unique in the company.
func readPeople(ctx context.Context, api *client.Client) (everyone []table.RosterName, err error) {
	if err := checkReach(ctx, api); err != nil {
		return nil, err
	}
	type entry struct {
		table.RosterName
		PostingsText string `json:"postings"`
	}
	entries, err := readEntries[entry](ctx, api, "employees")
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

// readTimecardCompany returns the company's zones, sites and jobs by date, and its answers about earlier files.
func readTimecardCompany(ctx context.Context, api *client.Client) (company table.TimecardCompany, err error) {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	type version struct {
		From      attendance.Date       `json:"effective_from"`
		Zone      string                `json:"zone"`
		Workplace *attendance.Workplace `json:"workplace"`
	}
	versions, err := readEntries[version](ctx, api, "settings")
	if (err == nil && len(versions) == 0) || refusedWith(err, punch.Forbidden) {
		// A company that has never changed its settings has only the zone with which it was created. A kiosk may
		// read no more than today's sites and jobs, without their pay codes.
		versions = make([]version, 1)
		err = api.Call(ctx, http.MethodGet, "/v1/company?fresh=1", nil, &versions[0])
	}
	if err != nil {
		return company, err
	}
	for _, v := range versions {
		company.Settings = append(company.Settings, attendance.Settings{EffectiveFrom: v.From, Zone: v.Zone, Workplace: v.Workplace})
	}
	var remembered importAnswers
	err = api.Call(ctx, http.MethodGet, "/v1/import-answers", nil, &remembered)
	if refusedWith(err, punch.NotFound) {
		return company, nil // nodes of release 0.4 remember no answers
	}
	company.Answers = remembered.Answers
	return company, err
}

func readPlannedZones(ctx context.Context, api *client.Client, q table.PlanQuery) (page table.PlanPage, err error) {
	query := url.Values{"fresh": {"1"}, "from": {q.From.String()}, "to": {q.To.String()}, "limit": {strconv.Itoa(q.Limit)}}
	if q.Employee != "" {
		query.Set("employee", q.Employee)
	}
	if q.Cursor != "" {
		query.Set("cursor", q.Cursor)
	}
	if err := api.Call(ctx, http.MethodGet, "/v1/shifts?"+query.Encode(), nil, &page); err != nil {
		return page, fmt.Errorf("read the rota: %w", err)
	}
	return page, nil
}

// remember stores the answers of --means for the company's next file. The import does not depend on that.
func (in *punchImport) remember(ctx context.Context, f *punchFile) {
	if f.report == nil || len(f.report.Learned) == 0 {
		return
	}
	if err := in.sender.Call(ctx, http.MethodPost, "/v1/import-answers", importAnswers{f.report.Learned}, nil); err != nil {
		fmt.Fprintf(os.Stderr, "warning: the answers of --means are not remembered: %v\n", err)
	}
}

type importAnswers struct {
	Answers []table.Answer `json:"answers"`
}

func (f *punchFile) has(column string) bool {
	return f.report != nil && slices.ContainsFunc(f.report.Columns, func(m table.Match) bool { return m.Column == column })
}

// summary returns the start of the last line that an import prints.
func (f *punchFile) summary() string {
	if f.has("out") {
		return fmt.Sprintf("%d lines read, with %d punches", f.report.Rows, f.punches.count())
	}
	return fmt.Sprintf("%d lines read", f.lines())
}

// undirected returns the punches that release 0.3 would have recorded for this timecard. That release read only the ins,
// and recorded them as punches without a direction.
func (f *punchFile) undirected(punches []terminal.Punch) (list []terminal.Punch) {
	seen := make(map[terminal.Event]int)
	for _, p := range punches {
		if p.Kind != punch.In {
			continue
		}
		e := terminal.Event{Company: f.cfg.Company, Source: f.cfg.Source, User: p.Employee, Time: p.ID.Time().UTC(), State: string(p.Kind)}
		state := "auto"
		if _, user, ok := terminal.UserOf(p.Employee); ok {
			e.User = user
			state = "255"
		}
		seen[e]++
		e.Counter = seen[e] - 1
		e.UTC = e.ID() != p.ID // the ids differ only if the file gave an offset
		e.State = state
		p.ID = e.ID()
		p.Kind = punch.Auto
		list = append(list, p)
	}
	return list
}

// replaceUndirected takes back the punches that undirected returned, if they were recorded. Unless the rule for double
// taps applies, each of them would end the session that the matching in begins.
func (in *punchImport) replaceUndirected(ctx context.Context, before *earlier, other *otherReading) error {
	const step = "the punches are recorded, but those of an earlier import without directions still count"
	counts := make(map[correctionOutcome]int)
	err := other.eachOwn(func(own []terminal.Punch) error {
		rivals, err := before.counting(ctx, own)
		for i := 0; i < len(rivals) && err == nil; i++ {
			var outcome correctionOutcome
			outcome, err = before.apply(ctx, before.TakeBack(&rivals[i]))
			counts[outcome]++
		}
		return err
	})
	if err != nil {
		return unfinished(step, err)
	}
	if counts[corrected] > 0 {
		fmt.Fprintf(in.out, "took back %d punches that an earlier import of this file recorded without a direction\n", counts[corrected])
	}
	if counts[correctionWaits] > 0 {
		return undecided(counts[correctionWaits])
	}
	return nil
}
