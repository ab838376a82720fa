package compat

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/executable"
)

const (
	home    = "eu-west"
	company = "eu-west-co01" // as cluster.Setup names it
	// patience bounds each wait. Only a test that fails needs all of it.
	patience = 2 * time.Minute
)

// lacks names the subjects that a release cannot store. A release without an entry is tested with all of them, so that
// none is left out unnoticed.
var lacks = map[string][]string{
	"ce74aa8": slices.Concat(newIn02, newIn03, newIn04, newIn05, newIn06, newIn07),
	"81c5b43": slices.Concat(newIn03, newIn04, newIn05, newIn06, newIn07),
	"6b7eb94": slices.Concat(newIn04, newIn05, newIn06, newIn07),
	"d86c603": slices.Concat(newIn05, newIn06, newIn07),
	"8b0c2b5": slices.Concat(newIn06, newIn07),
	"92e1c07": newIn07,
}

var (
	newIn02 = []string{"links", "sessions", "attendance"}
	newIn03 = []string{"rota", "leave", "roles", "layouts"}
	newIn04 = []string{"sites", "drafts", "ledger", "passkeys", "seals", compactRows}
	newIn05 = []string{"API keys", "webhooks", "answers", "sign-offs", "approvals", "standby", "unpaid leave", "payouts", "sealed rules"}
	newIn06 = []string{"counts", "notes", "import records", "office rules", askingOnRequest}
	newIn07 = []string{"banked overtime", "wages", "push devices", "closings", "China's preset"}
)

func releaseHas(release, subject string) bool { return !slices.Contains(lacks[release], subject) }

// flagCases lets the laboratory, which knows only today's flags, start the node of a release that has other ones. Each
// entry is a list of cases for the shell. A release that takes today's flags needs no entry.
var flagCases = map[string]string{
	"ce74aa8": `
		--peer-cert-file=*) arg=--peer-certificate-file=${arg#*=} ;;
		--peer-ca-file=*) arg=--peer-authority-file=${arg#*=} ;;
		--deployment=*) arg=--gossip-label=${arg#*=} ;;
		--public-origins=* | --overload-wait=*) continue ;;`,
}

// wrapper runs a release with its flagCases. It also hides the laboratory's variables, which ce74aa8 refuses as unknown
// settings.
const wrapper = `#!/bin/sh
for name in $(env | grep -o '^PUNCHCLOCK_LAB_[A-Z_]*'); do unset "$name"; done
for arg do
	shift
	case $arg in %s
	esac
	set -- "$@" "$arg"
done
exec '%s' "$@"
`

// releases returns the folder of each release.
func releases(t *testing.T) (folders []string) {
	t.Helper()
	root := os.Getenv("PUNCHCLOCK_LAB_RELEASES")
	if root == "" {
		t.Skip("PUNCHCLOCK_LAB_RELEASES is not set: run make compat")
	}
	entries, err := os.ReadDir(root)
	for _, entry := range entries {
		if !entry.Type().IsRegular() {
			folders = append(folders, filepath.Join(root, entry.Name()))
		}
	}
	if err != nil || len(folders) == 0 {
		t.Fatalf("PUNCHCLOCK_LAB_RELEASES: found no release in %s (%v)", root, err)
	}
	return folders
}

// site is an installation with one node and one company. It runs a release until upgrade, and today's code afterwards.
type site struct {
	*testing.T
	env     *cluster.Environment
	release string // its commit
	binary  string
	links   string            // the links file, if the release has links
	tokens  map[string]string // of links, by role
	manager string            // a token
	owner   string            // the token of Frida's session, once storePasskeys has run
	// finalized is whether a release before today has finalized the database.
	finalized bool
	seals     seals
	// readings are the ways to look at what has been stored so far, and uses are the ways to work with it.
	readings []reading
	uses     []func()
}

// reading is a request or a command, and what the release returned for it.
type reading struct {
	name string
	read func() string
	old  string
}

