package main

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/install/firstrun"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/testkit/schematest"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/executable"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/replicas"
)

// TestBackupsOfOneMachine runs the program of the backup timer. It must refuse a backup that misses rows. A good one is
// restored by `backup restore`.
func TestBackupsOfOneMachine(t *testing.T) {
	longtest.SkipLanding(t, "it backs up and restores a database")
	longtest.Skip(t, "it backs up and restores a database")
	prepareBackupScript(t)
	program, err := filepath.Abs("../../../scripts/release/files/backup-postgres")
	if err != nil {
		t.Fatal(err)
	}
	dump, err := exec.LookPath("pg_dump")
	if err != nil {
		t.Skip("pg_dump was not found: install PostgreSQL's client programs")
	}
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute) // seconds, but for a busy machine
	defer cancel()
	db, err := cluster.StartDatabase(ctx, cluster.Config{Engine: cluster.Postgres})
	if err != nil {
		t.Skipf("no PostgreSQL: %v", err)
	}
	t.Cleanup(func() { _ = db.Stop(context.Background()) }) // the test has passed or failed
	live := db.URL("us-east")
	if _, err := schematest.Migrate(ctx, live, []string{"shop"}, slog.New(slog.DiscardHandler)); err != nil {
		t.Fatal(err)
	}
	run(ctx, []string{"company", "create", "shop", "--name=Shop", "--home-region=shop", "--time-zone=UTC", "--database-url=" + live})
	mustExec(t, live, `INSERT INTO punches (crdb_region, company_id, day, employee_id, punch_id, kind, punched_at, received_at, recorded_at,
			zone, utc_offset, entry_region, late, review, fingerprint)
		SELECT 'shop', 'shop', date '2026-11-01' + n / 100, 'e' || n % 40, gen_random_uuid(), 'in', now(), now(), now(),
			'UTC', 0, 'shop', false, false, decode(md5(n::text), 'hex') FROM generate_series(1, 1000) AS n`)
	mustExec(t, live, `UPDATE punches SET note = E'Zoë\n\\.\nCOPY x FROM stdin;\n' WHERE employee_id = 'e1'`)

	folder := t.TempDir()
	copies, err := os.MkdirTemp("/dev/shm", "") // the folder for copies must be on another disk
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(copies) })
	if err := os.WriteFile(filepath.Join(folder, "links.json"), []byte("{}"), 0o600); err != nil { // as the unit does
		t.Fatal(err)
	}
	backup := func(env ...string) (string, error) {
		cmd := exec.CommandContext(ctx, program, cluster.DatabaseName)
		cmd.Env = append(os.Environ(), append(libpq(t, live), "BACKUP_FOLDER="+folder, "BACKUP_COPY="+copies)...)
		cmd.Env = append(cmd.Env, env...)
		text, err := cmd.CombinedOutput()
		return string(text), err
	}
	// noted checks the rows about backups, with TIME for a time.
	noted := func(want string) {
		t.Helper()
		got := mustQuery(t, live, `SELECT coalesce(string_agg(name || '=' || regexp_replace(value, '^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$', 'TIME'), ','
			ORDER BY name), '') FROM controls WHERE name LIKE 'last backup%'`)
		if got != want {
			t.Errorf("controls has %q, want %q", got, want)
		}
	}
	if text, err := backup("BACKUP_KEEP_DAYS=a month"); err == nil {
		t.Fatalf("with a wrong setting: %s; want a failure", text)
	}
	noted("last backup=never")
	text, err := backup("BACKUP_COPY=" + filepath.Join(copies, "unmounted"))
	files, _ := filepath.Glob(filepath.Join(folder, "*.dump"))
	if err == nil || !strings.Contains(text, "no copy was made") || len(files) != 1 {
		t.Fatalf("without the second disk: %v, %v: %s; want a local backup and a failure", files, err, text)
	}
	noted("last backup=TIME,last backup copy=never")
	if text, err := backup("BACKUP_COPY="); err != nil {
		t.Fatalf("%v: %s", err, text)
	}
	noted("last backup=TIME")
	files, _ = filepath.Glob(filepath.Join(folder, "*.dump"))
	for _, file := range files {
		_ = os.Remove(file) // the next count notices a failure
	}

	machine, key := t.TempDir(), seal.NewKey()
	collect := exec.CommandContext(ctx, "sh", "-ec", `mkdir -p etc/punchclock/mail etc/default
		echo 'alone: true' >etc/punchclock/node.yaml; echo secret >etc/punchclock/mail/password; chmod 640 etc/punchclock/mail/password
		echo BACKUP_COPY=/mnt/nas >etc/default/punchclock-backup; echo "$1" >etc/punchclock/seal.key; "$0" --settings .`, program, key)
	collect.Dir, collect.Env = machine, append(os.Environ(), "BACKUP_FOLDER="+folder)
	if text, err := collect.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, text)
	}
	if text, err := backup(); err != nil || !strings.Contains(text, ": 1000 punches, restored and compared") {
		t.Fatalf("%v: %s", err, text)
	}
	noted("last backup=TIME,last backup copy=TIME")
	files, err = filepath.Glob(filepath.Join(folder, "*.dump"))
	if err != nil || len(files) != 1 {
		t.Fatalf("%v, %v; want one backup", files, err)
	}
	name := strings.TrimSuffix(filepath.Base(files[0]), ".dump")
	for _, name := range []string{name + ".dump", name + ".settings.tar", "links.json"} {
		for _, place := range []string{folder, copies} {
			if info, err := os.Stat(filepath.Join(place, name)); err != nil || info.Mode() != 0o600 {
				t.Errorf("%s in %s: %v, %v; want a file for its owner alone", name, place, info, err)
			}
		}
	}

	// This pg_dump forgets the rows of a table and does not say so.
	broken := t.TempDir()
	if err := executable.Write(filepath.Join(broken, "pg_dump"), []byte("#!/bin/sh\nexec "+dump+" --exclude-table-data='punches*' \"$@\"\n")); err != nil {
		t.Fatal(err)
	}
	text, err = backup("PATH=" + broken + ":" + os.Getenv("PATH"))
	if err == nil || !strings.Contains(text, "other rows than the database") || !strings.Contains(text, "< punches|shop|2026-11-01|99") {
		t.Errorf("a backup without punches: %v: %s", err, text)
	}
	if left, err := os.ReadDir(folder); err != nil || len(left) != 4 { // the good one, its settings, the links and the lock
		t.Errorf("the folder has %v, %v; want the first backup alone", left, err)
	}
	noted("last backup=TIME,last backup copy=TIME")

	for _, c := range []struct{ change, want string }{
		{`SELECT 1`, ": 1000 punches restored and compared, 0 days differ"},
		{`UPDATE punches SET day = '2026-10-01', recorded_at = recorded_at - interval '1 hour' WHERE day = '2026-11-11'`, "< punches|shop|2026-10-01|1 > 0"},
	} {
		mustExec(t, live, c.change)
		if said, err := runOnDatabase(t, live, "backup", "verify", "--from", copies); !strings.Contains(said, c.want) || (err == nil) != (c.change == `SELECT 1`) {
			t.Errorf("backup verify after %s: %s", c.change, said)
		}
	}
	mustExec(t, live, `UPDATE punches SET day = '2026-11-11', recorded_at = recorded_at + interval '1 hour' WHERE day = '2026-10-01'`)
	t.Setenv("BACKUP_FOLDER", t.TempDir())
	said, _ := runOnDatabase(t, live, "backup", "now", "--folder", filepath.Join(machine, "etc/punchclock"))
	if listed, _ := runOnDatabase(t, live, "backup", "list"); !strings.Contains(said, "1000 punches") || !strings.Contains(listed, "with settings") {
		t.Errorf("backup now says %s, and backup list %s", said, listed)
	}

	restoreOneMachine(t, db, filepath.Join(copies, name), key)
}

