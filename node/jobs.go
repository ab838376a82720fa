package node

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/intake/dispatch"
	"github.com/punchclock/punchclock/region"
)

// worksOn returns the function by which a background job chooses its companies. They are those that this node sweeps, and
// whose states allow the job's action. It is the only way for a job to get companies, so no job can forget the table of states.
// The directory knows nothing of moves and restores, which the job's statements check themselves.
func (n *Node) worksOn(action state.Action) func(home, company string) bool {
	return func(home, company string) bool {
		if fold.Owner(n.placement.Workers(), region.Name(home), company) != n.self.Node {
			return false
		}
		known, _ := n.directory.Known(company)
		return state.OfHome(known, n.clock()).May(action)
	}
}

// homesWithStates lets the API ask for a company's states without a statement.
type homesWithStates struct {
	dispatch.Reads
	directory *region.Directory
}

// KnownStates implements api.Homes. The directory reads a suspension again after two seconds, so a company that
// has been reopened is not refused for long.
func (h homesWithStates) KnownStates(ctx context.Context, company string) state.Set {
	known, _ := h.directory.Known(company)
	if known.Closed {
		// A failure leaves the states empty, and the request then meets the same failure itself.
		known, _ = h.directory.Home(ctx, company)
	}
	return state.OfHome(known, time.Now())
}

// runUntilStop runs a background job until the node stops.
func (n *Node) runUntilStop(ctx context.Context, name string, run func(context.Context)) {
	ctx, stop := context.WithCancel(context.WithoutCancel(ctx))
	done := make(chan struct{})
	go func() {
		defer close(done)
		run(ctx)
	}()
	n.closer.add(name, reserveForDatabase, func(ctx context.Context) error {
		stop()
		select {
		case <-done:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	})
}
