package api

import (
	"encoding/base64"
	"errors"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/internal/timesheet/inbox"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// maxWaitingRead is how many stored days one request looks at, which is as many as a report may add up.
const maxWaitingRead = maxReportDays

// waitingSearch goes through the stored days whose time waits for approval.
type waitingSearch struct {
	inbox.Query
	c       *call
	home    string
	company company
}

// wireWaitingDates says which dates a response about waiting time covers, and how complete it is.
type wireWaitingDates struct {
	From attendance.Date `json:"from"`
	To   attendance.Date `json:"to"`
	wireComplete
	Settled bool `json:"settled"`
}

type wireWaitingDay struct {
	inbox.Day
	May []change.Deed `json:"may"`
}

// searchWaiting reads the dates and the scope of a request, and responds with what describe returns for them.
func (a *API) searchWaiting(c *call, p *parameters, unflagged bool, describe func(*waitingSearch) (any, error)) (reply, error) {
	scope := c.scope(p)
	from, hasFrom := p.date("from")
	to, hasTo := p.date("to")
	if p.err != nil {
		return reply{}, p.err
	}
	var body any
	err := a.deps.Homes.AtHome(c.ctx, scope.Company, func(home string) (err error) {
		s := &waitingSearch{Scope: scope, From: from, To: to, c: c, home: home}
		if s.company, err = a.company(c, home, board.Look{Fresh: true}); err != nil {
			return err
		}
		periods, err := a.store.Periods(c.ctx, region.Name(home), scope.Company)
		if err != nil {
			return err
		}
		if !hasTo {
			s.To = s.company.today() + 1 // a person's zone, or the work date of a night, can be a date ahead
		}
		if !hasFrom {
			s.From = inbox.DefaultFrom(s.To, timesheet.FirstOpen(periods))
		}
		if s.From > s.To || s.To-s.From >= inbox.MaxDates {
			return punch.InvalidField("from", "must be at most %d dates before to, and not after it", inbox.MaxDates-1)
		}
		if unflagged {
			s.UnflaggedFrom = timesheet.FirstOpen(periods)
		}
		body, err = describe(s)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(body, 0)
}

// find returns the days that follow a position. If there may be more than the limit, next is the position of the last day read.
func (s *waitingSearch) find(after fold.DayKey, limit int) (found []inbox.Stored, next fold.DayKey, err error) {
	s.After = after
	s.Limit = inbox.MaxDays + 1
	if s.UnflaggedFrom == 0 {
		s.Limit = min(s.Limit, limit+1) // every day that is read will be listed
	}
	for read := 0; read < maxWaitingRead; read += s.Limit {
		page, err := s.c.api.store.WaitingDays(s.c.ctx, s.home, &s.Query)
		if err != nil {
			return nil, next, err
		}
		for _, day := range page {
			if s.Lists(day.Date, day.Unapproved, day.Waiting) {
				if len(found) == limit {
					return found, s.After, nil
				}
				found = append(found, day)
			}
			s.After = day.DayKey
		}
		if len(page) < s.Limit {
			return found, fold.DayKey{}, nil
		}
	}
	return found, s.After, nil
}

func (s *waitingSearch) dates(settled bool) wireWaitingDates {
	covered := covering(s.company.complete(s.To), fold.Settled{Done: settled})
	return wireWaitingDates{From: s.From, To: s.To, wireComplete: covered.wireComplete, Settled: settled}
}

// waitingTime answers GET /v1/waiting-time.
func (a *API) waitingTime(c *call) (reply, error) {
	p := c.parameters("from", "to", "team", "minutes", "managed", "cursor", "limit")
	if p.flag("managed") && c.by().OnlyForTeam(rights.DecideRequest) {
		c.action = rights.DecideRequest // With payroll access, the manager of a team reads more people than she manages.
	}
	after := p.dayCursor()
	limit := p.limit(inbox.MaxDays)
	return a.searchWaiting(c, p, p.flag("minutes"), func(s *waitingSearch) (any, error) {
		var body struct {
			wireWaitingDates
			Days []wireWaitingDay `json:"days"`
			Next string           `json:"next,omitempty"`
		}
		body.wireWaitingDates = s.dates(!a.mayBePending(c, s.home, s.To))
		found, next, err := s.find(after, limit)
		if err != nil {
			return nil, err
		}
		if next.Employee != "" {
			body.Next = base64.RawURLEncoding.EncodeToString([]byte(next.Date.String() + " " + next.Employee))
		}
		body.Days, err = s.describe(found)
		return body, err
	})
}

// describe folds the days that were found, and leaves out those that have been decided since they were stored.
func (s *waitingSearch) describe(found []inbox.Stored) (rows []wireWaitingDay, err error) {
	c := s.c
	employees := employeesOf(found, func(day *inbox.Stored) string { return day.Employee })
	allowed, err := c.api.allowedToDecide(c, slices.Compact(slices.Sorted(slices.Values(employees))))
	if err != nil {
		return nil, err
	}
	for part := range slices.Chunk(found, inbox.StepDays) {
		keys := make([]fold.DayKey, len(part))
		for i := range part {
			keys[i] = part[i].DayKey
		}
		folds, err := c.api.store.DayFolds(c.ctx, s.home, s.Company, keys)
		if err != nil {
			return nil, err
		}
		for _, stored := range part {
			day := folds.Priced(stored.DayKey, c.at)
			day.Name = stored.Name
			day.Team = stored.Team
			if s.Lists(day.Date, day.Unapproved, day.Waiting) {
				rows = append(rows, wireWaitingDay{day, allowed.Time(&day)})
			}
		}
	}
	return rows, nil
}

func (p *parameters) dayCursor() (key fold.DayKey) {
	cursor := p.values.Get("cursor")
	if cursor == "" {
		return key
	}
	text, undecodable := base64.RawURLEncoding.Strict().DecodeString(cursor)
	date, employee, _ := strings.Cut(string(text), " ")
	parsed, err := attendance.ParseDate(date)
	if undecodable != nil || err != nil || !punch.ValidEmployee(employee) {
		p.fail(notCursor())
	}
	return fold.DayKey{Employee: employee, Date: parsed}
}

// waitingSum answers GET /v1/waiting-time/sum.
func (a *API) waitingSum(c *call) (reply, error) {
	return a.searchWaiting(c, c.parameters("from", "to", "team"), false, func(s *waitingSearch) (any, error) {
		var body struct {
			wireWaitingDates
			Days    int   `json:"days"`
			Waiting int64 `json:"waiting_seconds"`
		}
		// A decision queues its fold, so the sum would otherwise still have the days that a manager has just decided.
		settled := !a.mayBePending(c, s.home, s.To)
		if !settled {
			settled = a.settle(c, s.home, reliance{From: s.From, To: s.To, patience: pagePatience}).Done
		}
		found, next, err := s.find(fold.DayKey{}, maxWaitingRead)
		if err != nil {
			return nil, err
		}
		if next.Employee != "" {
			return nil, punch.Errorf(punch.TooLarge, "more than %d days wait; ask for a team or for fewer dates", maxWaitingRead)
		}
		body.wireWaitingDates = s.dates(settled)
		body.Days = len(found)
		for i := range found {
			body.Waiting += found[i].Waiting
		}
		return body, nil
	})
}

type wireLeftOut struct {
	Employee string          `json:"employee"`
	Date     attendance.Date `json:"date"`
	Reason   inbox.LeftOut   `json:"reason"`
}

// decideWaitingTime answers POST /v1/waiting-time/decisions. If a step fails, the earlier ones stay, and repeating the request
// completes the rest.
func (a *API) decideWaitingTime(c *call) (reply, error) {
	decision, err := c.timeDecision()
	if err != nil {
		return reply{}, err
	}
	var body struct {
		Decided int           `json:"decided"`
		LeftOut []wireLeftOut `json:"left_out"`
	}
	for _, step := range decision.Steps() {
		plan, err := a.applyCorrections(c, change.TimeDecision(step))
		if err != nil {
			return reply{}, err
		}
		for i, outcome := range plan.Outcomes {
			if reason, leftOut := errors.AsType[inbox.LeftOut](outcome.Err); leftOut {
				body.LeftOut = append(body.LeftOut, wireLeftOut{step.Days[i].Employee, step.Days[i].Date, reason})
			} else {
				body.Decided++
			}
		}
	}
	return c.answerChange(body, true)
}

func (c *call) timeDecision() (*inbox.Decision, error) {
	var w struct {
		ID       string       `json:"id"`
		Decision string       `json:"decision"`
		Reason   string       `json:"reason"`
		Days     []inbox.Seen `json:"days"`
	}
	if err := c.parameters().err; err != nil {
		return nil, err
	}
	if err := decodeObject(c.buf.Bytes(), &w); err != nil {
		return nil, err
	}
	sources := map[string]string{"approved": attendance.ApprovedTime, "declined": attendance.DeclinedTime}
	d := &inbox.Decision{Source: sources[w.Decision], Reason: strings.TrimSpace(w.Reason), Author: c.caller.Subject, Days: w.Days}
	if err := correction.ParseID("id", w.ID, &d.ID); err != nil {
		return nil, err
	}
	if d.Source == "" {
		return nil, punch.InvalidField("decision", "must be approved or declined")
	}
	if err := correction.ValidReason(d.Reason); err != nil {
		return nil, err
	}
	return d, d.Validate()
}
