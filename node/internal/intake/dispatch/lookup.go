package dispatch

import (
	"context"
	"errors"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// lookupInterval is the pause between two lookups of a home. A failed lookup has either used up its timeout or failed at
// once because the database is down.
const lookupInterval = 200 * time.Millisecond

// lookupWithRetry looks the home up again while the deadline allows. One look-up during a failover must not refuse a
// company that is not in memory.
func lookupWithRetry(ctx context.Context, company string, lookup func(context.Context, string) (region.Home, error)) (region.Home, error) {
	for {
		home, err := lookup(ctx, company)
		if err == nil || answered(err) {
			return home, err
		}
		if !routine.Sleep(ctx, lookupInterval) {
			return region.Home{}, err
		}
	}
}

// answered reports whether another look-up within a punch's deadline would give the same error.
func answered(err error) bool {
	return errors.Is(err, region.ErrUnknownCompany) || errors.Is(err, region.ErrMaybeMissing) || errors.Is(err, region.ErrBusy) ||
		errors.Is(err, region.ErrClosed)
}

// restoreRetryAfter is short compared with the restore of a backup, but long enough to spare a database that was just
// restored.
const restoreRetryAfter = 30 * time.Second

// routeTo returns the route of a punch that happened at the given time.
func routeTo(home region.Home, at time.Time) punch.Route {
	_, offset := at.In(home.Zone).Zone()
	return punch.Route{HomeRegion: string(home.Region), Epoch: home.Epoch, Zone: home.Zone.String(), UTCOffset: int32(offset)}
}

// toPunchError says what a failed look-up means for the caller.
func toPunchError(company string, err error) error {
	switch {
	case errors.Is(err, region.ErrUnknownCompany):
		return punch.Errorf(punch.UnknownCompany, "there is no company %s", company)
	case errors.Is(err, region.ErrMaybeMissing):
		return punch.Retryable(punch.Unavailable, restoreRetryAfter,
			"the company is not in the database, which is new or restored from a backup and may lack it; keep the punch and retry in 30 s", err)
	case errors.Is(err, region.ErrBusy):
		return punch.Retryable(punch.Overloaded, time.Second, "too many requests for a company that was unknown a moment ago; retry in 1 s", err)
	default:
		return punch.Retryable(punch.Unavailable, time.Second, "could not find the company's home region; retry with the same id", err)
	}
}
