package bench

import (
	"context"
	"fmt"
	"slices"
	"time"
)

// part is one part of the benchmark.
type part struct {
	name    string
	measure func(context.Context, *session, *partRun) error
	kind    partKind
	// needs are built before the part's time begins. A part may also use other populations, at the cost of its own time.
	needs []population
	// needsPrevious are built likewise, but by --previous.
	needsPrevious []population
	// quick parts only print their figures, so that a look at one executable leaves the report alone.
	quick bool
}

type partKind int

const (
	// ordinary parts use the session's cluster of three regions.
	ordinary partKind = iota
	// receiptOnly parts compare the way of a punch to its receipt with other designs, or with other ways. Their nodes do not
	// fold: no other design derives days, and days of one round would take time from the next.
	receiptOnly
	onSites // loads populations, which need PostgreSQL
)

// defaultParts run in this order when no part is named. The populations come first, so that a failure to build one shows
// at once.
var defaultParts = []part{
	{
		name: "populations", kind: onSites, quick: true,
		needs: []population{aMonth, fiveYears, firstMonth, tenCompanies}, needsPrevious: []population{aMonth},
	},
	{name: "history", measure: measureHistory, kind: onSites, needs: []population{aMonth}, needsPrevious: []population{aMonth}},
	{name: "tls", measure: measureTLS, kind: onSites, needs: []population{aMonth}},
	{name: "years", measure: measureYears, kind: onSites, needs: []population{fiveYears, firstMonth}},
	{name: "refold", measure: measureRefold, kind: onSites, needsPrevious: []population{aMonth}},
	{name: "overload", measure: measureOverload, kind: onSites, needs: []population{tenCompanies}},
	{name: "queues", measure: measureQueues, kind: receiptOnly},
}

// furtherParts run when they are named, and with "all".
var furtherParts = []part{
	{name: "storage", measure: measureStorage, kind: ordinary},
	{name: "payrun", measure: measurePayRun, kind: onSites},
	{name: "distance", measure: measureDistance, kind: ordinary},
}

// tools examine the executables that their flags name.
var tools = []part{
	{name: "profile", measure: measureProfile, kind: onSites, needs: []population{aMonth}, quick: true},
	{name: "reminders", measure: measureReminders, kind: onSites}, // not in "all", because it needs a network namespace
	{name: "presses", measure: measurePresses, kind: onSites, needs: []population{tenCompanies}, quick: true},
	{name: "versions", measure: measureVersions, kind: onSites, needs: []population{tenCompanies}},
	{name: "costs", measure: measureCosts, kind: onSites},
}

// onlyReport is the part that measures none.
const onlyReport = "report"

func (c *Command) chosen() ([]part, error) {
	if len(c.Parts) == 0 {
		return defaultParts, nil
	}
	if slices.Equal(c.Parts, []string{"all"}) {
		return slices.Concat(defaultParts, furtherParts), nil
	}
	known := slices.Concat(defaultParts, furtherParts, tools)
	var list []part
	for _, name := range c.Parts {
		named := func(p part) bool { return p.name == name }
		if name == onlyReport || slices.ContainsFunc(list, named) {
			continue
		}
		i := slices.IndexFunc(known, named)
		if i < 0 {
			return nil, fmt.Errorf("there is no part %q", name)
		}
		list = append(list, known[i])
	}
	return list, nil
}

func (p *part) usesSites() bool { return p.kind == onSites }

// prepare stops the servers of earlier parts, and starts or builds what the part needs.
func (p *part) prepare(ctx context.Context, s *session) error {
	if err := s.closeSites(ctx); err != nil {
		s.say("the servers of the part before have not stopped cleanly: %v", err)
	}
	s.receiptOnly = p.kind == receiptOnly
	if !p.usesSites() {
		return s.startCluster(ctx)
	}
	if err := s.closeCluster(ctx); err != nil {
		s.say("the cluster has not stopped cleanly: %v", err)
	}
	if s.cmd.Previous != "" {
		if err := s.ensureAllCached(ctx, s.cmd.Previous, p.needsPrevious); err != nil {
			return err
		}
	}
	return s.ensureAllCached(ctx, s.cmd.Binary, p.needs)
}

func (s *session) ensureAllCached(ctx context.Context, binary string, needs []population) error {
	for _, needed := range needs {
		if _, err := s.ensureCached(ctx, binary, needed.scaled(s.cmd.Scale)); err != nil {
			return err
		}
	}
	return nil
}

// run measures the part. The figures of a small trial of the benchmark are void.
func (p *part) run(ctx context.Context, s *session, run *partRun) error {
	if p.measure == nil {
		return nil
	}
	err := p.measure(ctx, s, run)
	if p.usesSites() && !p.quick && (s.cmd.Scale < 1 || s.cmd.Hold < time.Minute) {
		run.voidFrom(0, fmt.Sprintf("--scale=%g --hold=%s", s.cmd.Scale, s.cmd.Hold))
	}
	return err
}
