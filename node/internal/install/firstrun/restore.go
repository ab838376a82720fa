package firstrun

import (
	"bufio"
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/install/backup"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// Dump is a backup of PostgreSQL, as package pgbackup makes it.
type Dump struct {
	Path string
	// PassedOver names the dumps from the future that FindDump has ignored when it chose the newest one.
	PassedOver []string

	digest       string
	archive      *os.File // in clear text
	identityFile string
}

// StampLayout is the time in a backup's name, in UTC.
const StampLayout = "20060102T150405Z"

var dumpName = regexp.MustCompile(`^(.+)-(\d{8}T\d{6}Z)\.dump(\.age)?$`)

// SupersededFile returns the name of the file that marks a dump as older than a dump with an earlier date, which the file names.
// The mark is true whichever of the two clocks was wrong.
func SupersededFile(dump string) string { return dumpName.ReplaceAllString(dump, "$1-$2.superseded") }

// ifDamaged is the advice for a backup that cannot be read. The restore does not fall back on an older backup by itself,
// because that loses more data than another copy of the same backup would.
const ifDamaged = "if the file is damaged, copy it again, or choose an older backup with --name"

// FindDump returns the backup at the path from. If from is a folder, it returns the backup with the given name, or else
// the newest one. Only an encrypted backup needs age's identityFile. If FindDump succeeds, the caller must call Close.
func FindDump(ctx context.Context, from, name, identityFile string) (d Dump, err error) {
	info, err := os.Stat(from)
	switch {
	case err != nil:
		return d, fmt.Errorf("--from: %w", err)
	case !info.IsDir() && name != "":
		return d, fmt.Errorf("--name: needs a folder in --from, and %s is a file", from)
	case info.IsDir() && name == "":
		if name, d.PassedOver, err = newestDump(from); err != nil {
			return d, err
		}
	}

	if d.Path, err = filepath.Abs(filepath.Join(from, name)); err != nil {
		return d, err
	}
	d.identityFile = identityFile
	if d.archive, err = openClear(d.Path, identityFile); err != nil {
		return d, err
	}
	sum := sha256.New()
	if _, err = io.Copy(sum, d.archive); err == nil {
		err = d.check(ctx)
	}
	if err != nil {
		d.Close()
		return d, err
	}
	d.digest = hex.EncodeToString(sum.Sum(nil))
	return d, nil
}

// Close releases the dump's file, and with it the decrypted copy of an encrypted dump.
func (d Dump) Close() {
	_ = d.archive.Close() // its content is no longer needed
}

// pgRestore prepares a run of pg_restore, which gets the archive as its input because a decrypted archive has no name.
func (d Dump) pgRestore(ctx context.Context, args ...string) (*exec.Cmd, error) {
	cmd := exec.CommandContext(ctx, "pg_restore", args...)
	cmd.Stdin = d.archive
	_, err := d.archive.Seek(0, io.SeekStart)
	return cmd, err
}

// check returns an error unless pg_restore can read the dump's table of contents and finds Punchclock's tables there.
func (d Dump) check(ctx context.Context) error {
	list, err := d.pgRestore(ctx, "--list")
	if err != nil {
		return err
	}
	var complaint bytes.Buffer
	list.Env = append(os.Environ(), "LC_ALL=C") // so that its complaint is not translated
	list.Stderr = &complaint
	contents, err := list.Output()
	switch {
	case errors.Is(err, exec.ErrNotFound):
		return errors.New("pg_restore was not found: install PostgreSQL, as with `apt install postgresql`")
	case err != nil && bytes.Contains(complaint.Bytes(), []byte("unsupported version")):
		return fmt.Errorf("%s was made by a newer PostgreSQL than this machine has: %s\n"+
			"install %s or a later version", d.Path, bytes.TrimSpace(complaint.Bytes()), d.madeBy())
	case err != nil:
		return fmt.Errorf("%s cannot be read as a backup: %w: %s\n%s", d.Path, err, bytes.TrimSpace(complaint.Bytes()), ifDamaged)
	case !bytes.Contains(contents, []byte(" TABLE public punches ")) || !bytes.Contains(contents, []byte(" TABLE DATA public companies ")):
		return fmt.Errorf("%s is no backup of Punchclock: it lacks punches or companies", d.Path)
	}
	return nil
}

// versionInHeader matches a major version at the start of a string of a dump's header, which follows the string's length.
var versionInHeader = regexp.MustCompile(`\x00(\d\d)\.\d`)

// madeBy names the PostgreSQL that can read the dump. An older pg_restore stops before it prints that, so madeBy looks at
// the header itself, which ends with the server's version and then the version of pg_dump.
func (d Dump) madeBy() string {
	header := make([]byte, 512)
	n, _ := d.archive.ReadAt(header, 0) // whatever could be read is searched
	versions := versionInHeader.FindAllSubmatch(header[:n], 2)
	if len(versions) < 2 {
		return "the version of PostgreSQL that made the backup"
	}
	return "PostgreSQL " + string(versions[1][1])
}

// newestDump returns the name of the newest dump in a folder that is not from the future, and the names of those that are.
func newestDump(folder string) (newest string, future []string, err error) {
	entries, err := os.ReadDir(folder) // sorted by name, and so by time
	if err != nil {
		return "", nil, fmt.Errorf("--from: %w", err)
	}
	now := time.Now()
	database := ""
	for _, e := range entries {
		found := dumpName.FindStringSubmatch(e.Name())
		if found == nil {
			continue
		}
		if database != "" && database != found[1] {
			return "", nil, fmt.Errorf("%s has backups of %q and of %q: choose one with --name", folder, database, found[1])
		}
		database = found[1]
		began, err := time.Parse(StampLayout, found[2])
		switch {
		case err != nil: // someone has named the file wrongly
		case backup.FromFuture(began, now):
			future = append(future, e.Name())
		default:
			newest = e.Name()
		}
	}
	switch {
	case newest != "":
		return newest, future, checkNotSuperseded(folder, newest)
	case len(future) > 0:
		return "", nil, fmt.Errorf("every backup in %s is dated in the future: check this machine's clock, which shows %s, or choose one with --name",
			folder, now.UTC().Format(time.RFC3339))
	default:
		return "", nil, fmt.Errorf("%s has no backup with a name such as punchclock-20261128T091500Z.dump", folder)
	}
}

// checkNotSuperseded refuses a dump that only looks like the newest one, because its wrong date has come.
func checkNotSuperseded(folder, dump string) error {
	later, err := os.ReadFile(filepath.Join(folder, SupersededFile(dump)))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	return fmt.Errorf("%s has the latest date, but a clock was wrong and another backup was made after it: choose with --name, most likely %.200s",
		names.Printable(dump), names.Printable(string(later)))
}

// unfinishedControl names a row in the table controls, which holds the digest of the loaded dump until the restore is
// finished. The row is committed together with the data, so that a second run can tell the work of an interrupted run
// from other data, which it must refuse to overwrite.
const unfinishedControl = "unfinished restore"

// HasData is the refusal to restore into a database that is not empty.
type HasData struct {
	Database  string
	Companies int
}

func (e *HasData) Error() string {
	return fmt.Sprintf("the database %q already has tables (companies: %d), and a restore never overwrites; nothing was changed\n"+
		"stop the nodes and rename it (ALTER DATABASE … RENAME TO …), or name a new one in --database-url", e.Database, e.Companies)
}

// Load creates the database on the primary if it is missing, and loads the dump in one transaction, so that an
// interruption leaves the database empty. If this dump has been loaded already and Finish has not been called yet, Load
// does nothing.
func (d Dump) Load(ctx context.Context, primary *pgx.ConnConfig) error {
	conn, err := connectCreating(ctx, primary)
	if err != nil {
		return fmt.Errorf("%w\nthe restore needs a running PostgreSQL 15 or newer, and either sudo or an administrator's --database-url", err)
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // it rolls back what was not committed
	// The lock waits for an interrupted run, whose statements or even whose commit the server may still be executing.
	if _, err := conn.Exec(ctx, `SELECT pg_advisory_lock(hashtext($1))`, unfinishedControl); err != nil {
		return err
	}
	if loaded, err := d.loaded(ctx, conn); loaded || err != nil {
		return err
	}
	return pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error {
		if err := d.replay(ctx, conn); err != nil {
			return fmt.Errorf("load %s: %w\nthe database is still empty", d.Path, err)
		}
		_, err := tx.Exec(ctx, `INSERT INTO public.controls (name, value, version) VALUES ($1, $2, 1)
			ON CONFLICT (name) DO UPDATE SET value = excluded.value`, unfinishedControl, d.digest)
		return err
	})
}

// Finish ends a restore. From then on the database is refused like any other that has data.
func (d Dump) Finish(ctx context.Context, primary *pgx.ConnConfig) error {
	return statement(ctx, primary, `DELETE FROM controls WHERE name = '`+unfinishedControl+`'`)
}

// loaded returns false for an empty database, true for one with an unfinished restore of this dump, and otherwise HasData.
func (d Dump) loaded(ctx context.Context, conn *pgx.Conn) (ours bool, err error) {
	var tables, punchclock bool
	err = conn.QueryRow(ctx, `SELECT count(*) > 0, to_regclass('public.controls') IS NOT NULL AND to_regclass('public.companies') IS NOT NULL
		FROM pg_class AS c JOIN pg_namespace AS n ON n.oid = c.relnamespace
		WHERE c.relkind IN ('r', 'p') AND n.nspname <> 'information_schema' AND n.nspname !~ '^pg_'`).Scan(&tables, &punchclock)
	if err != nil || !tables {
		return false, err
	}
	refusal := &HasData{Database: conn.Config().Database}
	if punchclock {
		err = conn.QueryRow(ctx, `SELECT EXISTS (SELECT FROM public.controls WHERE name = $1 AND value = $2), count(*) FROM public.companies`,
			unfinishedControl, d.digest).Scan(&ours, &refusal.Companies)
	}
	if err != nil || ours {
		return ours, err
	}
	return false, refusal
}

// replay runs the dump's SQL on conn. pg_restore is used only to translate the archive into SQL, because on a connection
// of its own it could not share our transaction, and would need the URL's hosts, certificates and password in libpq's
// terms. The dump's owners are dropped, so the tables belong to the administrator, which is how a migration detects the
// restore.
func (d Dump) replay(ctx context.Context, conn *pgx.Conn) error {
	cmd, err := d.pgRestore(ctx, "--no-owner", "--no-privileges", "--no-tablespaces", "--file=-")
	if err != nil {
		return err
	}
	var complaint bytes.Buffer
	cmd.Stderr = &complaint
	script, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return err
	}
	if err = runScript(ctx, conn, bufio.NewReader(script)); err != nil {
		_ = cmd.Process.Kill() // it may have ended
	}
	if ended := cmd.Wait(); ended != nil && (err == nil || complaint.Len() > 0) {
		return fmt.Errorf("%w: %s\n%s", ended, bytes.TrimSpace(complaint.Bytes()), ifDamaged)
	}
	return err
}

