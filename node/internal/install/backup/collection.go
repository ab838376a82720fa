package backup

import (
	"context"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// Collection is the series of backups of one schedule. No other cluster and no later schedule writes to it, so its newest
// backup is always its own cluster's newest, even after another cluster has begun to make backups.
type Collection struct {
	// Label is the label of the schedule in CockroachDB. It contains the first place.
	Label string `json:"label"`
	// Places are the URIs that hold the parts of each backup. A restore needs all of them. The first one also has what
	// belongs to no region.
	Places []string `json:"places"`
}

// placesFile lies in each place of a collection. After the loss of a cluster it is the only list of the places.
const placesFile = "places.json"

// labelPrefix begins the labels of our schedules. The first place follows.
const labelPrefix = "punchclock backup "

// secrets are the URI parameters that must not appear in a schedule's label or in placesFile.
var secrets = []string{"AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN", "AZURE_ACCOUNT_KEY", "AZURE_CLIENT_SECRET", "CREDENTIALS"}

// newCollection names a folder of its own in each place, by the time of its creation.
func newCollection(places []string, now time.Time) (c Collection, err error) {
	for _, place := range places {
		u, err := url.Parse(place)
		if err != nil {
			return c, fmt.Errorf("place %q: %w", place, err)
		}
		for _, name := range secrets {
			if u.Query().Has(name) {
				return c, fmt.Errorf("place %s://%s: %s must not stand in it, because CockroachDB shows it to operators: use AUTH=implicit",
					u.Scheme, u.Host, name)
			}
		}
		c.Places = append(c.Places, u.JoinPath(now.UTC().Format("20060102-150405.00")).String()) //nolint:gosec // a time has no slash
	}
	if len(c.Places) == 0 {
		return c, errors.New("a schedule needs at least one place")
	}
	c.Label = labelPrefix + c.Places[0]
	return c, nil
}

// isIn reports whether the collection lies in these places.
func (c *Collection) isIn(places []string) bool {
	return slices.EqualFunc(c.Places, places, func(own, place string) bool {
		a, errA := url.Parse(own)
		b, errB := url.Parse(place)
		if errA != nil || errB != nil {
			return false
		}
		a.Path, _, _ = strings.CutLast(a.Path, "/")
		b.Path = strings.TrimSuffix(b.Path, "/")
		return a.String() == b.String()
	})
}

// fileIn returns the URI of a file in a place. Only BACKUP and RESTORE know the parameter for a locality.
func fileIn(place, name string) (string, error) {
	u, err := url.Parse(place)
	if err != nil {
		return "", fmt.Errorf("place %q: %w", place, err)
	}
	parameters := u.Query()
	parameters.Del("COCKROACH_LOCALITY")
	u.RawQuery = parameters.Encode()
	return u.JoinPath(name).String(), nil //nolint:gosec // the names are our own constants
}

// allowInternals lets this session call the functions that read and write placesFile. They belong to crdb_internal,
// which CockroachDB refuses by default since 26.1. Versions before 25.4 have neither the restriction nor the variable.
func (c *Cluster) allowInternals(ctx context.Context) error {
	const undefinedObject = "42704"
	_, err := c.conn.Exec(ctx, `SET allow_unsafe_internals = true`)
	var refusal *pgconn.PgError
	if err == nil || (errors.As(err, &refusal) && refusal.Code == undefinedObject) {
		return nil
	}
	return fmt.Errorf("set allow_unsafe_internals, which is needed to read and write %s: %w", placesFile, err)
}

// Find returns the collection that a folder belongs to, such as s3://bucket/clock/20261128-100000.00?AUTH=implicit. The
// folder may be any of the collection's places.
func (c *Cluster) Find(ctx context.Context, place string) (found Collection, err error) {
	file, err := fileIn(place, placesFile)
	if err != nil {
		return found, err
	}
	var text []byte
	if err := c.conn.QueryRow(ctx, `SELECT crdb_internal.read_file($1)`, file).Scan(&text); err != nil {
		return found, fmt.Errorf("read the places of the backups from %s: %w", file, err)
	}
	if err := json.Unmarshal(text, &found); err != nil {
		return found, fmt.Errorf("%s does not list the places of backups: %w", file, err)
	}
	if len(found.Places) == 0 {
		return found, fmt.Errorf("%s does not list the places of backups", file)
	}
	return found, nil
}

// announce writes placesFile into each place, so that the list survives the loss of a region.
func (c *Cluster) announce(ctx context.Context, made *Collection) error {
	text, err := json.Marshal(made, jsontext.WithIndent("  "), jsontext.EscapeForHTML(true))
	if err != nil {
		return err
	}
	for _, place := range made.Places {
		file, err := fileIn(place, placesFile)
		if err != nil {
			return err
		}
		if _, err := c.conn.Exec(ctx, `SELECT crdb_internal.write_file($1, $2)`, text, file); err != nil {
			return fmt.Errorf("write %s: %w", file, err)
		}
	}
	return nil
}

// ErrNoSchedule is returned for a cluster that makes no backups.
var ErrNoSchedule = errors.New("this cluster makes no backups: run `punchclock backup schedule`")

// Current returns the collection to which this cluster writes.
func (c *Cluster) Current(ctx context.Context) (Collection, error) {
	labels, err := c.labels(ctx)
	if err != nil {
		return Collection{}, err
	}
	if len(labels) == 0 {
		return Collection{}, ErrNoSchedule
	}
	return c.Find(ctx, strings.TrimPrefix(labels[len(labels)-1], labelPrefix))
}

// labels returns the labels of our schedules, the newest one last.
func (c *Cluster) labels(ctx context.Context) ([]string, error) {
	rows, err := c.conn.Query(ctx, `SELECT label FROM [SHOW SCHEDULES FOR BACKUP] WHERE label LIKE $1 GROUP BY label ORDER BY max(created)`,
		labelPrefix+"%://%")
	if err != nil {
		return nil, fmt.Errorf("read the schedules: %w", err)
	}
	return pgx.CollectRows(rows, pgx.RowTo[string])
}

// Schedule lets CockroachDB back the database up to some places: changes every ten minutes, everything once a day. If a
// schedule for these places exists, it stays. Otherwise Schedule makes one with a new collection, and removes schedules
// for other places. Their backups stay.
func (c *Cluster) Schedule(ctx context.Context, places []string) (made Collection, existed bool, err error) {
	labels, err := c.labels(ctx)
	if err != nil {
		return made, false, err
	}
	for _, label := range labels {
		if made, err = c.Find(ctx, strings.TrimPrefix(label, labelPrefix)); err != nil {
			return made, false, err
		}
		if existed = made.isIn(places); existed {
			break
		}
	}
	if !existed {
		if made, err = newCollection(places, time.Now()); err != nil {
			return made, false, err
		}
		if err := c.announce(ctx, &made); err != nil {
			return made, false, err
		}
		if err := c.createSchedule(ctx, &made); err != nil {
			return made, false, err
		}
	}
	_, err = c.conn.Exec(ctx, `DROP SCHEDULES SELECT id FROM [SHOW SCHEDULES FOR BACKUP] WHERE label LIKE $1 AND label <> $2`,
		labelPrefix+"%", made.Label)
	if err != nil {
		err = fmt.Errorf("remove schedules for other places: %w", err)
	}
	return made, existed, err
}

// createSchedule makes a schedule that goes on after a failure. CockroachDB keeps the time of the last backup as a metric
// only if a schedule asks for it.
func (c *Cluster) createSchedule(ctx context.Context, made *Collection) error {
	statement := `CREATE SCHEDULE $1 FOR BACKUP DATABASE ` + pgx.Identifier{c.database}.Sanitize() + ` INTO ` + list(2, made.Places) + `
		WITH revision_history, detached RECURRING '*/10 * * * *' FULL BACKUP '@daily'
		WITH SCHEDULE OPTIONS first_run = 'now', on_execution_failure = 'retry', on_previous_running = 'wait',
			updates_cluster_last_backup_time_metric`
	if _, err := c.conn.Exec(ctx, statement, append([]any{made.Label}, arguments(made.Places)...)...); err != nil {
		return fmt.Errorf("create the schedule of backups: %w", err)
	}
	return nil
}

// list returns placeholders for values, such as ($2, $3).
func list(first int, values []string) string {
	var names []string
	for i := range values {
		names = append(names, fmt.Sprintf("$%d", first+i))
	}
	return "(" + strings.Join(names, ", ") + ")"
}

func arguments(values []string) (args []any) {
	for _, v := range values {
		args = append(args, v)
	}
	return args
}
