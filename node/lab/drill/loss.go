package drill

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/drill/audit"
	"github.com/punchclock/punchclock/node/lab/load"
	"github.com/punchclock/punchclock/node/punch"
)

// Loss says what the loss of the whole database cost, and what brought it back.
type Loss struct {
	Backup   time.Time     `json:"backup"`      // the moment that was restored
	Restored time.Duration `json:"restored_ns"` // from the start of the restore until the schema was ready
	Missing  int           `json:"missing"`     // acknowledged punches of the load that the restored database did not have
	Resent   int           `json:"resent"`      // punches that devices with an outbox put back by their receipts
}

func (l *Loss) String() string {
	return fmt.Sprintf("restored as of %s in %s; %d acknowledged punches were missing and were sent again; outboxes put back %d more",
		l.Backup.Format(time.TimeOnly), load.Brief(l.Restored), l.Missing, l.Resent)
}

// sinceBackup is how long people punch after the last backup. In production it is up to ten minutes on
// CockroachDB, and hours on PostgreSQL.
const sinceBackup = 5 * time.Second

// loseEverything makes a backup, lets people punch on, and destroys all servers of the database with their disks.
func loseEverything(ctx context.Context, s *target) error {
	backUp := backUpPostgres
	if s.state.Database.Engine == cluster.Cockroach {
		backUp = backUpCockroach
	}
	if err := backUp(ctx, s); err != nil {
		return err
	}
	err := s.createNewcomer(ctx)
	if err == nil {
		err = s.punchAsNewcomer(ctx)
	}
	if err != nil {
		return fmt.Errorf("company %s: %w", newcomer, err)
	}
	if !routine.Sleep(ctx, sinceBackup) {
		return context.Cause(ctx)
	}
	s.say("destroying all servers of the database and their disks")
	return s.environment.Database.Lose(ctx)
}

func backUpCockroach(ctx context.Context, s *target) error {
	schedule := []string{"backup", "schedule"}
	for i, region := range s.state.Regions {
		locality := "default"
		if i > 0 {
			locality = "region%3D" + region
		}
		schedule = append(schedule, fmt.Sprintf("--place=nodelocal://1/%s/clock?COCKROACH_LOCALITY=%s", region, locality))
	}
	for _, args := range [][]string{schedule, {"backup", "now"}} {
		if text, err := s.operate(ctx, args...); err != nil {
			return fmt.Errorf("backup %s: %w\n%s", args[1], err, text)
		}
	}
	return nil
}

// resendSince is what `punchclock backup restore` tells the devices.
var resendSince = regexp.MustCompile(`--resend-since (\S+)`)

// restoreCockroach restores from the buckets, and returns since when devices must send again.
func restoreCockroach(ctx context.Context, s *target) (since time.Time, err error) {
	first := s.state.Regions[0]
	folders, err := os.ReadDir(filepath.Join(s.environment.Database.Buckets(), first, "clock"))
	if err != nil || len(folders) == 0 {
		return since, fmt.Errorf("found %d folders with backups: %w", len(folders), err)
	}
	from := fmt.Sprintf("--from=nodelocal://1/%s/clock/%s", first, folders[len(folders)-1].Name())
	said, err := s.operate(ctx, "backup", "restore", from)
	if err != nil {
		return since, fmt.Errorf("backup restore %s: %w\n%s", from, err, said)
	}
	found := resendSince.FindSubmatch(said)
	if found == nil {
		return since, fmt.Errorf("backup restore does not say since when devices must send again:\n%s", said)
	}
	return time.Parse(time.RFC3339, string(found[1]))
}

// restoreEverything does what an operator does who has the backups alone. Then the devices send again.
func restoreEverything(ctx context.Context, s *target) error {
	restore := restorePostgres
	if s.state.Database.Engine == cluster.Cockroach {
		restore = restoreCockroach
	}
	began := time.Now()
	since, err := restore(ctx, s)
	if err != nil {
		return err
	}
	if text, err := s.operate(ctx, "migrate"); err != nil {
		return fmt.Errorf("migrate: %w\n%s", err, text)
	}
	s.loss = &Loss{Backup: since, Restored: time.Since(began)}
	if err := s.ledger.lines.Restored(s.loss.Backup); err != nil {
		return err
	}
	if err := s.admitNewcomer(ctx); err != nil {
		return fmt.Errorf("company %s: %w", newcomer, err)
	}
	return errors.Join(s.resendOutboxes(ctx), s.resendLedger(ctx))
}

// resendOutboxes lets the devices with an outbox put back what they have receipts for. They flush by themselves.
func (s *target) resendOutboxes(ctx context.Context) error {
	for _, d := range s.devices {
		n, unreadable, err := d.box.Resend(ctx, s.loss.Backup)
		if err == nil && unreadable > 0 {
			err = fmt.Errorf("%d receipts of a device cannot be read", unreadable)
		}
		if err != nil {
			return err
		}
		s.loss.Resent += n
	}
	return nil
}

// resendLedger sends the other punches again. Their clients are part of the load, and remember only the ledger.
func (s *target) resendLedger(ctx context.Context) error {
	file, err := os.Open(s.ledger.path)
	if err != nil {
		return err
	}
	defer file.Close() //nolint:errcheck // only read
	claims := make(map[uint64]*audit.Claim)
	again := make(map[string][]client.Request)
	restored := false // receipts below this line are of the new cluster
	_, err = audit.Read(file, func(l audit.Line) error {
		restored = restored || !l.Restored.IsZero()
		if l.Claim != nil {
			claims[l.Seq] = l.Claim
		}
		c := claims[l.Seq]
		if restored || l.Receipt == nil || l.Receipt.RecordedAt.Before(s.loss.Backup) || c.Source == cutOff {
			return nil
		}
		id, err := punch.ParseID(c.ID)
		again[c.Company] = append(again[c.Company], client.Request{
			ID: id, Employee: c.Employee, Kind: punch.Kind(c.Kind), At: c.At, Source: c.Source, Note: c.Note,
		})
		return err
	})
	if err != nil {
		return err
	}
	for i := range s.state.Companies {
		c := &s.state.Companies[i]
		if err := s.resend(ctx, c, again[c.ID]); err != nil {
			return fmt.Errorf("company %s: %w", c.ID, err)
		}
	}
	return nil
}

// resend sends punches of a company until each has a receipt. Nodes need some seconds to find the new database.
func (s *target) resend(ctx context.Context, c *cluster.Company, open []client.Request) error {
	var endpoints []string
	for _, n := range s.state.Nodes {
		endpoints = append(endpoints, n.PublicURL)
	}
	sender, err := client.New(client.Config{Endpoints: endpoints, Token: client.StaticToken(c.Token)})
	if err != nil {
		return err
	}
	defer sender.Close()
	asks := s.ledger.Recorded(c.ID, s.state.Nodes[0].Region, sender)
	return until(ctx, func() error {
		for part := range slices.Chunk(open, client.MaxBatch) {
			outcomes, err := asks.PunchBatch(ctx, part)
			if err != nil {
				return err
			}
			for _, o := range outcomes {
				if o.Err != nil {
					return o.Err
				}
				if !o.Receipt.Replayed {
					s.loss.Missing++
				}
			}
		}
		return nil
	})
}
