package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"filippo.io/age"
	"github.com/gofrs/flock"
	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/install/firstrun"
	"github.com/punchclock/punchclock/node/internal/install/pgbackup"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/testkit/schematest"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/executable"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// installedDatabase is a real PostgreSQL on which init has run.
type installedDatabase struct {
	socketURL, remoteURL string
	newest               int64
}

func mustInstalledDatabase(t *testing.T) installedDatabase {
	t.Helper()
	longtest.SkipLanding(t, "it backs up and restores a database")
	longtest.Skip(t, "it backs up and restores a database")
	if _, err := exec.LookPath("pg_dump"); err != nil {
		t.Skip("pg_dump was not found: install PostgreSQL's client programs")
	}
	sockets := mustTempDirIn(t, "/tmp") // the path of a socket must be short
	mustDo(t, os.Chmod(sockets, 0o777)) // a folder, in which the server's account must write
	server, err := cluster.StartDatabase(t.Context(), cluster.Config{Engine: cluster.Postgres, NoFsync: true, SocketDir: sockets})
	if err != nil {
		t.Skipf("no PostgreSQL: %v", err)
	}
	t.Cleanup(func() { _ = server.Stop(context.Background()) }) // the test has passed or failed

	db := installedDatabase{remoteURL: server.URL("us-east")}
	remote, err := url.Parse(db.remoteURL)
	mustDo(t, err)
	db.socketURL = fmt.Sprintf("postgres://%s@%s?host=%s&port=%s", remote.User.Username(), remote.Path, sockets, remote.Port())
	done, err := schematest.Migrate(t.Context(), db.socketURL, []string{"shop"}, slog.New(slog.DiscardHandler))
	mustDo(t, err)
	db.newest = done.Version
	if run(t.Context(), []string{"company", "create", "shop", "--name=Shop", "--home-region=shop", "--time-zone=UTC", "--database-url=" + db.remoteURL}) != 0 {
		t.Fatal("company create has failed")
	}
	return db
}

func mustDo(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func mustTempDirIn(t *testing.T, parent string) string {
	t.Helper()
	folder, err := os.MkdirTemp(parent, "")
	mustDo(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(folder) }) // the test has passed or failed
	return folder
}

// oldMachine has the database and the settings of an earlier release, and stand-ins for systemctl and the node.
type oldMachine struct {
	*testing.T
	installedDatabase
	firstrun.Machine
	backups, programs string
	said              strings.Builder
}

const schemaSQL = `SELECT max(version_id)::text FROM goose_db_version`

// systemctlScript notes each change of the service with the state in which it finds the machine. A stop ends the node's connections.
const systemctlScript = `#!/bin/sh
case $1 in
is-*) test ! -e "$0.off"; exit ;;
stop) psql "$URL" -c "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name LIKE 'punchclock %'" ;;
esac
echo "$1 at schema $(psql "$URL" -Atc '` + schemaSQL + `') with $(ls "$BACKUP_FOLDER" | grep -c '[.]dump') backups" >>"$0.calls"
`

// machineAt makes the migrations after schema pending again, which is possible because they can be repeated.
func (db installedDatabase) machineAt(t *testing.T, schema int64) *oldMachine {
	t.Helper()
	_, err := store.Migration{URL: db.socketURL, Log: slog.New(slog.DiscardHandler), NodesStopped: true}.Run(t.Context())
	mustDo(t, err)
	mustExec(t, db.socketURL, fmt.Sprint(`DELETE FROM goose_db_version WHERE version_id > `, schema))

	m := &oldMachine{T: t, installedDatabase: db, backups: t.TempDir(), programs: t.TempDir()}
	m.Machine = firstrun.Machine{Folder: t.TempDir(), Service: true}
	mustDo(t, executable.Write(filepath.Join(m.programs, "systemctl"), []byte(systemctlScript)))
	t.Setenv("PATH", m.programs+":"+os.Getenv("PATH"))
	t.Setenv("URL", db.socketURL)
	t.Setenv("BACKUP_FOLDER", m.backups)
	for _, name := range []string{"BACKUP_COPY", "BACKUP_KEEP_DAYS", "BACKUP_RECIPIENTS"} {
		t.Setenv(name, "") // so that the settings of the developer's machine do not count
	}
	m.saveSettings(db.socketURL)
	return m
}

