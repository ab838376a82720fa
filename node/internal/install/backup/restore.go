package backup

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
)

// Backup is a full backup with the changes that follow it. It can restore every moment between From and To.
type Backup struct {
	Name     string // such as /2026/11/28-100000.00
	From, To time.Time
}

// Latest is the name of the newest backup in a collection.
const Latest = "LATEST"

// List returns the backups of a collection, the oldest first.
func (c *Cluster) List(ctx context.Context, from *Collection) (backups []Backup, err error) {
	names, err := c.names(ctx, from)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		b, err := c.describe(ctx, from, name)
		if err != nil {
			return nil, err
		}
		backups = append(backups, b)
	}
	return backups, nil
}

// Now makes a backup at once: the changes since the last one, or everything if there is none.
func (c *Cluster) Now(ctx context.Context) (Backup, error) {
	to, err := c.Current(ctx)
	if err != nil {
		return Backup{}, err
	}
	earlier, err := c.names(ctx, &to)
	if err != nil {
		return Backup{}, err
	}
	latest := ""
	if len(earlier) > 0 {
		latest = "LATEST IN "
	}
	_, err = c.conn.Exec(ctx, `BACKUP DATABASE `+pgx.Identifier{c.database}.Sanitize()+` INTO `+latest+list(1, to.Places)+
		` WITH revision_history`, arguments(to.Places)...)
	if err != nil {
		return Backup{}, fmt.Errorf("back up: %w", err)
	}
	names, err := c.names(ctx, &to)
	if err != nil {
		return Backup{}, err
	}
	return c.describe(ctx, &to, names[len(names)-1])
}

// names lists the full backups of a collection, the oldest first.
func (c *Cluster) names(ctx context.Context, of *Collection) ([]string, error) {
	rows, err := c.conn.Query(ctx, `SELECT path FROM [SHOW BACKUPS IN `+list(1, of.Places)+`] ORDER BY path`, arguments(of.Places)...)
	if err != nil {
		return nil, fmt.Errorf("list the backups: %w", err)
	}
	names, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		err = fmt.Errorf("list the backups: %w", err)
	}
	return names, err
}

func (c *Cluster) describe(ctx context.Context, from *Collection, name string) (Backup, error) {
	b := Backup{Name: name}
	err := c.conn.QueryRow(ctx, `SELECT min(end_time)::timestamptz, max(end_time)::timestamptz FROM [SHOW BACKUP $1 IN `+list(2, from.Places)+`]`,
		append([]any{name}, arguments(from.Places)...)...).Scan(&b.From, &b.To)
	if err != nil {
		return b, fmt.Errorf("read backup %s: %w", name, err)
	}
	return b, nil
}

// choose describes the backup with the given name, or the newest one if name is empty. It refuses a newest one that ends in the
// future, because its last changes may be of any age.
func (c *Cluster) choose(ctx context.Context, from *Collection, name string) (Backup, error) {
	if name != "" {
		return c.describe(ctx, from, name)
	}
	b, err := c.describe(ctx, from, Latest)
	if err == nil && FromFuture(b.To, time.Now()) {
		return b, fmt.Errorf("the newest backup ends at %s, in the future: check the clocks; a restore can choose a backup with --name and --at",
			b.To.UTC().Format(time.RFC3339))
	}
	return b, err
}

// Plan says what Restore restores. Its zero value is the newest backup under the database's own name.
type Plan struct {
	Name string    // of a backup; default Latest
	At   time.Time // a moment that the backup has; default its end
	Into string    // name of the new database; default that of the URL
}

// ErrExists is returned if a restore would replace a database with companies.
var ErrExists = errors.New("the database exists")

// Restore makes a database from a backup and returns the moment that it shows. The database appears when it is complete.
// If an earlier call was interrupted, its restore continues, and this call waits for it. say gets the progress.
//
// The cluster may lack regions of the backup. Their rows lie in other regions until they have servers again.
func (c *Cluster) Restore(ctx context.Context, from *Collection, plan Plan, say func(format string, args ...any)) (time.Time, error) {
	if plan.Into == "" {
		plan.Into = c.database
	}
	if plan.At.IsZero() {
		b, err := c.choose(ctx, from, plan.Name)
		if err != nil {
			return time.Time{}, err
		}
		plan.At = b.To
	}
	if plan.Name == "" {
		plan.Name = Latest
	}
	job, err := c.restoring(ctx, plan.Into)
	if err != nil {
		return time.Time{}, err
	}
	if job == 0 {
		if job, err = c.startRestore(ctx, from, &plan); err != nil {
			return time.Time{}, err
		}
	}
	return plan.At, c.await(ctx, job, say)
}

// asOf writes a moment as AS OF SYSTEM TIME takes it.
func asOf(at time.Time) string { return at.UTC().Format("2006-01-02 15:04:05.999999") }