func newSite(t *testing.T, release string) *site {
	t.Helper()
	binary := filepath.Join(release, "bin", "punchclock")
	if cases, ok := flagCases[filepath.Base(release)]; ok {
		script := fmt.Sprintf(wrapper, cases, binary)
		binary = filepath.Join(t.TempDir(), "punchclock")
		if err := executable.Write(binary, []byte(script)); err != nil {
			t.Fatal(err)
		}
	}
	s := &site{T: t, release: filepath.Base(release), binary: binary, tokens: map[string]string{}}
	if s.has("links") { // as on one machine without an identity provider, everybody signs in by a link
		s.links = filepath.Join(t.TempDir(), "links.json")
		for role, subject := range map[string]string{"manager": "mia", "employee": "anna", "payroll": "erp", "kiosk": "gate-1"} {
			s.tokens[role] = s.link(role, subject)
		}
	}
	s.finalized = s.has(compactRows)
	s.addSealKey()
	setup := cluster.Setup{Engine: cluster.Postgres, NodesPerRegion: 1, CompaniesPerRegion: 1, Binary: binary}
	env, err := setup.Start(t.Context(), t.Output(), func(c *cluster.Config) {
		c.Regions, c.JWKS = []string{home}, cmp.Or(s.links, c.JWKS)
		// The sites share the machine with other tests, and a node that found it busy would refuse requests.
		c.ExtraFlags = []string{"--overload-wait=1h", "--public-origins=" + passkeyOrigin}
		// No load balancer has to notice that a node is stopping.
		c.ExtraFlags = append(c.ExtraFlags, "--drain-delay=0s")
		c.ExtraEnv = s.sealSettings
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if t.Failed() {
			env.Keep()
		}
		if err := env.Close(context.Background()); err != nil {
			t.Error(err)
		}
	})
	s.env, s.manager = env, cmp.Or(s.tokens["manager"], env.Companies[0].Token)
	return s
}

// link adds a link to the links file and returns its token.
func (s *site) link(role, subject string) string {
	s.Helper()
	words := strings.Fields(s.run("link", "create", company, subject, "--role="+role, "--token-jwks="+s.links))
	return words[len(words)-1]
}

func (s *site) has(subject string) bool { return releaseHas(s.release, subject) }

func (s *site) migrate(binary string) {
	s.Helper()
	s.binary = binary
	s.Log(s.run("migrate", s.database(), "--regions="+home))
}

// remember takes the readings with which compare compares.
func (s *site) remember() {
	s.Helper()
	s.awaitFolds()
	for i, r := range s.readings {
		s.readings[i].old = r.read()
	}
}

func (s *site) awaitFolds() {
	s.Helper()
	if s.has("attendance") {
		// Days and totals say whether folds are pending, which would differ in the next reading.
		export := "/v1/export/days?format=csv&from=" + date(closedDay) + "&to=" + date(sealedDay)
		s.await("the pending folds", func() bool { return strings.Contains(s.call(s.manager, "GET", export, ""), "folds_pending=false") })
	}
}

// compare repeats the readings.
func (s *site) compare() {
	s.Helper()
	for _, r := range s.readings {
		s.same(r.name, r.old, r.read())
	}
}

// upgrade migrates the database and replaces the node, on the same addresses.
func (s *site) upgrade(binary string) {
	s.Helper()
	s.migrate(binary)
	s.replaceNode(binary)
}

func (s *site) replaceNode(binary string) {
	s.Helper()
	s.stopNode()
	s.startNode(binary)
}

func (s *site) stopNode() {
	s.Helper()
	if err := s.env.RemoveNodes(s.Context(), home, s.env.Say); err != nil {
		s.Fatal(err)
	}
}

func (s *site) startNode(binary string) {
	s.Helper()
	if err := s.env.SetNodes(s.Context(), home, cluster.NodeGroup{Count: 1, Binary: binary}, s.env.Say); err != nil {
		s.Fatal(err)
	}
}

func (s *site) url() string      { return s.env.Nodes()[0].PublicURL }
func (s *site) database() string { return "--database-url=" + s.env.DatabaseURL(home) }

// file writes a file and returns its path.
func (s *site) file(name, content string) string {
	s.Helper()
	if err := os.WriteFile(s.env.Path(name), []byte(content), 0o600); err != nil {
		s.Fatal(err)
	}
	return s.env.Path(name)
}

// run runs a command that must succeed, and returns its standard output.
func (s *site) run(args ...string) string { s.Helper(); return s.exits(0, args...) }

// exits runs a command that must end with a status, and returns its standard output.
func (s *site) exits(status int, args ...string) string {
	s.Helper()
	ctx, cancel := context.WithTimeout(s.Context(), patience)
	defer cancel()
	var stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, s.binary, args...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if got := cmd.ProcessState.ExitCode(); got != status {
		s.Fatalf("%s %s: status %d (%v), want %d\n%s%s", s.binary, strings.Join(args, " "), got, err, status, out, &stderr)
	}
	return strings.TrimSpace(string(out))
}

