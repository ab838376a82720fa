package cluster

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// These tests follow "Continuous backups" in docs/operations/backup.md. They take the settings and commands from that
// section, move its paths into a folder for each machine, and do the work of systemd themselves.

const (
	restoreCommand = "pgbackrest --stanza=punchclock restore"
	socketURL      = "'postgres:///punchclock?host=/var/run/postgresql'"
)

func TestContinuousBackupsOfOneMachine(t *testing.T) {
	s := mustStartSite(t, Postgres)
	m := s.machines[0]
	m.run("punchclock init localhost --no-start --time-zone UTC --database-url " + socketURL + m.freePorts())
	sealKey := m.run("cat /etc/punchclock/seal.key")
	m.run(`mkdir -p /mnt/nas/punchclock
		age-keygen -o backup-identity.txt
		export BACKUP_FOLDER=/mnt/nas/punchclock BACKUP_RECIPIENTS=$(age-keygen -y backup-identity.txt)
		backup-postgres --settings .
		backup-postgres`)
	s.setUp("systemctl restart")
	beforeSecond, beforeThird := s.workAndArchive()

	recoverWith := func(options string) {
		m.follow(s.block("systemctl stop punchclock"))
		m.follow(s.block("postgres "+restoreCommand) + " " + options)
		m.follow(s.block("systemctl start postgresql"))
		m.follow(s.block("node.yaml company incomplete") + " --no-start")
	}

	s.must(s.db.Kill(AllRegions))
	m.run("rm -r /etc/punchclock /var/lib/postgresql/15/main/*")
	m.follow(strings.NewReplacer("BACKUP", "punchclock-*", "-C /", "-C .").Replace(s.block("age --decrypt")))
	recoverWith("")
	s.wantRestored("first,second,shop,third")
	if m.run("cat /etc/punchclock/seal.key") != sealKey {
		t.Error("the recovered machine has another seal key")
	}

	// The newest backup is now later than the target, so pgBackRest must choose an older one.
	recoverWith(beforeSecond)
	s.wantRestored("first,shop")

	// That went back too far, so the operator tries again.
	recoverWith(beforeThird + " " + s.inline("--target-timeline="))
	s.wantRestored("first,second,shop")
}

func TestContinuousBackupsWithPatroni(t *testing.T) {
	s := mustStartSite(t, Patroni)
	first, second := s.machines[0], s.machines[1]
	first.run("createdb punchclock; punchclock migrate --regions shop --database-url " + socketURL)
	s.setUp("restart punchclock --force")
	// After a switchover, a recovery needs one server's backup and the other server's WAL.
	s.must(s.db.Switchover(s.ctx))
	beforeSecond, _ := s.workAndArchive()

	recoverWith := func(options string) {
		bootstrap := strings.Replace(s.block("method: pgbackrest"), restoreCommand, restoreCommand+" "+options, 1)
		first.editPatroni("\nbootstrap:", "\n"+bootstrap)
		first.follow(s.block("enable --now patroni"))
		first.await(func(ctx context.Context) error { return s.db.askMember(ctx, first.host.member.api, "/leader") })
		second.follow(s.block("enable --now patroni"))
		first.editPatroni("\n"+bootstrap, "\nbootstrap:")
		s.primary().follow(s.block("company incomplete --database-url"))
	}

	// All machines are lost, and etcd's data with them.
	s.must(s.db.Kill(AllRegions))
	for _, m := range s.machines {
		m.run("rm -r /var/lib/postgresql/punchclock etcd")
	}
	s.must(s.db.startEtcd(s.ctx))
	recoverWith("")
	s.wantRestored("first,second,third")

	// The machines work, and the operator undoes a mistake.
	second.follow(s.block("systemctl stop patroni"))
	first.follow(s.block("systemctl stop patroni"))
	first.follow(s.block("remove punchclock") + ` <<<$'punchclock\nYes I am aware'`)
	recoverWith(beforeSecond)
	s.wantRestored("first")
}

// backupSite is a database whose operator follows the page.
type backupSite struct {
	t        *testing.T
	ctx      context.Context
	page     string
	db       *Database
	account  *syscall.Credential // runs all commands, whatever their sudo says
	shared   string              // has the programs, the sockets and the storage for backups
	machines []*backupMachine
}

// backupMachine is one database server with its shell.
type backupMachine struct {
	*backupSite
	host  *host
	dir   string
	env   []string
	paths *strings.Replacer
}

