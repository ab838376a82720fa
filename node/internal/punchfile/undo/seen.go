package undo

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
)

// Seen names the imports under one id on which the plan of an undo was made. An import that voids nothing leaves the version of a
// Part as it is, although it may share or overlap the punches of the undo.
type Seen struct {
	Import   string          `json:"import"` // the one that is undone
	Employee string          `json:"employee"`
	From     attendance.Date `json:"from"`
	To       attendance.Date `json:"to"`
	Runs     []string        `json:"runs,omitempty"`
}

// runOf identifies the latest run of an import. It is short, because each part repeats those of its person.
func runOf(r *Record) string {
	sum := sha256.Sum256(fmt.Append(nil, r.Import, r.MadeAt.UnixMicro()))
	return hex.EncodeToString(sum[:4])
}

// Add notes a record that the plan has seen.
func (s *Seen) Add(r *Record) { s.Runs = append(s.Runs, runOf(r)) }

// Misses reports whether a record is that of an import which has been made, or made again, since the plan. The undo itself changes its
// own record, which must therefore be read whole to show that it is undone.
func (s *Seen) Misses(r *Record) bool {
	concerns := r.Employee == s.Employee && r.From <= s.To && s.From <= r.To
	return concerns && !r.Undone && !slices.Contains(s.Runs, runOf(r))
}
