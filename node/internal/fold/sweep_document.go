package fold

import (
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold/refold"
)

// Sweep is what the node that sweeps a company leaves for the next one. It is stored as one JSON document.
type Sweep struct {
	Handover
	Refold refold.Position `json:"refold,omitzero"`
	Audit  Audit           `json:"audit,omitzero"`
	// NextSeq is the company's next sequence number when the document was read.
	NextSeq int64 `json:"-"`
}

// Handover says that all current days of a company have been checked. A node that cannot read it checks the days again.
type Handover struct {
	Began time.Time `json:"began"`
	Until time.Time `json:"until"` // the next midnight in any of the company's time zones
	Rules string    `json:"rules"` // the version of the company's rules
	Code  string    `json:"code"`  // the versions of the fold and of the time zone table
}

// Audit is the position of the round over a company's earlier dates.
type Audit struct {
	Next time.Time       `json:"next"`        // when the next round may begin
	To   attendance.Date `json:"to,omitzero"` // the newest date that the current round has not compared; zero between rounds
}
