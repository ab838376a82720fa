package bench

import (
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/load"
)

const (
	boardPeople = 100_000
	// Ten managers look at the board each second, while their whole company clocks in within half an hour.
	boardReaders, boardEvery = 10, time.Second
	boardFor                 = time.Minute // the counts are read again several times
	boardRate                = 56.0
	boardSchedule            = `{"schedule": "early", "effective_from": %q, "cycle_start": %q, "cycle": [{"start": "08:30", "end": "17:00"}]}`
)

// measureBoard measures what people read of a company with 100,000 employees. Servers have both cores.
func measureBoard(ctx context.Context, s *session, run *partRun) (err error) {
	defer func() { err = errors.Join(err, s.pinServers(serverCore)) }()
	today := time.Now().UTC().Format(time.DateOnly)
	company, err := s.largeCompany(ctx, run, today)
	if err != nil {
		return err
	}
	if err := s.measurePages(ctx, run, company); err != nil {
		return err
	}
	run.Ran = fmt.Sprintf("a company with %d employees; %d punches/s of it while %d managers read its board every %s", boardPeople, int(boardRate), boardReaders, boardEvery)
	return s.measureExport(ctx, run, company, today)
}

// largeCompany fills a company with employees and their days, and leaves six nodes running on both cores.
func (s *session) largeCompany(ctx context.Context, run *partRun, today string) (cluster.Company, error) {
	home := s.companies("us-east")
	company := home[len(home)-1]
	company.Employees = boardPeople
	if err := errors.Join(s.clear(ctx), s.pinServers(serverCore, generatorCore)); err != nil {
		return company, err
	}
	if err := s.groups(ctx, map[string]cluster.NodeGroup{"us-east": {Count: 1, Settings: map[string]string{"fold": "false"}}}); err != nil {
		return company, err
	}
	imported, err := s.hire(ctx, company, boardSchedule, today)
	if err != nil {
		return company, err
	}
	run.add("board.import", imported.Seconds(), "`employee import` of a CSV file with ids, names and addresses, including their history")
	targets, _ := s.running()
	punches := &closedJob{Targets: targets, Companies: []cluster.Company{company}, Connections: patient, Batch: 100, Count: boardPeople, Duration: 2 * time.Minute}
	if _, err := s.generate(ctx, &job{Closed: punches}); err != nil {
		return company, err
	}
	if err := s.env.RemoveNodes(ctx, "us-east", quietly); err != nil {
		return company, err
	}
	if err := s.measureRebuild(ctx, run, company.ID); err != nil {
		return company, err
	}
	if err := errors.Join(s.six(ctx), s.pinServers(serverCore, generatorCore)); err != nil {
		return company, err
	}
	return company, s.folded(ctx)
}

// hire imports the employees of the load generator, and gives each a schedule. It returns the time of the first import.
func (s *session) hire(ctx context.Context, company cluster.Company, schedule, from string) (took time.Duration, _ error) {
	employees := [][]string{{"employee", "name", "email"}}
	assignments := [][]string{{"employee", "schedule", "from"}}
	for i := range company.Employees {
		id := fmt.Sprintf("e%06d", i)
		employees = append(employees, []string{id, "Employee " + id, id + "@example.com"})
		assignments = append(assignments, []string{id, "early", from})
	}
	for name, rows := range map[string][][]string{"employees.csv": employees, "assignments.csv": assignments} {
		file, err := os.Create(s.env.Path(name))
		if err != nil {
			return 0, err
		}
		if err := csv.NewWriter(file).WriteAll(rows); err != nil {
			return 0, err
		}
		if err := file.Close(); err != nil {
			return 0, err
		}
	}
	if err := os.WriteFile(s.env.Path("early.json"), fmt.Appendf(nil, schedule, from, from), 0o600); err != nil {
		return 0, err
	}
	for _, command := range [][]string{
		{"employee", "import", s.env.Path("employees.csv")}, {"schedule", "import", s.env.Path("early.json"), "--rebuild"},
		{"schedule", "assign", s.env.Path("assignments.csv"), "--rebuild"},
	} {
		began := time.Now()
		if _, err := s.env.Run(ctx, append(command, "--company="+company.ID, "--database-url="+s.env.OperatorURL("us-east"))...); err != nil {
			return 0, err
		}
		if took == 0 {
			took = time.Since(began)
		}
		s.say("%s %s took %s", command[0], command[1], brief(time.Since(began)))
	}
	return took, nil
}

