package admission

import (
	"errors"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/times"
	"github.com/punchclock/punchclock/region"
)

// servedUpTo is the highest level of degradation at which a class is served. A class that is missing is served at level 0
// only.
var servedUpTo = map[Class]uint8{
	Interactive: region.PunchesOnly, Stored: region.PunchesOnly,
	Read: region.NoBackground, Board: region.NoBackground, Export: region.CachedBoards,
}

const (
	// riseAfter is how long a node must refuse punches before its level rises by one. A stall of the database or a burst
	// after it is over in a few seconds. A rush lasts for many minutes.
	riseAfter = 5 * time.Second
	// releaseAfter is how long a node must have refused no punch before its level falls by one. Refused clients retry
	// within Retry-After, which is shorter than this unless most punches are refused. Reads must not resume while those
	// retries arrive.
	releaseAfter = 30 * time.Second
	// calmAfter is how long a node must refuse nothing for a period of load shedding to count as over. It adds the two
	// seconds for which the gate remembers a refusal to the second between two samples.
	calmAfter = overloadedFor + levelStep
	// levelStep is the minimum time between two samples of the gate's state.
	levelStep = time.Second
	// A company floods the node when its share of the punches lies between mostOfAll and allOfAll. The refusals are then
	// its own fault and do not raise the level, so that other companies can still read. Above allOfAll the company is
	// taken to be the only one.
	mostOfAll = 0.5
	allOfAll  = 0.99
	// degradedWait is the mean Retry-After of a request that the level refuses. The level changes within half a minute at
	// the soonest.
	degradedWait = releaseAfter
	// uploadWindow is the time over which uploads of stored punches are spread. Outboxes flush every 15 s, so devices that
	// lost the network together return at a twentieth of their usual request rate. A stored punch loses nothing by waiting
	// five more minutes.
	uploadWindow = 5 * time.Minute
)

// LevelsDeps is what Levels look at.
type LevelsDeps struct {
	// Manual returns the level that an operator has set.
	Manual func() uint8
	// Gate returns the state of the gate.
	Gate func() State
	// Target is the wait at the gate above which a node counts as busy.
	Target time.Duration
	Clock  func() time.Time
}

// Levels decides which classes a node serves at all. Its level is the greater of two: the operator's, and the node's own.
// A node that refuses punches raises its own level, one by one, and lowers it again by itself.
//
// Levels has no goroutine and no timer. The level is updated whenever it is read, and gossip reads it every second. Levels
// is safe for concurrent use.
type Levels struct {
	deps LevelsDeps

	busy atomic.Bool // the node refuses, or is near its limit

	mu      sync.Mutex // guards the fields below
	own     uint8
	changed time.Time // when own changed
	looked  time.Time // when the gate was asked
	refused uint64    // the gate's count of refused live punches at that time
	since   time.Time // the first refusal of the current or latest period of load shedding
	last    time.Time // the latest refusal
}

// NewLevels makes Levels.
func NewLevels(deps LevelsDeps) (*Levels, error) {
	if deps.Manual == nil || deps.Gate == nil || deps.Clock == nil || deps.Target <= 0 {
		return nil, errors.New("levels: Manual, Gate, Target and Clock are required")
	}
	return &Levels{deps: deps}, nil
}

// Level returns the level at which the node serves.
func (l *Levels) Level() uint8 { return max(l.Manual(), l.Own()) }

// Manual returns the level that an operator has set.
func (l *Levels) Manual() uint8 { return l.deps.Manual() }

// Own returns the level that the node has chosen itself.
func (l *Levels) Own() uint8 {
	l.mu.Lock()
	defer l.mu.Unlock()
	if now := l.deps.Clock(); now.Sub(l.looked) >= levelStep {
		l.look(now)
	}
	return l.own
}

// Serves reports whether the class is served at the present level. If not, it returns after which time the caller should
// come again. Punches are served at every level, and take no lock here.
func (l *Levels) Serves(class Class) (retryAfter time.Duration, ok bool) {
	highest := servedUpTo[class]
	if highest >= region.PunchesOnly || l.Level() <= highest {
		return 0, true
	}
	return degradedWait/2 + rand.N(degradedWait), false // readers must not come back together
}

// UploadAfter returns how long a device should wait before it uploads stored punches, or 0 if it may upload at once.
// refused says whether the response that carries the delay is a refusal.
//
// The delay is random over the whole window, and is drawn again for each response. Devices cannot have fixed slots,
// because the node knows only their tokens, and many devices that share a token would upload together. The range begins
// near 0, so a device that gets a new delay with each punch from a busy node still uploads within about one window.
func (l *Levels) UploadAfter(refused bool) time.Duration {
	if !refused && !l.busy.Load() {
		return 0
	}
	return time.Second + rand.N(uploadWindow)
}

// look samples the gate's state, and raises or lowers the node's own level by one if that is due. The lock is held.
func (l *Levels) look(now time.Time) {
	l.looked = now
	state := l.deps.Gate()
	l.busy.Store(state.Limit > 0 || state.Wait > l.deps.Target.Seconds())
	// Only live punches count. A device that must wait with its outbox is no reason to refuse a person's reads, and if
	// refused reads counted, they would keep the level up.
	refused := state.Counts[Interactive].Refused
	if refused > l.refused && !floods(state.LargestShare) {
		if now.Sub(l.last) > calmAfter {
			l.since = now
		}
		l.last = now
	}
	l.refused = refused
	shedding := !l.last.IsZero() && now.Sub(l.last) <= calmAfter
	switch {
	case shedding && l.own < region.PunchesOnly && l.last.Sub(times.Later(l.since, l.changed)) >= riseAfter:
		l.own++
		l.changed = now
	case !shedding && l.own > 0 && now.Sub(times.Later(l.last, l.changed)) >= releaseAfter:
		l.own--
		l.changed = now
	}
}

// floods reports whether a company with this share of the punches floods a node that others use too.
func floods(share float64) bool { return share > mostOfAll && share < allOfAll }
