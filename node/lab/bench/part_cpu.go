package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/load"
)

// measureCPU compares the CPU of nodes per punch with a handler that decodes the same JSON and answers the same bytes.
func measureCPU(ctx context.Context, s *session, run *partRun) (err error) {
	bare, err := s.startServer(ctx, &peerConfig{Design: "bare"})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, bare.stop()) }()
	if err := s.pair(ctx); err != nil {
		return err
	}
	east, eastPID := s.running("us-east")
	_, both := s.running()
	floor := &subject{name: "bare handler", job: s.closed([]string{bare.url}, s.companies("us-east")), pids: []int{bare.pid()}}
	full := &subject{name: "node, full load", job: s.closed(east, s.companies("us-east")), pids: eastPID}
	forwarded := &subject{name: "forwarded, both nodes", job: s.closed(east, s.companies("eu-west")), pids: both}
	if err := s.compare(ctx, s.cmd.Rounds, floor, full, forwarded); err != nil {
		return err
	}
	run.Ran = fmt.Sprintf("%d rounds of %s with %d connections", s.cmd.Rounds, s.cmd.Round, patient)
	µs := func(one *subject) float64 { return 1e6 * median(one.cpu) }
	run.add("cpu.full", ratio(full.cpu, floor.cpu), "%.0f µs against %.0f µs of the bare handler, at %.0f punches/s", µs(full), µs(floor), median(full.rates))
	run.addProfile(s.profileWhile(ctx, full.name, s.profileRound(full)))
	run.add("cpu.forwarded", ratio(forwarded.cpu, floor.cpu), "%.0f µs of both nodes against %.0f µs, at %.0f punches/s",
		µs(forwarded), µs(floor), median(forwarded.rates))
	run.addProfile(s.profileWhile(ctx, forwarded.name, s.profileRound(forwarded)))
	return s.measureTenth(ctx, run, µs(floor))
}

// measureTenth gives six nodes a tenth of their capacity. Batches are small then, and every timer counts.
func (s *session) measureTenth(ctx context.Context, run *partRun, floor float64) error {
	if err := s.six(ctx); err != nil {
		return err
	}
	capacity, err := s.capacity(ctx)
	if err != nil {
		return err
	}
	j := s.open(capacity/10, s.cmd.Overload, load.Stress{})
	nodes, database, err := s.costOf(ctx, j)
	if err != nil {
		return err
	}
	run.add("cpu.tenth", nodes/floor, "%.0f µs of all six nodes at %.0f punches/s, against %.0f µs of the bare handler at full load", nodes, capacity/10, floor)
	run.addProfile(s.profileWhile(ctx, "six nodes, a tenth", s.profileOverload(capacity/10, load.Stress{})))
	// If one node wrote for its home, the other one would forward its half. Three nodes with as many forwards show the most
	// that this could gain: they also save the timers and polls of three nodes.
	if err := s.nodes(ctx, map[string]int{"us-east": 1, "eu-west": 1, "ap-south": 1}); err != nil {
		return err
	}
	j.Entries, j.Load.CrossRegion = s.entries(), (1+j.Load.CrossRegion)/2
	fewerNodes, fewerDatabase, err := s.costOf(ctx, j)
	if err == nil {
		run.add("cpu.fewer", (fewerNodes+fewerDatabase)/(nodes+database), "%.0f µs of three nodes and %.0f of the database, against %.0f and %.0f",
			fewerNodes, fewerDatabase, nodes, database)
	}
	return err
}

// costOf sends a load, and returns the CPU time of nodes and database in µs for each acknowledged punch.
func (s *session) costOf(ctx context.Context, j *openJob) (nodes, database float64, err error) {
	_, pids := s.running()
	used := func() (nodes, database float64) {
		nodes, nodesErr := cpuOf(pids...)
		database, databaseErr := cpuOf(s.databasePIDs()...)
		err = errors.Join(err, nodesErr, databaseErr)
		return nodes, database
	}
	nodesBefore, databaseBefore := used()
	r, sendErr := s.send(ctx, j)
	nodes, database = used()
	each := 1e6 / float64(max(1, r.Acknowledged))
	return (nodes - nodesBefore) * each, (database - databaseBefore) * each, errors.Join(err, sendErr)
}

// profileTime is enough for a thousand samples of a busy node.
const profileTime = 5 * time.Second

// addProfile names the profile of the latest figure.
func (r *partRun) addProfile(file string, err error) {
	last := &r.Figures[len(r.Figures)-1]
	if err != nil {
		last.Text += fmt.Sprintf(" (no profile: %v)", err)
		return
	}
	last.Profile = file
}

