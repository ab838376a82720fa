package store

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// A managed PostgreSQL gives its customer no superuser, only an account that owns the database and has CREATEROLE. Such an
// owner creates the roles, makes itself a member of the migrator, and works through that membership. Up to PostgreSQL 15
// CREATEROLE covers every role but superusers. From 16 on it covers only roles on which the account has ADMIN OPTION, as
// it has on those that it created, and only attributes that the account has itself.

// account is the database account that runs a migration. On CockroachDB only engine and super are set.
type account struct {
	engine      Engine
	name        string // quoted for SQL
	super       bool
	owner       bool // owns the database, or is a member of the role that does
	createsRole bool
	guest       bool // another application uses the database, so what PUBLIC may do there is not ours to decide
	grantors    bool // PostgreSQL 16 or later, where a membership has options and belongs to its grantor
}

func readAccount(ctx context.Context, conn *pgx.Conn, engine Engine) (me account, err error) {
	me.engine = engine
	if engine == CockroachDB {
		err = conn.QueryRow(ctx, `SELECT rolsuper FROM pg_roles WHERE rolname = current_user`).Scan(&me.super)
	} else {
		err = conn.QueryRow(ctx, `
			SELECT quote_ident(rolname), rolsuper, pg_has_role(datdba, 'USAGE'), rolcreaterole, current_setting('server_version_num')::int >= 160000
			FROM pg_roles, pg_database WHERE rolname = current_user AND datname = current_database()`,
		).Scan(&me.name, &me.super, &me.owner, &me.createsRole, &me.grantors)
	}
	if err != nil {
		return me, fmt.Errorf("read the rights of this account: %w", err)
	}
	return me, nil
}

func (me account) admin() bool { return me.super || (me.owner && me.createsRole) }

// lacks returns the end of an error message, which says what the account lacks to be an administrator.
func (me account) lacks() string {
	if me.engine == CockroachDB {
		return ""
	}
	var missing []string
	if !me.owner {
		missing = append(missing, "ownership of the database")
	}
	if !me.createsRole {
		missing = append(missing, "CREATEROLE")
	}
	return ", which is a superuser or its owner with CREATEROLE; " + me.name + " lacks " + strings.Join(missing, " and ")
}

// actAsMigrator continues as the migrator for an account that is no administrator. On PostgreSQL a member of the migrator
// would otherwise own the partitions of new regions.
func (me account) actAsMigrator(ctx context.Context, conn *pgx.Conn) error {
	if me.engine == CockroachDB {
		return nil
	}
	err := setRole(ctx, conn)
	if denied(err) {
		return fmt.Errorf("%w: connect as that role, as a member of it (GRANT %s TO %s), or as an administrator of the database%s",
			err, MigratorRole, me.name, me.lacks())
	}
	return err
}

// preparePostgres makes sure that an administrator can act as the migrator, and revokes from the node's and the
// operator's roles everything except their privileges on tables.
func (me account) preparePostgres(ctx context.Context, conn *pgx.Conn) error {
	if !me.super {
		if err := me.joinMigrator(ctx, conn); err != nil {
			return err
		}
		if err := me.checkSchema(ctx, conn); err != nil {
			return err
		}
	}
	statements, err := me.postgresExtras(ctx, conn)
	if err == nil {
		err = runAll(ctx, conn, PostgreSQL, statements)
	}
	if denied(err) {
		return fmt.Errorf("a role has more rights than it should, and %s may not revoke them; have a superuser run %w", me.name, err)
	}
	return err
}

// joinMigrator makes the owner a member of the migrator. It must be able to SET ROLE to it, and inherit its rights to read
// the schema's version and to note a restore.
func (me account) joinMigrator(ctx context.Context, conn *pgx.Conn) error {
	member := `SELECT pg_has_role($1, 'USAGE')`
	grant := `GRANT ` + MigratorRole + ` TO ` + me.name
	if me.grantors {
		member += ` AND pg_has_role($1, 'SET')`
		grant += ` WITH INHERIT TRUE, SET TRUE`
	}
	var joined bool
	if err := conn.QueryRow(ctx, member, MigratorRole).Scan(&joined); err != nil || joined {
		return err
	}
	_, err := conn.Exec(ctx, grant)
	if denied(err) {
		return fmt.Errorf("%s lacks ADMIN OPTION on %s, which another account created; have that account run %s: %w", me.name, MigratorRole, grant, err)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", grant, err)
	}
	if err := conn.QueryRow(ctx, member, MigratorRole).Scan(&joined); err != nil || joined {
		return err
	}
	return fmt.Errorf("%[1]s does not inherit the rights of %[2]s: run ALTER ROLE %[1]s INHERIT", me.name, MigratorRole)
}

// checkSchema fails if the rights on the schema must change and the owner cannot change them. PostgreSQL would answer its
// GRANT or REVOKE with a warning only.
func (me account) checkSchema(ctx context.Context, conn *pgx.Conn) error {
	var fine bool
	err := conn.QueryRow(ctx, `
		SELECT pg_has_role(nspowner, 'USAGE') OR has_schema_privilege($1, oid, 'CREATE') AND ($3 OR NOT has_schema_privilege($2, oid, 'CREATE'))
		FROM pg_namespace WHERE nspname = 'public'`, MigratorRole, NodeRole, me.guest).Scan(&fine)
	if err != nil {
		return fmt.Errorf("read the owner of the schema public: %w", err)
	}
	if !fine {
		return fmt.Errorf("%[1]s lacks ownership of the schema public: have its owner run ALTER SCHEMA public OWNER TO %[1]s", me.name)
	}
	return nil
}

// postgresExtras returns the PostgreSQL statements that revoke what revokeExtras revokes on CockroachDB. They name only
// attributes that are set, because even writing NOSUPERUSER takes a superuser. From PostgreSQL 16 on they need GRANTED
// BY, because without it a REVOKE leaves the memberships that others granted, even when a superuser runs it.
func (me account) postgresExtras(ctx context.Context, conn *pgx.Conn) ([]string, error) {
	statements, err := queryStrings(ctx, conn, `
		SELECT format('REVOKE %s FROM %s', roleid::regrole, member::regrole) || CASE WHEN $2 THEN ' GRANTED BY ' || grantor::regrole ELSE '' END
		FROM pg_auth_members WHERE pg_get_userbyid(member) = ANY ($1::text[])
		UNION ALL
		SELECT format('ALTER ROLE %I WITH NO%s', rolname, attribute) FROM pg_roles, LATERAL (VALUES
			('SUPERUSER', rolsuper), ('CREATEDB', rolcreatedb), ('CREATEROLE', rolcreaterole), ('REPLICATION', rolreplication), ('BYPASSRLS', rolbypassrls)
		) AS a (attribute, has) WHERE rolname = ANY ($1::text[]) AND has
		UNION ALL
		SELECT format('REVOKE CREATE ON DATABASE %I FROM %s%I', current_database(), CASE WHEN $3 THEN '' ELSE 'PUBLIC, ' END, r)
		FROM unnest($1::text[]) AS r WHERE has_database_privilege(r, current_database(), 'CREATE')`, limited, me.grantors, me.guest)
	if err != nil {
		return nil, fmt.Errorf("read the attributes of the roles: %w", err)
	}
	return statements, nil
}

// denied reports whether the account lacks a right.
func denied(err error) bool {
	pg, ok := errors.AsType[*pgconn.PgError](err)
	return ok && pg.Code == "42501"
}
