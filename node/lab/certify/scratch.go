package certify

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
)

// These are Punchclock's roles. They belong to the whole cluster, so another database may already depend on them.
const (
	nodeRole     = "punchclock_node"
	operatorRole = "punchclock_operator"
	migratorRole = "punchclock_migrator"
	// ownAccount stands for the account of the URL.
	ownAccount = "certify"
)

var allRoles = []string{migratorRole, nodeRole, operatorRole}

// connectTimeout applies unless the URL has connect_timeout.
const connectTimeout = 15 * time.Second

// scratch is the database that a certification creates, together with the roles that it lacks.
type scratch struct {
	admin     *pgx.ConnConfig            // leads to the database of the first URL
	gateways  map[string]*pgx.ConnConfig // the URLs, by the regions of their servers
	version   string
	cockroach bool
	regions   []string

	name     string
	newRoles []string // those that did not exist before
	// migrator is the account that migrates: ownAccount or migratorRole.
	migrator string
	notes    []string
	begun    bool // create has sent a statement, so there may be something to drop
}

func parseURL(url string) (*pgx.ConnConfig, error) {
	admin, err := pgx.ParseConfig(url)
	if err != nil {
		// The error would quote the URL, in which the parser may not have recognised the password.
		return nil, errors.New("--database-url is not a valid connection URL, or names a certificate file that cannot be read")
	}
	if admin.ConnectTimeout == 0 {
		admin.ConnectTimeout = connectTimeout
	}
	return admin, nil
}

// inspect learns what the cluster is and has. It changes nothing.
func inspect(ctx context.Context, urls, regions []string) (*scratch, error) {
	if len(urls) == 0 {
		return nil, errors.New("--database-url is empty")
	}
	admin, err := parseURL(urls[0])
	if err != nil {
		return nil, err
	}
	s := &scratch{admin: admin, regions: regions, name: "punchclock_certify_" + strings.ToLower(rand.Text()[:10])}
	err = s.withAdmin(ctx, func(conn *pgx.Conn) error {
		if err := conn.QueryRow(ctx, `SELECT version()`).Scan(&s.version); err != nil {
			return err
		}
		s.cockroach = strings.HasPrefix(s.version, "CockroachDB")
		existing, err := column(ctx, conn, `SELECT rolname::text FROM pg_roles WHERE rolname = ANY ($1::text[])`, allRoles)
		if err != nil {
			return err
		}
		s.newRoles = slices.DeleteFunc(slices.Clone(allRoles), func(role string) bool { return slices.Contains(existing, role) })
		if err := checkMigrator(ctx, conn); err != nil {
			return err
		}
		return s.chooseRegions(ctx, conn)
	})
	if err != nil {
		return nil, err
	}
	if !s.cockroach && len(urls) > 1 {
		return nil, errors.New("PostgreSQL has one primary for all regions: give --database-url once")
	}
	if !s.cockroach {
		return s, nil
	}
	s.gateways = make(map[string]*pgx.ConnConfig)
	for i, url := range urls {
		if err := s.addGateway(ctx, url); err != nil {
			return nil, fmt.Errorf("URL number %d: %w", i+1, err)
		}
	}
	return s, nil
}

// addGateway asks the server of a URL for its region.
func (s *scratch) addGateway(ctx context.Context, url string) error {
	cfg, err := parseURL(url)
	if err != nil {
		return err
	}
	if cfg.User != s.admin.User {
		return fmt.Errorf("its account is %q: use %q in every URL", cfg.User, s.admin.User)
	}
	return withConnection(ctx, cfg, func(conn *pgx.Conn) error {
		regions, err := column(ctx, conn, `SELECT gateway_region()`)
		for _, region := range regions {
			if s.gateways[region] != nil {
				return fmt.Errorf("it leads to %s, as an earlier one does: give one for each region, and no global load balancer", region)
			}
			s.gateways[region] = cfg
		}
		return err
	})
}

// checkMigrator refuses a cluster whose migrator would act as an administrator; see create.
func checkMigrator(ctx context.Context, conn *pgx.Conn) error {
	powerful, err := column(ctx, conn, `SELECT rolname::text FROM pg_roles WHERE rolname = $1 AND (rolsuper OR rolcreaterole)`, migratorRole)
	if len(powerful) > 0 {
		return fmt.Errorf("%s may manage roles on this cluster, so its migration could change the existing roles: "+
			"take that privilege away, or certify another cluster", migratorRole)
	}
	return err
}

