package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/cluster/console"
	"github.com/punchclock/punchclock/node/internal/cluster/routing"
)

// practiceCommand is `punchclock region practice`.
//
// A practice is a rehearsed evacuation. It moves a rising share of the region's traffic away, watches the console's
// metrics during each step, and restores the region at the end or as soon as a limit is exceeded. Each step's evacuation
// has an expiry, so the region returns to service even if the command is killed.
type practiceCommand struct {
	operator
	Region     string        `arg:"" help:"Region to practise with."`
	Steps      []int         `help:"Percentages of the region's traffic to move away, in rising steps." default:"10,25,50,100"`
	Hold       time.Duration `help:"How long each step lasts." default:"2m"`
	MaxRefused float64       `help:"Percentage of all punches that may be refused." default:"1"`
	MaxLatency time.Duration `help:"Limit of the 99th percentile of the response time, in each region." default:"1s"`
	Peaks      string        `help:"File of peak times, as 'forecast --terraform' writes it. The command refuses a practice that would overlap any region's peak." xor:"forecast" required:"" placeholder:"FILE"`
	NoForecast bool          `help:"Practise without checking for a rush." xor:"forecast" required:""`
}

const (
	// practiceWindow is a little more than the three seconds over which the console computes its rates.
	practiceWindow = 4 * time.Second
	// practiceGrace is how long a step's evacuation outlasts the step, so that it holds until the next one replaces it.
	practiceGrace = 20 * time.Second
)

// Run implements the command.
func (c *practiceCommand) Run(ctx context.Context, out io.Writer) error {
	if err := c.checkFlags(); err != nil {
		return err
	}
	if err := c.checkPeaks(time.Now()); err != nil {
		return err
	}
	ops, err := c.client()
	if err != nil {
		return err
	}
	p := practice{practiceCommand: c, ops: ops, out: out}
	if err := p.baseline(ctx); err != nil {
		return fmt.Errorf("the practice did not start: %w", err)
	}
	return p.finish(context.WithoutCancel(ctx), p.steps(ctx))
}

func (c *practiceCommand) checkFlags() error {
	last := 0
	for _, share := range c.Steps {
		if share <= last || share > 100 {
			return fmt.Errorf("--steps must rise from 1 to at most 100, are %v", c.Steps)
		}
		last = share
	}
	switch {
	case last == 0:
		return errors.New("--steps is empty")
	case c.Hold < practiceWindow || c.Hold > 30*time.Minute:
		return fmt.Errorf("--hold must be %s to 30m, is %s", practiceWindow, c.Hold)
	case !(c.MaxRefused >= 0 && c.MaxRefused <= 100):
		return fmt.Errorf("--max-refused must be 0 to 100, is %v", c.MaxRefused)
	case c.MaxLatency <= 0:
		return fmt.Errorf("--max-latency must be more than 0, is %s", c.MaxLatency)
	}
	return nil
}

// checkPeaks refuses a practice that would overlap a peak in any region, because the other regions take over the traffic.
func (c *practiceCommand) checkPeaks(now time.Time) error {
	if c.NoForecast {
		return nil
	}
	end := now.Add(practiceWindow + time.Duration(len(c.Steps))*c.Hold + practiceGrace)
	for at := now; at.Before(end); at = at.Truncate(time.Minute).Add(time.Minute) { // peaks begin at whole minutes
		ends, err := peakEnds(c.Peaks, at)
		if err != nil {
			return fmt.Errorf("--peaks=%s: %w", c.Peaks, err)
		}
		for _, name := range slices.Sorted(maps.Keys(ends)) {
			if !ends[name].IsZero() {
				return fmt.Errorf("the practice would meet the rush of %s; start it after %s", name, ends[name].UTC().Format(time.RFC3339))
			}
		}
	}
	return nil
}

// practice is one run of the command.
type practice struct {
	*practiceCommand
	ops       adminapi.Client
	out       io.Writer
	lastEvent string
	version   int64     // of the practice's latest switch; 0 before the first
	until     time.Time // when the latest switch that may have been stored expires
	punches   bool      // whether any punch was seen during a step
	before    entered   // before the first step
	after     entered   // in the second half of the latest step, because clients need time to follow
}

