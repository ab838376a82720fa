package fold

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/plumbing/lookback"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/region"
)

// sweeper does all folding of a home that no punch on this node has asked for. One goroutine runs it in small steps, and
// each step advances every kind of work: days that have become due (dueScan), punches that no node has folded
// (missedScan), changes that are queued in the database (pendingScan), comparisons of digests (lane), and the days of an
// older fold version (refolds).
//
// Work that is known to exist, such as due days, is found by one query and done as fast as the load from punches allows.
// The search for unknown differences has a fixed budget, so more companies make its rounds longer rather than more
// expensive.
type sweeper struct {
	w              *worker
	members        []string             // the nodes and their states, which decide who owns a company
	all            []string             // companies of the home that are not moving
	states         map[string]state.Set // of those that have any
	companies      map[string]*sweep
	listed, polled time.Time
	away           time.Time // since when the listing of companies has been failing
	resumed        time.Time // when the work began for which the sweeper has not rested yet

	due           []dueScan
	dueSince      lookback.Cursor
	dueLeft       map[string]bool // the companies whose due days were skipped or have failed
	pending       pendingScan
	missed        missedScan
	urgent, audit lane
	// recentRound is when the audit may begin its next round over the current dates. It begins none over earlier dates before
	// auditFrom, so that it does not add to the work of a start.
	recentRound, auditFrom time.Time
	nightly                nightly
	refolds                refolds

	gained  []string            // companies that are new to this node, and that inheritStep has not reached yet
	passed  map[string]Handover // passes that wait for the end of the search for missed punches
	unsaved map[string]bool     // companies whose sweep.saved differs from the database
	savedAt time.Time
}

// sweep is what the sweeper knows of a company.
type sweep struct {
	company string
	owned   bool
	lost    bool      // this node's queue dropped its punches, so this node checks it even if it is not the owner
	fresh   bool      // its next urgent pass goes startBack days back
	resumed bool      // its next urgent pass goes fillBack days back, because a suspension has left a gap
	queued  bool      // in the urgent lane
	wake    time.Time // when its next urgent pass is due; zero for none

	// saved is what the next owner will find. It is nil until inheritStep has read it.
	saved     *Sweep
	refolding bool // it has a pass among the refolds

	// These describe its latest urgent pass.
	rules      string // the version of the rules that the pass has seen first
	incomplete bool   // it has left some days to a retry

	retry   time.Time // after a failure, the company is skipped until this time
	backoff time.Duration
}

const (
	// longestBackoff caps the backoff of a company whose folds keep failing. Each retry costs the other companies a
	// bisection; see apart.
	longestBackoff = time.Minute
	// longOutage is longer than a database failover. After an outage this long the database may have been restored from a
	// backup and lack days, so the sweep starts over.
	longOutage = 45 * time.Second
)

// holdBack makes the sweep skip a company for a while after a failure. The backoff doubles with each consecutive failure,
// up to longestBackoff.
func (s *sweeper) holdBack(company string, now time.Time) {
	if c := s.companies[company]; !now.Before(c.retry) {
		if now.Sub(c.retry) > longestBackoff {
			c.backoff = 0
		}
		c.backoff = max(s.w.f.cfg.PollEvery, min(2*c.backoff, longestBackoff))
		c.retry = now.Add(c.backoff)
	}
}

// fail logs the failure of one company and backs off from it. The failure is not returned as an error of the step,
// because that would pause the work for all other companies.
func (s *sweeper) fail(ctx context.Context, company string, err error, now time.Time) {
	if fairshare.IsLocked(err) {
		// A dead node's lock ends by itself, and a backoff that had grown meanwhile would outlast it.
		s.companies[company].retry = now.Add(s.w.f.cfg.PollEvery)
		return
	}
	s.holdBack(company, now)
	if ctx.Err() == nil {
		s.w.f.metrics.failed.Add(1)
		s.w.f.log.WarnContext(ctx, "days were not folded; they are tried again", "company", company, "error", err)
	}
}

func (s *sweeper) mayFold(company string, now time.Time) bool {
	return s.owns(company) && !now.Before(s.companies[company].retry)
}

func (c *sweep) wakeBy(t time.Time) {
	if c.wake.IsZero() || t.Before(c.wake) {
		c.wake = t
	}
}

func newSweeper(w *worker) *sweeper {
	s := &sweeper{w: w, dueLeft: make(map[string]bool), passed: make(map[string]Handover), unsaved: make(map[string]bool)}
	now := w.f.deps.Clock()
	s.missed = newMissedScan(now)
	s.recentRound = now.Add(w.f.cfg.RecentEvery)
	s.auditFrom = s.recentRound
	w.refold.Store(nil)
	w.unswept.Store(1) // until the companies are listed
	return s
}

// run sweeps until ctx ends. It pauses from degradation level 2 on.
func (s *sweeper) run(ctx context.Context) {
	f := s.w.f
	for ctx.Err() == nil {
		s.w.retryFailed(ctx)
		owns := s.mayOwn()
		if !owns {
			// Other nodes sweep in the meantime, so the state is reset, and all companies count as new if this node takes
			// over again.
			*s = *newSweeper(s.w)
			s.w.unswept.Store(0)
		}
		if f.deps.Level() >= region.NoBackground || !owns {
			routine.Sleep(ctx, pauseInterval)
			continue
		}
		began := time.Now()
		worked, err := s.step(ctx)
		switch {
		case err != nil:
			if ctx.Err() == nil {
				f.metrics.failed.Add(1)
				f.log.WarnContext(ctx, "a step of the sweep has failed; it is tried again", "home", string(s.w.home), "error", err)
			}
			routine.Sleep(ctx, max(pauseInterval, time.Since(began))) // a step that has timed out may have kept the database busy
		case !worked:
			routine.Sleep(ctx, min(pauseInterval, f.cfg.PollEvery))
		}
	}
}

