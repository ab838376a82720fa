package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/routine"
	"github.com/punchclock/punchclock/node/lab/cluster"
)

// measureSealing closes a month and waits for its seal, with the servers on both cores. Memory is measured on a fresh node
// that only seals, first for a tenth of the people, because a closing would leave a larger heap behind.
func measureSealing(ctx context.Context, s *session, run *partRun) error {
	t := s.newSite(population{employees: 11_000, companies: 2, largest: 10_000, history: monthDays})
	if err := s.openSites(ctx, t); err != nil {
		return err
	}
	run.Ran = t.String()
	if _, err := t.env.Run(ctx, "seal-key", "add", t.env.Path("seal.key")); err != nil {
		return err
	}
	if err := t.restartSealer(ctx); err != nil {
		return err
	}
	for round := range s.cmd.Rounds {
		if err := t.closeAndSeal(ctx, run, companyID(0), round); err != nil {
			return err
		}
	}
	return errors.Join(t.closeMonth(ctx, companyID(1)), t.awaitSeal(ctx, companyID(1)),
		t.measureSealMemory(ctx, run, "sealing.memory_small", companyID(1)), t.measureSealMemory(ctx, run, "sealing.memory", companyID(0)))
}

func (t *site) restartSealer(ctx context.Context) error {
	group := cluster.NodeGroup{Count: 1, Binary: t.env.Binary, Settings: map[string]string{"seal-key-file": t.env.Path("seal.key")}}
	if err := errors.Join(t.env.RemoveNodes(ctx, regions[0], quietly), t.env.SetNodes(ctx, regions[0], group, quietly)); err != nil {
		return err
	}
	return inOrder(ctx, t.bothCores, t.firstSweep)
}

func (t *site) closeAndSeal(ctx context.Context, run *partRun, company string, round int) error {
	if err := t.exec(ctx, "TRUNCATE seals, periods"); err != nil {
		return err
	}
	timed := func(name string, do func(context.Context, string) error) (took time.Duration, u usage, err error) {
		u, err = t.observe(ctx, fmt.Sprint(name, "-", round), 3*time.Second, func() error {
			began := time.Now()
			defer func() { took = time.Since(began) }()
			return do(ctx, company)
		})
		return took, u, err
	}
	closing, closed, err := timed("closing", t.closeMonth)
	if err != nil {
		return err
	}
	sealing, sealed, err := timed("sealing", t.awaitSeal)
	t.say("closing took %s (CPU: node %.1f s, database %.1f s), and sealing %s more (%.1f s, %.1f s)",
		brief(closing), closed.node, closed.database, brief(sealing), sealed.node, sealed.database)
	run.sample("sealing.closing", closing.Seconds())
	run.sample("sealing.added", sealing.Seconds()/closing.Seconds())
	run.figure("sealing.added").Text = "from the closing's response until the period is sealed, over the time of the closing"
	return err
}

// closeMonth repeats the request as the page does, because a large company's closing outlasts one.
func (t *site) closeMonth(ctx context.Context, company string) error {
	token, err := t.env.Token(ctx, company, "payroll", "clerk")
	if err != nil {
		return err
	}
	body := fmt.Sprintf(`{"from":%q,"to":%q,"closed":true}`, t.date(-monthDays), t.date(-2))
	for {
		r, err := http.NewRequestWithContext(ctx, http.MethodPut, t.node().PublicURL+"/v1/periods/month", strings.NewReader(body))
		if err != nil {
			return err
		}
		r.Header = http.Header{"Authorization": {"Bearer " + token}, "Content-Type": {"application/json"}}
		got, err := http.DefaultClient.Do(r)
		if err != nil {
			return err
		}
		text, err := io.ReadAll(got.Body)
		if err := errors.Join(err, got.Body.Close()); err != nil || got.StatusCode == http.StatusOK {
			return err
		}
		if !strings.Contains(string(text), "close the period again") {
			return fmt.Errorf("close the month of %s: %s: %s", company, got.Status, text)
		}
	}
}

// awaitSeal asks as an employee, which is the cheapest way.
func (t *site) awaitSeal(ctx context.Context, company string) error {
	token, err := t.env.Token(ctx, company, "employee", "watcher")
	for state := t.env.State(); err == nil; routine.Sleep(ctx, 100*time.Millisecond) {
		var got struct {
			Periods []struct {
				State string `json:"state"`
			} `json:"periods"`
		}
		if err = state.Call(ctx, token, http.MethodGet, "/v1/me/statements", "", &got); err == nil && got.Periods[0].State == "sealed" {
			break
		}
	}
	return err
}

func (t *site) measureSealMemory(ctx context.Context, run *partRun, key, company string) error {
	own := ` WHERE company_id = '` + company + `'`
	if err := errors.Join(t.restartSealer(ctx), t.exec(ctx, `DELETE FROM seals`+own+`; UPDATE periods SET seal = '{}'`+own+
		`; UPDATE timesheets SET seal_due_at = now()`+own)); err != nil {
		return err
	}
	done := make(chan error, 1)
	go func() { done <- t.awaitSeal(ctx, company) }()
	highest, err := watchMemory(ctx, []int{t.node().PID()}, done)
	var bytes float64
	err = errors.Join(err, t.query(ctx, `SELECT avg(length(body) + length(disclosures) + length(hashes))::float8 FROM seals`+own, &bytes))
	run.add(key, mebi(highest), "the node's peak resident memory; a stored statement has %.0f bytes", bytes)
	return err
}
