package bench

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/load"
)

// design is a queue that people would build instead.
type design struct {
	key, name string
	config    peerConfig
	fsync     string // of Redis
}

var designs = []design{
	{key: "redis", name: "Redis list, fsync each second", config: peerConfig{Design: "redis"}, fsync: "everysec"},
	{key: "redis-always", name: "Redis list, fsync always", config: peerConfig{Design: "redis"}, fsync: "always"},
	{key: "nats", name: "JetStream, default sync", config: peerConfig{Design: "nats"}},
	{key: "nats-always", name: "JetStream, sync always", config: peerConfig{Design: "nats", SyncAlways: true}},
}

// queueRun is what a server did with a number of punches.
type queueRun struct {
	rate float64       // acknowledged per second
	rows time.Duration // until all of them were rows
}

// measureQueues sends the same number of punches to a node and to each queue, and waits until all are rows.
func measureQueues(ctx context.Context, s *session, run *partRun) error {
	if err := s.nodes(ctx, map[string]int{"us-east": 1}); err != nil {
		return err
	}
	punches := s.punches()
	run.Ran = fmt.Sprintf("%d rounds of %d punches on %d connections to each server", s.cmd.Rounds, punches, patient)
	east, _ := s.running("us-east")
	for i := range designs {
		d := &designs[i]
		err := s.measureDesign(ctx, run, d, east[0])
		if errors.Is(err, errNoRedis) {
			s.say("skipped: %s: %v", d.name, err)
			run.Figures = append(run.Figures, figure{Key: "skipped." + d.key, Text: fmt.Sprintf("Skipped: %s, because %v", d.name, err)})
			continue
		}
		if err != nil {
			return fmt.Errorf("%s: %w", d.name, err)
		}
	}
	return nil
}

// leastPunches leaves enough for CockroachDB, which gets a quarter.
const leastPunches = 400

// punches returns how many punches each queue gets. CockroachDB on one core writes about a quarter of PostgreSQL's rows.
func (s *session) punches() int {
	if s.engine == cluster.Cockroach {
		return s.cmd.Punches / 4
	}
	return s.cmd.Punches
}

// throughQueue sends the punches and waits for their rows.
func (s *session) throughQueue(ctx context.Context, url, name string) (queueRun, error) {
	companies := s.nextCompany()
	conn, err := pgx.Connect(ctx, s.env.DatabaseURL("us-east"))
	if err != nil {
		return queueRun{}, err
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // all answers are read
	before, err := countRows(ctx, conn, companies)
	if err != nil {
		return queueRun{}, err
	}
	j := s.closed([]string{url}, companies)
	j.Count = s.punches()
	j.Duration = queueLimit
	began := time.Now()
	r, err := s.generate(ctx, &job{Closed: &j})
	if err != nil {
		return queueRun{}, err
	}
	limit, cancel := context.WithTimeout(ctx, queueLimit)
	defer cancel()
	for {
		after, err := countRows(limit, conn, companies)
		if err != nil {
			return queueRun{}, fmt.Errorf("waiting for the rows: %w", err)
		}
		if missing := r.Closed.Acknowledged - (after - before); missing <= 0 {
			break
		}
		routine.Sleep(limit, 50*time.Millisecond)
	}
	result := queueRun{rate: r.Closed.Rate(), rows: time.Since(began)}
	s.say("%-30s %8.0f punches/s acknowledged, all rows after %s, p99 %s", name, result.rate, load.Brief(result.rows), load.Brief(r.Closed.P99))
	return result, nil
}

// nextCompany returns another company for each run, because counting the rows of all companies would take the core.
func (s *session) nextCompany() []cluster.Company {
	list := s.companies("us-east")
	i := s.turn % len(list)
	s.turn++
	return list[i : i+1]
}

// queueLimit bounds a server that is far slower than a node.
const queueLimit = time.Minute

func countRows(ctx context.Context, conn *pgx.Conn, companies []cluster.Company) (n int64, err error) {
	ids := make([]string, len(companies))
	for i := range companies {
		ids[i] = companies[i].ID
	}
	err = conn.QueryRow(ctx, `SELECT count(*) FROM punches WHERE crdb_region = 'us-east' AND company_id = ANY ($1)`, ids).Scan(&n)
	return n, err
}

// measureDesign lets the node and a queue take turns.
func (s *session) measureDesign(ctx context.Context, run *partRun, d *design, node string) (err error) {
	cfg := d.config
	if cfg.Dir, err = os.MkdirTemp(s.env.Dir(), d.key+"-"); err != nil {
		return err
	}
	if d.fsync != "" {
		redis, err := s.startRedis(ctx, cfg.Dir, d.fsync)
		if err != nil {
			return err
		}
		cfg.Redis = redis.addr
		defer func() { err = errors.Join(err, redis.stop()) }()
	}
	p, err := s.startServer(ctx, &cfg)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, p.stop()) }()
	if err := errors.Join(s.warmUp(ctx, node), s.warmUp(ctx, p.url)); err != nil {
		return err
	}
	for range s.cmd.Rounds {
		ours, err := s.throughQueue(ctx, node, "node")
		if err != nil {
			return err
		}
		theirs, err := s.throughQueue(ctx, p.url, d.name)
		if err != nil {
			return err
		}
		run.sample("queue.node", ours.rate)
		run.sample("queue.rate."+d.key, ours.rate/theirs.rate)
		run.sample("queue.committed."+d.key, theirs.rows.Seconds()/ours.rows.Seconds())
	}
	return nil
}