func mustStartSite(t *testing.T, engineName string) *backupSite {
	t.Helper()
	longtest.Skip(t, "it backs up, destroys and recovers a database")
	for _, program := range []string{"pgbackrest", "age"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skipf("no %s on the PATH: run scripts/setup backups", program)
		}
	}
	engine, err := FindEngine(engineName)
	if err != nil {
		t.Skip(err)
	}
	t.Parallel()
	ctx, cancel := context.WithTimeout(t.Context(), 4*testDeadline) // the database starts at least four times
	t.Cleanup(cancel)
	s := &backupSite{t: t, ctx: ctx}
	s.page = s.readSection("Continuous backups")
	s.account, err = unprivileged()
	s.must(err)
	s.installPrograms()

	// StartDatabase would start the servers before they have a socket and pgBackRest's environment.
	cfg, err := Config{Engine: engineName, Regions: []string{"us-east", "eu-west"}, Log: testLog(t)}.forDatabase()
	s.must(err)
	ws, err := newWorkspace(cfg)
	s.must(err)
	s.db = &Database{Engine: engineName, engine: engine, cfg: cfg, ws: ws, owner: true}
	t.Cleanup(func() {
		if t.Failed() {
			s.db.Keep()
			t.Log("logs are kept in", ws.dir)
		}
		s.must(s.db.Stop(context.Background()))
	})
	start := s.db.startHosts
	if engineName == Patroni {
		// While Patroni creates a cluster from a backup, it admits only connections from the address that it listens on.
		// A connection to any loopback address comes from 127.0.0.1.
		ws.pick = func(_ string, n int) ([]string, error) { return FreeAddrs(n) }
		start = s.db.startPatroni
		s.db.hosts, err = s.db.patroniHosts()
	} else {
		s.db.hosts, err = s.db.postgresHosts(ctx)
	}
	s.must(err)
	for _, h := range s.db.hosts {
		s.addMachine(h)
	}
	s.must(start(ctx))
	return s
}

// readSection returns a second-level section of the page on backups, with its subsections. The tests find code blocks by
// their text, and would confuse them with similar blocks in the other sections.
func (s *backupSite) readSection(heading string) string {
	s.t.Helper()
	const file = "../../../docs/operations/backup.md"
	page, err := os.ReadFile(file)
	s.must(err)
	_, rest, found := strings.Cut(string(page), "\n## "+heading+"\n")
	if !found {
		s.t.Fatalf("%s has no section %q", file, heading)
	}
	section, _, _ := strings.Cut(rest, "\n## ")
	return section
}

// installPrograms copies Punchclock's programs to a folder that the database's account can read.
func (s *backupSite) installPrograms() {
	var err error
	s.shared, err = os.MkdirTemp("/tmp", "punchclock-backups-") // TMPDIR may be too long for a socket
	s.must(err)
	s.t.Cleanup(func() { s.must(os.RemoveAll(s.shared)) })
	s.must(ownFolder(s.shared, s.account))
	s.must(os.Chmod(s.shared, 0o711)) // ownFolder demands this of the sockets' parent folder
	binary, err := Build(s.ctx, s.t.TempDir())
	s.must(err)
	for name, from := range map[string]string{"punchclock": binary, "backup-postgres": "../../../scripts/release/files/backup-postgres"} {
		s.must(exec.CommandContext(s.ctx, "install", from, filepath.Join(s.shared, name)).Run())
	}
}

func (s *backupSite) addMachine(h *host) {
	m := &backupMachine{backupSite: s, host: h}
	sockets := filepath.Join(s.shared, "run-"+h.region)
	s.must(ownFolder(sockets, s.account))
	// Unless root runs the test, the account's name is not postgres, so the socket cannot use peer authentication.
	if h.member != nil {
		m.dir = h.member.dir
		m.editPatroni(`unix_socket_directories: ""`, "unix_socket_directories: "+sockets)
		m.editPatroni("local all postgres peer", "local all postgres trust")
	} else {
		m.dir = filepath.Dir(h.command.dir)
		if s.account != nil {
			s.must(os.Chown(m.dir, int(s.account.Uid), int(s.account.Gid)))
		}
		s.must(os.WriteFile(filepath.Join(h.command.dir, "pg_hba.conf"), []byte(hostBased+"local all postgres trust\n"), 0o600))
		h.command.args = append(h.command.args, "-c", "unix_socket_directories="+sockets)
	}

	_, port, err := net.SplitHostPort(h.addr)
	s.must(err)
	h.command.env = append(h.command.env, "PGBACKREST_CONFIG="+m.dir+"/pgbackrest.conf", "PGBACKREST_LOG_PATH="+m.dir,
		"PGBACKREST_LOCK_PATH="+m.dir, "PGBACKREST_SPOOL_PATH="+m.dir,
		"PGBACKREST_PG1_SOCKET_PATH="+sockets, "PGBACKREST_PG1_PORT="+port, "PGBACKREST_PG1_USER=postgres")
	m.env = append(m.env, h.command.env...)
	m.env = append(m.env, "PATH="+s.shared+":"+s.db.engine.Path+":"+os.Getenv("PATH"), "HOME="+m.dir,
		"PGHOST="+sockets, "PGPORT="+port, "PGUSER=postgres")
	m.paths = strings.NewReplacer(
		"sudo -u postgres ", "", "sudo ", "", "-o postgres ", "",
		"punchclock init", "punchclock init --folder "+m.dir+"/etc/punchclock", "/etc/punchclock", m.dir+"/etc/punchclock",
		"/var/lib/postgresql/15/main", m.dir+"/postgres", "/var/lib/postgresql/punchclock", m.dir+"/postgres",
		"/etc/patroni/config.yml", m.dir+"/patroni.yml", "/var/run/postgresql", sockets, "/mnt/nas", s.shared+"/nas",
	)
	s.machines = append(s.machines, m)
}