// explain takes a profile for the missed targets of a part. One profile explains all of them, because they come from one
// kind of load.
func (s *session) explain(ctx context.Context, name string, run *partRun) {
	var missed []*figure
	for i := range targets {
		if t := &targets[i]; t.part == name {
			for j := range run.Figures {
				if f := &run.Figures[j]; f.Key == t.key && f.Profile == "" && !t.met(s.engine, f.Value) {
					missed = append(missed, f)
				}
			}
		}
	}
	if len(missed) == 0 || run.again == nil {
		return
	}
	file, err := s.profileWhile(ctx, name, run.again)
	if err != nil {
		s.say("no profile of %s: %v", name, err)
	}
	for _, f := range missed {
		f.Profile = file
	}
}

// profileRound is long enough for a profile during a round of a subject.
func (s *session) profileRound(one *subject) func(context.Context) error {
	j := one.job
	j.Duration = profileTime + 2*time.Second
	return func(ctx context.Context) error {
		_, err := s.generate(ctx, &job{Closed: &j})
		return err
	}
}

// profileOverload is the same with a load that comes whether or not earlier punches are answered.
func (s *session) profileOverload(rate float64, stress load.Stress) func(context.Context) error {
	return func(ctx context.Context) error {
		_, err := s.send(ctx, s.open(rate, profileTime+2*time.Second, stress))
		return err
	}
}

// profileWhile takes a profile of all running nodes while a load runs, and keeps its top functions as text beside the
// results. One node of six would give too few samples.
func (s *session) profileWhile(ctx context.Context, name string, sending func(context.Context) error) (string, error) {
	var work errgroup.Group
	work.Go(func() error { return sending(ctx) })
	cluster.Pause(ctx, time.Second) // the load has begun
	args := []string{"tool", "pprof", "-top", "-nodecount=25"}
	for i, node := range s.env.Nodes() {
		if node.Running() {
			raw := s.env.Path(fmt.Sprintf("cpu-%d.pprof", i))
			args = append(args, raw)
			work.Go(func() error {
				return s.fetch(ctx, fmt.Sprintf("%s/debug/pprof/profile?seconds=%.0f", node.OpsURL, profileTime.Seconds()), raw)
			})
		}
	}
	if err := work.Wait(); err != nil {
		return "", err
	}
	top, err := exec.CommandContext(ctx, "go", args...).Output()
	if err != nil {
		return "", fmt.Errorf("go tool pprof: %w", err)
	}
	file := filepath.Join(s.cmd.Out, "profiles", s.engine+"-"+slug(name)+".txt")
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return "", err
	}
	if err := os.WriteFile(file, top, 0o644); err != nil {
		return "", err
	}
	return filepath.Rel(filepath.Dir(s.cmd.Report), file)
}

// slug makes the name of a file.
func slug(name string) string {
	out := []byte(name)
	for i, c := range out {
		if !('a' <= c && c <= 'z' || '0' <= c && c <= '9') {
			out[i] = '-'
		}
	}
	return string(out)
}

// fetch stores the answer of a node's operations listener. Profiles are for operators.
func (s *session) fetch(ctx context.Context, url, file string) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	req.Header.Set("Authorization", "Bearer "+s.env.OperatorToken)
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer func() { _ = res.Body.Close() }() // only read
	body, err := io.ReadAll(res.Body)
	if err != nil {
		return err
	}
	if res.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s: %s", url, res.Status, body[:min(len(body), 200)])
	}
	return os.WriteFile(file, body, 0o600)
}

// measureNodes compares six nodes with one node on the same core, with punches of all homes. The callers of six nodes
// use any node, so two thirds of the punches are forwarded. One node writes all of them itself.
func measureNodes(ctx context.Context, s *session, run *partRun) error {
	run.Ran = fmt.Sprintf("%d rounds of %s with %d connections to six nodes and %d to one; the nodes are exchanged between the rounds",
		s.cmd.Rounds, s.cmd.Round, crowd, patient)
	six, one := &subject{name: "six nodes"}, &subject{name: "one node"}
	run.again = func(ctx context.Context) error {
		targets, _ := s.running()
		again := &subject{job: s.closed(targets, s.env.Companies)}
		again.job.Connections = crowd
		return s.profileRound(again)(ctx)
	}
	for range s.cmd.Rounds {
		for _, side := range []struct {
			start   func(context.Context) error
			callers int // one node would refuse most of a crowd, and lose its processor to callers that come again at once
			*subject
		}{{s.six, crowd, six}, {s.one, patient, one}} {
			if err := side.start(ctx); err != nil {
				return err
			}
			targets, pids := s.running()
			side.job, side.pids = s.closed(targets, s.env.Companies), pids
			side.job.Connections = side.callers
			if err := s.round(ctx, side.subject); err != nil {
				return err
			}
		}
	}
	if ratio(six.rates, one.rates) < 1 { // the profile must be of a node among six
		if err := s.six(ctx); err != nil {
			return err
		}
	}
	run.add("nodes.six", ratio(six.rates, one.rates), "%.0f punches/s against %.0f; %.0f µs of CPU of the nodes per punch against %.0f",
		median(six.rates), median(one.rates), 1e6*median(six.cpu), 1e6*median(one.cpu))
	return nil
}
