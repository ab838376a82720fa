// Package undo decides what a file of punches means for earlier imports: which punches to take back, to replace or to
// restore. Nothing is deleted: taking a punch back is a void correction, and restoring it voids that correction. Every
// decision starts from the stored corrections, so an interrupted or repeated run adds only what is missing.
//
// The package does no I/O. Package punchfile loads what is stored, and its callers send the corrections as Parts.
package undo

import (
	"encoding/hex"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/plumbing/times"
	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/punch"
)

// These reasons distinguish this package's corrections from those that a person made, which an import must not cancel.
// They are stored in the database, so they must never change. The pages translate them in node/web/app/day/reasons.ts.
const (
	reasonUndo    = "import taken back with punches import --undo"
	reasonRestore = "imported again after punches import --undo"
	reasonReplace = "replaced by a row of a later import"
)

func byPerson(void correction.Entry) bool {
	return !slices.Contains([]string{reasonUndo, reasonRestore, reasonReplace}, void.Reason)
}

// Correction is a body for POST /v1/corrections.
type Correction struct {
	ID       attendance.ID   `json:"id"`
	Op       attendance.Op   `json:"op"`
	Target   attendance.ID   `json:"target"`
	Employee string          `json:"employee"`
	WorkDate attendance.Date `json:"work_date"`
	Reason   string          `json:"reason"`
}

// Step is what has to be done about one punch, which may be nothing.
type Step struct {
	Corrections []Correction
	Waits       bool // another manager must first decide the request of an earlier run
}

// Badge is an entry of the roster's badges.
type Badge struct {
	Badge    string `json:"badge"`
	Employee string `json:"employee"`
	From     bound  `json:"from"`
	To       bound  `json:"to"`
}

// bound is a time in the roster, which writes an open end as an empty string.
type bound struct{ at time.Time }

func (b *bound) UnmarshalText(text []byte) error {
	if len(text) == 0 {
		return nil
	}
	return b.at.UnmarshalText(text)
}

// Voids holds a company's corrections and badges for the dates of one file.
type Voids struct {
	cfg     terminal.Config
	voids   map[attendance.ID][]correction.Entry // by target
	edits   map[attendance.ID][]correction.Entry // the other corrections of punches, by target
	added   map[string][]correction.Entry        // the punches that managers have added, by employee
	holders map[string][]fold.Holding            // by badge

	all      map[string][]correction.Entry // the voids by employee, which the version of a Part covers
	tag      []byte                        // see Undo
	compared int                           // see near
}

// New returns empty Voids for a file that was read with cfg.
func New(cfg terminal.Config) *Voids {
	return &Voids{
		cfg: cfg, voids: make(map[attendance.ID][]correction.Entry), edits: make(map[attendance.ID][]correction.Entry),
		added: make(map[string][]correction.Entry), holders: make(map[string][]fold.Holding),
		all: make(map[string][]correction.Entry),
	}
}

// AddCorrections adds some stored corrections.
func (v *Voids) AddCorrections(list []correction.Entry) {
	for _, c := range list {
		switch {
		case c.Op == attendance.OpVoid:
			v.voids[c.Target] = append(v.voids[c.Target], c)
			v.all[c.Employee] = append(v.all[c.Employee], c)
		case c.Decision != attendance.Accepted:
		case c.Op == attendance.OpRetime || c.Op == attendance.OpRekind:
			v.edits[c.Target] = append(v.edits[c.Target], c)
		case c.Op == attendance.OpAdd:
			v.added[c.Employee] = append(v.added[c.Employee], c)
		}
	}
}

// correctedAt returns the time at which a punch counts, and whether a manager has corrected the punch.
func (v *Voids) correctedAt(p *terminal.Punch) (at time.Time, corrected bool) {
	at = p.At
	edits := v.edits[attendance.ID(p.ID)]
	slices.SortFunc(edits, func(a, b correction.Entry) int { return a.MadeAt.Compare(b.MadeAt) })
	for _, edit := range edits {
		if len(v.against(p, edit.ID, edit.MadeAt, attendance.Accepted)) > 0 {
			continue
		}
		corrected = true
		if edit.Op == attendance.OpRetime {
			at = edit.At
		}
	}
	return at, corrected
}

// Edit is a punch that a manager has corrected or removed. Its times have the offset of its file's zone.
type Edit struct {
	Employee string `json:"employee"`
	Stored
	Removed bool `json:"removed,omitzero"`
}

// EditOf returns what a manager has done to a punch, if anything.
func (v *Voids) EditOf(p *terminal.Punch) (edit Edit, edited bool) {
	edit = Edit{Employee: v.owner(p), ID: attendance.ID(p.ID), Kind: p.Kind, At: v.local(p)}
	edit.Removed = slices.ContainsFunc(v.voidsOf(p), byPerson)
	at, corrected := v.correctedAt(p)
	if corrected && !edit.Removed {
		edit.Corrected = at.In(edit.At.Location())
	}
	return edit, corrected || edit.Removed
}