var rebuilt = regexp.MustCompile(`(\d+) days changed`)

// measureRebuild folds all days of a date. It counts the CPU of the command and of the database, because the command
// pauses for half of its time.
func (s *session) measureRebuild(ctx context.Context, run *partRun, company string) error {
	before, err := cpuOf(s.databasePIDs()...)
	if err != nil {
		return err
	}
	from := time.Now().UTC().Add(-5 * time.Hour).Format(time.DateOnly) // the company's date in New York, or the one before
	cmd := exec.CommandContext(ctx, s.env.Binary, "attendance", "rebuild", company, "--from="+from, "--database-url="+s.env.OperatorURL("us-east"))
	cmd.Stderr = os.Stderr
	text, err := cmd.Output()
	if err != nil {
		return fmt.Errorf("attendance rebuild: %w", err)
	}
	after, err := cpuOf(s.databasePIDs()...)
	if err != nil {
		return err
	}
	match := rebuilt.FindSubmatch(text)
	if match == nil {
		return fmt.Errorf("attendance rebuild says %q", text)
	}
	days, err := strconv.ParseFloat(string(match[1]), 64)
	if err != nil {
		return err
	}
	own := (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
	run.add("board.rebuild", days/(own+after-before), "days in a second of CPU: %.0f days took %.1f s of the command and %.1f s of the database",
		days, own, after-before)
	return nil
}

// measurePages reads the first page of the board through one node while employees clock in.
func (s *session) measurePages(ctx context.Context, run *partRun, company cluster.Company) error {
	east, _ := s.running("us-east")
	read := readJob{URLs: []string{east[0] + "/v1/days"}, Token: company.Token, Readers: 1}
	first, err := s.generate(ctx, &job{Read: &read})
	if err != nil {
		return err
	}
	run.add("board.first", first.Read.Took.Seconds(), "on a node that has just started; it counts all employees, and later pages share counts")
	read.Readers = boardReaders
	read.Every = boardEvery
	read.Duration = boardFor
	r, err := s.readDuring(ctx, &read, company)
	if err != nil {
		return err
	}
	run.add("board.p99", r.Read.P99.Seconds(), "from the request until the whole page of 100 employees with the counts; median %s of %d pages",
		brief(r.Read.P50), r.Read.Answers)
	return nil
}

// readDuring runs the reads while the company's employees clock in.
func (s *session) readDuring(ctx context.Context, read *readJob, company cluster.Company) (outcome, error) {
	arrivals := s.open(boardRate, read.Duration, load.Stress{})
	arrivals.Companies = []cluster.Company{company}
	arrived := make(chan error, 1)
	go func() {
		_, err := s.send(ctx, arrivals)
		arrived <- err
	}()
	r, err := s.generate(ctx, &job{Read: read})
	return r, errors.Join(err, <-arrived)
}

// measureExport exports the punches of the company, and watches the memory of the node that does it.
func (s *session) measureExport(ctx context.Context, run *partRun, company cluster.Company, today string) error {
	east, pids := s.running("us-east")
	before, err := residentOf(pids[0])
	if err != nil {
		return err
	}
	var r outcome
	done := make(chan error, 1)
	go func() {
		var err error
		r, err = s.generate(ctx, &job{Read: &readJob{URLs: []string{east[0] + "/v1/export/punches?from=" + today + "&to=" + today}, Token: company.Token, Readers: 1}})
		done <- err
	}()
	highest, err := watchMemory(ctx, pids[:1], done)
	if err != nil {
		return err
	}
	run.add("board.export", float64(r.Read.Lines)/r.Read.Took.Seconds(), "%d punches in %s; the node had %.0f MiB before and %.0f MiB at most",
		r.Read.Lines-2, brief(r.Read.Took), mebi(before), mebi(highest))
	return nil
}
