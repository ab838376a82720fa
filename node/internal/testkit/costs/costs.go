// Package costs counts what the product's main operations cost, and compares the counts with the committed file costs.txt.
// It counts statements, round trips, database buffers and allocations. It also compares an old company's counts with a young
// one's. It measures no time, so its result does not depend on the machine or its load, and it does not replace the
// benchmarks.
//
// The package itself holds the file's format and the rules of the comparison. Its test TestCosts does the counting, and
// runs only with the flag -costs. DESIGN.md explains the method.
package costs

// Unit is a kind of cost.
type Unit string

// The units.
const (
	Statements  Unit = "statements"
	Trips       Unit = "round-trips"
	Buffers     Unit = "buffers"
	Allocations Unit = "allocations"
	Rows        Unit = "rows" // only compared between the old and the young company
)

// The programs whose version changes a count.
const (
	PostgreSQL = "PostgreSQL"
	Go         = "Go"
)

// units says how the counts of each unit are compared. "Margins" in DESIGN.md has the measurements behind the margins.
var units = map[Unit]struct {
	margin    float64 // by which fraction a count may exceed the recorded one
	dependsOn string  // the program whose version must be the recorded one, if any
}{
	Statements:  {},
	Trips:       {},
	Buffers:     {0.005, PostgreSQL},
	Allocations: {0.005, Go},
}

// Count is one cost of one operation.
type Count struct {
	Operation string
	Unit      Unit
	Value     int64
	// Why is the reason that was given when the value was last raised. It is empty if the value has fallen since.
	Why string
}

// Table holds the counts of a run or of the file.
type Table struct {
	// Versions has the major version of PostgreSQL and the minor version of Go, by the program's name.
	Versions map[string]string
	Counts   []Count
}

// find returns the table's count of the same operation and unit as c.
func (t Table) find(c Count) (Count, bool) {
	for _, own := range t.Counts {
		if own.Operation == c.Operation && own.Unit == c.Unit {
			return own, true
		}
	}
	return Count{}, false
}