// mayOwn reports whether this node can own a company of the home: in its own region, or in a region without nodes.
func (s *sweeper) mayOwn() bool {
	view := s.w.f.deps.View()
	_, found := heaviest(view.In(s.w.home), "")
	return s.w.home == s.w.f.cfg.Region || !found
}

// step does one piece of each kind of work, so that no kind waits for the end of another. Requests go first after each
// piece.
func (s *sweeper) step(ctx context.Context) (worked bool, err error) {
	now := s.w.f.deps.Clock()
	changed, err := s.list(ctx, now)
	if err != nil {
		return false, err
	}
	if changed || now.Sub(s.polled) >= s.w.f.cfg.PollEvery {
		s.pollDue(now)
		s.takeLost(now)
		s.schedule(now)
		s.scheduleRefolds(now)
		s.polled = now
		s.pending.polled = true
	}
	for _, piece := range []func(context.Context, time.Time) (bool, error){
		s.inheritStep, s.dueStep, s.missedStep, s.pendingStep, s.compareStep, s.refoldStep, s.saveStep, s.nightlyStep,
	} {
		s.resumed = time.Now()
		did, failure := piece(ctx, s.w.f.deps.Clock())
		if did {
			s.rest(ctx)
		}
		worked = worked || did
		err = errors.Join(err, failure)
	}
	s.w.unswept.Store(int64(len(s.gained) + s.urgent.length() + len(s.pending.jobs) + s.nightly.length()))
	return worked, err
}

// list refreshes the list of the home's companies and of the cluster's nodes, and reports whether either has changed.
func (s *sweeper) list(ctx context.Context, now time.Time) (changed bool, err error) {
	f := s.w.f
	if now.Sub(s.listed) >= 2*f.cfg.PollEvery {
		all, states, err := f.deps.Store.CompanyStates(ctx, s.w.home)
		s.away = cmp.Or(s.away, now)
		if err != nil {
			return false, err
		}
		if now.Sub(s.away) >= longOutage {
			*s = *newSweeper(s.w)
		}
		changed = !slices.Equal(all, s.all)
		s.all = all
		s.setStates(states, now)
		s.listed = now
		s.away = time.Time{}
	}

	view := f.deps.View()
	var members []string
	for _, m := range view.Members() {
		members = append(members, fmt.Sprint(m.Node, " ", m.State))
	}
	slices.Sort(members)
	if !slices.Equal(members, s.members) {
		changed = true
		s.members = members
		for name, c := range s.companies {
			if c.owned {
				s.missed.suspect(name, now)
			}
		}
	}
	if changed {
		s.divide(view)
	}
	return changed, nil
}

// setStates replaces the companies' states, and gives a pass to those that may have days added again.
func (s *sweeper) setStates(states map[string]state.Set, now time.Time) {
	for name, before := range s.states {
		if s.owns(name) && !before.May(state.AddDays) && states[name].May(state.AddDays) {
			s.companies[name].passAgain(now)
			s.companies[name].resumed = true
		}
	}
	s.states = states
}

// keepToState keeps a fold that nobody has asked for from adding empty days to a company that may get none.
func (s *sweeper) keepToState(sheet *Sheet) {
	sheet.noEmptyDays = !s.states[sheet.Company].May(state.AddDays)
}

// divide works out which companies this node owns. A company that it has just gained goes to inheritStep, and the next
// polls look for its old work too, because its previous owner may have died, or it may just have arrived from another home.
func (s *sweeper) divide(view *region.View) {
	before := s.companies
	s.companies = make(map[string]*sweep, len(s.all))
	for _, name := range s.all {
		c := before[name]
		delete(before, name)
		if c == nil {
			c = &sweep{company: name}
		}
		owns := Owner(view, s.w.home, name) == s.w.f.cfg.Node
		if owns && !c.owned {
			s.gained = append(s.gained, name)
			c.saved = nil // another owner may have changed it
			s.dueSince.Rewind()
			s.pending.since.Rewind()
		}
		s.companies[name] = c
		c.owned = owns
	}
	for _, c := range before {
		c.owned = false
		c.lost = false
	}
	s.pending.jobs = slices.DeleteFunc(s.pending.jobs, func(j *job) bool { return !s.owns(j.company()) })
}

func (s *sweeper) owns(company string) bool {
	c := s.companies[company]
	return c != nil && c.owned
}

// takeLost schedules urgent passes for the companies that the queue has dropped. A company that is not in the list is
// moving or has moved, and its home will sweep it when the move has ended.
func (s *sweeper) takeLost(now time.Time) {
	lost, all := s.w.queue.takeLost()
	if all {
		lost = s.all
	}
	for _, name := range lost {
		if c := s.companies[name]; c != nil {
			s.startOver(c, now)
			c.lost = true
		}
	}
}
