package store

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
)

// The accounts. They log in with certificates or passwords. On PostgreSQL accounts belong to the server, so databases
// share them.
const (
	NodeRole     = "punchclock_node"     // for nodes
	OperatorRole = "punchclock_operator" // for companies, rosters, webhooks, `punchclock attendance` and `punchclock audit-log`
	MigratorRole = "punchclock_migrator" // for `punchclock migrate`; owns the tables
)

// grant is the right of a role to some tables.
type grant struct {
	role       string
	privileges string
	tables     string
}

// grants lists all privileges of the node's and the operator's roles. Only the migrator can change or remove evidence:
// punches, corrections and their decisions, adjustments, changes, seals, and the audit log.
//
// During an upgrade, nodes of the previous release run with these privileges. A privilege may therefore be removed from
// the list only one release after the code that used it. Each change to the list needs a migration, even an empty one, so
// that the older release's `migrate` sees a newer schema and does not reset the privileges.
var grants = []grant{
	{NodeRole, "SELECT, INSERT", "punches, punch_places, corrections, decisions, adjustments, changes, audit, seals"},
	{NodeRole, "SELECT", "companies, homes, goose_db_version, erasures"},
	{NodeRole, "SELECT, INSERT, UPDATE", "controls, timesheets, days, periods, revocations"},
	{NodeRole, "SELECT, INSERT, UPDATE, DELETE", "pending, webhooks, deliveries, sessions, sources, company_documents, " + rosterTableNames},
	{NodeRole, "SELECT, INSERT, UPDATE, DELETE", "leave_requests, employee_documents, notices, credentials, challenges"},

	{OperatorRole, "SELECT, INSERT", "companies, homes, audit, adjustments, changes, sources"},
	{OperatorRole, "SELECT, INSERT, UPDATE", "timesheets, days, revocations"}, // a rebuild writes days
	{OperatorRole, "SELECT, UPDATE, DELETE", "sources, credentials"},
	{OperatorRole, "SELECT", "punches, punch_places, controls, goose_db_version, corrections, decisions, periods, erasures"},
	{OperatorRole, "SELECT", "notices, seals"},
	// Imports write drafts of the rota, opening balances and personal allowances.
	{OperatorRole, "SELECT, INSERT, UPDATE, DELETE", "employee_documents"},
	{OperatorRole, "SELECT, INSERT, UPDATE", "leave_requests"}, // imported sickness shortens leave
	{OperatorRole, "SELECT, INSERT, UPDATE, DELETE", "pending, webhooks, deliveries, sessions, company_documents, " + rosterTableNames},
}

// rosterTableNames are the tables that say who works when. Operators write them by import, and managers through the API.
const rosterTableNames = "settings, employees, badges, schedules, assignments, calendars, absences, shifts"

// limited are the roles that have exactly the rights in grants.
var limited = []string{NodeRole, OperatorRole}

// lockGrant lets nodes and operators lock the fence on PostgreSQL, where FOR SHARE requires the privilege to update some
// column. Changing this column neither opens nor closes the fence. On CockroachDB the privilege would cover the whole
// row, so statements take no such lock there; see withLookupJoins.
const lockGrant = `GRANT UPDATE (moving_from) ON homes TO `

