// Package leavers ends the access of people whose employment has ended, and limits managers to the team that the roster
// gives them. It checks only the caller, so it never refuses a punch that a kiosk sends for a leaver; attendance marks
// those days instead.
//
// Each company's list of limits (ends of employment and managers' teams) is cached. Requests other than punches wait for
// a stale list to be read again. A punch never waits: it uses the cached list and queues a refresh in the background, so
// a node that has not yet heard of a departure records the punch.
package leavers

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/maypok86/otter/v2"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/apikey"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/bearer"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

const (
	// freshFor is how long a change of the roster may go unnoticed.
	freshFor = 15 * time.Second
	// lastShift lets a shift that began on the last day end after midnight.
	lastShift = 16 * time.Hour
	// refreshPause keeps background reads to ten a second, however many companies are punching.
	refreshPause = 100 * time.Millisecond
	// refreshTimeout keeps a home that is down from delaying the refreshes for other homes for long.
	refreshTimeout = 2 * time.Second
	// maxQueued is the number of refreshes that fit into freshFor. If the queue is full, the refresh is dropped, and a
	// later punch requests it again.
	maxQueued = int(freshFor / refreshPause)
	// maxCached bounds the weight of the cache, in which each company and each of its limits counts as one.
	maxCached = 500_000
)

// Read returns the limits of a company.
type Read func(ctx context.Context, company string) (access.Limits, error)

// Guard checks callers against the roster. It is safe for concurrent use.
type Guard struct {
	read      Read
	companies *otter.Cache[string, *company]
	queue     chan *company
	home      func(company string) (region.Home, bool)
	tempo     tempo.Tempo
	made      time.Time
	watches   sync.Map // *watch by region.Name
}

type company struct {
	id      string
	list    atomic.Pointer[list] // never nil
	queued  atomic.Bool
	changes atomic.Int64  // counts the calls of Changed
	reading chan struct{} // a lock held during a read, so that concurrent requests share the result
}

type list struct {
	limits  []limit // sorted by person; for a small company, maps would take several times the memory
	readAt  time.Time
	changes int64 // company.changes before the read began
}

type limit struct {
	person, team string
	end          time.Time // zero for none
	left         time.Time // see access.Limits.Left
}

func newList(l access.Limits, readAt time.Time, changes int64) *list {
	people := slices.AppendSeq(slices.Collect(maps.Keys(l.Ends)), maps.Keys(l.Teams))
	people = slices.AppendSeq(people, maps.Keys(l.Left))
	slices.Sort(people)
	limits := make([]limit, len(people))
	for i, person := range people {
		limits[i] = limit{person, l.Teams[person], l.Ends[person], l.Left[person]}
	}
	return &list{limits, readAt, changes}
}

func (l *list) of(person string) limit {
	if i, ok := slices.BinarySearchFunc(l.limits, person, func(l limit, p string) int { return strings.Compare(l.person, p) }); ok {
		return l.limits[i]
	}
	return limit{}
}

// New makes a Guard. The refreshes that punches request happen only while Run is running. home must not block.
func New(read Read, home func(company string) (region.Home, bool), t tempo.Tempo) *Guard {
	companies := otter.Must(&otter.Options[string, *company]{
		MaximumWeight: maxCached,
		Weigher: func(_ string, c *company) uint32 {
			return uint32(1 + len(c.list.Load().limits))
		},
	})
	return &Guard{read: read, home: home, tempo: t, made: time.Now(), queue: make(chan *company, maxQueued), companies: companies}
}

// Run refreshes the companies that punches have asked for, until ctx ends.
func (g *Guard) Run(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case c := <-g.queue:
			bounded, cancel := g.tempo.WithTimeout(ctx, refreshTimeout)
			_ = g.refresh(bounded, c) // after a failure, the next punch requests another refresh
			cancel()
			c.queued.Store(false)
		}
		routine.Sleep(ctx, refreshPause)
	}
}

// Check returns Forbidden if the caller has left. It may read the database.
func (g *Guard) Check(ctx context.Context, caller auth.Identity, now time.Time) error {
	if !employed(caller) {
		return nil
	}
	c := g.company(caller.Company)
	if err := g.refresh(ctx, c); err != nil {
		return err
	}
	if who, _ := c.list.Load().leaver(caller, now); who != "" {
		return hasLeft(punch.Forbidden, who)
	}
	return nil
}

