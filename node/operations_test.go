package node_test

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// notRun has the beginnings of the commands that the walk leaves out, by reason. Every other command must succeed.
var notRun = map[string]string{
	"only AWS can answer it":             `aws |terraform |xargs .* terraform |cd live|TOPIC=`,
	"it needs an installed machine":      `(\(umask 077 && )?sudo |journalctl |df |iostat |ssh |echo .*(bashrc|sudo)|source `,
	"it needs the files of a release":    `sha256sum |tar |chmod |podman |kubectl |helm `,
	"it needs a monitoring server":       `prom[ (]|amtool `,
	"it needs the deployment's names":    `(until )?curl |kdig `,
	"it needs a token of a provider":     `cut .* TOKEN `,
	"it needs an owner's API key":        `punchclock enrol revoke COMPANY key:`, // see TestAnOperatorListsAndEndsKeys
	"it belongs to the operator's CA":    `openssl |mkdir -p ca|for user |done$`,
	"it needs CockroachDB":               `(timeout 10 )?cockroach |punchclock (backup|region promote|forecast --split) `,
	"the walk sets the variables itself": `export |OPERATOR\+?=`,
	"it is another test":                 `make test-(long|cockroach) `,
	"it runs until Ctrl-C":               `punchclock (top|console|company serve)\b`,
	"a sentence names only a part of it": `punchclock (company create|company move|enrol create|why|canary --once|punch --flush)$`,
}

// sectionsNotRun has the second-level headings of the sections that the walk leaves out, by page.
var sectionsNotRun = map[string][]string{
	// A recovery destroys the database, so this section has its own tests in node/lab/cluster.
	"backup.md": {"Continuous backups"},
	// This section needs the files of a release, and starts nodes of its own.
	"cockroachdb.md": {"Certify a cluster"},
	// These sections set up other programs.
	"monitoring.md": {"Set up", "Traces", "In AWS"},
}

// TestOperationsRunFromTopToBottom runs the commands of RUNBOOK and docs/operations in their order, with the database
// role that each page names. They remove regions, so the cluster is the test's own. PostgreSQL keeps that short.
func TestOperationsRunFromTopToBottom(t *testing.T) {
	longtest.SkipLanding(t, "it runs the operators' manual")
	t.Parallel()
	w := mustWalk(t)
	pages, err := filepath.Glob("../docs/operations/*.md")
	if err != nil {
		t.Fatal(err)
	}
	ran, left := 0, make(map[string]int)
	// Drills start clusters of their own, and the release test follows the page on containers in a sandbox.
	pages = slices.DeleteFunc(pages, func(p string) bool { return slices.Contains([]string{"drills.md", "containers.md"}, filepath.Base(p)) })
	for _, page := range append([]string{"../RUNBOOK.md"}, pages...) {
		for _, command := range shellCommands(textToWalk(t, page), page == "../RUNBOOK.md") {
			if why := reasonNotToRun(command); why != "" {
				left[why]++
				continue
			}
			ran++
			out := w.run(t, filepath.Base(page), command)
			if strings.Contains(command, "AS blocked_by") {
				w.lock.wantShown(t, out)
			}
		}
		if filepath.Base(page) == "backup.md" {
			// The page declares a restore last, and sends its reader back to the steps that follow one.
			w.run(t, "backup.md", "punchclock company complete")
		}
	}
	w.lock.wantEnded(t)
	t.Logf("%d commands ran; left out: %v", ran, left)
	if ran == 0 || len(left) != len(notRun) {
		t.Errorf("%d commands ran, and %d of the %d reasons are in use", ran, len(left), len(notRun))
	}
}

// textToWalk returns a page without its sectionsNotRun and their subsections. A missing heading stops the test, because
// the walk would otherwise run the commands of a section that was only renamed.
func textToWalk(t *testing.T, page string) string {
	t.Helper()
	const headingStart = "\n## "
	text := mustReadDocument(t, page)
	for _, heading := range sectionsNotRun[filepath.Base(page)] {
		before, rest, found := strings.Cut(text, headingStart+heading+"\n")
		if !found {
			t.Fatalf("%s has no section %q: update sectionsNotRun", page, heading)
		}
		text = before
		if next := strings.Index(rest, headingStart); next >= 0 {
			text += rest[next:]
		}
	}
	return text
}

func reasonNotToRun(command string) string {
	if strings.HasPrefix(command, "sudo punchclock init") {
		return "" // the walk gives it a folder and a database
	}
	for why, pattern := range notRun {
		if regexp.MustCompile(`^(` + pattern + `)`).MatchString(command) {
			return why
		}
	}
	return ""
}

