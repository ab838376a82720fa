package store

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"

	"github.com/jackc/pgx/v5"
)

// errOnePlace is returned on PostgreSQL by the methods that concern CockroachDB's servers or its primary region.
var errOnePlace = errors.New("only CockroachDB has servers in each region and a primary region")

// PromoteRegion makes a region the primary region of the database, where CockroachDB keeps the leases of the global
// tables. It returns the primary region of before. It works while the old primary region is lost, and may be repeated.
func (db *DB) PromoteRegion(ctx context.Context, name string) (before string, err error) {
	if db.Engine != CockroachDB {
		return "", errOnePlace
	}
	uses, err := db.RegionUses(ctx)
	if err != nil {
		return "", err
	}
	if find(uses, name).Name == "" {
		return "", fmt.Errorf("the database has no region %s: run `punchclock region add %s` first", name, name)
	}
	if i := slices.IndexFunc(uses, func(u RegionUse) bool { return u.Primary }); i >= 0 {
		before = uses[i].Name
	}
	if before == name {
		return before, nil
	}
	err = retryConcurrent(ctx, db.log, func() error {
		conn, err := db.connect(ctx)
		if err != nil {
			return err
		}
		defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // no statement is running
		if err := requireServer(ctx, conn, name); err != nil {
			return err
		}
		statement := `ALTER DATABASE ` + pgx.Identifier{conn.Config().Database}.Sanitize() + ` SET PRIMARY REGION ` + pgx.Identifier{name}.Sanitize()
		if _, err := conn.Exec(ctx, statement); err != nil {
			return fmt.Errorf("%s: %w", statement, err)
		}
		return nil
	})
	return before, err
}

// ServerIDs returns the ids of the database's servers that advertise this host and were not decommissioned. A server
// that is down counts: its disk may hold the last copy of a row. The account needs the right VIEWCLUSTERMETADATA, which
// root has.
func (db *DB) ServerIDs(ctx context.Context, host string) (ids []int64, err error) {
	if db.Engine != CockroachDB {
		return nil, errOnePlace
	}
	conn, err := db.connect(ctx)
	if err != nil {
		return nil, err
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // no statement is running
	// From CockroachDB 26.1 on, a session must opt in before it reads these tables. Older releases do not know the
	// setting, so the error is ignored.
	_, _ = conn.Exec(ctx, `SET allow_unsafe_internals = true`)
	rows, err := conn.Query(ctx, `SELECT s.node_id, s.address FROM crdb_internal.kv_node_status AS s
		JOIN crdb_internal.kv_node_liveness AS l USING (node_id) WHERE l.membership <> 'decommissioned' ORDER BY 1`)
	if err != nil {
		return nil, fmt.Errorf("read the servers of the database: %w", err)
	}
	var id int64
	var addr string
	servers := 0
	_, err = pgx.ForEachRow(rows, []any{&id, &addr}, func() error {
		servers++
		if h, _, err := net.SplitHostPort(addr); err == nil && h == host {
			ids = append(ids, id)
		}
		return nil
	})
	if err == nil && servers == 0 {
		err = errors.New("the database names none of its servers")
	}
	if err != nil {
		return nil, fmt.Errorf("read the servers of the database: %w", err)
	}
	return ids, nil
}
