package certify

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/store/statements"
	"github.com/punchclock/punchclock/node/lab/workload"
)

// planStatements does what `punchclock doctor --statements` does. It also covers the statements that no step executes.
func (r *run) planStatements(ctx context.Context) error {
	return withConnection(ctx, r.scratch.config(), func(conn *pgx.Conn) error {
		results, err := statements.Explain(ctx, conn, r.scratch.cockroach, r.scratch.regions)
		for _, result := range results {
			if result.Err != nil {
				r.tap.note(nodeRole, result.SQL, result.Err)
			}
		}
		return err
	})
}

const (
	// workFor lets each company's users begin about five journeys while the others punch.
	workFor = 15 * time.Second
	// settleWithin bounds the last journeys, and separately the wait for days, seals and deliveries.
	settleWithin = 90 * time.Second
)

// runWorkload runs the users of the random drill, without its faults.
func (r *run) runWorkload(ctx context.Context) error {
	cfg := workload.Config{
		Regions: r.regions, Operate: r.operateForWorkload, ReceiverHost: "127.0.0.1", SealKeyFile: r.env.SealKeyFile(), Dir: r.env.Path(""),
		Slowdown: r.slowdown,
	}
	for _, n := range r.env.Nodes() {
		cfg.Nodes = append(cfg.Nodes, n.PublicURL)
	}
	users, err := workload.Prepare(ctx, cfg)
	if err != nil {
		return err
	}
	defer users.Close()
	working, stop := context.WithTimeout(ctx, r.slowed(workFor))
	defer stop()
	users.Run(working)

	deadline := time.Now().Add(r.slowed(settleWithin))
	trying, stop := context.WithDeadline(ctx, deadline)
	defer stop()
	users.TryEverything(trying)
	var errs []error
	for _, v := range users.Audit(ctx, deadline.Add(r.slowed(settleWithin))) {
		errs = append(errs, fmt.Errorf("%s: %s: %s", v.Company, v.Rule, v.Detail))
	}
	return errors.Join(errs...)
}

// operateForWorkload runs a command in the home of the company that it names.
func (r *run) operateForWorkload(ctx context.Context, args ...string) ([]byte, error) {
	for _, region := range r.regions {
		for number := range workload.CompaniesPerRegion {
			if slices.Contains(args, workload.CompanyID(region, number)) {
				return r.operate(ctx, region, args...)
			}
		}
	}
	output, err := r.env.Run(ctx, args...) // a command about no company needs no database
	return []byte(output), err
}

// checkPlacement looks in every regional table for rows outside their company's home.
func (r *run) checkPlacement(ctx context.Context) error {
	for _, role := range r.tap.deniedRoles() {
		r.report.notes = append(r.report.notes, "The account of the URL may not act as "+role+", so that role's privileges were not checked.")
	}
	return withConnection(ctx, r.scratch.config(), func(conn *pgx.Conn) error {
		tables, err := column(ctx, conn, `SELECT table_name::text FROM information_schema.columns
			WHERE table_schema = 'public' AND column_name = 'crdb_region' ORDER BY 1`)
		if err != nil {
			return err
		}
		if len(tables) == 0 {
			return errors.New("no table has the column crdb_region")
		}
		var errs []error
		for _, table := range tables {
			strays, err := column(ctx, conn, `SELECT DISTINCT t.company_id FROM `+pgx.Identifier{table}.Sanitize()+` AS t
				JOIN companies AS c ON c.company_id = t.company_id WHERE t.crdb_region <> c.home_region ORDER BY 1`)
			if len(strays) > 0 {
				err = fmt.Errorf("the table %s has rows of %s outside their home", table, strings.Join(strays, ", "))
			}
			errs = append(errs, err)
		}
		return errors.Join(errs...)
	})
}

// leasesWithin is how long the leases of a new database may take to reach their regions. CockroachDB moves them in the
// background, which can take minutes.
const leasesWithin = 10 * time.Minute

// checkLeaseholders waits until the ranges with each company's fence and punches are served from the company's home.
func (r *run) checkLeaseholders(ctx context.Context) error {
	return withConnection(ctx, r.scratch.config(), func(conn *pgx.Conn) error {
		rows, _ := conn.Query(ctx, `SELECT company_id, home_region::text FROM companies ORDER BY 1`) // CollectRows returns the error
		companies, err := pgx.CollectRows(rows, pgx.RowToStructByPos[homeOf])
		if err != nil {
			return err
		}
		for deadline := time.Now().Add(leasesWithin); ; {
			misplaced, err := misplacedLeases(ctx, conn, companies)
			if err != nil || len(misplaced) == 0 {
				return err
			}
			if time.Now().After(deadline) || !routine.Sleep(ctx, 5*time.Second) {
				return errors.Join(misplaced...)
			}
		}
	})
}

// homeOf is a company with its home.
type homeOf struct{ ID, Home string }

func misplacedLeases(ctx context.Context, conn *pgx.Conn, companies []homeOf) (misplaced []error, _ error) {
	// The row need not exist, because the range of a key does.
	punchKey := fmt.Sprintf(`, '%s', 'a', '01900000-0000-7000-8000-000000000000'`, time.Now().UTC().Format(time.DateOnly))
	for _, c := range companies {
		for table, rest := range map[string]string{"homes": "", "punches": punchKey} {
			found, err := column(ctx, conn, fmt.Sprintf(
				`SELECT coalesce(lease_holder_locality, '') FROM [SHOW RANGE FROM TABLE %s FOR ROW ('%s', '%s'%s)]`, table, c.Home, c.ID, rest))
			if err != nil {
				return nil, err
			}
			if locality := strings.Join(found, ""); !strings.Contains(","+locality+",", ",region="+c.Home+",") {
				misplaced = append(misplaced, fmt.Errorf("%s has its home in %s, but its leaseholder for %s is in %q", c.ID, c.Home, table, locality))
			}
		}
	}
	return misplaced, nil
}