// walk is the shell of an operator.
type walk struct {
	dir   string
	env   []string
	names []string // pairs: a placeholder and its value
	lock  *heldLock
}

// ownNames are the placeholders that a page means otherwise than the other pages.
var ownNames = map[string][]string{
	"regions.md": {"NAME", "sa-east", "create COMPANY", "create other"},
	"keys.md":    {"NEW", "$(fingerprint 2)", "OLD", "$(fingerprint 2)"}, // `use` swaps the two lines
	"install.md": {"=URL", `="$MIGRATOR"`},
}

// ownRoles are the roles that a page asks for in its text. The default is the operator.
var ownRoles = map[string]string{"backup.md": "ADMIN", "privacy.md": "MIGRATOR", "close-company.md": "MIGRATOR", "suspend-company.md": "MIGRATOR"}

const walkFunctions = `set -eo pipefail
pc() { env -u PUNCHCLOCK_DATABASE_URL punchclock --settings shop/node.yaml "$@"; }
fingerprint() { punchclock gossip keys list "$KEYS" | sed -n "$1p"; }
`

// run runs one command of a page, and returns its output.
func (w *walk) run(t *testing.T, page, command string) string {
	t.Helper()
	script := walkFunctions
	if role := ownRoles[page]; role != "" {
		script += "PUNCHCLOCK_DATABASE_URL=$" + role + "\n"
	}
	command = strings.NewReplacer(slices.Concat(ownNames[page], w.names)...).Replace(command)
	cmd := exec.CommandContext(longtest.Context(t), "bash", "-c", script+command)
	cmd.Dir, cmd.Env = w.dir, w.env
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Errorf("%s: %s: %v\n%s", page, command, err, out)
	}
	return string(out)
}

// mustWalk starts a cluster with the regions, companies and files that the pages take for granted.
func mustWalk(t *testing.T) *walk {
	t.Helper()
	c := mustOwnCluster(t, cluster.Postgres, "us-east-1", "eu-west-1", "eu-west")
	n, id, now := c.Region("eu-west-1")[0], punch.NewID().String(), time.Now().UTC()
	role := func(name string) string { return c.Database.URLAs("punchclock_"+name, cluster.DatabaseName, n.Region) }
	shop := c.Database.URLOf("shop", n.Region)
	w := &walk{dir: t.TempDir(), names: []string{
		"COMPANY", "acme", "EMPLOYEE", "anna", "WEBHOOK", "payroll", "PUNCH-ID", id, "PUNCH", id,
		"DATE", now.Format(time.DateOnly), "TIME", now.Format(time.RFC3339),
		"2026-11-30T06:00:00+01:00", now.Add(time.Hour).Format(time.RFC3339),
		"2026-11-28T09:14:00Z", now.Format(time.RFC3339),
		"-i NAME", "-i acme", "NAME", "eu-west", "REGION", "eu-west", "OTHER", "eu-west-1",
		"URL", n.PublicURL, "FILE", "operator.token", "FOLDER/SERIAL", "outbox", "terraform/live/", "",
		"/etc/punchclock/gossip.keys", c.GossipKeyFile(), "/etc/punchclock/", "",
		"sudo punchclock init", `punchclock init --no-start --folder shop --database-url "$OLD" --public-addr ` + freeAddr(t) + " --ops-addr " + freeAddr(t),
		"./punchclock-linux-amd64", "punchclock", "postgres://punchclock_operator@…", role("operator"),
	}}
	w.env = append(os.Environ(), "PATH="+filepath.Dir(shared.binary)+":"+os.Getenv("PATH"),
		"GORACE=atexit_sleep_ms=0", "PUNCHCLOCK_OUTBOX=outbox", "KEYS="+c.GossipKeyFile(),
		"OPERATOR="+role("operator"), "MIGRATOR="+role("migrator"), "ADMIN="+c.DatabaseURL(n.Region),
		"OLD="+shop, "NEW="+role("migrator"), "PUNCHCLOCK_DATABASE_URL="+role("operator"),
		"PUNCHCLOCK_OPS_URL="+n.OpsURL, "PUNCHCLOCK_TOKEN_FILE=operator.token")
	files := rosterExamples(t)
	files["operator.token"] = tokenFor(t, "acme", auth.Operator)
	files["canary.token"] = token(t, "canary")
	files["canary.yaml"] = fmt.Sprintf("entry: [any=%s]\nhome: [us-east-1=canary.token]\n", n.PublicURL)
	files["left.csv"] = "employee;name;active_to\n4711;Carla;2020-01-31\n"
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(w.dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	w.run(t, "", `for id in acme canary; do
			punchclock company create $id --name $id --home-region us-east-1 --time-zone UTC
		done
		punchclock employee import left.csv --company acme --rebuild
		punchclock webhook add acme payroll https://payroll.invalid/`)
	wantStatus(t, post(t, n, token(t, "acme"), body{"id": id, "employee": "anna", "kind": "in"}), 201, "")
	w.run(t, "", "punchclock attendance rebuild acme --from DATE") // `attendance check` must not race with the fold

	// The runbook's steps for PostgreSQL need a session to end, a replication slot to drop and a table to vacuum.
	w.lock = mustHoldLock(t, role("node"))
	w.run(t, "", `psql "$ADMIN" -c "SELECT pg_create_physical_replication_slot('unused')"`)
	w.names = append(w.names, "(PID)", fmt.Sprintf("(%d)", w.lock.holder), "'SLOT'", "'unused'", "ANALYZE) TABLE", "ANALYZE) days")
	return w
}

// heldLock is what a dead node leaves behind: one session is idle in a transaction and holds a lock, and another session
// waits for that lock. The lock is an advisory one, so that it does not block the other commands of the walk.
type heldLock struct {
	holder uint32     // process id of the idle session
	waited chan error // gets the result of the waiting statement
}

func mustHoldLock(t *testing.T, url string) *heldLock {
	t.Helper()
	const lockSQL = `SELECT pg_advisory_xact_lock(1)`
	connect := func() *pgx.Conn {
		conn, err := pgx.Connect(t.Context(), url)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = conn.Close(context.Background()) }) // the runbook has ended one of the sessions
		return conn
	}
	holder := connect()
	waiter := connect()
	if _, err := holder.Exec(t.Context(), "BEGIN; "+lockSQL); err != nil {
		t.Fatal(err)
	}

	lock := &heldLock{holder: holder.PgConn().PID(), waited: make(chan error, 1)}
	var waiting sync.WaitGroup
	waiting.Go(func() {
		_, err := waiter.Exec(t.Context(), lockSQL)
		lock.waited <- err
	})
	t.Cleanup(waiting.Wait)
	return lock
}

