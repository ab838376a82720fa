package bench

import (
	"context"
	"errors"
	"fmt"
	"math"
	"path/filepath"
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

// contender is one executable with its own copy of the million.
type contender struct {
	*site
	search
	best   visited   // the highest load that it has held
	memory float64   // its peak until the end of that load
	tried  time.Time // when its latest load ended
}

// measureSustained searches for the highest load that one core holds, in the same way for --binary and for --previous.
func measureSustained(ctx context.Context, s *session, run *partRun) error {
	if s.cmd.Previous == "" {
		return errNoPrevious
	}
	current, err := s.contenderWith(ctx, s.cmd.Binary)
	if err != nil {
		return err
	}
	previous, err := s.contenderWith(ctx, s.cmd.Previous)
	if err != nil {
		return err
	}
	err = current.whileWatched(ctx, func() error {
		return previous.whileWatched(ctx, func() error { return searchInTurns(ctx, current, previous) })
	})
	if err != nil {
		return err
	}
	run.Ran = fmt.Sprintf("%s; each load for %s", current.site, holdFor)
	run.add("sustained.rate", current.held, "%.1f statements for each visit", current.best.statements)
	run.add("sustained.previous", previous.held, "%s of the node and %s of the database", asShort(previous.best.node), asShort(previous.best.database))
	run.add("sustained.gain", current.held/previous.held, "")
	run.add("sustained.node", current.best.node, "")
	run.add("sustained.database", current.best.database, "")
	run.add("sustained.memory", current.memory, "the previous release has %.0f MiB", previous.memory)
	run.add("sustained.start", current.start.cpu()/previous.start.cpu(), "%.0f s against %.0f s", current.start.cpu(), previous.start.cpu())
	limit, err := current.costOfLimit(ctx, current.held)
	if err == nil {
		run.add("sustained.limit", 1/limit, "%s for each visit, at %.0f/s", asShort(limit), current.held)
	}
	return err
}

var errNoPrevious = errors.New("--previous: name the executable of the last release, as `make bench` does")

// contenderWith starts an executable on a fresh copy of the million. A node that has had to build the population is replaced,
// because the build would count for its start and its memory.
func (s *session) contenderWith(ctx context.Context, binary string) (*contender, error) {
	for {
		t := s.siteWith(binary, million)
		if err := openSites(ctx, t); err != nil || t.restored {
			return &contender{site: t}, err
		}
		if err := t.close(ctx); err != nil {
			return nil, err
		}
	}
}

// searchInTurns lets the contenders try their loads alternately, so that a drift of the machine's speed affects them alike.
func searchInTurns(ctx context.Context, contenders ...*contender) error {
	for _, c := range contenders {
		capacity, err := c.capacity(ctx)
		if err != nil {
			return err
		}
		c.next = 0.9 * capacity
		c.tried = time.Now()
	}
	for range mostTrials {
		for _, c := range contenders {
			if c.done {
				continue
			}
			if err := c.tryNext(ctx); err != nil {
				return err
			}
		}
	}
	for _, c := range contenders {
		if c.held == 0 {
			return fmt.Errorf("%s has held no load, not even %.0f visits a second", filepath.Base(c.env.Binary), c.failed)
		}
	}
	return nil
}

// search looks for the highest rate that is held.
type search struct {
	next         float64 // the rate to try
	held, failed float64 // the highest rate that was held and the lowest that was not, or 0
	done         bool
}

// record takes the result of the rate next, and chooses another.
func (s *search) record(held bool) {
	s.done = s.held > 0 && s.failed > 0
	if held {
		s.held = s.next
		s.next *= searchStep
	} else {
		s.failed = s.next
		s.next /= searchStep
	}
	if s.held > 0 && s.failed > 0 {
		s.next = math.Sqrt(s.held * s.failed)
	}
}

// tryNext tries the next load of the search.
func (c *contender) tryNext(ctx context.Context) error {
	// A node that has refused requests folds more slowly for a while, which would count against the next load.
	const calmDown = 30 * time.Second
	cluster.Pause(ctx, calmDown-time.Since(c.tried))
	began := time.Now()
	j := c.arrivals(c.next, holdFor)
	j.GiveUp = true
	name := fmt.Sprintf("sustained-%s-%.0f", filepath.Base(c.env.Binary), c.next)
	v, err := c.visit(ctx, name, j)
	if err != nil {
		return err
	}
	c.tried = time.Now()

	var days, unfolded int
	var lag float64
	if err := c.query(ctx, fmt.Sprintf(boardLagSQL, began.Unix()), &days, &unfolded, &lag); err != nil {
		return err
	}
	held := v.Whole == v.Visits && v.Void == "" && lag <= boardsWithin.Seconds()
	c.say("%s: boards %s behind; held: %t", name, asSeconds(lag), held)
	c.record(held)
	if held {
		c.best = v
		c.memory, err = c.peakMemory()
	}
	return err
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
