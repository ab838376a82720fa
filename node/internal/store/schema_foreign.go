package store

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
)

// ownTables returns the names of Punchclock's tables. A test holds that grants names every table of the migrations.
func ownTables() []string {
	names := []string{"goose_lock"}
	for _, g := range grants {
		names = append(names, strings.Split(g.tables, ", ")...)
	}
	return distinct(names)
}

// inventory says whose tables a database has. Those of extensions belong to nobody, and are in no list.
type inventory struct {
	installed bool     // the first migration has run
	own       []string // Punchclock's tables and their partitions
	foreign   []string // other applications' tables, with their schemas
	clashing  []string // those of them that have the name of one of ours
	takenOver []string // those of them that a release up to 0.6 has given to the migrator
}

// shared reports whether another application uses the database, which then is not ours to change.
func (i *inventory) shared() bool { return len(i.foreign) > 0 }

// tablesSQL lists the tables, each with the table of which it is a partition, or else with itself. CockroachDB lists its
// virtual tables too, so only the schema public is read there.
var tablesSQL = map[Engine]string{
	CockroachDB: `SELECT n.nspname::text, c.relname::text, c.relname::text, pg_get_userbyid(c.relowner)::text
		FROM pg_class AS c JOIN pg_namespace AS n ON n.oid = c.relnamespace WHERE n.nspname = 'public' AND c.relkind IN ('r', 'p')`,
	PostgreSQL: `SELECT n.nspname::text, c.relname::text, coalesce(p.relname, c.relname)::text, pg_get_userbyid(c.relowner)::text
		FROM pg_class AS c JOIN pg_namespace AS n ON n.oid = c.relnamespace LEFT JOIN pg_class AS p ON p.oid = pg_partition_root(c.oid)
		WHERE c.relkind IN ('r', 'p') AND n.nspname <> 'information_schema' AND n.nspname !~ '^pg_'
			AND NOT EXISTS (SELECT FROM pg_depend AS d WHERE d.classid = 'pg_class'::regclass AND d.objid = c.oid AND d.deptype = 'e')`,
}

func readInventory(ctx context.Context, conn *pgx.Conn, engine Engine) (found inventory, err error) {
	rows, _ := conn.Query(ctx, tablesSQL[engine]+` ORDER BY 1, 2`) // CollectRows returns the error
	tables, err := pgx.CollectRows(rows, pgx.RowToStructByPos[struct{ Schema, Name, Root, Owner string }])
	if err != nil {
		return found, fmt.Errorf("list the database's tables: %w", err)
	}
	regional, err := regionalTables(ctx, conn)
	if err != nil {
		return found, err
	}
	found.installed = slices.Contains(regional, "punches")

	ours := ownTables()
	for _, t := range tables {
		named := t.Schema == "public" && slices.Contains(ours, t.Root)
		// Before the first migration has ended, only its owner tells our table from another one of the same name.
		if named && (found.installed || t.Owner == MigratorRole) {
			found.own = append(found.own, t.Name)
			continue
		}
		name := t.Schema + "." + t.Name
		found.foreign = append(found.foreign, name)
		if named {
			found.clashing = append(found.clashing, name)
		} else if t.Owner == MigratorRole {
			found.takenOver = append(found.takenOver, name)
		}
	}
	return found, nil
}

// checkFirst refuses a first migration beside another application's tables, unless beside allows that.
func (i *inventory) checkFirst(engine Engine, beside bool) error {
	switch {
	case i.installed || !i.shared():
		return nil
	case len(i.clashing) > 0:
		return fmt.Errorf("the database has another application's tables with names that Punchclock needs (%s), so nothing was changed; "+
			"create an empty database for Punchclock", firstFew(i.clashing))
	case engine == CockroachDB:
		return fmt.Errorf("the database has another application's tables (%s), which adding regions would move, so nothing was changed; "+
			"create an empty database for Punchclock", firstFew(i.foreign))
	case !beside:
		return fmt.Errorf("the database has another application's tables (%s), so nothing was changed; create an empty database for Punchclock, "+
			"or run `punchclock migrate --beside-other-tables`", firstFew(i.foreign))
	}
	return nil
}

func firstFew(names []string) string {
	const few = 5
	if len(names) <= few {
		return fmt.Sprintf("%q", names)
	}
	return fmt.Sprintf("%q and %d more", names[:few], len(names)-few)
}
