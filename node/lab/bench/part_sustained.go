package bench

import (
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/punchclock/punchclock/node/lab/cluster"
)

const (
	// A load is held if it lasts holdFor with every visit answered, and the p99 of the days' delay is at most boardsWithin.
	holdFor      = time.Minute
	boardsWithin = 5 * time.Second
	// The search changes the load by searchStep until one load was held and one was not, and then tries their middle.
	searchStep = 1.2
	mostTrials = 8
)

// morningOfMillion is what one executable has achieved with the million.
type morningOfMillion struct {
	start   usage   // until its first sweep had ended
	rate    float64 // the highest that was held
	visited         // at that rate
	memory  float64
}

// measureSustained searches for the highest load that one core holds, in the same way for --binary and for --previous.
func measureSustained(ctx context.Context, s *session, run *partRun) error {
	if s.cmd.Previous == "" {
		return errNoPrevious
	}
	current, t, err := s.sustainedBy(ctx, s.cmd.Binary)
	if err != nil {
		return err
	}
	run.Ran = fmt.Sprintf("%s; each load for %s", t, holdFor)
	limit, err := t.costOfLimit(ctx, current.rate)
	if err := errors.Join(err, s.closeSites(ctx, false)); err != nil {
		return err
	}
	previous, _, err := s.sustainedBy(ctx, s.cmd.Previous)
	if err != nil {
		return err
	}
	run.add("sustained.rate", current.rate, "%.1f statements for each visit", current.statements)
	run.add("sustained.previous", previous.rate, "%s of the node and %s of the database", asShort(previous.node), asShort(previous.database))
	run.add("sustained.gain", current.rate/previous.rate, "")
	run.add("sustained.node", current.node, "")
	run.add("sustained.database", current.database, "")
	run.add("sustained.memory", current.memory, "the previous release has %.0f MiB", previous.memory)
	run.add("sustained.limit", 1/limit, "%s for each visit, at %.0f/s", asShort(limit), current.rate)
	run.add("sustained.start", current.start.cpu()/previous.start.cpu(), "%.0f s against %.0f s", current.start.cpu(), previous.start.cpu())
	return nil
}

var errNoPrevious = errors.New("--previous: name the executable of the last release, as `make bench` does")

// sustainedBy starts an executable on a fresh copy of the million, and searches for its load. It leaves the site open.
func (s *session) sustainedBy(ctx context.Context, binary string) (m morningOfMillion, t *site, err error) {
	for t == nil || !t.restored { // the first start builds the population
		if err := s.closeSites(ctx, false); err != nil {
			return m, nil, err
		}
		t = s.siteWith(binary, million)
		if err := openSites(ctx, t); err != nil {
			return m, nil, err
		}
	}
	m.start = t.start
	err = t.whileWatched(ctx, func() error {
		capacity, err := t.capacity(ctx)
		if err != nil {
			return err
		}
		m.rate, err = highestHeld(0.9*capacity, func(rate float64) (bool, error) {
			v, held, err := t.holds(ctx, rate)
			if held {
				m.visited = v
				m.memory, err = t.peakMemory()
			}
			return held, err
		})
		return err
	})
	return m, t, err
}

// highestHeld returns the highest rate for which holds has returned true. That is also the last such rate.
func highestHeld(rate float64, holds func(rate float64) (bool, error)) (held float64, _ error) {
	failed := math.Inf(1)
	for range mostTrials {
		bracketed := held > 0 && !math.IsInf(failed, 1)
		if bracketed {
			rate = math.Sqrt(held * failed)
		}
		ok, err := holds(rate)
		switch {
		case err != nil:
			return 0, err
		case ok:
			held = rate
			rate *= searchStep
		default:
			failed = rate
			rate /= searchStep
		}
		if bracketed {
			break
		}
	}
	if held == 0 {
		return 0, fmt.Errorf("no load was held, not even %.0f visits a second", failed)
	}
	return held, nil
}

