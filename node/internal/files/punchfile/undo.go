package punchfile

import (
	"context"
	"errors"
	"slices"

	"github.com/punchclock/punchclock/node/internal/files/undo"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/terminal"
)

// ErrBuried refuses to undo an import that has replaced an earlier one, and has since been replaced itself.
var ErrBuried = errors.New("a later import has replaced shifts of this one, which had replaced others; undo the later import first")

// UndoFindings is what an undo has found out about the import.
type UndoFindings struct {
	// Unrecorded says that the import has no record. All of the file's punches are then taken back, and nothing is restored.
	Unrecorded bool
	// Shared counts the punches that are taken back for lack of a record, although another import has them too.
	Shared int
	// Rivals counts the punches that an import of the same file has recorded under OtherColumns, or without a direction.
	Rivals       int
	OtherColumns []string
	// KeepsRivals says that those punches stay, because the user has chosen between the two layouts.
	KeepsRivals bool

	ended []undo.Record
}

// undoPlanner makes the plan of an undo.
type undoPlanner struct {
	*Plan
	other   *otherReading
	records map[string][]*undo.Record // by employee
	id      string
	rivalID string // of the other reading's import, if that is undone too
	idle    bool
	buried  bool
}

func (p *Plan) planUndo(ctx context.Context) error {
	other, err := p.file.otherReading(ctx)
	defer other.Close() //nolint:staticcheck // it must be closed after an error too
	if err != nil {
		return err
	}
	u := &undoPlanner{Plan: p, other: other, id: p.file.ID()}
	if err := u.findRivals(ctx); err != nil {
		return err
	}
	from, to := undo.Around(p.file.from, p.file.to)
	records, err := p.source.Imports(ctx, from, to)
	if err != nil {
		return err
	}
	u.takeRecords(records)
	if err := p.eachCard(ctx, u.planCard); err != nil {
		return err
	}
	if u.buried {
		return ErrBuried
	}
	return other.Punches.Err()
}

// findRivals decides what becomes of an import of the same file with the other reading.
func (u *undoPlanner) findRivals(ctx context.Context) error {
	f := u.file
	u.Undo.OtherColumns = u.other.Config.Columns
	if f.Config.Format != terminal.ATTLOG {
		return nil
	}
	err := u.eachCard(ctx, func(c card, stored []undo.Stored) { u.Undo.Rivals += len(u.rivalsOf(c, stored)) })
	// Earlier releases read the file with the other columns, given the same options.
	misreadEarlier := len(f.opts.Config.Columns) == 0 && SameState(u.other.Config.Columns, terminal.DefaultColumns)
	if u.Undo.Rivals > 0 && misreadEarlier {
		u.rivalID = u.other.ID()
	}
	u.Undo.KeepsRivals = u.Undo.Rivals > 0 && !misreadEarlier
	return err
}

// rivalsOf returns the punches of a card that count under the other reading.
func (u *undoPlanner) rivalsOf(c card, stored []undo.Stored) []terminal.Punch {
	recorded := undo.ByID(stored)
	own, _ := u.other.split(c.punches)
	return slices.DeleteFunc(own, func(p terminal.Punch) bool {
		_, found := recorded[p.ID]
		return !found || u.voids.Voided(&p)
	})
}

func (u *undoPlanner) takeRecords(records []*undo.Record) {
	u.Undo.Unrecorded = true
	u.idle = true
	for _, r := range records {
		if r.Import == u.id {
			u.Undo.Unrecorded = false
			u.idle = u.idle && r.ChangedNothing()
		}
		if r.Import == u.id || r.Import == u.rivalID {
			u.Undo.ended = append(u.Undo.ended, undo.Record{Import: r.Import, Employee: r.Employee, Undone: true})
		}
	}
	u.records = groupRecords(records)
}

func (u *undoPlanner) undoingOf(employee string) *undo.Undoing {
	rules := &undo.Undoing{Idle: u.idle}
	for _, r := range u.records[employee] {
		switch r.Import {
		case u.id:
			rules.Own = r
		case u.rivalID:
			r.Undone = true
			fallthrough
		default:
			rules.Others = append(rules.Others, r)
		}
	}
	return rules
}

func (u *undoPlanner) planCard(c card, stored []undo.Stored) {
	rules := u.undoingOf(c.employee)
	u.buried = u.buried || rules.Buried()
	_, sharedWithRivals := u.other.split(c.punches)
	rivals := u.rivalsOf(c, stored)
	if u.file.IsTimecard() && len(stored) > 0 {
		u.Undo.Rivals += len(rivals)
		u.voids.Compare(c.punches, c.dropped, stored, undo.Undo)
	}

	recorded := undo.ByID(stored)
	for _, p := range c.punches {
		old, found := recorded[p.ID]
		switch {
		case !found:
			u.add(Unrecorded, p)
		case !old.Same(&p):
			p.Kind = old.Kind
			p.At = old.At
			u.add(Misread, p)
		case u.voids.Voided(&p):
			u.add(TakeBack, p) // it needs no correction, unless a request about it is waiting
		default:
			u.planCounting(p, rules, u.Undo.KeepsRivals && sharedWithRivals[p.ID])
		}
	}
	if !u.Undo.KeepsRivals {
		for _, p := range rivals {
			u.add(TakeBack, p)
		}
	}
	for _, old := range stored {
		p := terminal.Punch{Employee: c.employee, ID: punch.ID(old.ID), Kind: old.Kind, At: old.At.In(u.file.from.Location())}
		if rules.Reinstates(p.ID) && !rules.Own.Punches.Has(p.ID) {
			u.add(Reinstate, p)
		}
	}
}

func (u *undoPlanner) planCounting(p terminal.Punch, rules *undo.Undoing, ofRivals bool) {
	u.Counting++
	if ofRivals || rules.Spares(p.ID) {
		u.add(Keep, p)
		return
	}
	if rules.Own == nil && rules.Shared(p.ID) {
		u.Undo.Shared++
	}
	u.add(TakeBack, p)
}
