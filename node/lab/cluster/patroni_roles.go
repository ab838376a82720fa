package cluster

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"syscall"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// Roles names the regions of the engine Patroni that have a role.
type Roles struct {
	Primary string
	Standby string // the synchronous one, which Patroni promotes when the primary is lost
}

// Roles waits until the database can lose any region: one member is the primary, all others stream from it, and Patroni
// has recorded a synchronous standby.
func (d *Database) Roles(ctx context.Context) (Roles, error) {
	if d.Engine != Patroni {
		return Roles{}, fmt.Errorf("%s has no standbys: %w", d.Engine, errors.ErrUnsupported)
	}
	var reason error
	for {
		roles, err := d.roles(ctx)
		if err == nil {
			return roles, nil
		}
		if reason == nil || ctx.Err() == nil { // otherwise it only says that its context has ended
			reason = err
		}
		if !routine.Sleep(ctx, 5*pollEvery) { // each try opens a connection to every member
			return Roles{}, fmt.Errorf("patroni: %w: %w; see %s", ctx.Err(), reason, d.ws.logFile("patroni-*"))
		}
	}
}

// roles asks every member, because an old primary that has just woken up still lists its standbys.
func (d *Database) roles(ctx context.Context) (roles Roles, err error) {
	ctx, cancel := context.WithTimeout(ctx, pingTimeout)
	defer cancel()
	const question = `SELECT CASE WHEN NOT pg_is_in_recovery() THEN (SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming') END`
	hosts := d.all()
	for _, h := range hosts {
		var standbys *int
		switch err := query(ctx, d.urlOfHost(h), question, &standbys); {
		case err != nil:
			return roles, fmt.Errorf("%s: %w", h.region, err)
		case standbys == nil:
			if d.askMember(ctx, h.member.api, "/synchronous") == nil {
				roles.Standby = h.region
			}
		case roles.Primary != "":
			return roles, fmt.Errorf("both %s and %s are primaries", roles.Primary, h.region)
		case *standbys != len(hosts)-1:
			return roles, fmt.Errorf("%d of %d standbys stream from %s", *standbys, len(hosts)-1, h.region)
		default:
			roles.Primary = h.region
		}
	}
	if roles.Primary == "" || roles.Standby == "" {
		return roles, fmt.Errorf("the primary is %q and the synchronous standby %q", roles.Primary, roles.Standby)
	}
	return roles, nil
}

// Switchover has Patroni make the synchronous standby the primary, by the command that an operator runs. It returns when
// the old primary is a standby.
func (d *Database) Switchover(ctx context.Context) error {
	before, err := d.Roles(ctx)
	if err != nil {
		return err
	}
	m := d.all()[0].member
	c := command{
		name: "patronictl", path: "patronictl", env: memberEnvironment(m), log: d.ws.logFile("patronictl"), lastSignal: syscall.SIGKILL,
		args: []string{"-c", m.configFile(), "switchover", "--candidate", before.Standby, "--force"},
	}
	if err := d.ws.spawner.run(ctx, c); err != nil {
		return err
	}
	after, err := d.Roles(ctx)
	if err == nil && after.Primary != before.Standby { // patronictl exits with status 0 after a refusal
		err = fmt.Errorf("the primary is %s after a switchover to %s; see %s", after.Primary, before.Standby, c.log)
	}
	return err
}

// Commit is a write that a synchronous standby has confirmed.
type Commit struct {
	Region string // of the primary
	At     time.Time
}

// AwaitCommit tries to write on every member outside a region, and returns the first commit. It uses no code of the
// product, so it tells when the database takes writes, whatever the nodes make of it.
func (d *Database) AwaitCommit(ctx context.Context, outside string) (Commit, error) {
	var probes sync.WaitGroup
	defer probes.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	hosts := d.all()
	commits := make(chan Commit, len(hosts))
	for _, h := range hosts {
		if h.region == outside {
			continue
		}
		probes.Go(func() {
			for d.commitOn(ctx, h) != nil {
				if !routine.Sleep(ctx, pollEvery) {
					return
				}
			}
			commits <- Commit{h.region, time.Now()}
		})
	}
	select {
	case first := <-commits:
		return first, nil
	case <-ctx.Done():
		return Commit{}, fmt.Errorf("no member outside %s has committed: %w; see %s", outside, context.Cause(ctx), d.ws.logFile("patroni-*"))
	}
}

// commitOn waits on one connection until the member is a primary and has committed.
func (d *Database) commitOn(ctx context.Context, h *host) error {
	conn, err := connect(ctx, d.urlOfHost(h))
	if err != nil {
		return err
	}
	defer func() { _ = conn.Close(ctx) }() // the results are read
	for {
		// A transactional message goes to the WAL, so its commit waits for the standby like any other, and needs no table.
		tag, err := conn.Exec(ctx, `SELECT pg_logical_emit_message(true, 'lab', '') WHERE NOT pg_is_in_recovery()`)
		if err != nil || tag.RowsAffected() == 1 {
			return err
		}
		if !routine.Sleep(ctx, pollEvery) {
			return ctx.Err()
		}
	}
}
