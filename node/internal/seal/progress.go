package seal

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/day/payperiod"
)

// Progress records how many of a period's entries have been appended. It is stored in the transaction that appends them, so
// any node can resume after a crash.
type Progress struct {
	// ClosedAt is the time of the closing that the tree records. It is zero before the sealing of a closing begins, and
	// again once the period's reopening has been appended.
	ClosedAt time.Time `json:"closed_at,omitzero"`
	// SealedAt is zero until all statements of that closing have been appended.
	SealedAt time.Time `json:"sealed_at,omitzero"`
	People   int       `json:"people,omitzero"`
	// CoversPay is set with ClosedAt, so that all statements of a closing agree even if the deployment's version rises meanwhile.
	CoversPay bool `json:"covers_pay,omitzero"`
	Cursor
	// Backlog is set while amendments wait. It then has the real cursor, and the one above stays before the first adjustment
	// that waits. Losing the backlog therefore repeats amendments rather than skipping one.
	Backlog *Backlog `json:"backlog,omitzero"`
}

// Cursor says which statements of a period have been appended.
type Cursor struct {
	// Statements are appended in passes over the people in the order of their ids, and After is the last id that the
	// current pass has handled. Through and Pass are sequence numbers of adjustments, as in the change feed. Adjustments
	// below Through are already in statements, and the current pass covers those below Pass.
	After   string `json:"after,omitempty"`
	Through int64  `json:"through,omitzero"`
	Pass    int64  `json:"pass,omitzero"`
}

// Period is a period with its Progress, which is nil if it was closed before there were seals.
type Period struct {
	payperiod.Period
	Progress *Progress
}

// State says whether a period is sealed.
type State string

// The states.
const (
	Open     State = "open"
	Unsealed State = "unsealed"
	Sealing  State = "sealing"
	Sealed   State = "sealed"
)

// State returns the state as a node with these keys sees it.
func (p *Period) State(k *Keys) State {
	switch {
	case !p.Closed:
		return Open
	case p.Progress == nil:
		return Unsealed
	case !p.reopened() && !p.Progress.SealedAt.IsZero():
		return Sealed
	case k.Signs():
		return Sealing
	default:
		return Unsealed
	}
}

// Begun reports whether the tree has some statements of a closing, and not yet the entry that counts them.
func (p *Period) Begun() bool {
	return p.Progress != nil && !p.Progress.ClosedAt.IsZero() && p.Progress.SealedAt.IsZero()
}

// reopened reports whether the period has been reopened since the closing that the tree records. It compares the times of
// closing, so that it also detects a period that has since been closed again, whichever release did that.
func (p *Period) reopened() bool {
	return !p.Progress.ClosedAt.IsZero() && (!p.Closed || !p.ChangedAt.Equal(p.Progress.ClosedAt))
}

// Next returns a period whose closing or reopening is not in the tree yet, and the kind of entry to append for it. A
// closing that is partly sealed goes first, because its statements must be consecutive in the tree.
func Next(periods []Period) (*Period, Kind) {
	waiting := func(p Period) bool {
		return p.Progress != nil && (p.reopened() || (p.Closed && p.Progress.ClosedAt.IsZero()))
	}
	i := slices.IndexFunc(periods, func(p Period) bool { return p.Begun() })
	if i < 0 {
		i = slices.IndexFunc(periods, waiting)
	}
	switch {
	case i < 0:
		return nil, ""
	case periods[i].reopened():
		return &periods[i], KindReopening
	default:
		return &periods[i], KindStatement
	}
}

// Entry returns a new entry for the period. For a statement, Evidence.Statement then fills in the content.
func (p *Period) Entry(company string, kind Kind, now time.Time) *LogEntry {
	e := &LogEntry{Kind: kind, Company: company, Period: p.Name, From: p.From, To: p.To, ClosedAt: p.Progress.ClosedAt, SealedAt: now}
	e.CoversPay = p.Progress.CoversPay && (kind == KindStatement || kind == KindClosing)
	if kind == KindClosing || (kind == KindReopening && p.Begun()) {
		e.People = p.Progress.People
	}
	// If the period has been closed again, ChangedBy no longer says who reopened it, so that reopening has no author.
	if kind == KindClosing || (kind == KindReopening && !p.Closed) {
		e.By = e.hider().hide(Person, p.ChangedBy)
	}
	return e
}