func (s *backupSite) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

var fencedBlock = regexp.MustCompile("(?ms)^( *)```\\w+(\n.*?)```")

// block returns the only code block of the page that contains the text.
func (s *backupSite) block(text string) string {
	s.t.Helper()
	var found []string
	for _, match := range fencedBlock.FindAllStringSubmatch(s.page, -1) {
		if strings.Contains(match[2], text) {
			found = append(found, strings.ReplaceAll(match[2], "\n"+match[1], "\n"))
		}
	}
	if len(found) != 1 {
		s.t.Fatalf("%d blocks of the page contain %q, want one", len(found), text)
	}
	return strings.TrimSpace(found[0])
}

// inline returns the page's first code span that begins with the prefix.
func (s *backupSite) inline(prefix string) string {
	s.t.Helper()
	_, rest, found := strings.Cut(s.page, "`"+prefix)
	if !found {
		s.t.Fatalf("the page does not mention %q", prefix)
	}
	rest, _, _ = strings.Cut(rest, "`")
	return prefix + rest
}

// primary waits until the database can commit, and returns the machine that does so.
func (s *backupSite) primary() *backupMachine {
	s.t.Helper()
	if s.db.Engine == Patroni {
		roles, err := s.db.Roles(s.ctx)
		s.must(err)
		if roles.Primary == s.machines[1].host.region {
			return s.machines[1]
		}
	}
	return s.machines[0]
}

// setUp follows the section "Set up". restart selects the block that restarts PostgreSQL.
func (s *backupSite) setUp(restart string) {
	for _, m := range s.machines {
		m.follow(s.block("apt install"))
		s.must(os.WriteFile(filepath.Join(m.dir, "pgbackrest.conf"), []byte(m.paths.Replace(s.block("[global]"))), 0o644))
		m.follow(s.block("ALTER SYSTEM"))
	}
	s.machines[0].follow(s.block(restart))
	info := s.primary().run(s.block("stanza-create"))
	for _, want := range []string{s.inline("status: "), s.inline("cipher: ")} {
		if !strings.Contains(info, want) {
			s.t.Fatalf("pgbackrest info printed:\n%s\nwant %q", info, want)
		}
	}
	for _, m := range s.machines {
		for line := range strings.Lines(s.block("MAILTO")) {
			if _, job, found := strings.Cut(line, " postgres "); found {
				if out := m.run(job); out != "" {
					s.t.Errorf("%s printed %q, want nothing, because cron sends all output by e-mail", job, out)
				}
			}
		}
	}
}

// workAndArchive creates three companies, which only the archived WAL has. It returns pgBackRest's options for a
// recovery to the moments between them.
func (s *backupSite) workAndArchive() (beforeSecond, beforeThird string) {
	m := s.primary()
	// pgBackRest compares whole seconds when it looks for a backup that ended before the target.
	m.awaitOutput(fmt.Sprintf(`psql -Atc 'SELECT now() > to_timestamp(%d)'`, time.Now().Unix()+1), "t")
	create := func(company string) (options string) {
		m.run("punchclock company create " + company + " --name Shop --home-region shop --time-zone UTC --database-url " + socketURL)
		return strings.Replace(s.block("--type=time"), "2026-11-28 09:14:00+01", m.query("SELECT now()"), 1)
	}
	beforeSecond = create("first")
	beforeThird = create("second")
	create("third")
	m.run("pgbackrest --stanza=punchclock check") // archives the current WAL without waiting for archive_timeout
	return beforeSecond, beforeThird
}

