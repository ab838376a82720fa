package bench

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
)

const (
	// peakShare of all employees come in each second of the busiest minute: three times the mean of half an hour.
	peakShare = 0.0017
	// steadyShare of the held load is the load at which latencies and refusals are measured.
	steadyShare = 0.8
)

// measureSustained searches for the highest rate of visits that one core holds, with --binary and with --previous. It then
// measures the latencies below that rate, and the bare handler at it.
func measureSustained(ctx context.Context, s *session, run *partRun) error {
	sites, err := s.millions(ctx, s.cmd.releases()...)
	if err != nil {
		return err
	}
	run.Ran = fmt.Sprintf("%s; each load for %s", sites[0], s.cmd.Hold)
	var contenders []*contender
	var leave []func() error
	for _, t := range sites {
		leave = append(leave, t.openBoards(ctx))
		contenders = append(contenders, t.visitContender(ctx, "visits"))
	}
	s.search(ctx, 4.5, contenders...)

	current := contenders[0]
	var errs []error
	run.addHeld("sustained.rate", current)
	if len(sites) > 1 {
		previous := contenders[1]
		run.addHeld("sustained.previous", previous)
		run.addGain("sustained.gain", current, previous)
		errs = append(errs, previous.outcome(), leave[1]())
	}
	if held := &current.best; held.rate > 0 {
		run.add("sustained.employees", held.rate/peakShare, "if all clock in within half an hour")
		run.add("sustained.node", held.node, "")
		run.add("sustained.database", held.database, "%.2f statements", held.statements)
		run.add("sustained.busy", held.busy, "")
		run.add("sustained.memory", held.memory, "")
	}
	err = run.atHeldRate(current, func(rate float64) error {
		return errors.Join(sites[0].measureSteady(ctx, run, rate), s.measureLimit(ctx, run, rate))
	})
	return errors.Join(append(errs, err, leave[0]())...)
}

func (t *site) measureSteady(ctx context.Context, run *partRun, held float64) error {
	v, err := t.visit(ctx, "steady", t.arrivals(steadyShare*held, t.cmd.Hold))
	if err != nil {
		return err
	}
	run.add("sustained.receipt", v.p99.Seconds(), "%d of %d presses got a receipt; %s", v.receipts, v.sent, &v)
	run.figure("sustained.receipt").Void = v.void
	run.add("sustained.day", v.lag, "")
	return nil
}

// measureLimit calculates the rate of the design "limit" from the CPU time that it and its database need for a visit. It
// gets a database of its own, so that no node finds its punches.
func (s *session) measureLimit(ctx context.Context, run *partRun, rate float64) error {
	t := s.newSite(million)
	if err := t.startDatabase(ctx); err != nil {
		return errors.Join(err, t.close(ctx))
	}
	cost, err := t.costOfLimit(ctx, rate)
	if err == nil {
		run.add("sustained.limit", 1/cost, "%s for each visit, at %.0f/s", asShort(cost), rate)
		run.add("sustained.share", rate*cost, "")
	}
	return errors.Join(err, t.close(ctx))
}

func (t *site) costOfLimit(ctx context.Context, rate float64) (cost float64, err error) {
	limit, err := t.startServer(ctx, &peerConfig{Design: "limit"})
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, limit.stop()) }()
	pids := append(t.databasePIDs(), limit.pid())
	warm := t.arrivals(rate, t.cmd.probe()/3)
	warm.URL = limit.url
	if _, err := t.generate(ctx, &job{Visit: warm}); err != nil {
		return 0, err
	}

	j := t.arrivals(rate, t.cmd.probe())
	j.URL = limit.url
	before, beforeErr := cpuOf(pids...)
	r, err := t.generate(ctx, &job{Visit: j})
	after, afterErr := cpuOf(pids...)
	if err == nil && r.Visit.Failure != "" {
		err = fmt.Errorf("the bare handler has failed a visit: %s", r.Visit.Failure)
	}
	return (after - before) / float64(j.Count), errors.Join(beforeErr, err, afterErr)
}

// measureTLS repeats the search for --binary, with a TLS handshake at the node for each visit.
func measureTLS(ctx context.Context, s *session, run *partRun) error {
	t, err := s.theMillion(ctx)
	if err != nil {
		return err
	}
	s.kept = nil // later parts expect a node without TLS
	t.phones = true
	if err := errors.Join(t.node().Kill(), inOrder(ctx, t.startNode, t.bothCores, t.firstSweep, t.oneCore)); err != nil {
		return err
	}
	run.Ran = fmt.Sprintf("%s; each load for %s", t, s.cmd.Hold)
	leave := t.openBoards(ctx)
	c := t.visitContender(ctx, "tls")
	s.search(ctx, 2.5, c)
	run.addHeld("tls.rate", c)
	if c.best.rate > 0 {
		run.add("tls.node", c.best.node, "")
		run.add("tls.database", c.best.database, "")
	}
	return errors.Join(c.outcome(), leave())
}

// measureProfile offers each rate of --rate to --binary as the part "sustained" does, and keeps the profiles.
func measureProfile(ctx context.Context, s *session, run *partRun) (err error) {
	if len(s.cmd.Rate) == 0 || slices.Min(s.cmd.Rate) < 1 {
		return errors.New("--rate: name the visits a second, such as --rate=300")
	}
	t, err := s.theMillion(ctx)
	if err != nil {
		return err
	}
	leave := t.openBoards(ctx)
	defer func() { err = errors.Join(err, leave()) }()
	if _, err := t.warm(ctx); err != nil {
		return err
	}
	t.cmd.Profile = true
	defer func() { t.cmd.Profile = s.cmd.Profile }()
	for _, rate := range s.cmd.Rate {
		v, err := t.visit(ctx, "profile", t.arrivals(rate, s.cmd.Hold))
		if err != nil {
			return err
		}
		run.add(fmt.Sprintf("profile.%.0f", rate), v.cpu(), "seconds of CPU for a visit; %s", &v)
	}
	s.say("the profiles and statements are in %s", filepath.Join(s.cmd.Out, "profiles"))
	return nil
}
