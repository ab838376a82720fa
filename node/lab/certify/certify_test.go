package certify

import (
	"context"
	"io"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/sqlrelay"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// site is an operator's database server, with the command that certifies it.
type site struct {
	Command
	t *testing.T
}

func newSite(t *testing.T, relay *sqlrelay.Config) *site {
	longtest.SkipUnlessKept(t)
	ctx := t.Context()
	engine := cluster.TestEngines()[0].Name
	if relay != nil {
		if engine != cluster.Postgres {
			t.Skip("the relay needs PostgreSQL")
		}
		ctx = sqlrelay.With(ctx, *relay)
	}
	binary, err := cluster.Build(ctx, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	db, err := cluster.StartDatabase(ctx, cluster.Config{Engine: engine, NoFsync: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Stop(context.Background()) })
	return &site{Command{DatabaseURL: []string{db.AdminURL()}, Binary: binary}, t}
}

// addURL adds the URL of one of the relay's regions.
func (s *site) addURL(region string) {
	s.DatabaseURL = append(s.DatabaseURL, s.DatabaseURL[0]+"&"+sqlrelay.Gateway+"="+region)
}

// ask runs a statement as the administrator, and returns its first column.
func (s *site) ask(sql string) (list []string) {
	s.t.Helper()
	cfg, err := pgx.ParseConfig(s.DatabaseURL[0])
	if err == nil {
		err = withConnection(s.t.Context(), cfg, func(conn *pgx.Conn) (err error) {
			list, err = column(s.t.Context(), conn, sql)
			return err
		})
	}
	if err != nil {
		s.t.Fatal(err)
	}
	return list
}

// state describes everything that belongs to the whole cluster.
func (s *site) state() string {
	return strings.Join(s.ask(`SELECT 'database ' || datname FROM pg_database
		UNION ALL SELECT 'role ' || rolname || ' ' || rolcreatedb::text FROM pg_roles
		UNION ALL SELECT 'member ' || pg_get_userbyid(member) || ' ' || pg_get_userbyid(roleid) FROM pg_auth_members ORDER BY 1`), "\n")
}

// run certifies, and returns the report with its text. It fails the test unless the cluster is left as it was.
func (s *site) run(ctx context.Context, progress io.Writer) (*report, string) {
	s.t.Helper()
	before := s.state()
	r, err := s.certify(ctx, progress)
	if err != nil {
		s.t.Fatal(err)
	}
	var text strings.Builder
	r.write(&text, testing.Verbose())
	s.t.Log(&text)
	if after := s.state(); after != before {
		s.t.Errorf("the cluster had\n%s\nand was left with\n%s", before, after)
	}
	return r, text.String()
}

// scripts/test-relay runs this test a second time, in CockroachDB's dialect, with old reads and distant regions.
func TestANewClusterPasses(t *testing.T) {
	t.Parallel()
	s := newSite(t, nil)
	if relay, _ := sqlrelay.Wanted(t.Context()); relay != nil && relay.Distance {
		s.addURL("eu-west")
		s.addURL("ap-south")
	}
	r, _ := s.run(t.Context(), io.Discard)
	if r.failed() || len(r.leftOut) > 0 {
		t.Fatal("the certification has failed, or has left out a region")
	}
	t.Run("coverage", func(t *testing.T) {
		if r.executedPercent() < 85 {
			t.Errorf("%d%% of the nodes' statements were executed, want at least 85%%: extend routes.Life, chainLife or officeLife", r.executedPercent())
		}
	})
}

func TestOneURLCertifiesItsRegionAndNamesTheFarOnes(t *testing.T) {
	t.Parallel()
	s := newSite(t, &sqlrelay.Config{Cockroach: true, OldReads: sqlrelay.FollowerLag, Distance: true})
	_, text := s.run(t.Context(), io.Discard)
	for _, want := range []string{"PASSED, but WITHOUT ap-south and eu-west", "Add a --database-url of a server in ap-south."} {
		if !strings.Contains(text, want) {
			t.Errorf("the report lacks %q", want)
		}
	}
}

func TestTwoURLsOfOneRegionAreRefused(t *testing.T) {
	t.Parallel()
	s := newSite(t, &sqlrelay.Config{Cockroach: true})
	s.addURL("us-east")
	if r, text := s.run(t.Context(), io.Discard); !r.failed() || !strings.Contains(text, "URL number 2: it leads to us-east") {
		t.Error("the report does not name the second URL")
	}
}

// onProgress is called with each line of the progress.
type onProgress func(line string)

func (call onProgress) Write(line []byte) (int, error) {
	call(string(line))
	return len(line), nil
}

func TestAnInterruptedRunLeavesTheRolesOfAStagingClusterAlone(t *testing.T) {
	t.Parallel()
	s := newSite(t, nil)
	// An administrator's migration would take the attribute and the membership away.
	s.ask(`CREATE ROLE monitoring`)
	s.ask(`CREATE ROLE punchclock_node LOGIN CREATEDB`)
	s.ask(`GRANT monitoring TO punchclock_node`)
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	r, text := s.run(ctx, onProgress(func(line string) {
		if strings.Contains(line, "run the workload") {
			interrupt()
		}
	}))
	if !r.failed() || !strings.Contains(text, "INTERRUPTED") || len(r.steps) != 7 {
		t.Errorf("the report does not end with the interrupted workload and the clean-up")
	}
}

func TestAMigratorThatCouldChangeRolesIsRefused(t *testing.T) {
	t.Parallel()
	s := newSite(t, nil)
	s.ask(`CREATE ROLE punchclock_node LOGIN CREATEDB`)
	s.ask(`CREATE ROLE punchclock_migrator LOGIN CREATEROLE`)
	if r, text := s.run(t.Context(), io.Discard); !r.failed() || !strings.Contains(text, "may manage roles") {
		t.Error("the report does not name the migrator's privilege")
	}
}

func TestABrokenStatementIsReportedWithTheServersError(t *testing.T) {
	t.Parallel()
	// Only a node's background work sends this statement, so no request fails.
	const piece = `DISTINCT company_id FROM employees`
	s := newSite(t, &sqlrelay.Config{Cockroach: true, Break: piece})
	s.Regions = []string{"eu-west"}
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	r, text := s.run(ctx, onProgress(func(line string) {
		if strings.Contains(line, "run the workload") {
			interrupt()
		}
	}))
	for _, want := range []string{"FAILED", "The server refused this statement:", "SELECT " + piece, "syntax error", "SQLSTATE 42601"} {
		if !strings.Contains(text, want) || !r.failed() {
			t.Errorf("the report lacks %q", want)
		}
	}
}

func TestAWrongURLIsReportedWithoutItsPassword(t *testing.T) {
	for _, url := range []string{"postgres://admin:hunter2@/clock?host=" + t.TempDir(), "postgres://admin:hunter2@host:port/clock", "password=hunter2 ="} {
		var text strings.Builder
		c := Command{DatabaseURL: []string{url}, Binary: "punchclock"}
		r, err := c.certify(t.Context(), &text)
		if err != nil {
			t.Fatal(err)
		}
		if r.write(&text, false); !r.failed() || strings.Contains(text.String(), "hunter2") {
			t.Errorf("%s gives the report\n%s", url, &text)
		}
	}
}