// restoring returns the job that restores a database already, or 0. Such a database is offline.
func (c *Cluster) restoring(ctx context.Context, database string) (job int64, err error) {
	// The outer SHOW JOBS names the jobs, because only then does the description hold the whole statement.
	err = c.conn.QueryRow(ctx, `SELECT job_id FROM [SHOW JOBS SELECT job_id FROM [SHOW JOBS] WHERE job_type = 'RESTORE' AND finished IS NULL]
		WHERE position($1 IN description) > 0 LIMIT 1`, "new_db_name = '"+database+"'").Scan(&job)
	if errors.Is(err, pgx.ErrNoRows) {
		return 0, nil
	}
	if err != nil {
		err = fmt.Errorf("look for a restore that runs: %w", err)
	}
	return job, err
}

func (c *Cluster) startRestore(ctx context.Context, from *Collection, plan *Plan) (job int64, err error) {
	there, err := c.exists(ctx, plan.Into)
	if err == nil && there {
		err = c.dropEmpty(ctx, plan.Into)
	}
	if err != nil {
		return 0, err
	}
	statement := `RESTORE DATABASE ` + pgx.Identifier{c.database}.Sanitize() + ` FROM $1 IN ` + list(4, from.Places) + `
		AS OF SYSTEM TIME $2 WITH new_db_name = $3, skip_localities_check, detached`
	args := []any{plan.Name, asOf(plan.At), plan.Into}
	if err = c.conn.QueryRow(ctx, statement, append(args, arguments(from.Places)...)...).Scan(&job); err != nil {
		return 0, fmt.Errorf("restore %s as of %s: %w", plan.Name, plan.At.Format(time.RFC3339), err)
	}
	return job, nil
}

// pollEvery is how often a job's status is read. sayEvery is how often its progress is printed, which is rare enough for a
// log to stay readable over hours.
const (
	pollEvery = 500 * time.Millisecond
	sayEvery  = 30 * time.Second
)

var errJobEnded = errors.New("the restore did not come to its end")

// await returns when a job has succeeded.
func (c *Cluster) await(ctx context.Context, job int64, say func(format string, args ...any)) error {
	tick := time.NewTicker(pollEvery)
	defer tick.Stop()
	for said := time.Now(); ; {
		var status, reason string
		var done float64
		err := c.conn.QueryRow(ctx, `SELECT status, coalesce(fraction_completed, 0)::float8, coalesce(error, '') FROM [SHOW JOB `+fmt.Sprint(job)+`]`).
			Scan(&status, &done, &reason)
		switch {
		case err != nil:
			return fmt.Errorf("ask for job %d, which goes on: run the command again to wait for it: %w", job, err)
		case status == "succeeded":
			return nil
		case status == "failed" || status == "canceled" || status == "revert-failed":
			return fmt.Errorf("%w: job %d %s: %s", errJobEnded, job, status, reason)
		}
		if time.Since(said) > sayEvery {
			said = time.Now()
			say("job %d is %s, %.0f%% done", job, status, 100*done)
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return fmt.Errorf("job %d goes on: run the command again to wait for it: %w", job, context.Cause(ctx))
		}
	}
}

// Companies counts the companies in the database. A database that does not exist, or that was never migrated, has none.
func (c *Cluster) Companies(ctx context.Context) (n int, err error) {
	there, err := c.exists(ctx, c.database)
	if err != nil || !there {
		return 0, err
	}
	return c.content(ctx, c.database)
}

// content counts the companies of a database that exists.
func (c *Cluster) content(ctx context.Context, database string) (companies int, err error) {
	name := pgx.Identifier{database}.Sanitize()
	var tables, ours int
	err = c.conn.QueryRow(ctx, `SELECT count(*), count(*) FILTER (WHERE table_name = 'companies') FROM [SHOW TABLES FROM `+name+`]`).
		Scan(&tables, &ours)
	if err == nil && ours > 0 {
		err = c.conn.QueryRow(ctx, `SELECT count(*) FROM `+name+`.public.companies`).Scan(&companies)
	}
	if err == nil && ours == 0 && tables > 0 {
		err = errors.New("it is not a database of Punchclock")
	}
	if err != nil {
		err = fmt.Errorf("count the companies of %s: %w", database, err)
	}
	return companies, err
}

// dropEmpty removes a database that `migrate` made on a new cluster. Without a company it has no punch.
func (c *Cluster) dropEmpty(ctx context.Context, database string) error {
	companies, err := c.content(ctx, database)
	if err == nil && companies > 0 {
		err = fmt.Errorf("%w and has %d companies: restore beside it, with another name: %s", ErrExists, companies, database)
	}
	if err != nil {
		return err
	}
	return c.drop(ctx, database)
}