// addedTo returns the punches that managers have added to an employee's days, and that still count.
func (v *Voids) addedTo(employee string) (list []terminal.Punch) {
	for _, c := range v.added[employee] {
		p := terminal.Punch{Employee: employee, ID: punch.ID(c.ID), Kind: c.Kind, At: c.At}
		if !v.Voided(&p) {
			list = append(list, p)
		}
	}
	return list
}

// AddBadges adds entries of the roster.
func (v *Voids) AddBadges(list ...Badge) {
	for _, b := range list {
		v.holders[b.Badge] = append(v.holders[b.Badge], fold.Holding{Employee: b.Employee, From: b.From.at, To: b.To.at})
	}
}

// owner returns the employee in whose days a punch counts. Corrections are filed under that employee, so that they appear in
// the day's history and the rule against correcting one's own day applies.
func (v *Voids) owner(p *terminal.Punch) string {
	if h, found := fold.HolderAt(v.holders[p.Employee], p.At); found {
		return h.Employee
	}
	return p.Employee
}

// against returns the voids of target, which is a punch or one of its corrections. It includes only voids that are in the
// given state, were made after the given time, and are not cancelled by a later void. The holder of a badge inherits the
// voids that were made while the badge had no holder.
func (v *Voids) against(p *terminal.Punch, target attendance.ID, after time.Time, state attendance.Decision) (list []correction.Entry) {
	owner := v.owner(p)
	for _, void := range v.voids[target] {
		applies := void.Employee == owner || void.Employee == p.Employee
		if applies && void.Decision == state && void.MadeAt.After(after) && len(v.against(p, void.ID, void.MadeAt, attendance.Accepted)) == 0 {
			list = append(list, void)
		}
	}
	return list
}

func (v *Voids) voidsOf(p *terminal.Punch) []correction.Entry {
	return v.against(p, attendance.ID(p.ID), time.Time{}, attendance.Accepted)
}

// Voided reports whether a correction had voided the punch when the voids were read.
func (v *Voids) Voided(p *terminal.Punch) bool { return len(v.voidsOf(p)) > 0 }

// waits reports whether an earlier run left an undecided request about the punch. If that request were accepted later, it
// would overturn what this run does.
func (v *Voids) waits(p *terminal.Punch) bool {
	open := v.against(p, attendance.ID(p.ID), time.Time{}, attendance.Requested)
	for _, void := range v.voidsOf(p) {
		open = append(open, v.against(p, void.ID, void.MadeAt, attendance.Requested)...)
	}
	return slices.ContainsFunc(open, func(void correction.Entry) bool { return !byPerson(void) })
}

// Undo says that the corrections from now on undo an import. Their ids then end with the beginning of the import's, so that the
// stored corrections show whose undo was accepted. A correction has no column for that.
func (v *Voids) Undo(importID string) { v.tag = tagOf(importID) }

func tagOf(importID string) []byte {
	const length = 3                    // which leaves 50 random bits
	id, _ := hex.DecodeString(importID) // records are checked before they are stored
	return id[:min(len(id), length)]
}

// LastVoided returns when a punch was last voided, or the zero time.
func (v *Voids) LastVoided(id punch.ID) (last time.Time) {
	for _, void := range v.voids[attendance.ID(id)] {
		last = times.Later(void.MadeAt, last)
	}
	return last
}

// TakeBack voids a recorded punch.
func (v *Voids) TakeBack(p *terminal.Punch) Step { return v.remove(p, reasonUndo) }

// Supersede voids a punch of Comparison.Stale.
func (v *Voids) Supersede(p *terminal.Punch) Step { return v.remove(p, reasonReplace) }

func (v *Voids) remove(p *terminal.Punch, reason string) Step {
	step := Step{Waits: v.waits(p)}
	if !step.Waits && !v.Voided(p) {
		step.Corrections = []Correction{v.void(p, attendance.ID(p.ID), reason)}
	}
	return step
}

// Restore cancels what TakeBack or Supersede did to a punch. A punch that a person has voided stays void.
func (v *Voids) Restore(p *terminal.Punch) Step {
	step := Step{Waits: v.waits(p)}
	voids := v.voidsOf(p)
	if step.Waits || slices.ContainsFunc(voids, byPerson) {
		return step
	}
	for _, void := range voids {
		step.Corrections = append(step.Corrections, v.void(p, void.ID, reasonRestore))
	}
	return step
}

func (v *Voids) local(p *terminal.Punch) time.Time {
	if v.cfg.Zone == nil {
		return p.At
	}
	return p.At.In(v.cfg.Zone)
}

func (v *Voids) void(p *terminal.Punch, target attendance.ID, reason string) Correction {
	// The correction's id carries the punch's time instead of the current time, because cancelling a correction folds
	// every date up to the date in its id.
	id := attendance.ID(punch.IDAt(p.ID.Time()))
	copy(id[len(id)-len(v.tag):], v.tag)
	return Correction{ID: id, Op: attendance.OpVoid, Target: target, Employee: v.owner(p), WorkDate: attendance.DateOf(v.local(p)), Reason: reason}
}
