package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"
)

// Difference is a day of a company that has another number of punches in the backup than in the live database.
type Difference struct {
	Company      string
	Day          time.Time // the UTC date in the ids of the punches
	Live, Backup int
}

func (d *Difference) String() string {
	return fmt.Sprintf("%s %s: %d punches, %d in the backup", d.Company, d.Day.Format(time.DateOnly), d.Live, d.Backup)
}

// Verified is what Verify found.
type Verified struct {
	At          time.Time // the moment that was compared
	Punches     int       // in the live database
	Differences []Difference
}

// Verify restores the newest backup of this cluster into a scratch database. It compares the number of punches of each
// company and day with the live database at the same moment, and drops the scratch database. The cluster needs as much
// free space as the database takes.
func (c *Cluster) Verify(ctx context.Context, say func(format string, args ...any)) (found Verified, err error) {
	from, err := c.Current(ctx)
	if err != nil {
		return found, err
	}
	newest, err := c.choose(ctx, &from, "")
	if err != nil {
		return found, err
	}
	found.At = newest.To
	// Count the live database first, because it keeps old versions of rows for only some hours, and the restore may take
	// longer.
	live, err := c.count(ctx, c.database, newest.To)
	if err != nil {
		return found, err
	}
	scratch := c.database + "_verify"
	if err := c.clear(ctx, scratch, say); err != nil {
		return found, err
	}
	if _, err := c.Restore(ctx, &from, Plan{At: newest.To, Into: scratch}, say); err != nil {
		return found, err
	}
	defer func() { err = errors.Join(err, c.drop(context.WithoutCancel(ctx), scratch)) }()
	restored, err := c.count(ctx, scratch, time.Time{})
	if err != nil {
		return found, err
	}
	for _, n := range live {
		found.Punches += n
	}
	found.Differences = compare(live, restored)
	return found, nil
}

// day is one day of a company. The number of days since 1970 keeps the key small: a large deployment has millions.
type day struct {
	company string
	number  int64
}

// count counts the punches of each company and day at a moment, or now.
func (c *Cluster) count(ctx context.Context, database string, at time.Time) (map[day]int, error) {
	statement := `SELECT company_id, day - '1970-01-01'::date, count(*) FROM ` + pgx.Identifier{database}.Sanitize() + `.public.punches`
	var args []any
	if !at.IsZero() {
		statement += ` AS OF SYSTEM TIME $1`
		args = []any{asOf(at)}
	}
	rows, err := c.conn.Query(ctx, statement+` GROUP BY 1, 2`, args...)
	if err != nil {
		return nil, fmt.Errorf("count the punches of %s: %w", database, err)
	}
	counts := make(map[day]int)
	var d day
	var n int
	if _, err := pgx.ForEachRow(rows, []any{&d.company, &d.number, &n}, func() error {
		counts[d] = n
		return nil
	}); err != nil {
		return nil, fmt.Errorf("count the punches of %s: %w", database, err)
	}
	return counts, nil
}

func compare(live, backup map[day]int) (differences []Difference) {
	add := func(d day) {
		differences = append(differences, Difference{
			Company: d.company, Day: time.Unix(d.number*24*60*60, 0).UTC(), Live: live[d], Backup: backup[d],
		})
	}
	for d, n := range live {
		if backup[d] != n {
			add(d)
		}
	}
	for d := range backup {
		if _, there := live[d]; !there {
			add(d)
		}
	}
	slices.SortFunc(differences, func(a, b Difference) int {
		return cmp.Or(cmp.Compare(a.Company, b.Company), a.Day.Compare(b.Day))
	})
	return differences
}

// clear removes what a killed run has left: a restore that goes on, or its database.
func (c *Cluster) clear(ctx context.Context, scratch string, say func(format string, args ...any)) error {
	job, err := c.restoring(ctx, scratch)
	if err != nil {
		return err
	}
	if job != 0 {
		say("canceling job %d, the restore of an earlier run", job)
		if _, err := c.conn.Exec(ctx, `CANCEL JOB `+fmt.Sprint(job)); err != nil {
			return fmt.Errorf("cancel job %d: %w", job, err)
		}
		if err := c.await(ctx, job, say); err != nil && !errors.Is(err, errJobEnded) {
			return err
		}
	}
	there, err := c.exists(ctx, scratch)
	if err != nil || !there {
		return err
	}
	return c.drop(ctx, scratch)
}

// drop removes a database. It first shortens the garbage collection TTL, so that the space is free after minutes instead
// of hours.
func (c *Cluster) drop(ctx context.Context, database string) error {
	name := pgx.Identifier{database}.Sanitize()
	for _, statement := range []string{
		`ALTER DATABASE ` + name + ` CONFIGURE ZONE USING gc.ttlseconds = 600`,
		`DROP DATABASE ` + name + ` CASCADE`,
	} {
		if _, err := c.conn.Exec(ctx, statement); err != nil {
			return fmt.Errorf("%s: %w", statement, err)
		}
	}
	return nil
}
