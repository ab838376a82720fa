package drill

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
	"golang.org/x/sync/errgroup"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/punch"
)

// Folding says when the punches were in days whose node died between their commit and their fold.
type Folding struct {
	Punches  int `json:"punches"`
	Unfolded int `json:"unfolded"` // without a day after the death of the node
	// Took is the time from the death of the node until each of them had its day. It is nil if that was not seen.
	Took *time.Duration `json:"took_ns,omitempty"`
}

func (f *Folding) String() string {
	return fmt.Sprintf("%d of %d punches had no day when their node died; all had one %s later", f.Unfolded, f.Punches, orNever(f.Took))
}

// folderEmployee punches once in each company.
const folderEmployee = "folded-by-another"

// killFolder kills a node as soon as it has acknowledged a punch of each company of its region. A node folds the punches
// of a company a second after the first one, so it dies before.
func killFolder(ctx context.Context, s *target) error {
	node := s.nodes()[0]
	s.folding = new(Folding)
	var devices errgroup.Group
	for i := range s.state.Companies {
		c := &s.state.Companies[i]
		if c.Home != s.victim {
			continue
		}
		s.folding.Punches++
		devices.Go(func() error {
			sender, err := client.New(client.Config{Endpoints: []string{node.PublicURL}, Token: client.StaticToken(c.Token)})
			if err != nil {
				return err
			}
			defer sender.Close()
			_, err = s.ledger.Recorded(c.ID, s.victim, sender).Punch(ctx, client.Request{ID: punch.NewID(), Employee: folderEmployee, Kind: punch.In})
			return err
		})
	}
	if err := devices.Wait(); err != nil {
		return err
	}
	if err := node.Kill(); err != nil {
		return err
	}
	s.diedAt = time.Now()
	folded, err := s.folded(ctx)
	s.folding.Unfolded = s.folding.Punches - folded
	return err
}

// folded counts the punches of killFolder that are in a day.
func (s *target) folded(ctx context.Context) (n int, err error) {
	conn, err := pgx.Connect(ctx, s.state.Database.URL)
	if err != nil {
		return 0, err
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // only read
	err = conn.QueryRow(ctx, `SELECT count(*) FROM days WHERE employee_id = $1 AND punches = 1`, folderEmployee).Scan(&n)
	return n, err
}

// foldedWithin is far more than the bound, so that a result says how late the days were.
const foldedWithin = 3 * time.Minute

// awaitFolder returns when the punches have their days. Their node is still dead, so another one has folded them. Then it
// starts the node.
func awaitFolder(ctx context.Context, s *target) error {
	for time.Since(s.diedAt) < foldedWithin {
		n, err := s.folded(ctx)
		if err == nil && n == s.folding.Punches {
			s.folding.Took = new(time.Since(s.diedAt))
			break
		}
		if !routine.Sleep(ctx, watchEvery) {
			return errors.Join(err, context.Cause(ctx))
		}
	}
	return restartRegion(ctx, s)
}