// prepareRoles creates the accounts, gives the tables to the migrator and continues as the migrator, if the caller is
// an administrator: a superuser, or on PostgreSQL an owner of the database with CREATEROLE. For other callers all of this
// must be done already.
func prepareRoles(ctx context.Context, conn *pgx.Conn, engine Engine, tables *inventory) error {
	me, err := readAccount(ctx, conn, engine)
	if err != nil {
		return err
	}
	me.guest = engine == PostgreSQL && tables.shared()
	var statements []string
	for _, role := range append([]string{MigratorRole}, limited...) {
		var there bool
		if err := conn.QueryRow(ctx, `SELECT EXISTS (SELECT 1 FROM pg_roles WHERE rolname = $1)`, role).Scan(&there); err != nil {
			return fmt.Errorf("look for role %s: %w", role, err)
		}
		if there {
			continue
		}
		if !me.admin() {
			return fmt.Errorf("the role %s does not exist: run `punchclock migrate` once as an administrator of the database%s", role, me.lacks())
		}
		statements = append(statements, `CREATE ROLE `+role+` LOGIN`)
	}
	if !me.admin() {
		return me.actAsMigrator(ctx, conn)
	}
	if err := runAll(ctx, conn, engine, statements); err != nil {
		return err
	}
	if engine == PostgreSQL {
		err = me.preparePostgres(ctx, conn)
	} else {
		err = revokeExtras(ctx, conn)
	}
	if err != nil {
		return err
	}
	if err := markRestored(ctx, conn); err != nil {
		return err
	}
	if err := me.transferOwnership(ctx, conn, tables.own); err != nil {
		return err
	}
	return setRole(ctx, conn)
}

// revokeExtras revokes from the node's and the operator's role all that bypasses the rights on tables. These are
// memberships, attributes, and the right to create schemas. This is for CockroachDB; PostgreSQL has postgresExtras.
func revokeExtras(ctx context.Context, conn *pgx.Conn) error {
	statements, err := queryStrings(ctx, conn, `
		SELECT 'REVOKE ' || quote_ident(pg_get_userbyid(m.roleid)) || ' FROM ' || r.rolname
		FROM pg_auth_members AS m JOIN pg_roles AS r ON r.oid = m.member WHERE r.rolname = ANY ($1::text[])
		UNION ALL
		SELECT 'ALTER ROLE ' || rolname || ' WITH NOCREATEDB NOCREATEROLE' FROM pg_roles
		WHERE rolname = ANY ($1::text[]) AND (rolcreatedb OR rolcreaterole OR rolsuper OR rolreplication OR rolbypassrls)
		UNION ALL
		SELECT 'REVOKE CREATE ON DATABASE ' || quote_ident(current_database()) || ' FROM ' || r
		FROM unnest($1::text[]) AS r WHERE has_database_privilege(r, current_database(), 'CREATE')`, limited)
	if err != nil {
		return fmt.Errorf("read the attributes of the roles: %w", err)
	}
	return runAll(ctx, conn, CockroachDB, statements)
}

// setRole continues as the migrator, so that the migrator owns all that is created.
func setRole(ctx context.Context, conn *pgx.Conn) error {
	_, err := conn.Exec(ctx, `SET ROLE `+MigratorRole)
	if err != nil {
		return fmt.Errorf("continue as %s: %w", MigratorRole, err)
	}
	return nil
}

