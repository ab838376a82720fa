package bench

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/load"
)

const (
	// remindersLoad is the share of a core that the visits need, according to their CPU time in a probe.
	remindersLoad = 0.5
	latePeople    = 10 // in each company
	// remindersLead is the time for the node's first sweep, before the late people's shift begins.
	remindersLead = 40 * time.Second
	// A reminder is due remindedAfter the shift's start, and should arrive within remindedWithin from then.
	remindedAfter  = 2 * time.Minute
	remindedWithin = 5 * time.Minute
	// loadedFor is how long the load goes on after that. It keeps the part short, and a later reminder counts as lost.
	loadedFor = 90 * time.Second
)

var aThousandCompanies = population{employees: 25_000, companies: 1000}

//go:embed reminders.sql
var remindersSQL string

// measureReminders has all reminders fall due at the same instant, while other people of the same companies visit. The load
// begins with the shift, so it also runs while the sweep stores the absences.
func measureReminders(ctx context.Context, s *session, run *partRun) error {
	t := s.newSite(aThousandCompanies)
	t.returning = true
	if err := inOrder(ctx, t.startDatabase, t.bothCores, t.seed); err != nil {
		return err
	}
	service, err := startPushService(ctx, t.env.Path("push.crt"))
	if err != nil {
		return err
	}
	defer service.Close()
	if err := os.Setenv("SSL_CERT_FILE", t.env.Path("push.crt")); err != nil { // the node inherits it
		return err
	}
	start := time.Now().Add(remindersLead + time.Minute/2).Round(time.Minute)
	for statement := range strings.SplitSeq(remindersSQL, ";\n\n") {
		if err := t.exec(ctx, statement, pgx.NamedArgs{"late": latePeople, "start": start, "service": service.URL}); err != nil {
			return err
		}
	}
	if err := inOrder(ctx, t.vacuum, t.startNode, t.bothCores, t.firstSweep, t.tidy, t.oneCore, t.warm); err != nil {
		return err
	}
	probe, err := t.visit(ctx, "probe", t.arrivals(2*t.costRate(), t.cmd.probe()))
	if err != nil {
		return err
	}
	if time.Since(start) > remindedAfter/2 {
		return errors.New("the first sweep has lasted until the reminders were almost due")
	}

	routine.Sleep(ctx, time.Until(start))
	due := start.Add(remindedAfter)
	rate := remindersLoad / probe.cpu()
	t.calmAt = time.Time{}
	v, err := t.visit(ctx, "reminders", t.arrivals(rate, time.Until(due.Add(loadedFor))))
	if err != nil {
		return err
	}
	expected := latePeople * t.population.companies
	run.Ran = fmt.Sprintf("%d reminders beside %.0f visits/s for %s; %s", expected, rate, load.Brief(v.lasted), t)
	service.mu.Lock()
	defer service.mu.Unlock()
	run.addReminders(service.arrivals, due, expected)
	run.add("reminders.busy", v.busy, "")
	run.add("reminders.presses", float64(v.receipts)/float64(v.sent), "%d of %d; %s", v.receipts, v.sent, &v)
	run.add("reminders.day", v.lag, "")
	if v.void != "" {
		run.voidFrom(0, v.void)
	}
	return nil
}

// addReminders counts a message as wrong if it is early, repeated, or for someone who was not late.
func (r *partRun) addReminders(arrivals map[string][]time.Time, due time.Time, expected int) {
	var inTime, wrong int
	var last time.Duration
	for path, times := range arrivals {
		delay := times[0].Sub(due)
		if delay < 0 || !strings.HasPrefix(path, "/late") {
			wrong += len(times)
			continue
		}
		wrong += len(times) - 1
		last = max(last, delay)
		if delay <= remindedWithin {
			inTime++
		}
	}
	r.add("reminders.sent", float64(inTime)/float64(expected), "%d of %d", inTime, expected)
	r.add("reminders.last", last.Seconds(), "")
	r.add("reminders.wrong", float64(wrong), "")
}
