package costs

import (
	"flag"
	"go/version"
	"os"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/node/internal/store"
)

var (
	wanted = flag.Bool("costs", false, "count the costs, and compare them with "+file)
	record = flag.Bool("record", false, "with -costs, write the counts that have changed to "+file)
	why    = flag.String("why", "", "with -record, the reason for the counts that have risen")
)

const file = "costs.txt"

// morning is the default date of scripts/test-date. The node's clock starts at exactly this time. PostgreSQL's clock is
// later by the time that the command has already run, for which mostDelay allows.
var morning = time.Date(2027, time.June, 16, 10, 0, 0, 0, time.UTC)

const mostDelay = time.Hour

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func TestCosts(t *testing.T) {
	if !*wanted {
		t.Skip("costs are counted only with the flag -costs and on a fixed date: run `make costs`")
	}
	if now := time.Now().UTC(); now.Before(morning) || now.After(morning.Add(mostDelay)) {
		t.Fatalf("the clock says %s, and the counts hold only for the hour from %s UTC: run the test through scripts/test-date, without TEST_DATE",
			now.Format(time.DateTime), morning.Format(time.DateTime))
	}
	recorded := readFile(t)
	m := count(t)
	t.Logf("counted:\n%s", m.counted)
	for _, note := range Uncompared(recorded, m.counted) {
		t.Log("NOTE: " + note)
	}

	if *record {
		next, err := Record(recorded, m.counted, *why)
		check(t, err)
		check(t, os.WriteFile(file, []byte(next.String()), 0o644))
		return
	}
	explained := make(map[string]bool)
	for _, d := range Compare(recorded, m.counted) {
		if !explained[d.Operation] {
			explained[d.Operation] = true
			t.Logf("the statements of %s:\n%s", d.Operation, m.statements[d.Operation])
		}
		t.Error(d.Message)
	}
}

// count seeds a new database, and performs the operations. It ends the test if one of them has not done its work.
//
// The node runs in a synctest bubble, whose clock advances only while all its goroutines sleep or wait for each other.
// Computing and waiting for the database therefore take no time, however busy the machine is, so no deadline passes, and
// the same requests always share a batch. The database and the counter stay outside, because a goroutine that waits for
// a connection would stop the bubble's clock forever.
func count(t *testing.T) *meter {
	database := startDatabase(t)
	counter := startCounter(t, database.URLAs(store.NodeRole, database.Name, home))
	// These two proxies only make the TLS connections. The server's certificate was issued later than morning, so it is not
	// valid yet by the bubble's clock.
	adminURL := startCounter(t, database.URL(home)).URL
	operatorURL := startCounter(t, database.URLAs(store.OperatorRole, database.Name, home)).URL

	major, _, _ := strings.Cut(database.Version, ".")
	m := &meter{counter: counter, statements: make(map[string]string)}
	m.counted.Versions = map[string]string{PostgreSQL: major, Go: strings.TrimPrefix(version.Lang(runtime.Version()), "go")}
	// Some of the node's limits depend on the number of processors, and each processor has its own part of a sync.Pool.
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(morning))
		m.admin = connect(t, adminURL)
		seed(t, m.admin, operatorURL)
		n := startNode(t, counter.URL)
		countRush(t, m, n)
		countScreens(t, m, n)
		countOpenBoard(t, m, n)
	})
	// The twins are added afterwards and get a node of their own, so that they do not alter the counts of the file.
	t.Run("the old company", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			time.Sleep(time.Until(morning))
			m.admin = connect(t, adminURL)
			seedTwins(t, m.admin, operatorURL)
			// A scan of a table that is small here would add the same rows to both companies, and so hide a difference.
			execute(t, m.admin, `ALTER ROLE `+store.NodeRole+` SET enable_seqscan = off`)
			execute(t, m.admin, `ALTER ROLE `+store.NodeRole+` SET jit = off`)
			compareTwins(t, m, startNode(t, counter.URL))
		})
	})
	return m
}

func readFile(t *testing.T) Table {
	text, err := os.ReadFile(file)
	check(t, err)
	recorded, err := Parse(string(text))
	if err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	return recorded
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