// runScript runs the output of pg_restore: statements, and after each COPY its rows.
func runScript(ctx context.Context, conn *pgx.Conn, script *bufio.Reader) error {
	var statements strings.Builder
	flush := func() error {
		defer statements.Reset()
		return conn.PgConn().Exec(ctx, statements.String()).Close()
	}
	for {
		line, err := script.ReadString('\n')
		switch {
		case errors.Is(err, io.EOF):
			statements.WriteString(line)
			return flush()
		case err != nil:
			return err
		case strings.HasPrefix(line, `\restrict `), strings.HasPrefix(line, `\unrestrict `): // these are for psql
		case strings.HasPrefix(line, "COPY ") && strings.HasSuffix(line, " FROM stdin;\n"):
			if err := flush(); err != nil {
				return err
			}
			if _, err := conn.PgConn().CopyFrom(ctx, &copyRows{script: script}, line); err != nil {
				return err
			}
		default:
			statements.WriteString(line)
		}
	}
}

// copyRows reads the rows of one COPY. They end at the line \. which no value can imitate, because COPY escapes backslashes.
type copyRows struct {
	script *bufio.Reader
	rest   bytes.Buffer
	ended  bool
}

func (r *copyRows) Read(p []byte) (int, error) {
	for !r.ended && r.rest.Len() < len(p) {
		line, err := r.script.ReadBytes('\n')
		if err != nil {
			return 0, errors.New("the backup ends within a table") // io.EOF would complete the COPY
		}
		if r.ended = string(line) == "\\.\n"; !r.ended {
			r.rest.Write(line)
		}
	}
	return r.rest.Read(p)
}