// saveSettings writes node.yaml as the init of 0.7 does.
func (m *oldMachine) saveSettings(databaseURL string) {
	m.Helper()
	node := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	m.Cleanup(node.Close)
	m.writeSettings(fmt.Sprintf(`alone: "true"
database-url: %s
gossip-off: "true"
ops-addr: %s
public-addr: 127.0.0.1:8080
public-url: https://clock.shop.test
region: shop
token-jwks: %s/links.json
`, databaseURL, node.Listener.Addr(), m.Folder))
}

func (m *oldMachine) writeSettings(text string) {
	m.Helper()
	mustDo(m.T, os.WriteFile(m.File(), []byte(text), 0o600))
}

const howToResume = "the command that resumes"

func (m *oldMachine) install() error {
	return newUpgrade(&m.said, m.Machine, howToResume).Install(m.Context())
}

func (m *oldMachine) init() error {
	return (&initCommand{Company: "shop"}).setUp(m.Context(), &m.said, m.Machine)
}

// connectOldNode opens a connection with the name that the nodes of all releases use.
func (m *oldMachine) connectOldNode() *pgx.Conn {
	m.Helper()
	conn, err := pgx.Connect(m.Context(), m.socketURL+"&application_name=punchclock%20control")
	mustDo(m.T, err)
	m.Cleanup(func() { _ = conn.Close(context.Background()) }) // the server may have ended it
	return conn
}

func serviceCall(verb string, schema int64, backups int) string {
	return fmt.Sprintf("%s at schema %d with %d backups\n", verb, schema, backups)
}

// want checks the schema, and all that has been done to the service so far.
func (m *oldMachine) want(schema int64, calls ...string) {
	m.Helper()
	if got := mustQuery(m.T, m.socketURL, schemaSQL); got != fmt.Sprint(schema) {
		m.Errorf("the schema is %s, want %d; the output was:\n%s", got, schema, &m.said)
	}
	got, _ := os.ReadFile(filepath.Join(m.programs, "systemctl.calls")) // the first call creates it
	if want := strings.Join(calls, ""); string(got) != want {
		m.Errorf("systemctl was called to\n%swant\n%s", got, want)
	}
}

func (m *oldMachine) wantFailure(err error, parts ...string) {
	m.Helper()
	for _, part := range parts {
		if err == nil || !strings.Contains(err.Error(), part) {
			m.Errorf("the result is %v, want a failure with %q", err, part)
		}
	}
}

// wantFiles checks how many files in a folder match a pattern.
func (m *oldMachine) wantFiles(folder, pattern string, want int) {
	m.Helper()
	if found, err := filepath.Glob(filepath.Join(folder, pattern)); err != nil || len(found) != want {
		m.Errorf("%s matches %v, %v; want %d files", pattern, found, err, want)
	}
}