// transferOwnership makes the migrator the owner of our tables. An administrator who restored a backup owns its tables.
// It also revokes the right of all accounts to create tables, which CockroachDB grants by default.
//
// Only a superuser also gives the database away. Another owner would need CREATEDB for it, and the migrator needs no more
// than the right to create tables. A guest gives the migrator that right, and leaves the rest of the database as it is.
func (me account) transferOwnership(ctx context.Context, conn *pgx.Conn, own []string) error {
	statements, err := queryStrings(ctx, conn, `
		SELECT statement FROM (
			SELECT 1, 'ALTER DATABASE ' || quote_ident(datname) || ' OWNER TO ' || $1 FROM pg_database
			WHERE datname = current_database() AND pg_get_userbyid(datdba) <> $1
			UNION ALL
			SELECT 2, 'GRANT CREATE ON SCHEMA public TO ' || $1
			WHERE has_schema_privilege($2, 'public', 'CREATE') OR NOT has_schema_privilege($1, 'public', 'CREATE')
			UNION ALL
			SELECT 3, 'REVOKE CREATE ON SCHEMA public FROM PUBLIC' WHERE has_schema_privilege($2, 'public', 'CREATE')
			UNION ALL
			SELECT 4, 'ALTER TABLE ' || quote_ident(c.relname) || ' OWNER TO ' || $1
			FROM pg_class AS c JOIN pg_namespace AS n ON n.oid = c.relnamespace
			WHERE n.nspname = 'public' AND c.relname::text = ANY ($3::text[]) AND pg_get_userbyid(c.relowner) <> $1
		) AS todo (step, statement) ORDER BY step`, MigratorRole, NodeRole, own)
	if err != nil {
		return fmt.Errorf("read the owners of the tables: %w", err)
	}
	statements = slices.DeleteFunc(statements, func(s string) bool {
		if strings.HasPrefix(s, "ALTER DATABASE ") {
			return me.guest || !me.super
		}
		return me.guest && strings.HasPrefix(s, "REVOKE ")
	})
	// Only sequences remain on CockroachDB, where the region type belongs to the database. Only the type remains on
	// PostgreSQL, where sequences follow their tables.
	question := `SELECT 'ALTER SEQUENCE ' || quote_ident(c.relname) || ' OWNER TO ' || $1
		FROM pg_class AS c JOIN pg_namespace AS n ON n.oid = c.relnamespace
		WHERE n.nspname = 'public' AND c.relkind = 'S' AND c.relname::text LIKE 'goose%' AND pg_get_userbyid(c.relowner) <> $1`
	if me.engine == PostgreSQL {
		question = `SELECT 'ALTER TYPE ' || typname || ' OWNER TO ' || $1 FROM pg_type
			WHERE typname = 'crdb_internal_region' AND pg_get_userbyid(typowner) <> $1`
	}
	more, err := queryStrings(ctx, conn, question, MigratorRole)
	if err != nil {
		return fmt.Errorf("read the owners of types and sequences: %w", err)
	}
	statements = append(statements, more...)
	if me.engine == CockroachDB {
		return runAll(ctx, conn, me.engine, statements)
	}
	// Each change of owner locks its table, so each runs in its own transaction. Together they would deadlock with the
	// statements of running nodes, which lock their tables before their privileges are checked, and PostgreSQL takes a
	// second to detect each deadlock.
	for _, s := range statements {
		if _, err := conn.Exec(ctx, s); err != nil {
			return fmt.Errorf("%s: %w", s, err)
		}
	}
	return nil
}

// applyGrants gives the roles exactly the rights on tables that grants names. It does nothing when a newer release has
// migrated the database meanwhile. That release raises the version before it grants, so the version is read last.
func applyGrants(ctx context.Context, conn *pgx.Conn, engine Engine) error {
	tables, err := readInventory(ctx, conn, engine)
	if err != nil {
		return err
	}
	statements, err := missingGrants(ctx, conn, tables.own)
	if err == nil && engine == PostgreSQL {
		var more []string
		more, err = columnGrants(ctx, conn, tables.own)
		statements = append(statements, more...)
	}
	if err != nil {
		return fmt.Errorf("read the rights of the roles: %w", err)
	}
	if _, newer, err := readVersion(ctx, conn, engine); newer || err != nil {
		return err
	}
	return runAll(ctx, conn, engine, statements)
}

// missingGrants returns the statements after which the roles have exactly the rights in grants. PUBLIC has none.
// Further rights came from an administrator or an older release, and are revoked.
func missingGrants(ctx context.Context, conn *pgx.Conn, own []string) (statements []string, err error) {
	have, err := queryStrings(ctx, conn, `
		SELECT lower(grantee) || ' ' || table_name || ' ' || privilege_type FROM information_schema.table_privileges
		WHERE table_schema = 'public' AND lower(grantee) = ANY ($1::text[]) AND table_name::text = ANY ($2::text[])`,
		append([]string{"public"}, limited...), own)
	if err != nil {
		return nil, err
	}
	var wanted []string
	for _, g := range grants {
		all := true
		for table := range strings.SplitSeq(g.tables, ", ") {
			for privilege := range strings.SplitSeq(g.privileges, ", ") {
				wanted = append(wanted, g.role+" "+table+" "+privilege)
				all = all && slices.Contains(have, wanted[len(wanted)-1])
			}
		}
		if !all {
			statements = append(statements, "GRANT "+g.privileges+" ON TABLE "+g.tables+" TO "+g.role)
		}
	}
	for _, line := range have {
		if slices.Contains(wanted, line) {
			continue
		}
		role, rest, _ := strings.Cut(line, " ")
		table, privilege, _ := strings.CutLast(rest, " ")
		statements = append(statements, "REVOKE "+privilege+" ON TABLE "+pgx.Identifier{table}.Sanitize()+" FROM "+role)
	}
	return statements, nil
}

