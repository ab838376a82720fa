// Package console collects the metrics of all nodes while an operator watches, and streams them to the console page and
// to `punchclock top`. Without a watcher it does nothing. It is read-only: switches are set through package adminapi.
// DESIGN.md explains the polling and the stream.
package console

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/intake/peer/peerpb"
	"github.com/punchclock/punchclock/region"
)

const (
	roundEvery   = time.Second            // an operator sees a failure before gossip has confirmed it
	answerWithin = 800 * time.Millisecond // regions are at most 300 ms apart; a dead node must not delay the next round
	linger       = 20 * time.Second       // polling outlasts a reload or reconnect, so the plots have no gap
	maxPoints    = 300                    // five minutes of plots, about 300 kB for ten regions
	maxWatchers  = 50                     // enough for a room full of people; each costs a few kB per second
	maxStream    = 5 * time.Minute        // the watcher must then present its token again, in case it has expired
	countEvery   = 15 * time.Second       // a count reads all companies, which takes 50 ms for 100,000 of them
)

// Deps are the console's sources of data.
type Deps struct {
	Node string // this node's name
	// Status returns the cluster as gossip shows it. It asks no database.
	Status func() adminapi.Status
	// Members returns the nodes that gossip shows.
	Members func() []region.Member
	// Own returns this node's figures, and Ask those of another node.
	Own func() (*peerpb.FiguresResponse, error)
	Ask func(ctx context.Context, region, addr string) (*peerpb.FiguresResponse, error)
	// Companies returns what the database knows of companies.
	Companies func(ctx context.Context) (Companies, error)
	Log       *slog.Logger
}

// Console is safe for concurrent use.
type Console struct {
	deps Deps
	life context.Context // ends with Close
	end  context.CancelFunc
	work sync.WaitGroup // tracks the polling goroutine; the HTTP server waits for the streams

	mu       sync.Mutex // guards the fields below
	watchers int
	left     time.Time // when the last watcher left
	running  bool
	// last is the id of the latest round. It is the round's time in milliseconds, so that a watcher can resume on another
	// node.
	last    int64
	state   []byte
	points  []point
	changed chan struct{} // closed by the next round
}

// point is the data that the plots keep from one round, encoded as JSON.
type point struct {
	id   int64
	text []byte
}

// New returns a console that waits for its first watcher. Close must be called.
func New(deps Deps) *Console {
	life, end := context.WithCancel(context.Background())
	return &Console{deps: deps, life: life, end: end, changed: make(chan struct{})}
}

// Close stops the polling and ends all streams. It waits only for the polling, because a stream may be blocked by a slow
// watcher.
func (c *Console) Close() {
	c.end()
	c.work.Wait()
}

var (
	errClosed = errors.New("the node stops; open the console of another node")
	errFull   = errors.New("too many people watch through this node; open the console of another node")
)

// enter registers a watcher, and starts the polling if it is not running.
func (c *Console) enter() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case c.life.Err() != nil:
		return errClosed
	case c.watchers >= maxWatchers:
		return errFull
	}
	c.watchers++
	if !c.running {
		c.running = true
		c.state = nil
		c.work.Go(c.run)
	}
	return nil
}

func (c *Console) leave() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.watchers--
	c.left = time.Now()
}

// abandoned reports whether the polling should stop, because the console is closed or has had no watcher for Linger. If
// so, it also marks the polling as stopped.
func (c *Console) abandoned() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if (c.watchers == 0 && time.Since(c.left) > linger) || c.life.Err() != nil {
		c.running = false
	}
	return !c.running
}

// run polls all nodes periodically for as long as someone watches.
func (c *Console) run() {
	r := newRounds(c.deps)
	defer r.close()
	tick := time.NewTicker(roundEvery)
	defer tick.Stop()
	for first := true; !c.abandoned(); first = false {
		state := r.next(c.life)
		if !first { // rates need two rounds
			c.publish(state)
		}
		select {
		case <-tick.C:
		case <-c.life.Done():
		}
	}
}

func (c *Console) publish(s *State) {
	text, err := json.Marshal(s)
	if err != nil {
		c.deps.Log.Error("the console cannot write its state", "error", err)
		return
	}
	plotted, _ := json.Marshal(s.point()) // cannot fail, because a point holds only numbers and names
	c.mu.Lock()
	defer c.mu.Unlock()
	c.last = max(c.last+1, s.At.UnixMilli())
	c.state = text
	if len(c.points) >= maxPoints {
		c.points = append(c.points[:0:0], c.points[len(c.points)-maxPoints+1:]...)
	}
	c.points = append(c.points, point{c.last, plotted})
	close(c.changed)
	c.changed = make(chan struct{})
}