func (s *scratch) chooseRegions(ctx context.Context, conn *pgx.Conn) (err error) {
	switch {
	case len(s.regions) > 0:
	case !s.cockroach:
		s.regions = []string{"us-east", "eu-west", "ap-south"}
	default:
		s.regions, err = column(ctx, conn, `SELECT region FROM [SHOW REGIONS FROM CLUSTER] ORDER BY region`)
		if err == nil && len(s.regions) == 0 {
			err = errors.New("the cluster has no regions: start its servers with --locality=region=NAME")
		}
	}
	return err
}

// create creates the database, and decides who migrates it.
//
// On a cluster without any of the roles, the URL's own account migrates, as in a first installation, which creates the
// roles. But an administrator's migration also strips existing roles of the attributes and memberships that they should not
// have. So if any role exists, the migrator migrates, as in an upgrade, and that account cannot change roles.
func (s *scratch) create(ctx context.Context) error {
	statements := []string{`CREATE DATABASE ` + s.name}
	s.migrator = ownAccount
	if len(s.newRoles) < len(allRoles) {
		s.migrator = migratorRole
		s.notes = append(s.notes, "Punchclock's roles existed already, so the steps of a first migration that set them up did not run.")
		for _, role := range s.newRoles {
			statements = append(statements, `CREATE ROLE `+role+` LOGIN`, `GRANT `+role+` TO `+pgx.Identifier{s.admin.User}.Sanitize())
		}
		statements = append(statements, `ALTER DATABASE `+s.name+` OWNER TO `+migratorRole)
	}
	s.begun = true
	// An interrupted statement might still finish on the server after the clean-up has looked for its result.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanUpTimeout)
	defer cancel()
	return s.execute(ctx, statements)
}

// dropStatements remove the database and the roles that did not exist before. The server refuses to drop a role that
// another database has begun to use meanwhile.
func (s *scratch) dropStatements() []string {
	statements := []string{`DROP DATABASE IF EXISTS ` + s.name + ` WITH (FORCE)`}
	if s.cockroach {
		statements = []string{`DROP DATABASE IF EXISTS ` + s.name + ` CASCADE`}
	}
	for _, role := range s.newRoles {
		statements = append(statements, `DROP ROLE IF EXISTS `+role)
	}
	return statements
}

func (s *scratch) drop(ctx context.Context) error {
	if !s.begun {
		return nil
	}
	return s.execute(ctx, s.dropStatements())
}

func (s *scratch) execute(ctx context.Context, statements []string) error {
	return s.withAdmin(ctx, func(conn *pgx.Conn) error {
		for _, statement := range statements {
			if _, err := conn.Exec(ctx, statement); err != nil {
				return fmt.Errorf("%s: %w", statement, err)
			}
		}
		return nil
	})
}

// config returns the settings for a connection to the scratch database.
func (s *scratch) config() *pgx.ConnConfig { return s.configIn("") }

// configIn is config through a region's server. A region without a URL uses the first one.
func (s *scratch) configIn(region string) *pgx.ConnConfig {
	cfg := cmp.Or(s.gateways[region], s.admin).Copy()
	cfg.Database = s.name
	return cfg
}

func (s *scratch) withAdmin(ctx context.Context, do func(*pgx.Conn) error) error {
	return withConnection(ctx, s.admin, do)
}

func withConnection(ctx context.Context, cfg *pgx.ConnConfig, do func(*pgx.Conn) error) error {
	conn, err := pgx.ConnectConfig(ctx, cfg)
	if err != nil {
		return err
	}
	defer conn.Close(ctx) //nolint:errcheck // no statement is running
	return do(conn)
}

// column returns the first column of a statement's rows. Its error names the statement.
func column(ctx context.Context, conn *pgx.Conn, sql string, args ...any) ([]string, error) {
	rows, _ := conn.Query(ctx, sql, args...) // CollectRows returns the error
	list, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		return nil, fmt.Errorf("%s: %w", sql, err)
	}
	return list, nil
}
