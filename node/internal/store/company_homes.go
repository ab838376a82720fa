package store

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/internal/overload/readbatch"
	"github.com/punchclock/punchclock/region"
)

// homeReadPatience is how long a read of homes waits for the previous one before it starts anyway. A read normally takes
// milliseconds, but one that is blocked by a lease or a move takes seconds and must not hold up the others.
const homeReadPatience = 250 * time.Millisecond

// homeReads coalesces lookups of companies' homes: all lookups that arrive while a statement is running share the next
// statement. When the morning rush begins, a node looks up all its companies at once. pgxpool would open a connection for
// each lookup, and the handshakes would leave the database no time for punches. The cost is that one blocked company
// delays the other lookups of its statement, and later ones by up to homeReadPatience.
//
// The zero value is not usable. It is safe for concurrent use.
type homeReads struct {
	read  func(ctx context.Context, companies []string) (map[string]region.Home, error)
	turn  chan struct{} // holds a value during a statement
	queue readbatch.Queue[string, map[string]region.Home]
}

// get returns a map that contains the company's home if the company has a row. The map comes from a statement that began
// after the call, so it is never stale.
func (h *homeReads) get(ctx context.Context, company string) (map[string]region.Home, error) {
	batch, first := h.queue.Join(ctx, company)
	if first {
		h.run(ctx)
	} else {
		select {
		case <-batch.Done():
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	homes, err := batch.Result()
	// A shared statement may have failed because of another company, or because the caller that ran it gave up. Retry
	// with this company alone.
	if err != nil && batch.Shared() && ctx.Err() == nil {
		return h.read(ctx, []string{company})
	}
	return homes, err
}

func (h *homeReads) run(ctx context.Context) {
	select {
	case h.turn <- struct{}{}:
		defer func() { <-h.turn }()
	case <-time.After(homeReadPatience):
	case <-ctx.Done():
	}
	h.queue.Run(ctx, h.read)
}