// CheckToken refuses a signed token from an earlier employment of the caller. The database does not know which such tokens
// exist, so it cannot give them an end as it does for sessions. The token must have been verified. CheckToken never blocks,
// so call it after Check or CheckPunch.
func (g *Guard) CheckToken(caller auth.Identity, token string) error {
	if !employed(caller) {
		return nil
	}
	left := g.company(caller.Company).list.Load().of(caller.Person()).left
	if left.IsZero() {
		return nil
	}
	if issued := bearer.IssuedAt(token); !issued.IsZero() && issued.Before(left) {
		return punch.Errorf(punch.Unauthenticated, "the token is from an earlier employment; sign in again")
	}
	return nil
}

// Team returns the team to which the roster limits a manager, if any. It may read the database.
func (g *Guard) Team(ctx context.Context, caller auth.Identity) (string, error) {
	c := g.company(caller.Company)
	err := g.refresh(ctx, c)
	return c.list.Load().of(caller.Person()).team, err
}

// Changed makes the next Check or Team of a company read the database.
func (g *Guard) Changed(company string) { g.company(company).changes.Add(1) }

// CheckPunch refuses the punches that a leaver sends, except for the leaver's own punches from the time of the
// employment. It never blocks.
func (g *Guard) CheckPunch(caller auth.Identity, r punch.Request, now time.Time) error {
	if !employed(caller) {
		return nil
	}
	c := g.company(caller.Company)
	l := c.list.Load()
	stale := !g.fresh(c, l)
	if stale && c.queued.CompareAndSwap(false, true) {
		select {
		case g.queue <- c:
		default:
			c.queued.Store(false)
		}
	}

	who, end := l.leaver(caller, now)
	if who == "" {
		return nil
	}
	at := r.At
	if at.IsZero() {
		at = r.ID.Time()
	}
	switch {
	case r.Employee != who:
		// This error is not final, so that the device keeps other people's punches until it has a new token.
		return hasLeft(punch.Unauthenticated, who)
	case at.Before(end.Add(lastShift)):
		return nil
	case stale: // the person may have been rehired since
		return punch.Retryable(punch.Unavailable, time.Second, "the node is checking whether this employment has ended; send the punch again", nil)
	}
	return hasLeft(punch.Forbidden, who)
}

// employed reports whether the roster's limits apply to a caller. Operators and kiosks are exempt, because managers edit
// the roster and must not be able to lock them out. An API key belongs to the company, and outlasts its maker.
func employed(caller auth.Identity) bool {
	return !caller.Has(auth.Operator) && caller.Role != auth.Kiosk && caller.Role != apikey.Role
}

func hasLeft(code punch.Code, who string) error {
	return &punch.Error{Code: code, Field: "active_to", Message: "the employment of " + who + " has ended; if that is wrong, ask a manager to correct the roster"}
}

// leaver returns the caller, or the manager who enrolled the caller, if that person has left.
func (l *list) leaver(caller auth.Identity, now time.Time) (who string, end time.Time) {
	for _, who := range [...]string{caller.Person(), caller.EndsWith()} {
		if end := l.of(who).end; !end.IsZero() && !now.Before(end) {
			return who, end
		}
	}
	return "", time.Time{}
}

func (g *Guard) company(id string) *company {
	c, ok := g.companies.GetIfPresent(id)
	if !ok {
		c = &company{id: id, reading: make(chan struct{}, 1)}
		c.list.Store(new(list))
		c, _ = g.companies.SetIfAbsent(id, c)
	}
	return c
}

// refresh reads the list of a company unless it is fresh.
func (g *Guard) refresh(ctx context.Context, c *company) error {
	select {
	case c.reading <- struct{}{}:
		defer func() { <-c.reading }()
	case <-ctx.Done():
		return ctx.Err()
	}
	now := time.Now()
	changes := c.changes.Load()
	if l := c.list.Load(); g.fresh(c, l) && l.changes == changes {
		return nil
	}
	limits, err := g.read(ctx, c.id)
	if err == nil {
		g.keep(c, newList(limits, now, changes))
	}
	return err
}

// keep stores a list, unless a read that began later has finished first.
func (g *Guard) keep(c *company, l *list) {
	for old := c.list.Load(); !old.readAt.After(l.readAt); old = c.list.Load() {
		if c.list.CompareAndSwap(old, l) {
			g.companies.Set(c.id, c) // updates its weight
			return
		}
	}
}
