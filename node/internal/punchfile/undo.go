package punchfile

import (
	"context"
	"errors"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/punch"
)

// ErrBuried refuses an undo that would put the shifts that its import has replaced beside those of another import.
var ErrBuried = errors.New("the shifts that this import has replaced would overlap those of a later import; undo the later import first")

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
	seen  map[string]*undo.Seen // by employee
}

// undoPlanner makes the plan of an undo.
type undoPlanner struct {
	*Plan
	other   *otherReading
	records map[string][]*undo.Record // by employee
	id      string
	rivalID string // of the other reading's import, if that is undone too
	idle    bool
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
	u.Undo.seen = make(map[string]*undo.Seen)
	for _, employee := range p.file.Punches.employees {
		u.Undo.seen[employee] = &undo.Seen{Import: u.id, Employee: employee, From: from, To: to}
	}
	for _, r := range records {
		if seen := u.Undo.seen[r.Employee]; seen != nil {
			seen.Add(r)
		}
	}
	if records, err = u.withoutUnsent(ctx, records); err != nil {
		return err
	}
	u.takeRecords(records)
	if err := p.eachCard(ctx, u.planCard); err != nil {
		return err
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
	err := u.eachCard(ctx, func(c card, stored []undo.Stored) error {
		u.Undo.Rivals += len(u.rivalsOf(c, stored))
		return nil
	})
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

// maxWitnesses is how many of an import's punches are looked for, to see whether it was sent.
const maxWitnesses = 50

// withoutUnsent leaves out the other imports that were confirmed, but of whose new punches none has arrived. A record is stored
// before its punches, so it does not prove them.
func (u *undoPlanner) withoutUnsent(ctx context.Context, records []*undo.Record) ([]*undo.Record, error) {
	type witness struct {
		record *undo.Record
		id     punch.ID
	}
	witnesses := make(map[string][]witness) // by import
	wanted := make(Days)
	for _, r := range records {
		if r.Import == u.id || r.Undone {
			continue
		}
		for _, id := range r.Added() {
			if len(witnesses[r.Import]) == maxWitnesses {
				break
			}
			witnesses[r.Import] = append(witnesses[r.Import], witness{r, id})
			wanted.addDate(r.Employee, attendance.DateOf(id.Day()))
			if !u.file.Punches.has(r.Employee) {
				break // one punch of each other person is enough
			}
		}
	}
	if len(wanted) == 0 {
		return records, nil
	}
	stored, err := u.source.Recorded(ctx, wanted)
	if err == nil {
		err = u.loadVoids(ctx)
	}
	if err != nil {
		return nil, err
	}
	arrived := func(w witness) bool {
		return slices.ContainsFunc(stored[w.record.Employee], func(s undo.Stored) bool {
			return punch.ID(s.ID) == w.id && u.voids.Arrived(w.record, &terminal.Punch{Employee: w.record.Employee, ID: w.id, At: s.At})
		})
	}
	unsent := make(map[string]bool)
	for id, list := range witnesses {
		unsent[id] = !slices.ContainsFunc(list, arrived)
	}
	return slices.DeleteFunc(records, func(r *undo.Record) bool { return unsent[r.Import] }), nil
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

func (u *undoPlanner) undoingOf(employee string, stored []undo.Stored) (rules *undo.Undoing, own *undo.Record) {
	history := undo.History{Employee: employee, Punches: stored, Idle: u.idle}
	for _, r := range u.records[employee] {
		switch r.Import {
		case u.id:
			history.Own = r
		case u.rivalID:
			history.Ended = r
		default:
			history.Others = append(history.Others, r)
		}
	}
	return u.voids.Undoing(history), history.Own
}

func (u *undoPlanner) planCard(c card, stored []undo.Stored) error {
	rules, own := u.undoingOf(c.employee, stored)
	_, sharedWithRivals := u.other.split(c.punches)
	rivals := u.rivalsOf(c, stored)
	if u.file.IsTimecard() && len(stored) > 0 {
		u.Undo.Rivals += len(rivals)
		if _, err := u.voids.Compare(c.punches, c.dropped, stored, undo.Undo); err != nil {
			return err
		}
	}

	recorded := undo.ByID(stored)
	takenBack := make(map[punch.ID]bool)
	for _, p := range c.punches {
		old, found := recorded[p.ID]
		action := TakeBack // a void punch needs no correction, unless a request about it is waiting
		switch {
		case !found:
			action = Unrecorded
		case !old.Same(&p):
			action = Misread
			p.Kind = old.Kind
			p.At = old.At
		case !u.voids.Voided(&p):
			u.Counting++
			if (u.Undo.KeepsRivals && sharedWithRivals[p.ID]) || rules.Spares(p.ID) {
				action = Keep
			} else if own == nil && rules.Shared(p.ID) {
				u.Undo.Shared++
			}
		}
		takenBack[p.ID] = action == TakeBack
		u.add(action, p)
	}
	if !u.Undo.KeepsRivals {
		for _, p := range rivals {
			u.add(TakeBack, p)
		}
	}
	return u.planReinstating(c.employee, stored, rules, takenBack)
}

func (u *undoPlanner) planReinstating(employee string, stored []undo.Stored, rules *undo.Undoing, takenBack map[punch.ID]bool) error {
	for _, old := range stored {
		p := terminal.Punch{Employee: employee, ID: punch.ID(old.ID), Kind: old.Kind, At: old.At.In(u.file.from.Location())}
		if rules.Reinstates(p.ID) {
			u.add(Reinstate, p)
		}
	}
	clashes, err := rules.Clashes(takenBack)
	if clashes && err == nil {
		return ErrBuried
	}
	return err
}
