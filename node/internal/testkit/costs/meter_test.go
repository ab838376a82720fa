package costs

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/crdb"
	"github.com/punchclock/punchclock/node/internal/store/statements"
	"github.com/punchclock/punchclock/node/internal/testkit/sqlrelay"
)

// meter counts the costs of operations.
type meter struct {
	counter *sqlrelay.Counter
	admin   *pgx.Conn

	counted    Table
	statements map[string]string // by operation: a list of its statements, which helps to explain a difference
}

// measure counts everything that the node does from the call of do until its goroutines have come to rest.
func (m *meter) measure(t *testing.T, operation string, do func()) {
	synctest.Wait()
	execute(t, m.admin, `SELECT pg_stat_statements_reset()`)
	m.counter.Statements.Store(0)
	m.counter.Trips.Store(0)
	allocations := countAllocations(func() {
		do()
		synctest.Wait()
	})
	buffers, list := m.readStatistics(t)
	m.statements[operation] = list
	m.counted.Counts = append(m.counted.Counts,
		Count{Operation: operation, Unit: Statements, Value: m.counter.Statements.Load()},
		Count{Operation: operation, Unit: Trips, Value: m.counter.Trips.Load()},
		Count{Operation: operation, Unit: Buffers, Value: buffers},
		Count{Operation: operation, Unit: Allocations, Value: allocations},
	)
}

// countAllocations returns how many objects the process allocates during do. A collection would empty each sync.Pool at a
// moment that varies, so two collections empty them beforehand, and none runs meanwhile.
func countAllocations(do func()) int64 {
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	runtime.GC()
	runtime.GC()
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	do()
	runtime.ReadMemStats(&after)
	return int64(after.Mallocs - before.Mallocs)
}

// readStatistics returns the buffers that the node's statements have used since the last reset, and a list of those
// statements. It adds hits and reads, so it does not matter which pages were in PostgreSQL's cache.
func (m *meter) readStatistics(t *testing.T) (total int64, list string) {
	rows, _ := m.admin.Query(t.Context(), `SELECT calls, shared_blks_hit + shared_blks_read, query FROM pg_stat_statements
		WHERE userid = $1::text::regrole ORDER BY 2 DESC, 3`, crdb.NodeRole) // ForEachRow returns the error
	var text strings.Builder
	text.WriteString(" calls  buffers  statement\n")
	var calls, buffers int64
	var sql string
	_, err := pgx.ForEachRow(rows, []any{&calls, &buffers, &sql}, func() error {
		total += buffers
		fmt.Fprintf(&text, "%6d %8d  %.160s\n", calls, buffers, statements.OneLine(sql))
		return nil
	})
	check(t, err)
	return total, text.String()
}
