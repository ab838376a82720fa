package pgbackup

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/install/firstrun"
)

// commitMargin exceeds the time between the statement that records a punch and its commit.
const commitMargin = time.Minute

// Verified is the result of Verify.
type Verified struct {
	At      time.Time // when the backup began
	Punches int64     // in the backup
	// Missing has a line for each company and day of which the backup lacks punches.
	Missing []string
}

// Verify restores a stored backup into a scratch database, and looks there for the punches that the database had recorded before
// the backup began. Further punches in the backup are no fault, because retention may have deleted them since.
func (s Server) Verify(ctx context.Context, dump firstrun.Dump) (v Verified, err error) {
	v.At = parseName(filepath.Base(dump.Path)).began
	if v.At.IsZero() {
		return v, fmt.Errorf("the name of %s does not say when it was made", dump.Path)
	}
	if _, err := dump.Settings(); err != nil {
		return v, err
	}
	// A running backup uses the same scratch database. A folder that cannot be written has no running backup.
	if held, err := lock(filepath.Dir(dump.Path)); err == nil {
		defer held.Close() //nolint:errcheck // it is empty
	} else if errors.Is(err, errBusy) {
		return v, err
	}

	var live, saved counts
	err = s.restored(ctx, dump, func(conn *pgx.Conn) (err error) {
		saved, err = countPunches(ctx, conn, nil)
		return err
	})
	if err != nil {
		return v, err
	}
	err = s.with(ctx, s.Primary.Database, func(conn *pgx.Conn) (err error) {
		live, err = countPunches(ctx, conn, new(v.At.Add(-commitMargin)))
		return err
	})
	for _, n := range saved {
		v.Punches += n
	}
	maps.DeleteFunc(live, func(key string, n int64) bool { return n <= saved[key] })
	maps.DeleteFunc(saved, func(key string, _ int64) bool { return live[key] == 0 })
	v.Missing = differences(live, saved)
	return v, err
}
