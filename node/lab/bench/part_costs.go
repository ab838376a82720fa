package bench

import (
	"context"
	"errors"
	"fmt"
)

// measureHistory compares the CPU time of a visit with a month of history with that of the bare handler and of --previous.
func measureHistory(ctx context.Context, s *session, run *partRun) (err error) {
	sites := []*site{s.newSite(aMonth)}
	if s.cmd.Previous != "" {
		sites = append(sites, s.siteWith(s.cmd.Previous, aMonth))
	}
	if err := s.openWarm(ctx, sites...); err != nil {
		return err
	}
	bare, err := s.startBare(ctx, sites[0], certificate{})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, bare.stop()) }()

	sides := []side{sites[0].visitTurn, bare.turn}
	if len(sites) > 1 {
		sides = append(sides, sites[1].visitTurn)
	}
	return s.inTurns(ctx, run, sites[0], sides, func(costs []usage) {
		run.sampleVisit("history", costs[0], costs[1])
		if len(sites) > 1 {
			run.sample("history.previous", costs[2].cpu())
			run.sample("history.ratio", costs[0].cpu()/costs[2].cpu())
		}
	})
}

// measureTLS compares a node with the bare handler while both make a TLS handshake for each visit. The cost of an RSA
// certificate is measured on a second bare handler, because the rest of a node's work would only add noise to it.
func measureTLS(ctx context.Context, s *session, run *partRun) (err error) {
	t := s.newSite(aMonth)
	t.phones = true
	if err := s.openWarm(ctx, t); err != nil {
		return err
	}
	withRSA, err := writeRSACertificate(t.env.Dir())
	if err != nil {
		return err
	}
	bare, err := s.startBare(ctx, t, t.certificate())
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, bare.stop()) }()
	bareWithRSA, err := s.startBare(ctx, t, withRSA)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, bareWithRSA.stop()) }()

	sides := []side{t.visitTurn, bare.turn, bare.slowTurn, bareWithRSA.slowTurn}
	return s.inTurns(ctx, run, t, sides, func(costs []usage) {
		run.sampleVisit("tls", costs[0], costs[1])
		run.sample("tls.rsa", costs[3].node-costs[2].node)
	})
}

// sampleVisit adds one round's cost of a visit, and its ratio to the bare handler's.
func (r *partRun) sampleVisit(part string, node, bare usage) {
	r.sample(part+".cpu", node.cpu())
	r.sample(part+".node", node.node)
	r.sample(part+".database", node.database)
	r.sample(part+".bare", bare.cpu())
	r.sample(part+".bare_ratio", node.cpu()/bare.cpu())
}

// measureYears compares the CPU time of a visit with five years of history with that in the same companies' first month.
func measureYears(ctx context.Context, s *session, run *partRun) error {
	old := s.newSite(fiveYears)
	young := s.newSite(firstMonth)
	if err := s.openWarm(ctx, old, young); err != nil {
		return err
	}
	return s.inTurns(ctx, run, old, []side{old.visitTurn, young.visitTurn}, func(costs []usage) {
		run.sample("years.old", costs[0].cpu())
		run.sample("years.young", costs[1].cpu())
		run.sample("years.ratio", costs[0].cpu()/costs[1].cpu())
	})
}

// measureCosts compares the CPU time of a press and of a whole visit with each executable of --against with that of --binary.
func measureCosts(ctx context.Context, s *session, run *partRun) error {
	if len(s.cmd.Against) == 0 {
		return errNothingToCompare
	}
	sites := []*site{s.newSite(manyCompanies)}
	for _, binary := range s.cmd.Against {
		sites = append(sites, s.siteWith(binary, manyCompanies))
	}
	if err := s.openWarm(ctx, sites...); err != nil {
		return err
	}
	var presses, visits []side
	for _, t := range sites {
		presses = append(presses, t.pressTurn)
		visits = append(visits, t.visitTurn)
	}
	compare := func(extent string, sides []side) error {
		return s.inTurns(ctx, run, sites[0], sides, func(costs []usage) {
			for i := 1; i < len(sites); i++ {
				run.sample(fmt.Sprintf("costs.%s.%s", extent, sites[i].name()), costs[i].cpu()/costs[0].cpu())
			}
		})
	}
	if err := compare("press", presses); err != nil {
		return err
	}
	return compare("visit", visits)
}

func (s *session) openWarm(ctx context.Context, sites ...*site) error {
	if err := s.openSites(ctx, sites...); err != nil {
		return err
	}
	for _, t := range sites {
		if err := t.warm(ctx); err != nil {
			return err
		}
	}
	return nil
}