func TestInstallingUpgradesOneMachine(t *testing.T) {
	db := mustInstalledDatabase(t)
	const previous, older = upgrade.PreviousSchema, upgrade.PreviousSchema - 1

	t.Run("it backs up, migrates and restarts, and needs no backup the next time", func(t *testing.T) {
		m := db.machineAt(t, previous)
		identity, err := age.GenerateHybridIdentity()
		mustDo(t, err)
		copies := mustTempDirIn(t, "/dev/shm") // the folder for copies must be on another disk
		t.Setenv("BACKUP_RECIPIENTS", identity.Recipient().String())
		t.Setenv("BACKUP_COPY", copies)
		m.connectOldNode()

		mustDo(t, m.install())
		for _, folder := range []string{m.backups, copies} {
			m.wantFiles(folder, "*Z.dump.age", 1)
			m.wantFiles(folder, "*Z.settings.tar.age", 1)
		}
		m.wantFiles(m.backups, "*Z.dump", 0)
		mustDo(t, os.RemoveAll(m.backups)) // so that another backup would fail
		mustDo(t, m.install())
		m.want(db.newest, serviceCall("restart", db.newest, 1), serviceCall("restart", db.newest, 0))
	})

	t.Run("an older release is stopped between the backup and the migration", func(t *testing.T) {
		m := db.machineAt(t, older)
		m.connectOldNode()
		mustDo(t, m.install())
		m.want(db.newest, serviceCall("stop", older, 1), serviceCall("restart", db.newest, 1))
	})

	t.Run("a service that is switched off stays off", func(t *testing.T) {
		m := db.machineAt(t, previous)
		mustDo(t, os.WriteFile(filepath.Join(m.programs, "systemctl.off"), nil, 0o600))
		mustDo(t, m.install())
		m.want(db.newest)
	})

	t.Run("a failed backup changes nothing, and the same command resumes", func(t *testing.T) {
		m := db.machineAt(t, older)
		node := m.connectOldNode()
		broken := filepath.Join(m.programs, "pg_dump")
		mustDo(t, executable.Write(broken, []byte("#!/bin/sh\necho No space left on device >&2; exit 1\n")))
		m.wantFailure(m.install(), "nothing was migrated", "No space left on device", howToResume)
		m.want(older)
		mustDo(t, node.Ping(t.Context()))

		mustDo(t, os.Remove(broken))
		mustDo(t, m.install())
		m.want(db.newest, serviceCall("stop", older, 1), serviceCall("restart", db.newest, 1))
	})

	t.Run("a failed copy does not block it", func(t *testing.T) {
		m := db.machineAt(t, previous)
		t.Setenv("BACKUP_COPY", filepath.Join(t.TempDir(), "unmounted"))
		mustDo(t, m.install())
		m.want(db.newest, serviceCall("restart", db.newest, 1))
	})

	t.Run("a database that does not answer keeps the old node", func(t *testing.T) {
		m := db.machineAt(t, previous)
		m.saveSettings("postgres:///punchclock?host=" + m.programs)
		m.wantFailure(m.install(), "the node was not restarted", howToResume)
		m.want(previous)
	})

	for name, settings := range map[string]string{
		"a fresh installation":                "# region: eu-west\n",
		"one of several nodes":                "region: shop\ndatabase-url: " + db.socketURL,
		"a node that is not alone":            "alone: false\ndatabase-url: " + db.socketURL,
		"a remote database":                   "alone: true\ndatabase-url: " + db.remoteURL,
		"a machine on which init has not run": "alone: true\ndatabase-url: " + db.socketURL + "&user=stranger",
	} {
		t.Run(name+" is only restarted", func(t *testing.T) {
			m := db.machineAt(t, previous)
			m.writeSettings(settings)
			mustDo(t, m.install())
			m.want(previous, serviceCall("try-restart", previous, 0))
		})
	}
}

func TestInitMigratesOnlyAfterABackup(t *testing.T) {
	db := mustInstalledDatabase(t)
	const previous, older = upgrade.PreviousSchema, upgrade.PreviousSchema - 1

	t.Run("as a service", func(t *testing.T) {
		m := db.machineAt(t, previous)
		t.Setenv("BACKUP_KEEP_DAYS", "a month")
		m.wantFailure(m.init(), "nothing was migrated", "BACKUP_KEEP_DAYS", "punchclock init --folder "+shellWord(m.Folder))
		m.want(previous)

		t.Setenv("BACKUP_KEEP_DAYS", "")
		mustDo(t, m.init())
		restart := serviceCall("try-restart", db.newest, 1)
		m.want(db.newest, restart, restart, serviceCall("enable", db.newest, 1)) // the second restart is for the new seal key
	})

	t.Run("in a container, which cannot stop an older node", func(t *testing.T) {
		m := db.machineAt(t, older)
		m.Machine = firstrun.Machine{Folder: m.Folder, Container: true}
		setup := initCommand{Company: "shop", Container: "127.0.0.1:8080"}
		node := m.connectOldNode()
		m.wantFailure(setup.setUp(t.Context(), &m.said, m.Machine), "docker compose stop node", "docker compose run --rm setup && docker compose up -d")
		m.want(older)

		mustDo(t, node.Close(t.Context()))
		mustDo(t, setup.setUp(t.Context(), &m.said, m.Machine))
		m.want(db.newest)
		m.wantFiles(m.backups, "*.dump", 2)
	})

	t.Run("but a trial makes none", func(t *testing.T) {
		m := db.machineAt(t, older)
		m.Machine = firstrun.Machine{Folder: m.Folder, Trial: true}
		mustDo(t, m.init())
		m.want(db.newest)
		m.wantFiles(m.backups, "*", 0)
	})
}