// holds tries one load.
func (t *site) holds(ctx context.Context, rate float64) (v visited, held bool, err error) {
	// A node that has refused requests folds more slowly for a while, which would count against the next load.
	const calmDown = 20 * time.Second
	cluster.Pause(ctx, calmDown)
	began := time.Now()
	if v, err = t.visit(ctx, "sustained", t.arrivals(rate, holdFor)); err != nil {
		return v, false, err
	}
	var days, unfolded int
	var lag float64
	err = t.query(ctx, fmt.Sprintf(boardLagSQL, began.Unix()), &days, &unfolded, &lag)
	held = err == nil && v.Whole == v.Visits && v.Void == "" && lag <= boardsWithin.Seconds()
	t.say("%.0f visits/s: boards %s behind; held: %t", rate, asSeconds(lag), held)
	return v, held, err
}

// whileWatched warms the site up and runs do, while managers have Today open.
func (t *site) whileWatched(ctx context.Context, do func() error) error {
	watching, leave := context.WithCancel(ctx)
	var managers errgroup.Group
	managers.Go(func() error { return t.watch(watching) })
	cluster.Pause(ctx, todayPause) // all boards are open
	err := t.warm(ctx)
	if err == nil {
		err = do()
	}
	leave()
	return errors.Join(err, managers.Wait())
}

// costOfLimit returns the seconds of CPU that a visit costs the design "limit" and the site's database.
func (t *site) costOfLimit(ctx context.Context, rate float64) (float64, error) {
	limit, err := t.startServer(ctx, &peerConfig{Design: "limit"})
	if err != nil {
		return 0, err
	}
	j := t.arrivals(rate, 3*t.cmd.Round)
	j.URL = limit.url
	before, beforeErr := cpuOf(append(t.databasePIDs(), limit.pid())...)
	r, err := t.generate(ctx, &job{Visit: j})
	after, afterErr := cpuOf(append(t.databasePIDs(), limit.pid())...)
	if err == nil && r.Visit.Whole < r.Visit.Visits {
		err = fmt.Errorf("the bare handler has failed a visit: %s", r.Visit.Failure)
	}
	return (after - before) / float64(j.Count), errors.Join(beforeErr, err, afterErr, limit.stop())
}

const (
	// shareRate is the load at which a visit is compared with its press.
	shareRate = 500
	// idleRate leaves a node nothing to batch.
	idleRate = 10
)

// measureReadShare compares a visit with its press in one large company, and both with those of --previous.
func measureReadShare(ctx context.Context, s *session, run *partRun) error {
	if s.cmd.Previous == "" {
		return errNoPrevious
	}
	sides := [2]*site{s.newSite(oneCompany), s.siteWith(s.cmd.Previous, oneCompany)}
	for _, t := range sides { // one after the other, because the second restores what the first has built
		if err := errors.Join(openSites(ctx, t), t.warm(ctx)); err != nil {
			return err
		}
	}
	run.Ran = fmt.Sprintf("%d rounds of %s at %d/s; %s", s.cmd.Rounds, s.cmd.Round, shareRate, sides[0])
	for range s.cmd.Rounds {
		var press, whole, idle [2]visited
		for i, t := range sides {
			presses := t.arrivals(shareRate*s.cmd.Scale, s.cmd.Round)
			presses.Extent = pressOnly
			var errs [3]error
			press[i], errs[0] = t.visit(ctx, fmt.Sprint("share-press-", i), presses)
			whole[i], errs[1] = t.visit(ctx, fmt.Sprint("share-whole-", i), t.arrivals(shareRate*s.cmd.Scale, s.cmd.Round))
			idle[i], errs[2] = t.visit(ctx, fmt.Sprint("share-idle-", i), t.arrivals(idleRate, 3*s.cmd.Round))
			if err := errors.Join(errs[:]...); err != nil {
				return err
			}
		}
		run.sampleCost("share.visit", whole[0].cpu()/press[0].cpu(), whole[0], press[0])
		run.sampleCost("share.previous", whole[1].cpu()/press[1].cpu(), whole[1], press[1])
		run.sampleCost("share.press", press[0].cpu()/press[1].cpu(), press[:]...)
		run.sampleCost("share.idle", idle[0].ReadP99.Seconds()/idle[1].ReadP99.Seconds(), idle[:]...)
		run.figure("share.idle").Text = fmt.Sprintf("%s against %s in the last round", brief(idle[0].ReadP99), brief(idle[1].ReadP99))
	}
	return nil
}
