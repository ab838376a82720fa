package main

import (
	"context"
	"log/slog"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/crdb"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/replicas"
)

// TestBackupsOfOneMachine runs the program of the backup timer. It must refuse a backup that misses rows. A good one is
// restored by the steps of docs/operations/one-machine.md.
func TestBackupsOfOneMachine(t *testing.T) {
	longtest.Skip(t, "it backs up and restores a database")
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
	if _, err := crdb.Migrate(ctx, live, []string{"shop"}, slog.New(slog.DiscardHandler)); err != nil {
		t.Fatal(err)
	}
	run(ctx, []string{"company", "create", "shop", "--name=Shop", "--home-region=shop", "--time-zone=UTC", "--database-url=" + live})
	mustExec(t, live, `INSERT INTO punches (crdb_region, company_id, day, employee_id, punch_id, kind, punched_at, received_at, recorded_at,
			zone, utc_offset, entry_region, late, review, fingerprint)
		SELECT 'shop', 'shop', date '2026-11-01' + n / 100, 'e' || n % 40, gen_random_uuid(), 'in', now(), now(), now(),
			'UTC', 0, 'shop', false, false, decode(md5(n::text), 'hex') FROM generate_series(1, 1000) AS n`)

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
		got := mustQuery(t, live, `SELECT string_agg(name || '=' || regexp_replace(value, '^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$', 'TIME'), ','
			ORDER BY name) FROM controls WHERE name LIKE 'last backup%'`)
		if got != want {
			t.Errorf("controls has %q, want %q", got, want)
		}
	}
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

	machine := t.TempDir()
	collect := exec.CommandContext(ctx, "sh", "-ec", `mkdir -p etc/punchclock/mail etc/default
		echo 'alone: true' >etc/punchclock/node.yaml; echo secret >etc/punchclock/mail/password; chmod 640 etc/punchclock/mail/password
		echo BACKUP_COPY=/mnt/nas >etc/default/punchclock-backup; "$0" --settings .`, program)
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
	if err := os.WriteFile(filepath.Join(broken, "pg_dump"), []byte("#!/bin/sh\nexec "+dump+" --exclude-table-data='punches*' \"$@\"\n"), 0o700); err != nil {
		t.Fatal(err)
	}
	text, err = backup("PATH=" + broken + ":" + os.Getenv("PATH"))
	if err == nil || !strings.Contains(text, "other rows than the database") || !strings.Contains(text, "< punches|shop|2026-11-01|99") {
		t.Errorf("a backup without punches: %v: %s", err, text)
	}
	if left, err := os.ReadDir(folder); err != nil || len(left) != 4 { // the good one, its settings, the links and the lock
		t.Errorf("the folder has %v, %v; want the first backup alone", left, err)
	}

	if err := db.CreateDatabase(ctx, "restored"); err != nil {
		t.Fatal(err)
	}
	restore := exec.CommandContext(ctx, "pg_restore", "--exit-on-error", "--no-owner", "--no-privileges", "--dbname=restored", files[0])
	restore.Env = append(os.Environ(), libpq(t, live)...)
	if text, err := restore.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, text)
	}
	if done, err := crdb.Migrate(ctx, db.URLOf("restored", "us-east"), nil, slog.New(slog.DiscardHandler)); err != nil || done.Restored == "" {
		t.Fatalf("migrate takes the restored database for complete: %+v, %v", done, err)
	}
	mustExec(t, db.URLAs(crdb.NodeRole, "restored", "us-east"), `SELECT 1 / (count(*) / 1000) FROM punches`) // fails without rows or rights
}

// TestTheBackupFindsThePrimary names a lost server and a standby before the primary. The account is the owner of a managed
// database, who also restores the backup.
func TestTheBackupFindsThePrimary(t *testing.T) {
	longtest.Skip(t, "it backs up and restores a replicated database")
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
		cmd.Env = []string{"PATH=" + engine.Path + ":" + os.Getenv("PATH"), "BACKUP_FOLDER=" + folder,
			"PGUSER=shop", "PGHOST=" + strings.Join(hosts, ","), "PGPORT=" + strings.Join(ports, ",")}
		if text, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v: %s", command, err, text)
		}
	}
	migrate := func(database string) crdb.Migrations {
		t.Helper()
		done, err := crdb.Migrate(t.Context(), "postgres://shop@"+primary.Addr+"/"+database+"?sslmode=disable", []string{"shop"}, slog.New(slog.DiscardHandler))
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
