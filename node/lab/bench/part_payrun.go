package bench

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/load"
	"github.com/punchclock/punchclock/node/punch"
)

// payRounds is how often each request is measured. A workbook of the last release takes half a minute.
const payRounds = 3

// payRequest is a read at the end of a month.
type payRequest struct {
	key     string
	company int
	path    string
	times   int // a cheap request is repeated, so that the work of an idle node counts less
	profile time.Duration
}

var payRequests = []payRequest{
	{"payrun.report", 1, "/v1/attendance-report?fresh=1", 1, 2 * time.Second},
	{"payrun.workbook", 0, "/v1/payroll/export?format=xlsx", 1, 15 * time.Second},
	{"payrun.sheet", 0, "/v1/timesheets?fresh=1", 10, 4 * time.Second},
}

// measurePayRun measures a month's attendance report, its workbook and a page of its timesheet, on the morning after the month
// has ended. People clock in before each round, so that no request can rely on what an earlier one has checked about the
// month's last days. Servers have both cores.
func measurePayRun(ctx context.Context, s *session, run *partRun) error {
	month := population{employees: 11_000, companies: 2, largest: 10_000, history: monthDays}
	sides := []*site{s.newSite(month)}
	if s.cmd.Previous != "" {
		sides = append(sides, s.siteWith(s.cmd.Previous, month))
	}
	if err := s.openSites(ctx, sides...); err != nil {
		return err
	}
	run.Ran = sides[0].String()
	preparing, during := errgroup.WithContext(ctx)
	for _, t := range sides {
		preparing.Go(func() error { return inOrder(during, t.bothCores, t.passMidnight) })
	}
	if err := preparing.Wait(); err != nil {
		return err
	}
	for range payRounds {
		for _, t := range sides {
			if err := t.clockInSomeone(ctx); err != nil {
				return err
			}
		}
		for _, request := range payRequests {
			if err := request.measure(ctx, run, sides); err != nil {
				return err
			}
		}
	}
	return nil
}

// passMidnight restarts the node with notes of its last sweep that end in a few seconds, which it takes for the companies' midnight.
func (t *site) passMidnight(ctx context.Context) error {
	midnight := time.Now().Add(15 * time.Second)
	err := errors.Join(t.node().Kill(),
		t.exec(ctx, "UPDATE timesheets SET swept = (swept::jsonb || jsonb_build_object('until', $1::text))::text", midnight.Format(time.RFC3339)))
	if err := errors.Join(err, t.node().Restart(ctx), t.bothCores(ctx)); err != nil {
		return err
	}
	const poll = 7 * time.Second // longer than the sweep's
	routine.Sleep(ctx, time.Until(midnight)+poll)
	return t.awaitIdle(ctx)
}

// clockInSomeone records a punch in each company. One punch outdates a company's notes as much as a whole morning does.
func (t *site) clockInSomeone(ctx context.Context) error {
	state := t.env.State()
	for _, first := range t.bounds()[:t.population.companies] {
		body := fmt.Sprintf(`{"id":"%s","employee":%q,"kind":"in"}`, punch.NewID(), employeeID(first))
		if err := state.Call(ctx, sessionToken(first), http.MethodPost, "/v1/punches", body, new(any)); err != nil {
			return err
		}
	}
	return t.awaitIdle(ctx)
}

func (r payRequest) measure(ctx context.Context, run *partRun, sides []*site) error {
	var cpu []float64
	for i, t := range sides {
		token, err := t.env.Token(ctx, companyID(r.company), "payroll", "clerk")
		if err != nil {
			return err
		}
		url := t.node().PublicURL + r.path + "&from=" + t.date(-monthDays) + "&to=" + t.date(-1)
		var took time.Duration
		used, err := t.observe(ctx, slug(r.key+" "+t.name()), r.profile, func() error {
			for range r.times {
				result, err := t.generate(ctx, &job{Read: &readJob{URL: url, Token: token}})
				if err != nil {
					return err
				}
				took += result.Read / time.Duration(r.times)
			}
			return nil
		})
		if err != nil {
			return err
		}
		t.say("%s, %s: %s; CPU: node %.2f s, database %.2f s", r.key, t.name(), load.Brief(took), used.node, used.database)
		cpu = append(cpu, used.cpu())
		if i == 0 {
			run.sample(r.key, took.Seconds())
		}
	}
	if len(cpu) > 1 {
		run.sample(r.key+"_ratio", cpu[0]/cpu[1])
	}
	return nil
}