// wantRestored checks that the database has exactly these companies, that Punchclock treats it as restored, and that the
// backup which ends a recovery succeeds.
func (s *backupSite) wantRestored(companies string) {
	s.t.Helper()
	m := s.primary()
	const list = "SELECT string_agg(company_id, ',' ORDER BY company_id) FROM "
	for question, want := range map[string]string{
		list + "companies": companies,
		list + "sources WHERE source = 'restored-backup'":                          companies,
		"SELECT count(*) FROM controls WHERE name IN ('restored', 'resend since')": "2",
		"SHOW archive_timeout": "1min",
	} {
		if got := m.query(question); got != want {
			s.t.Fatalf("after the recovery, %s gives %q, want %q", question, got, want)
		}
	}
	m.follow(s.block("# for the new timeline")) // it fails unless WAL is archived
}

// follow runs a block of the page.
func (m *backupMachine) follow(block string) {
	m.t.Helper()
	for line := range strings.Lines(block) {
		switch {
		case strings.HasPrefix(line, "sudo apt "): // scripts/setup has installed the packages
		case strings.HasPrefix(line, "sudo systemctl "):
			m.systemctl(strings.Fields(line)[2])
		case strings.Contains(line, "pg_is_in_recovery"):
			m.awaitOutput(line, "f")
		default:
			m.run(line)
		}
	}
}

// systemctl stops or starts the machine's PostgreSQL or Patroni. Both shut down cleanly on the signals that it sends.
func (m *backupMachine) systemctl(verb string) {
	m.t.Helper()
	if verb == "stop" || verb == "restart" {
		p := m.db.processOf(m.host)
		signal := syscall.SIGINT
		if m.host.member != nil {
			p.asked.Store(true)
			m.must(syscall.Kill(m.patroniPID(), syscall.SIGTERM))
			signal = 0 // the keeper ends by itself after Patroni
		}
		m.must(p.end(m.ctx, signal))
	}
	if verb != "stop" {
		m.must(m.db.spawn([]*host{m.host}))
		m.await(func(ctx context.Context) error { return m.db.ping(ctx, m.host) })
	}
}

func (m *backupMachine) patroniPID() int {
	m.t.Helper()
	for _, pid := range descendants(m.db.processOf(m.host).pid()) {
		arguments, _ := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid)) // empty if the process has just ended
		if strings.Contains(string(arguments), m.host.member.configFile()) {
			return pid
		}
	}
	m.t.Fatalf("Patroni does not run in %s", m.host.region)
	return 0
}

func (m *backupMachine) editPatroni(from, to string) {
	m.t.Helper()
	path := m.host.member.configFile()
	config, err := os.ReadFile(path)
	m.must(err)
	if !strings.Contains(string(config), from) {
		m.t.Fatalf("%s lacks %q", path, from)
	}
	m.must(os.WriteFile(path, []byte(strings.Replace(string(config), from, to, 1)), 0o644))
}

// freePorts returns options for init, which refuses ports that are taken.
func (m *backupMachine) freePorts() string {
	addrs, err := FreeAddrs(2)
	m.must(err)
	return " --public-addr " + addrs[0] + " --ops-addr " + addrs[1]
}

func (m *backupMachine) try(ctx context.Context, script string) (string, error) {
	cmd := exec.CommandContext(ctx, "bash", "-eo", "pipefail", "-c", m.paths.Replace(script))
	cmd.Dir = m.dir
	cmd.Env = m.env
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: m.account}
	cmd.WaitDelay = killWait
	out, err := cmd.CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("%s: %w\n%s", script, err, out)
	}
	return strings.TrimSpace(string(out)), nil
}

func (m *backupMachine) run(script string) string {
	m.t.Helper()
	out, err := m.try(m.ctx, script)
	m.must(err)
	return out
}

func (m *backupMachine) query(question string) string {
	m.t.Helper()
	return m.run(`psql -Atc "` + question + `" punchclock`)
}

// await repeats a check until it succeeds, and fails at once if the machine's server ends.
func (m *backupMachine) await(check func(context.Context) error) {
	m.t.Helper()
	m.must(poll(m.ctx, m.db.processOf(m.host), func(ctx context.Context) error {
		err := check(ctx)
		if err != nil {
			routine.Sleep(ctx, 5*pollEvery) // each check costs a process or a TLS handshake
		}
		return err
	}))
}

func (m *backupMachine) awaitOutput(script, want string) {
	m.t.Helper()
	m.await(func(ctx context.Context) error {
		got, err := m.try(ctx, script)
		if err == nil && got != want {
			return fmt.Errorf("%s printed %q, want %q", script, got, want)
		}
		return err
	})
}