// runOnDatabase runs a command on a database, and returns what it said with its error.
func runOnDatabase(t *testing.T, url string, args ...string) (string, error) {
	t.Helper()
	var out strings.Builder
	parser := newParser(t.Context(), &commands{}, &out)
	chosen, err := parser.Parse(append(args, "--database-url="+url, fmt.Sprint("--insecure=", strings.Contains(url, "sslmode=disable"))))
	if err == nil {
		err = chosen.Run()
	}
	if err != nil {
		fmt.Fprint(&out, err)
	}
	return out.String(), err
}

func restoreFrom(t *testing.T, from, url, folder string) (string, error) {
	t.Helper()
	return runOnDatabase(t, url, "backup", "restore", "--from="+from, "--folder="+folder)
}

// restoreOneMachine restores a backup, which is named without its endings, after each kind of failure.
func restoreOneMachine(t *testing.T, db *cluster.Database, backup, key string) {
	url, folder, place := db.URLOf("restored", "us-east"), t.TempDir(), filepath.Dir(backup)
	fails := func(from, url, folder, want string) {
		t.Helper()
		if text, err := restoreFrom(t, from, url, folder); err == nil || !strings.Contains(text, want) {
			t.Fatalf("from %s: %s; want a failure with %q", from, text, want)
		}
	}
	write := func(path string, content []byte) string {
		t.Helper()
		if err := os.WriteFile(path, content, 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	holds := func(path, want string) {
		t.Helper()
		got, _ := os.ReadFile(path)
		if info, err := os.Stat(path); err != nil || info.Mode() != 0o600 || string(got) != want {
			t.Errorf("%s has %q, %v, %v; want %q for its owner alone", path, got, info, err, want)
		}
	}
	whole, err := os.ReadFile(backup + ".dump")
	if err != nil {
		t.Fatal(err)
	}
	if text, _ := restoreFrom(t, "", url, folder); !strings.Contains(text, "--from") {
		t.Errorf("without a backup: %s; want it to ask for --from", text)
	}
	fails(t.TempDir(), url, folder, "has no backup")
	fails(filepath.Join(place, "links.json"), url, folder, "cannot be read as a backup")
	for _, size := range []int{0, len(whole) - 5000} { // the first lacks its table of contents
		damaged := write(filepath.Join(t.TempDir(), filepath.Base(backup)+".dump"), whole[:size])
		fails(filepath.Dir(damaged), url, folder, "an older backup with --name")
	}
	fails(place, db.URL("us-east"), folder, "never overwrites")
	cut := write(filepath.Join(t.TempDir(), "cut.dump"), whole[:len(whole)-5000])
	fails(cut, url, folder, "still empty")
	if left, _ := os.ReadDir(folder); len(left) > 0 {
		t.Errorf("failed restores left %v", left)
	}
	blocked := write(filepath.Join(folder, "mail"), nil) // a file in place of a folder stops the restore after its commit
	fails(place, url, folder, "the same command again")
	fails(cut, url, folder, "never overwrites")
	if err := os.Remove(blocked); err != nil {
		t.Fatal(err)
	}
	write(filepath.Join(folder, "node.yaml"), []byte("# the package's comments\n"))
	text, err := restoreFrom(t, place, url, folder)
	if err != nil || !strings.Contains(text, "asked to resend") || !strings.Contains(text, "sign-outs") || !strings.Contains(text, "reopen") {
		t.Fatal(text)
	}
	holds(filepath.Join(folder, "node.yaml"), "alone: true\n")
	if _, err := (firstrun.Machine{Folder: folder}).AddSealKey(); err != nil { // as init does next
		t.Fatal(err)
	}
	holds(filepath.Join(folder, "seal.key"), key+"\n")
	holds(filepath.Join(folder, "mail/password"), "secret\n")
	holds(filepath.Join(folder, "punchclock-backup"), "BACKUP_COPY=/mnt/nas\n")
	const digest = `SELECT count(*) || ' ' || md5(string_agg(p::text, '' ORDER BY punch_id)) FROM punches AS p`
	node := db.URLAs(store.NodeRole, "restored", "us-east")
	if got, want := mustQuery(t, node, digest), mustQuery(t, db.URL("us-east"), digest); got != want {
		t.Errorf("a node reads the punches %s, want %s", got, want)
	}
	mustQuery(t, node, `SELECT value FROM controls WHERE name = 'resend since' AND value::timestamptz < (SELECT max(recorded_at) FROM punches)`)
	fails(place, url, folder, "never overwrites")

	// A later time does not withdraw the request of the restore.
	said, err := runOnDatabase(t, url, "company", "complete", "--resend-since="+time.Now().Format(time.RFC3339))
	if asked := regexp.MustCompile(`recorded since \S+`).FindString(said); err != nil || asked == "" || !strings.Contains(text, asked) {
		t.Errorf("company complete: %s", said)
	}

	write(filepath.Join(folder, "node.yaml"), []byte("region: own\n"))
	if text, err := restoreFrom(t, backup+".dump", db.URLOf("beside", "us-east"), folder); err != nil || !strings.Contains(text, ".from-backup") {
		t.Fatal(text)
	}
	holds(filepath.Join(folder, "node.yaml"), "region: own\n")
	holds(filepath.Join(folder, "node.yaml.from-backup"), "alone: true\n")

	write(backup+".settings.tar", []byte("damaged"))
	folder = filepath.Join(t.TempDir(), "new")
	fails(place, db.URLOf("older", "us-east"), folder, "no complete archive")
	if err := os.Remove(backup + ".settings.tar"); err != nil { // the rest is what release 0.3 keeps
		t.Fatal(err)
	}
	if text, err := restoreFrom(t, place, db.URLOf("older", "us-east"), folder); err != nil || !strings.Contains(text, "has no settings") {
		t.Fatal(text)
	}
	holds(filepath.Join(folder, "links.json"), "{}")
}

// TestTheBackupFindsThePrimary names a lost server and a standby before the primary. The account is the owner of a managed
// database, who also restores the backup.
func TestTheBackupFindsThePrimary(t *testing.T) {
	longtest.SkipLanding(t, "it backs up and restores a replicated database")
	longtest.Skip(t, "it backs up and restores a replicated database")
	prepareBackupScript(t)
	servers := replicas.Start(t, 2)
	primary, standby, lost := servers[0], servers[1], servers[2]
	lost.Crash()
	primary.Exec(`CREATE ROLE shop LOGIN CREATEROLE CREATEDB`)
	var hosts, ports []string
	for _, s := range []*replicas.Server{lost, standby, primary} {
		host, port, _ := net.SplitHostPort(s.Addr)
		hosts, ports = append(hosts, host), append(ports, port)
	}
	engine, err := cluster.FindEngine(cluster.Postgres)
	if err != nil {
		t.Fatal(err)
	}
	folder := t.TempDir()
	shell := func(command string) {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), "sh", "-ec", command)
		cmd.Env = append(cluster.DateEnvironment(), "PATH="+engine.Path+":"+os.Getenv("PATH"), "BACKUP_FOLDER="+folder,
			"PGUSER=shop", "PGHOST="+strings.Join(hosts, ","), "PGPORT="+strings.Join(ports, ","))
		if text, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v: %s", command, err, text)
		}
	}
	migrate := func(database string) store.Migrations {
		t.Helper()
		done, err := schematest.Migrate(t.Context(), "postgres://shop@"+primary.Addr+"/"+database+"?sslmode=disable", []string{"shop"}, slog.New(slog.DiscardHandler))
		if err != nil {
			t.Fatal(err)
		}
		return done
	}
	primary.Exec(`CREATE DATABASE punchclock OWNER shop`)
	migrate("punchclock")
	standby.Await(`SELECT EXISTS (SELECT FROM pg_database WHERE datname = 'punchclock')`)
	standby.Exec(`SELECT pg_wal_replay_pause()`) // it never gets the scratch database
	shell(`../../../scripts/release/files/backup-postgres`)
	shell(`PGHOST=${PGHOST##*,} PGPORT=${PGPORT##*,}
		createdb restored
		pg_restore --exit-on-error --no-owner --no-privileges --dbname restored "$BACKUP_FOLDER"/punchclock-*.dump`)
	if done := migrate("restored"); done.Restored == "" || len(done.Applied) != 0 {
		t.Errorf("migrate does not find a restored database with the whole schema: %+v", done)
	}
	all := "postgres://shop@" + lost.Addr + "," + standby.Addr + "," + primary.Addr + "/again?sslmode=disable"
	if text, err := restoreFrom(t, folder, all, t.TempDir()); err != nil || !strings.Contains(text, "asked to resend") {
		t.Errorf("backup restore with all hosts: %s", text)
	}
}