// errTakenOver ends a practice without a restore.
var errTakenOver = errors.New("someone else has evacuated or restored the region, which stays as they set it")

// reading holds the metrics by which a practice judges the cluster: punches a second, the percentage that is refused, and
// the p99 latency of the slowest region.
type reading struct {
	punches, refused float64
	slow             time.Duration
}

func readingOf(s *console.State) (r reading) {
	for _, t := range s.Entries {
		r.punches += t.Punches + t.Refused
		r.refused += t.Refused
		r.slow = max(r.slow, time.Duration(t.Slow*float64(time.Second)))
	}
	if r.punches > 0 {
		r.refused *= 100 / r.punches
	}
	return r
}

// entered sums, over one step, the rate of punches that enter in the practised region and the rate in all regions.
// Clients that follow neither our DNS nor /v1/regions stay where they are. Without this ratio, a practice that moved none
// of the clients would look like a successful evacuation.
type entered struct{ there, all float64 }

func (e *entered) add(s *console.State, practised string) {
	e.all += readingOf(s).punches
	if own := s.Entries[practised]; own != nil {
		e.there += own.Punches + own.Refused
	}
}

func (e *entered) percent() float64 { return 100 * e.there / e.all }

func (p *practice) report(step string, r reading, e entered) {
	line := fmt.Sprintf("%-7s at most %.0f punches/s, %.1f%% refused, p99 %s", step, r.punches, r.refused, r.slow.Round(time.Millisecond))
	if e.all > 0 {
		line += fmt.Sprintf("; %.0f%% entered in %s", e.percent(), p.Region)
	}
	fmt.Fprintln(p.out, line)
}

// breach returns the reason why the practice must not start or continue, or nil.
func (p *practice) breach(s *console.State) error {
	i := slices.IndexFunc(s.Regions, func(r adminapi.Region) bool { return r.Name == p.Region })
	if i < 0 || s.Regions[i].Nodes == 0 {
		return fmt.Errorf("the cluster has no nodes in a region %q", p.Region)
	}
	if p.version > 0 && s.Regions[i].Version > p.version {
		return errTakenOver
	}
	for _, f := range s.Findings {
		if own := p.version > 0 && f.Region == p.Region && f.Kind == "shared"; !own && f.Kind != "empty" {
			return fmt.Errorf("%s is not in normal service (%s); see `punchclock top`", f.Region, f.Kind)
		}
	}
	for _, m := range s.Nodes {
		if m.DatabaseAway && m.State != console.Gone {
			return fmt.Errorf("the node %s does not reach the database", m.Name)
		}
	}
	switch r := readingOf(s); {
	case r.refused > p.MaxRefused:
		return fmt.Errorf("%.1f%% of punches are refused, above --max-refused=%v", r.refused, p.MaxRefused)
	case r.slow > p.MaxLatency:
		return fmt.Errorf("the p99 is %s, above --max-latency=%s", r.slow.Round(time.Microsecond), p.MaxLatency)
	}
	return nil
}

// watch calls see with each state that the console sends during the given time. It is an error if the stream fails or
// falls silent, because a practice must not continue without metrics.
func (p *practice) watch(ctx context.Context, long time.Duration, see func(*console.State) error) (err error) {
	end := time.Now().Add(long)
	done := errors.New("done")
	for seen := true; seen && err == nil; { // reconnect, because a node ends each stream after a while
		seen = false
		p.lastEvent, err = p.ops.Events(ctx, p.lastEvent, func(data []byte) error {
			var event console.Event
			if err := json.Unmarshal(data, &event); err != nil {
				return err
			}
			seen = true
			if err := see(&event.State); err != nil || time.Now().Before(end) {
				return err
			}
			return done
		})
	}
	switch {
	case errors.Is(err, done):
		return nil
	case ctx.Err() != nil:
		return errors.New("interrupted")
	case err == nil, errors.Is(err, context.Canceled), errors.Is(err, io.ErrUnexpectedEOF):
		return fmt.Errorf("%s has stopped sending figures", p.OpsURL)
	}
	return err
}

