package certify

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// In production, a home's work is done by a node and a database server in that region. Here two distances can come on top:
//
//   - From the server to the home's rows, if no URL leads to a server in that region. Every statement pays it, so a change
//     would hold its company's lock for many seconds. Such a region is left out.
//   - From this machine, on which all nodes run, to the server. A batch of statements pays it only once, so it is enough to
//     slow the users down and to lengthen the time limits.
const (
	// nearby is the longest round trip that makes no difference.
	nearby = 30 * time.Millisecond
	// perSlowdown is the round trip to a server for which pauses and limits grow by their usual length.
	perSlowdown = 60 * time.Millisecond
)

// reach is how far a home is away.
type reach struct {
	region   string
	toServer time.Duration // from this machine to the server that the region's node uses
	toRows   time.Duration // from that server on
}

func (d reach) tooFar() bool { return d.toRows > nearby }

func (d reach) String() string {
	text := fmt.Sprintf("%s: %d ms to its server, and %d ms from there to its rows.", d.region, d.toServer.Milliseconds(), d.toRows.Milliseconds())
	if d.tooFar() {
		text += " That is too far, so it is NOT certified. Add a --database-url of a server in " + d.region + "."
	}
	return text
}

// measureHomes decides which regions are certified, and at which pace.
func (r *run) measureHomes(ctx context.Context) error {
	r.slowdown = 1
	deadline := time.Now().Add(leasesWithin)
	for _, region := range r.scratch.regions {
		d, err := r.measureHome(ctx, region, deadline)
		if err != nil {
			return fmt.Errorf("%s: %w", region, err)
		}
		r.report.say("%s", d)
		r.report.notes = append(r.report.notes, d.String())
		if d.tooFar() {
			r.report.leftOut = append(r.report.leftOut, region)
			continue
		}
		r.regions = append(r.regions, region)
		r.slowdown = max(r.slowdown, 1+int((d.toServer+nearby)/perSlowdown))
	}
	if len(r.regions) == 0 {
		return errors.New("no region is near a server of the URLs: give one in " + strings.Join(r.scratch.regions, " or "))
	}
	if len(r.regions) == 1 {
		r.report.notes = append(r.report.notes, "With one region, no request was forwarded and no company was moved.")
	}
	if r.slowdown > 1 {
		note := fmt.Sprintf("This machine is far from a server, so the users were %d times slower, and the nodes had longer time limits.", r.slowdown)
		r.report.notes = append(r.report.notes, note)
	}
	return nil
}

func (r *run) slowed(d time.Duration) time.Duration { return d * time.Duration(r.slowdown) }

// busyTables are the regional tables that nearly every change uses. Each has ranges of its own, whose leases move separately.
var busyTables = []string{"homes", "timesheets", "employees", "punches", "days", "changes", "pending", "audit"}

// measureHome measures a home once its leases have arrived, or at the deadline, because the rows of a new database may be served
// from anywhere.
func (r *run) measureHome(ctx context.Context, region string, deadline time.Time) (d reach, err error) {
	var reads []string
	for _, table := range busyTables {
		reads = append(reads, `SELECT company_id FROM `+table+` WHERE crdb_region = $1::text::crdb_internal_region AND company_id = ''`)
	}
	d.region = region
	err = withConnection(ctx, r.scratch.configIn(region), func(conn *pgx.Conn) error {
		if d.toServer, err = fastest(ctx, conn, `SELECT $1::text`, ""); err != nil || !r.scratch.cockroach {
			return err
		}
		for {
			// An error must not keep the other checks from running, and the last step reports it.
			misplaced, _ := misplacedLeases(ctx, conn, []homeOf{{"any", region}})
			whole, err := fastest(ctx, conn, strings.Join(reads, ` UNION ALL `), region)
			d.toRows = max(0, whole-d.toServer)
			arriving := len(misplaced) > 0 || (d.tooFar() && r.scratch.gateways[region] != nil)
			if err != nil || !arriving || time.Now().After(deadline) {
				return err
			}
			r.report.say("waiting until the rows of %s are served from there", region)
			routine.Sleep(ctx, 15*time.Second)
		}
	})
	return d, err
}

// fastest returns the shortest of several times of a statement, which leaves out its preparation and a busy machine's pauses.
func fastest(ctx context.Context, conn *pgx.Conn, sql, argument string) (time.Duration, error) {
	const tries = 8
	least := time.Duration(math.MaxInt64)
	for range tries {
		began := time.Now()
		if _, err := column(ctx, conn, sql, argument); err != nil {
			return 0, err
		}
		least = min(least, time.Since(began))
		routine.Sleep(ctx, nearby)
	}
	return least, nil
}
