package upgrading

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/region"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const window = time.Hour

// deployment is a database and the nodes that count in it, on the clock of synctest.
type deployment struct {
	t      *testing.T
	mu     sync.Mutex
	state  store.UpgradeState
	ahead  time.Duration // of the database's clock
	writes int
	older  []string               // the nodes that see an older one
	unseen map[string]region.Name // by the node that lacks it
	stops  map[string]func()
}

func (d *deployment) set(change func()) {
	d.mu.Lock()
	defer d.mu.Unlock()
	change()
}

func (d *deployment) Deployed() (v upgrade.Version) {
	d.set(func() { v = d.state.Version })
	return v
}

func (d *deployment) UpgradeState(context.Context) (s store.UpgradeState, _ error) {
	d.set(func() {
		s = d.state
		s.Now = time.Now().Add(d.ahead)
	})
	return s, nil
}

func (d *deployment) EditUpgrade(_ context.Context, edit func(*store.UpgradeState) error) (s store.UpgradeState, err error) {
	d.set(func() {
		before := d.state.Window
		d.state.Now = time.Now().Add(d.ahead)
		err = edit(&d.state)
		s = d.state
		if s.Window != before {
			d.writes++
		}
	})
	return s, err
}

func (d *deployment) start(node string) {
	ctx, cancel := context.WithCancel(d.t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		Counter{
			Store: d, Length: window, Log: slog.New(slog.DiscardHandler),
			Members: func() []region.Member {
				members := []region.Member{{Node: node, NewestVersion: uint32(upgrade.Newest)}}
				d.set(func() {
					if slices.Contains(d.older, node) {
						members = append(members, region.Member{Node: "old"})
					}
				})
				return members
			},
			Unseen: func(context.Context) (name region.Name) {
				d.set(func() { name = d.unseen[node] })
				return name
			},
		}.Run(ctx)
	})
	d.stops[node] = func() {
		cancel()
		running.Wait()
	}
}

func (d *deployment) restart(node string, pause time.Duration) {
	d.stops[node]()
	time.Sleep(pause)
	d.start(node)
}

// wantRaiseIn checks that the version rises after that time, and at most two minutes later.
func (d *deployment) wantRaiseIn(wait time.Duration) {
	d.t.Helper()
	time.Sleep(wait - time.Second)
	if d.Deployed().Raised() {
		d.t.Fatalf("the version has risen in less than %s", wait)
	}
	time.Sleep(2 * time.Minute)
	if s, _ := d.UpgradeState(d.t.Context()); !s.Version.Raised() {
		d.t.Fatalf("the version has not risen after %s, and the window is %+v", wait, s.Window)
	}
}

func TestTheVersionRisesAfterAnUnbrokenWindow(t *testing.T) {
	briefly := func(d *deployment, do, undo func()) {
		d.set(do)
		time.Sleep(3 * time.Second)
		d.set(undo)
	}
	// Each event happens halfway through the window, and returns how long it must take from then on.
	for name, event := range map[string]func(d *deployment) time.Duration{
		"nothing happens": func(*deployment) time.Duration { return window / 2 },
		"the nodes restart in turn": func(d *deployment) time.Duration {
			d.restart("a", time.Minute)
			time.Sleep(time.Minute)
			d.restart("b", time.Minute)
			return window/2 - 3*time.Minute
		},
		"one node misses a region that the other sees": func(d *deployment) time.Duration {
			d.set(func() { d.unseen["a"] = "ap-south" })
			return window / 2
		},
		"one node sees an older node for a moment": func(d *deployment) time.Duration {
			briefly(d, func() { d.older = []string{"b"} }, func() { d.older = nil })
			return window - 3*time.Second
		},
		"a region is lost for a moment": func(d *deployment) time.Duration {
			briefly(d, func() { d.unseen = map[string]region.Name{"a": "ap-south", "b": "ap-south"} }, func() { clear(d.unseen) })
			return window
		},
		"all nodes stop for a moment, as in a rollback": func(d *deployment) time.Duration {
			d.stops["a"]()
			d.restart("b", 5*time.Second)
			return window
		},
		"the database's clock jumps ahead": func(d *deployment) time.Duration {
			d.set(func() { d.ahead = 2 * window })
			return window
		},
		"an older node stays in the view of one node": func(d *deployment) time.Duration {
			d.set(func() { d.older = []string{"b"} })
			time.Sleep(3 * window)
			d.set(func() { d.older = nil })
			return window - reportEvery
		},
		"an operator holds it back": func(d *deployment) time.Duration {
			d.set(func() { d.state.Window.Held = true })
			time.Sleep(3 * window)
			if d.Deployed().Raised() {
				d.t.Error("the version has risen during the hold")
			}
			time.AfterFunc(time.Minute, func() { d.set(func() { d.state.Window.Held = false }) })
			return time.Minute
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				d := &deployment{t: t, unseen: map[string]region.Name{}, stops: map[string]func(){}}
				d.state.Version = upgrade.Previous
				d.start("a")
				d.start("b")
				time.Sleep(window / 2)
				d.set(func() {
					if most := int(window / 2 / reportEvery); d.writes > most {
						t.Errorf("two nodes have written the window %d times, want %d at most", d.writes, most)
					}
				})
				d.wantRaiseIn(event(d))
				d.stops["a"]()
				d.stops["b"]()
			})
		})
	}
}
