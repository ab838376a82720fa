package costs

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/store/statements"
	"github.com/punchclock/punchclock/node/lab/sqlrelay"
)

// meter counts the costs of operations.
type meter struct {
	counter *sqlrelay.Counter
	admin   *pgx.Conn

	counted    Table
	statements map[string]string // by operation: a list of its statements, which helps to explain a difference
}

// cost is what the node has done for one operation.
type cost struct {
	counts     map[Unit]int64
	statements string
}

// measure counts an operation for the comparison with the file.
func (m *meter) measure(t *testing.T, operation string, do func()) {
	spent := m.spend(t, do)
	m.statements[operation] = spent.statements
	for _, unit := range []Unit{Statements, Trips, Buffers, Allocations} {
		m.counted.Counts = append(m.counted.Counts, Count{Operation: operation, Unit: unit, Value: spent.counts[unit]})
	}
}

// spend counts everything that the node does from the call of do until its goroutines have come to rest.
func (m *meter) spend(t *testing.T, do func()) cost {
	synctest.Wait()
	m.flushStatistics(t)
	execute(t, m.admin, `SELECT pg_stat_statements_reset(), pg_stat_reset()`)
	m.counter.Statements.Store(0)
	m.counter.Trips.Store(0)
	allocations := countAllocations(func() {
		do()
		synctest.Wait()
	})
	spent := m.readStatistics(t)
	spent.counts[Statements] = m.counter.Statements.Load()
	spent.counts[Trips] = m.counter.Trips.Load()
	spent.counts[Allocations] = allocations
	m.addRows(t, &spent)
	return spent
}

// flushStatistics makes all connections publish how many rows they have read, which they would otherwise do seconds later.
func (m *meter) flushStatistics(t *testing.T) {
	const flush = `SELECT pg_stat_force_next_flush()`
	m.counter.RunInEach(flush)
	execute(t, m.admin, flush)
}

// addRows adds the rows that the database has read from tables and indexes since the last reset. Unlike the rows that
// statements return, they include those that a filter or an aggregate has dropped.
func (m *meter) addRows(t *testing.T, spent *cost) {
	m.flushStatistics(t)
	list, _ := m.admin.Query(t.Context(), `SELECT pg_stat_get_tuples_returned(oid), relname FROM pg_class
		WHERE relnamespace = current_schema()::regnamespace AND pg_stat_get_tuples_returned(oid) > 0 ORDER BY 1 DESC, 2`)
	spent.statements += "  rows  table or index\n"
	var rows int64
	var name string
	_, err := pgx.ForEachRow(list, []any{&rows, &name}, func() error {
		spent.counts[Rows] += rows
		spent.statements += fmt.Sprintf("%6d  %s\n", rows, name)
		return nil
	})
	check(t, err)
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

// readStatistics returns the buffers of the node's statements since the last reset, and a list of those
// statements. It adds hits and reads, so it does not matter which pages were in PostgreSQL's cache.
func (m *meter) readStatistics(t *testing.T) cost {
	list, _ := m.admin.Query(t.Context(), `SELECT calls, rows, shared_blks_hit + shared_blks_read, query FROM pg_stat_statements
		WHERE userid = $1::text::regrole ORDER BY 3 DESC, 4`, store.NodeRole) // ForEachRow returns the error
	counts := make(map[Unit]int64)
	var text strings.Builder
	text.WriteString(" calls   rows  buffers  statement\n")
	var calls, rows, buffers int64
	var sql string
	_, err := pgx.ForEachRow(list, []any{&calls, &rows, &buffers, &sql}, func() error {
		counts[Buffers] += buffers
		fmt.Fprintf(&text, "%6d %6d %8d  %.160s\n", calls, rows, buffers, statements.OneLine(sql))
		return nil
	})
	check(t, err)
	return cost{counts, text.String()}
}