// baseline judges the cluster before anything moves. Only the last state counts, since the first ones have no rates yet.
func (p *practice) baseline(ctx context.Context) error {
	var last *console.State
	if err := p.watch(ctx, practiceWindow, func(s *console.State) error {
		last = s
		p.before.add(s, p.Region)
		return nil
	}); err != nil {
		return err
	}
	p.report("before", readingOf(last), p.before)
	return p.breach(last)
}

func (p *practice) steps(ctx context.Context) error {
	for _, share := range p.Steps {
		set, err := p.ops.Practice(ctx, p.Region, share, adminapi.Request{For: p.Hold + practiceGrace})
		if refusal, ok := errors.AsType[*adminapi.StatusError](err); !ok || refusal.Status >= http.StatusInternalServerError {
			p.until = time.Now().Add(p.Hold + practiceGrace) // the switch may be stored even if the response was lost
		}
		if err != nil {
			return err
		}
		p.version = set[0].Version

		var worst reading
		var in entered
		p.after = entered{}
		halfway := time.Now().Add(p.Hold / 2)
		err = p.watch(ctx, p.Hold, func(s *console.State) error {
			in.add(s, p.Region)
			if !time.Now().Before(halfway) {
				p.after.add(s, p.Region)
			}
			r := readingOf(s)
			worst = reading{max(worst.punches, r.punches), max(worst.refused, r.refused), max(worst.slow, r.slow)}
			return p.breach(s)
		})
		p.report(fmt.Sprintf("%d%%", share), worst, in)
		if err != nil {
			return fmt.Errorf("at %d%%: %w", share, err)
		}
		p.punches = p.punches || worst.punches > 0
	}
	if !p.punches {
		return errors.New("no punch arrived, so the practice has shown nothing")
	}
	return nil
}

// whyInconclusive returns why the steps have not shown that other regions can take the traffic, or "" if they have. Half of
// the last step's share must have moved. The whole share would be too much to ask, because open connections stay and
// companies differ in size.
func (p *practice) whyInconclusive() string {
	if p.before.there == 0 {
		return fmt.Sprintf("no punch entered in %s before the first step; repeat it when the region has traffic", p.Region)
	}
	if p.after.all == 0 {
		return "no punch arrived at the end of the last step; repeat it when there is more traffic"
	}
	share := float64(p.Steps[len(p.Steps)-1]) / 100
	if p.after.percent() > p.before.percent()*(1-share/2) {
		return fmt.Sprintf("%.0f%% of punches still entered in %s at the end, against %.0f%% before; "+
			"check that clients follow Punchclock's DNS or /v1/regions, or raise --hold", p.after.percent(), p.Region, p.before.percent())
	}
	return ""
}

// finish restores the region, and gives the result to the console.
func (p *practice) finish(ctx context.Context, failure error) error {
	if p.until.IsZero() {
		return fmt.Errorf("the practice did not start: %w", failure)
	}
	if errors.Is(failure, errTakenOver) {
		return failure
	}

	_, err := p.ops.Practice(ctx, p.Region, 0, adminapi.Request{})
	if refusal, ok := errors.AsType[*adminapi.StatusError](err); ok && refusal.Status == http.StatusServiceUnavailable {
		_, err = p.ops.Practice(ctx, p.Region, 0, adminapi.Request{GossipOnly: true})
	}
	if err != nil {
		err = fmt.Errorf("the region was not restored; the practice's own evacuation ends by %s: %w", p.until.UTC().Format(time.RFC3339), err)
	} else {
		fmt.Fprintf(p.out, "region %s is in service\n", p.Region)
	}

	passed := cmp.Or(failure, err) == nil
	if passed {
		if reason := p.whyInconclusive(); reason != "" {
			// This is no error, because scripts rely on the exit status 0 when no limit was exceeded. The console can only
			// show "passed" or "failed", so it keeps its previous result.
			fmt.Fprintf(p.out, "the practice is inconclusive: %s\n", reason)
			return nil
		}
		fmt.Fprintln(p.out, "the practice passed")
	}
	if unsent := p.ops.ReportDrill(ctx, adminapi.Drill{Scenario: routing.PracticeScenario, Region: p.Region, Passed: passed}); unsent != nil {
		fmt.Fprintf(p.out, "the console will not show the result: %v\n", unsent)
	}
	return errors.Join(failure, err)
}