// onWrite calls a function for each text that is printed.
type onWrite func(text string)

func (f onWrite) Write(text []byte) (int, error) {
	f(string(text))
	return len(text), nil
}

func TestTheBackupBeforeAnUpgradeWaitsButNotForEver(t *testing.T) {
	db := mustInstalledDatabase(t)

	t.Run("for a running backup", func(t *testing.T) {
		m := db.machineAt(t, upgrade.PreviousSchema)
		running := flock.New(filepath.Join(m.backups, "lock"))
		mustDo(t, running.Lock())
		job, err := newBackupJob(t.Context(), &m.said, db.socketURL, m.Folder)
		mustDo(t, err)
		m.wantFailure(job.RunBeforeUpgrade(t.Context(), pgbackup.Patience{OtherBackup: time.Second}), "another backup is still running")

		finishRunning := onWrite(func(text string) {
			if strings.Contains(text, "waiting for the backup that is running") {
				m.want(upgrade.PreviousSchema)
				m.wantFiles(m.backups, "*.tar", 0) // the running backup would take them for its own
				mustDo(t, running.Unlock())
			}
		})
		mustDo(t, newUpgrade(finishRunning, m.Machine, howToResume).Install(t.Context()))
		m.want(db.newest, serviceCall("restart", db.newest, 1))
		m.wantFiles(m.backups, "*Z.settings.tar", 1)
	})

	t.Run("for a copy that hangs", func(t *testing.T) {
		m := db.machineAt(t, upgrade.PreviousSchema)
		copies := mustTempDirIn(t, "/dev/shm")
		t.Setenv("BACKUP_COPY", copies)
		// This is the first file to be copied, and opening a pipe blocks as a lost network disk does.
		pipe := filepath.Join(m.backups, "links.json")
		mustDo(t, syscall.Mkfifo(pipe, 0o600))
		job, err := newBackupJob(t.Context(), &m.said, db.socketURL, m.Folder)
		mustDo(t, err)
		var warnings error
		job.Warn = func(err error) { warnings = errors.Join(warnings, err) }

		mustDo(t, job.RunBeforeUpgrade(t.Context(), pgbackup.Patience{Copy: time.Second}))
		m.wantFailure(warnings, "no copy was made", "the upgrade continues")
		m.wantFiles(m.backups, "*.dump", 1)

		// Let the abandoned copy fail.
		mustDo(t, os.RemoveAll(copies))
		writer, err := os.OpenFile(pipe, os.O_WRONLY, 0)
		mustDo(t, err)
		mustDo(t, writer.Close())
	})
}

func TestARestoreOfAnOlderReleaseNeedsNoPromise(t *testing.T) {
	db := mustInstalledDatabase(t)
	const older = upgrade.PreviousSchema - 1

	t.Run("backup restore migrates", func(t *testing.T) {
		m := db.machineAt(t, older)
		job, err := newBackupJob(t.Context(), &m.said, db.socketURL, m.Folder)
		mustDo(t, err)
		mustDo(t, job.Run(t.Context()))
		restored := strings.Replace(db.remoteURL, "/"+cluster.DatabaseName+"?", "/restored?", 1)
		if status := run(t.Context(), []string{"backup", "restore", "--from=" + m.backups, "--folder=" + t.TempDir(), "--database-url=" + restored}); status != 0 {
			t.Fatalf("backup restore has ended with status %d, want 0", status)
		}
		if got := mustQuery(t, restored, schemaSQL); got != fmt.Sprint(db.newest) {
			t.Errorf("the restored schema is %s, want %d", got, db.newest)
		}
	})

	// On CockroachDB this command follows the restore, which has given the tables to the administrator.
	t.Run("migrate recognises a restored database", func(t *testing.T) {
		m := db.machineAt(t, older)
		var migrate migrateCommand
		migrate.URL = db.remoteURL
		m.wantFailure(migrate.Run(t.Context(), &m.said), "--nodes-stopped")
		mustExec(t, db.socketURL, `ALTER TABLE companies OWNER TO CURRENT_USER`)
		mustDo(t, migrate.Run(t.Context(), &m.said))
		m.want(db.newest)
	})
}