func mustExec(t *testing.T, url, sql string) {
	t.Helper()
	conn, err := pgx.Connect(t.Context(), url)
	if err == nil {
		defer conn.Close(context.Background()) //nolint:errcheck // the statement was answered
		_, err = conn.Exec(t.Context(), sql)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func mustQuery(t *testing.T, url, sql string) (value string) {
	t.Helper()
	conn, err := pgx.Connect(t.Context(), url)
	if err == nil {
		defer conn.Close(context.Background()) //nolint:errcheck // the statement was answered
		err = conn.QueryRow(t.Context(), sql).Scan(&value)
	}
	if err != nil {
		t.Fatal(err)
	}
	return value
}

// libpq returns the variables by which PostgreSQL's programs find a server.
func libpq(t *testing.T, from string) []string {
	t.Helper()
	u, err := url.Parse(from)
	if err != nil {
		t.Fatal(err)
	}
	q := u.Query()
	return []string{
		"PGHOST=" + u.Hostname(), "PGPORT=" + u.Port(), "PGUSER=" + u.User.Username(), "PGSSLMODE=" + q.Get("sslmode"),
		"PGSSLROOTCERT=" + q.Get("sslrootcert"), "PGSSLCERT=" + q.Get("sslcert"), "PGSSLKEY=" + q.Get("sslkey"),
	}
}

// prepareBackupScript puts the program on the PATH.
func prepareBackupScript(t *testing.T) {
	t.Helper()
	folder := t.TempDir()
	if _, err := cluster.Build(t.Context(), folder); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", folder+":"+os.Getenv("PATH"))
}
