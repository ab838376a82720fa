package dispatch

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// Reads answers reads from the company's home region.
type Reads struct {
	Directory Directory
	Store     Store
}

// AtHome runs a read at the home that the directory knows. When the database answers NotHome, it is asked for the home
// and the read runs once more.
func (r Reads) AtHome(ctx context.Context, company string, read func(home string) error) error {
	var err error
	for _, lookup := range []func(context.Context, string) (region.Home, error){r.Directory.Home, r.Directory.Refresh} {
		home, lookupErr := lookup(ctx, company)
		if lookupErr != nil {
			return toPunchError(company, lookupErr)
		}
		if err = read(string(home.Region)); punch.CodeOf(err) != punch.NotHome {
			return err
		}
	}
	return punch.Retryable(punch.Unavailable, time.Second, "the company is moving to another region; try again", err)
}

// Find returns the receipt of a punch, or a NotFound *punch.Error.
func (r Reads) Find(ctx context.Context, key punch.Key) (receipt punch.Receipt, err error) {
	err = r.AtHome(ctx, key.Company, func(home string) error {
		stored, err := r.Store.Find(ctx, home, key)
		if err == nil {
			receipt = stored.Receipt
		}
		return err
	})
	return receipt, err
}

// List returns an employee's punches.
func (r Reads) List(ctx context.Context, q punch.Query) (list []punch.Receipt, err error) {
	err = r.AtHome(ctx, q.Company, func(home string) error {
		list, err = r.Store.List(ctx, home, q)
		return err
	})
	return list, err
}

// KnownStates returns the states of a company that the directory knows, so that the API needs no statement for them.
// The directory reads a suspension again after two seconds, so a company that
// has been reopened is not refused for long.
func (r Reads) KnownStates(ctx context.Context, company string) state.Set {
	known, _ := r.Directory.Known(company)
	if known.Closed {
		// A failure leaves the states empty, and the request then meets the same failure itself.
		known, _ = r.Directory.Home(ctx, company)
	}
	return state.OfHome(known, time.Now())
}