// warmUp sends punches for a second, to a node and to a queue alike, and waits until no more rows come. They must not
// count.
func (s *session) warmUp(ctx context.Context, url string) error {
	warm := s.closed([]string{url}, s.companies("us-east"))
	warm.Duration = time.Second
	if _, err := s.generate(ctx, &job{Closed: &warm}); err != nil {
		return err
	}
	return s.quiet(ctx)
}

// quiet waits until no more rows come.
func (s *session) quiet(ctx context.Context) error {
	conn, err := pgx.Connect(ctx, s.env.DatabaseURL("us-east"))
	if err != nil {
		return err
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // all answers are read
	last := int64(-1)
	for {
		n, err := countRows(ctx, conn, s.companies("us-east"))
		if err != nil || n == last {
			return err
		}
		last = n
		if !routine.Sleep(ctx, time.Second) {
			return ctx.Err()
		}
	}
}

var errNoRedis = errors.New("redis-server is not installed; scripts/setup redis installs it")

// redisServer is a process of Debian's redis-server with a folder of its own.
type redisServer struct {
	*child
	addr string
}

func (s *session) startRedis(ctx context.Context, dir, fsync string) (*redisServer, error) {
	binary, err := exec.LookPath("redis-server")
	if err != nil {
		return nil, errNoRedis
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	addr := listener.Addr().String()
	if err := listener.Close(); err != nil { // another process could take the port now; the start then fails
		return nil, err
	}
	_, port, err := net.SplitHostPort(addr)
	if err != nil {
		return nil, err
	}
	c, err := startChild(ctx, serverCore, nil, binary, "--bind", "127.0.0.1", "--port", port, "--dir", dir, "--save", "",
		"--appendonly", "yes", "--appendfsync", fsync, "--logfile", filepath.Join(dir, "redis.log"), "--daemonize", "no")
	if err != nil {
		return nil, err
	}
	r := &redisServer{child: c, addr: addr}
	deadline := time.Now().Add(childGrace)
	for {
		conn, err := (&net.Dialer{Timeout: time.Second}).DialContext(ctx, "tcp", addr)
		if err == nil {
			return r, conn.Close()
		}
		if time.Now().After(deadline) || !routine.Sleep(ctx, 50*time.Millisecond) {
			return nil, errors.Join(fmt.Errorf("redis-server does not answer: %w", err), r.stop())
		}
	}
}

// stop ends the server, which does not read its standard input.
func (r *redisServer) stop() error {
	_ = r.cmd.Process.Signal(os.Interrupt) // fails when it is gone, and then Wait tells
	return r.child.stop()
}
