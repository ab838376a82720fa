package store

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/store/bloat"
)

// vacuumSettings are the storage parameters of the tables that grow with a company's history. By default PostgreSQL vacuums a
// table when a fifth of its rows are dead or new, and analyses it when a tenth have changed, which in a table of ten years
// takes one or two years. A vacuum of dead rows reads every index, so its share stays larger than the other two.
var vacuumSettings = []string{
	"autovacuum_vacuum_scale_factor=0.02",
	"autovacuum_vacuum_insert_scale_factor=0.01",
	"autovacuum_analyze_scale_factor=0.01",
}

// partitionOptionsSQL reads the partitions of the tables $1 with their storage parameters.
const partitionOptionsSQL = `SELECT c.oid::regclass::text, coalesce(c.reloptions, '{}') FROM pg_inherits AS i
	JOIN pg_class AS c ON c.oid = i.inhrelid WHERE i.inhparent = ANY ($1::text[]::regclass[]) ORDER BY 1`

// historyTables returns the tables that grow for as long as a company keeps its dates.
func historyTables() (names []string) {
	for _, t := range companyTables {
		if t.expired != "" || t.name == "seals" {
			names = append(names, t.name)
		}
	}
	return names
}

// tuneVacuum gives vacuumSettings to each partition of the historyTables among tables, because a partitioned table can have no
// such parameters for its partitions to inherit. It keeps any value that an administrator has set.
func tuneVacuum(ctx context.Context, conn *pgx.Conn, tables []string) error {
	growing := slices.DeleteFunc(historyTables(), func(name string) bool { return !slices.Contains(tables, name) })
	rows, _ := conn.Query(ctx, partitionOptionsSQL, growing) // CollectRows returns the error
	partitions, err := pgx.CollectRows(rows, pgx.RowToStructByPos[struct {
		Name    string
		Options []string
	}])
	if err != nil {
		return fmt.Errorf("read the storage parameters of the partitions: %w", err)
	}
	for _, p := range partitions {
		missing := slices.DeleteFunc(slices.Clone(vacuumSettings), func(setting string) bool {
			name, _, _ := strings.Cut(setting, "=")
			return slices.ContainsFunc(p.Options, func(option string) bool { return strings.HasPrefix(option, name+"=") })
		})
		if len(missing) == 0 {
			continue
		}
		// The statement blocks no read or write, but it waits for a vacuum of the partition. Autovacuum gives way after a
		// second. Any other vacuum may take hours, so that partition is left to the next migration.
		statement := `ALTER TABLE ` + p.Name + ` SET (` + strings.Join(missing, ", ") + `)`
		_, err := conn.Exec(ctx, `SET LOCAL lock_timeout = '3s'; `+statement)
		if err != nil && !hasState(err, lockNotAvailable) {
			return fmt.Errorf("%s: %w", statement, err)
		}
	}
	return nil
}

// tableStatisticsSQL reads a sampledTable for each table and partition.
const tableStatisticsSQL = `SELECT t.relname::text, t.n_live_tup, t.n_dead_tup, c.relpages::int8 * current_setting('block_size')::int8,
		greatest(c.reltuples, 0)::int8, 0::int8, p.parent::text, has_table_privilege(p.parent, 'SELECT'), c.relpages::int8
	FROM pg_stat_user_tables AS t JOIN pg_class AS c ON c.oid = t.relid,
		LATERAL (SELECT coalesce(pg_partition_root(c.oid), c.oid::regclass) AS parent) AS p
	WHERE t.schemaname = current_schema() AND c.relkind = 'r'`

// sampledPages is how many pages of a table are read to estimate the size of its rows.
const sampledPages = 200

// sampledTable is a table or partition, with what is needed to take a sample of its rows.
type sampledTable struct {
	bloat.Table
	Parent   string // the partitioned table, or else the table itself
	Readable bool
	Pages    int64
}

// sample sets the table's Width. It reads through the parent, because our roles have no rights on partitions, and therefore
// cannot see them in pg_stats either.
func (t *sampledTable) sample(ctx context.Context, pool *pool) error {
	percent := min(100, 100*sampledPages/float64(max(1, t.Pages)))
	return pool.QueryRow(ctx, `SELECT coalesce(avg(pg_column_size(t.*)), 0)::int8 FROM `+t.Parent+` AS t TABLESAMPLE SYSTEM ($1::float8::float4)
		WHERE t.tableoid = quote_ident($2)::regclass`, percent, t.Name).Scan(&t.Width)
}

// TableStatistics works only on PostgreSQL.
func (db *DB) TableStatistics(ctx context.Context) (bloat.Statistics, error) {
	return db.tableStatistics(ctx, bloat.Table.NeedsWidth)
}

func (db *DB) tableStatistics(ctx context.Context, needsWidth func(bloat.Table) bool) (s bloat.Statistics, err error) {
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		const running = `SELECT current_setting('autovacuum')::bool AND current_setting('track_counts')::bool`
		if err := pool.QueryRow(ctx, running).Scan(&s.Autovacuum); err != nil {
			return err
		}
		var tables []sampledTable
		if err := rowsInto(&tables, pgx.RowToStructByPos[sampledTable], tableStatisticsSQL)(ctx, pool); err != nil {
			return err
		}
		s.Tables = nil
		for i := range tables {
			if tables[i].Readable && needsWidth(tables[i].Table) {
				if err := tables[i].sample(ctx, pool); err != nil {
					return err
				}
			}
			s.Tables = append(s.Tables, tables[i].Table)
		}
		return nil
	})
	if err != nil {
		return s, fmt.Errorf("read the statistics of the tables: %w", err)
	}
	return s, nil
}