// wantShown checks that the output of the runbook's query names the holder as the blocker of another session.
func (l *heldLock) wantShown(t *testing.T, out string) {
	t.Helper()
	if !strings.Contains(out, fmt.Sprintf("{%d}", l.holder)) {
		t.Errorf("the runbook's query shows no session that is blocked by %d:\n%s", l.holder, out)
	}
}

// wantEnded checks that the waiting session has got the lock, which it can only after the holder's session has ended.
func (l *heldLock) wantEnded(t *testing.T) {
	t.Helper()
	select {
	case err := <-l.waited:
		if err != nil {
			t.Errorf("the session that waited for the lock failed: %v", err)
		}
	default:
		t.Errorf("no command has ended the session %d, which holds a lock", l.holder)
	}
}

// rosterExamples returns the files that the page on imports shows, by the titles of their code blocks.
// Their dates move ahead: an import refuses past rules.
func rosterExamples(t *testing.T) map[string]string {
	t.Helper()
	page, err := os.ReadFile("../docs/integrating/imports.md")
	if err != nil {
		t.Fatal(err)
	}
	files := make(map[string]string)
	for _, block := range regexp.MustCompile("(?s)```\\w+ title=\"(.+?)\"\n(.*?)```").FindAllStringSubmatch(string(page), -1) {
		files[block[1]] = strings.ReplaceAll(block[2], "2026", time.Now().AddDate(1, 0, 0).Format("2006"))
	}
	return files
}

// mustOwnCluster starts one node in each region, for one test.
func mustOwnCluster(t *testing.T, engine string, regions ...string) *cluster.Cluster {
	t.Helper()
	if _, err := cluster.FindEngine(engine); err != nil {
		t.Skip(err)
	}
	cfg := cluster.Config{Binary: mustBinary(t), Engine: engine, Regions: regions, NodesPerRegion: 1, JWKS: shared.jwks}
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	c, err := cluster.Start(ctx, cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if t.Failed() {
			c.Keep()
			t.Log("logs are kept in", c.Dir())
		}
		if err := c.Stop(context.Background()); err != nil {
			t.Error(err)
		}
	})
	return c
}
