package bench

import (
	"cmp"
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
	onSites   // loads populations, which need PostgreSQL
	onMillion // the same, and takes over the million's sites from the part before
)

// defaultParts run in this order when no part is named. The populations come first, because a build would disturb the
// sites that later parts share.
var defaultParts = []part{
	{name: "populations", kind: onSites, needs: []population{million, withHistory, withoutHistory, tenCompanies}, quick: true},
	{name: "sustained", measure: measureSustained, kind: onMillion, needs: []population{million}},
	{name: "counts", measure: measureCounts, kind: onMillion, needs: []population{million}},
	{name: "tls", measure: measureTLS, kind: onMillion, needs: []population{million}},
	{name: "history", measure: measureHistory, kind: onSites, needs: []population{withHistory, withoutHistory}},
	{name: "overload", measure: measureOverload, kind: onSites, needs: []population{tenCompanies}},
	{name: "queues", measure: measureQueues, kind: receiptOnly},
}

// furtherParts run when they are named, and with "all".
var furtherParts = []part{
	{name: "idle", measure: measureIdleness, kind: onMillion, needs: []population{million}},
	{name: "screens", measure: measureScreens, kind: onMillion, needs: []population{million}},
	{name: "companies", measure: measureCompanies, kind: onSites},
	{name: "storage", measure: measureStorage, kind: ordinary},
	{name: "group", measure: measureGroup, kind: receiptOnly},
	{name: "region", measure: measureWrong, kind: receiptOnly},
	{name: "memory", measure: measureMemory, kind: ordinary},
	{name: "folding", measure: measureFolding, kind: ordinary},
	{name: "board", measure: measureBoard, kind: ordinary},
	{name: "payrun", measure: measurePayRun, kind: onSites},
	{name: "sealing", measure: measureSealing, kind: onSites},
	{name: "distance", measure: measureDistance, kind: ordinary},
	{name: "routing", measure: measureRouting, kind: ordinary},
}

// tools examine the executables that their flags name.
var tools = []part{
	{name: "profile", measure: measureProfile, kind: onMillion, needs: []population{million}, quick: true},
	{name: "presses", measure: measurePresses, kind: onSites, needs: []population{tenCompanies}, quick: true},
	{name: "versions", measure: measureVersions, kind: onSites, needs: []population{tenCompanies}},
	{name: "costs", measure: measureCosts, kind: onSites},
}

// onlyReport is the part that measures none.
const onlyReport = "report"

// replacedParts maps the names that earlier releases accepted to the parts that measure their subjects now.
var replacedParts = map[string]string{
	"morning": "sustained", "share": "history", "visits": "history", "phones": "tls", "cpu": "tls", "recovery": "overload",
	"flood": "overload", "backlog": onlyReport,
}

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
		name = cmp.Or(replacedParts[name], name)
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

func (p *part) usesSites() bool { return p.kind >= onSites }

// prepare stops the servers of earlier parts, and starts or builds what the part needs.
func (p *part) prepare(ctx context.Context, s *session) error {
	if err := s.closeSites(ctx, p.kind == onMillion); err != nil {
		s.say("the servers of the part before have not stopped cleanly: %v", err)
	}
	s.receiptOnly = p.kind == receiptOnly
	if !p.usesSites() {
		return s.startCluster(ctx)
	}
	if err := s.closeCluster(ctx); err != nil {
		s.say("the cluster has not stopped cleanly: %v", err)
	}
	for _, needed := range p.needs {
		if _, err := s.ensureCached(ctx, needed.scaled(s.cmd.Scale)); err != nil {
			return err
		}
	}
	return nil
}

// run measures the part. After a failure the next part gets new sites, because the failure may lie in them.
func (p *part) run(ctx context.Context, s *session, run *partRun) error {
	if p.measure == nil {
		return nil
	}
	err := p.measure(ctx, s, run)
	if err != nil {
		s.kept = nil
	}
	if p.usesSites() && !p.quick && (s.cmd.Scale < 1 || s.cmd.Hold < time.Minute) {
		for i := range run.Figures {
			run.Figures[i].Void = fmt.Sprintf("--scale=%g --hold=%s", s.cmd.Scale, s.cmd.Hold)
		}
	}
	return err
}
