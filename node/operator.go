package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/cluster/controls"
	"github.com/punchclock/punchclock/node/internal/cluster/health"
	"github.com/punchclock/punchclock/node/internal/cluster/routing"
	"github.com/punchclock/punchclock/region"
)

var errNoOperator = errors.New("this token is not an operator's")

// operators authenticates the operators of the node and sets switches for them.
type operators struct {
	monitor  *health.Monitor
	verifier *auth.Verifier
	links    *auth.Verifier // nil without --ops-links-file
	controls *controls.Controls
	regions  *routing.Regions
	log      *slog.Logger
}

// check returns nil for the token of an operator.
func (o *operators) check(ctx context.Context, token string) error {
	// While the node starts, the fields used below are unset, or not yet safe to read from this goroutine.
	if o.monitor.Has(health.Starting) {
		return adminapi.ErrStarting
	}
	// Links are checked first, because for an unknown key the main verifier waits for the identity provider, which may be
	// down.
	if o.links != nil {
		if identity, err := o.links.Verify(ctx, token); err == nil && identity.MayOperate() {
			o.log.WarnContext(ctx, "an operator came with a link of --ops-links-file", "subject", identity.Subject)
			return nil
		}
	}
	identity, err := o.verifier.Verify(ctx, token)
	if err == nil && !identity.MayOperate() {
		err = errNoOperator
	}
	return err
}

// set sets an operator's switch. A switch that names no region is set for every region of the database.
func (o *operators) set(ctx context.Context, s region.Switch, gossipOnly bool) ([]region.Switch, error) {
	if s.Level > region.PunchesOnly {
		return nil, fmt.Errorf("the level must be 0 to %d, is %d", region.PunchesOnly, s.Level)
	}
	list := []region.Switch{s}
	if s.Region == "" {
		list = nil
		for _, s.Region = range o.regions.All() {
			list = append(list, s)
		}
	}
	list, err := o.controls.Set(ctx, list, gossipOnly)
	if errors.Is(err, controls.ErrNotConfirmed) {
		err = fmt.Errorf("%w: %w", adminapi.ErrNotConfirmed, err)
	}
	return list, err
}