// request calls the node's API. A body that does not begin like JSON is sent as CSV.
func (s *site) request(token, method, path, body string) (status int, response string) {
	s.Helper()
	r, err := http.NewRequestWithContext(s.Context(), method, s.url()+path, strings.NewReader(body))
	if err != nil {
		s.Fatal(err)
	}
	if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	if strings.HasPrefix(body, "{") {
		r.Header.Set("Content-Type", "application/json")
	} else if body != "" {
		r.Header.Set("Content-Type", "text/csv")
	}
	r.Close = true // an idle connection would not survive the upgrade
	res, err := (&http.Client{Timeout: patience}).Do(r)
	if err != nil {
		s.Fatal(err)
	}
	text, err := io.ReadAll(res.Body)
	if err = errors.Join(err, res.Body.Close()); err != nil {
		s.Fatalf("%s %s: %v", method, path, err)
	}
	return res.StatusCode, string(text)
}

// call sends a request that must succeed.
func (s *site) call(token, method, path, body string) string {
	s.Helper()
	status, response := s.request(token, method, path, body)
	if status/100 != 2 {
		s.Fatalf("%s %s %s: status %d, want success: %s", method, path, body, status, response)
	}
	return response
}

// shows reads a path whose response must contain a text.
func (s *site) shows(token, path, want string) {
	s.Helper()
	if got := s.call(token, "GET", path, ""); !strings.Contains(got, want) {
		s.Errorf("GET %s lacks %q:\n%s", path, want, got)
	}
}

// refuses sends a request that must fail with a status.
func (s *site) refuses(want int, token, method, path, body string) {
	s.Helper()
	if status, response := s.request(token, method, path, body); status != want {
		s.Errorf("%s %s %s: status %d, want %d: %s", method, path, body, status, want, response)
	}
}

// rows returns the punches of an employee as the database has them, a line of JSON each. No command of ce74aa8 shows
// their notes and sources.
func (s *site) rows(employee string) (lines string) {
	s.Helper()
	conn, err := pgx.Connect(s.Context(), s.env.DatabaseURL(home))
	if err == nil {
		err = conn.QueryRow(s.Context(), `SELECT coalesce(string_agg(json_build_object('id', punch_id, 'employee', employee_id,
			'kind', kind, 'at', to_char(punched_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"'),
			'source', source, 'note', note)::text, E'\n' ORDER BY punched_at), '')
			FROM punches WHERE employee_id = $1`, employee).Scan(&lines)
		err = errors.Join(err, conn.Close(s.Context()))
	}
	if err != nil {
		s.Fatal(err)
	}
	return lines
}

// same fails the test unless now has all that old has.
func (s *site) same(name, old, now string) {
	s.Helper()
	for _, difference := range differences("", parse(old), parse(now)) {
		if (s.release != "81c5b43" && s.release != "6b7eb94") || !corrected.MatchString(difference) { // fold versions 1 and 2
			s.Errorf("%s: %s", name, difference)
		}
	}
}

func (s *site) await(what string, done func() bool) {
	s.Helper()
	ctx, cancel := context.WithTimeout(s.Context(), patience)
	defer cancel()
	for !done() {
		if !routine.Sleep(ctx, 200*time.Millisecond) {
			s.Fatalf("waited %v for %s", patience, what)
		}
	}
}

// watch adds a reading. The release's output must contain the marker, because comparing two empty lists proves nothing.
func (s *site) watch(name, marker string, read func() string) {
	s.readings = append(s.readings, reading{name: name, read: func() string {
		s.Helper()
		out := read()
		if !strings.Contains(out, marker) {
			s.Errorf("%s of %s lacks %q:\n%s", name, s.binary, marker, out)
		}
		return out
	}})
}

func (s *site) watchGet(token, path, marker string) {
	s.watch("GET "+path, marker, func() string { return s.call(token, "GET", path, "") })
}

// exportLayout downloads an export through a layout. If this release asks about amounts that the layout lacks, it sends the
// answer that the refusal gives, which earlier releases would not accept.
func (s *site) exportLayout(token, path string) string {
	s.Helper()
	status, response := s.request(token, "GET", path, "")
	if status == http.StatusOK {
		return response
	}
	return s.call(token, "GET", path+"&"+exclusions.FindString(response), "")
}

var exclusions = regexp.MustCompile(`exclude=[^"]+`)

func (s *site) watchCommand(marker string, args ...string) {
	s.watch(strings.Join(args[:2], " "), marker, func() string { return s.run(args...) })
}
