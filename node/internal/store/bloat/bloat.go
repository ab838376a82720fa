// Package bloat judges from PostgreSQL's statistics whether its tables hold much more than their rows. It reads nothing
// itself, and does not judge indexes, whose statistics say too little.
package bloat

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

const (
	// A table is behind if its dead rows exceed manyDead plus a fifth of its live rows. That fifth is PostgreSQL's default
	// threshold, and ten times that of our large tables. manyDead keeps a small, busy table from counting between two vacuums.
	manyDead  = 100_000
	deadShare = 5
	// A table is sparse if its rows need less than half of it, and the rest exceeds manyBytes.
	manyBytes = 256 << 20
	// rowOverhead is a row's pointer in its page, and the padding after it.
	rowOverhead = 8
	// named is how many tables a report names.
	named = 3

	runbook = "see RUNBOOK.md#postgresqls-vacuum-falls-behind"
)

// Table has the statistics of one table or partition.
type Table struct {
	Name        string
	Live, Dead  int64
	Bytes, Rows int64 // as of the latest vacuum or analysis
	Width       int64 // the average size of a row with its header, or zero if it is not known
}

// Statistics are those of a database.
type Statistics struct {
	Autovacuum bool // the server runs it, and collects the counts that it needs
	Tables     []Table
}

// NeedsWidth reports whether the table is large enough for its unused space to matter.
func (t Table) NeedsWidth() bool { return t.Bytes > manyBytes }

func (t Table) unused() int64 {
	if t.Width == 0 {
		return 0
	}
	return t.Bytes - t.Rows*(t.Width+rowOverhead)
}

// Judge describes the bloat in note. wrong says what an operator must do, and is empty if there is nothing. Unused space alone
// needs no action, because new rows fill it.
func (s Statistics) Judge() (note, wrong string) {
	tables := slices.Clone(s.Tables)
	var behind, sparse []string
	slices.SortFunc(tables, func(a, b Table) int { return cmp.Compare(b.Dead, a.Dead) })
	for _, t := range tables {
		if t.Dead > manyDead+t.Live/deadShare {
			behind = append(behind, fmt.Sprintf("%s has %d dead rows and %d live ones", t.Name, t.Dead, t.Live))
		}
	}
	slices.SortFunc(tables, func(a, b Table) int { return cmp.Compare(b.unused(), a.unused()) })
	for _, t := range tables {
		if t.unused() > max(manyBytes, t.Bytes/2) {
			sparse = append(sparse, fmt.Sprintf("about %d of the %d MiB of %s are unused", t.unused()>>20, t.Bytes>>20, t.Name))
		}
	}

	note = "no table is bloated"
	if len(sparse) > 0 {
		note = list(sparse) + "; new rows will fill that space, or " + runbook
	}
	switch {
	case !s.Autovacuum:
		wrong = "autovacuum does not run, so tables grow without bound: set autovacuum and track_counts to on in postgresql.conf"
	case len(behind) > 0:
		wrong = list(behind) + "\nend what holds vacuum back, and run VACUUM on these tables: " + runbook
	}
	return note, wrong
}

func list(tables []string) string {
	if len(tables) > named {
		return fmt.Sprintf("%s; and %d more", strings.Join(tables[:named], "; "), len(tables)-named)
	}
	return strings.Join(tables, "; ")
}