// columnGrants is like missingGrants for the privileges on columns, which only PostgreSQL has.
func columnGrants(ctx context.Context, conn *pgx.Conn, own []string) (statements []string, err error) {
	statements, err = queryStrings(ctx, conn, `
		SELECT 'REVOKE ' || x.privilege_type || ' (' || quote_ident(a.attname) || ') ON TABLE ' || quote_ident(c.relname) || ' FROM '
			|| CASE x.grantee WHEN 0 THEN 'public' ELSE pg_get_userbyid(x.grantee) END
		FROM pg_attribute AS a JOIN pg_class AS c ON c.oid = a.attrelid JOIN pg_namespace AS n ON n.oid = c.relnamespace,
			aclexplode(a.attacl) AS x
		WHERE n.nspname = 'public' AND c.relname::text = ANY ($2::text[]) AND (x.grantee = 0 OR pg_get_userbyid(x.grantee) = ANY ($1::text[]))
			AND NOT (x.grantee <> 0 AND c.relname = 'homes' AND a.attname = 'moving_from' AND x.privilege_type = 'UPDATE')`, limited, own)
	if err != nil {
		return nil, err
	}
	for _, role := range limited {
		var may bool
		if err := conn.QueryRow(ctx, `SELECT has_column_privilege($1, 'homes', 'moving_from', 'UPDATE')`, role).Scan(&may); err != nil {
			return nil, err
		}
		if !may {
			statements = append(statements, lockGrant+role)
		}
	}
	return statements, nil
}

// runAll runs the statements in one transaction, because on CockroachDB each separate statement would wait until all
// servers know of its change.
func runAll(ctx context.Context, conn *pgx.Conn, engine Engine, statements []string) error {
	if len(statements) == 0 {
		return nil
	}
	if engine == CockroachDB {
		statements = append([]string{`SET LOCAL autocommit_before_ddl = off`}, statements...)
	}
	return pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error {
		for _, s := range statements {
			if _, err := tx.Exec(ctx, s); err != nil {
				return fmt.Errorf("%s: %w", s, err)
			}
		}
		return nil
	})
}

func queryStrings(ctx context.Context, q querier, sql string, args ...any) ([]string, error) {
	rows, err := q.Query(ctx, sql, args...)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, pgx.RowTo[string])
}

// MissingRights returns what a node must be allowed to do and this account is not, such as "INSERT punches".
func (db *DB) MissingRights(ctx context.Context) (missing []string, err error) {
	var tables, privileges []string
	for _, g := range grants {
		for table := range strings.SplitSeq(g.tables, ", ") {
			for privilege := range strings.SplitSeq(g.privileges, ", ") {
				if g.role == NodeRole {
					tables = append(tables, table)
					privileges = append(privileges, privilege)
				}
			}
		}
	}
	const rights = `SELECT u.privilege || ' ' || u.name FROM unnest($1::text[], $2::text[]) AS u (name, privilege)
		WHERE NOT has_table_privilege(u.name, u.privilege)`
	const lock = ` UNION ALL SELECT 'UPDATE homes (moving_from)' WHERE NOT has_column_privilege('homes', 'moving_from', 'UPDATE')` // see lockGrant
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		missing, err = queryStrings(ctx, pool, db.dialect(rights, rights+lock)+` ORDER BY 1`, tables, privileges)
		return err
	})
	return missing, err
}
