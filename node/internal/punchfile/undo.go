package punchfile

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

// ErrBuried refuses an undo that would put the shifts that its import has replaced beside those of another import.
var ErrBuried = errors.New("the shifts that this import has replaced would overlap those of a later import; undo the later import first")

// ErrEdited refuses to undo a file that has no record, while recorded imports have some of its punches. Its rows may be only a part of
// what was imported, so the rest would stay paid.
var ErrEdited = errors.New("this file has been edited since its import, or is read with other options; " +
	"undo the import by its id instead. These imports have some of its punches")

// ErrNoImport says that an id is not that of a listed import.
var ErrNoImport = errors.New("none of the latest imports has the id")

// stillReplaced is the action for a replaced punch that stays void.
const stillReplaced Action = "still replaced"

// Recorded returns a stand-in for the file of an import, whose Compare plans the undo. The import must be among the company's latest
// ones: see MaxListed.
func Recorded(company, id string, latest []undo.Summary) (*File, error) {
	if !slices.ContainsFunc(latest, func(s undo.Summary) bool { return s.Import == id }) {
		return nil, fmt.Errorf("%w %s; undo an older one with its file", ErrNoImport, id)
	}
	return &File{Config: terminal.Config{Company: company}, Findings: new(table.Findings), opts: Options{Mode: undo.Undo}, recorded: id}, nil
}

// UndoFindings is what an undo has found out about the import.
type UndoFindings struct {
	// Unrecorded says that the import has no record. All of the file's punches are then taken back, and nothing is restored.
	Unrecorded bool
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
	cards   File                      // the punches to take back, with those that they have replaced as the dropped ones
	holders map[string]bool           // the imports that have punches of people for whom this import has no record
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
	u := &undoPlanner{Plan: p, other: other, id: p.file.ID(), holders: make(map[string]bool)}
	defer u.cards.Close()
	records, err := u.load(ctx)
	if err != nil {
		return err
	}
	if err := u.findRivals(ctx); err != nil {
		return err
	}
	if records, err = u.withoutUnsent(ctx, records); err != nil {
		return err
	}
	u.takeRecords(records)
	ofCards := &Plan{file: &u.cards, source: p.source, voids: p.voids}
	if err := ofCards.eachCard(ctx, u.planCard); err != nil {
		return err
	}
	if u.Undo.Unrecorded && len(u.holders) > 0 {
		return fmt.Errorf("%w: %s", ErrEdited, strings.Join(slices.Sorted(maps.Keys(u.holders)), ", "))
	}
	return errors.Join(other.Punches.Err(), p.Err())
}

// load reads the voids and the records around the dates of the import and of its file, and makes the cards.
func (u *undoPlanner) load(ctx context.Context) ([]*undo.Record, error) {
	from, to, found, err := u.source.Dates(ctx, u.id)
	switch {
	case err != nil:
		return nil, err
	case found:
		u.cards.cover(from.Time())
		u.cards.cover(to.Time())
	case u.file.Punches.Count() == 0:
		return nil, nil
	}
	if u.file.Punches.Count() > 0 {
		u.cards.cover(u.file.from)
		u.cards.cover(u.file.to)
	}
	from, to = undo.Around(u.cards.from, u.cards.to)
	records, err := u.source.Imports(ctx, from, to)
	if err != nil {
		return nil, err
	}
	u.makeCards(records)

	u.Undo.seen = make(map[string]*undo.Seen)
	for _, employee := range slices.Concat(u.cards.Punches.employees, u.cards.dropped.employees) {
		u.Undo.seen[employee] = &undo.Seen{Import: u.id, Employee: employee, From: from, To: to}
	}
	for _, r := range records {
		if seen := u.Undo.seen[r.Employee]; seen != nil {
			seen.Add(r)
		}
	}
	u.voids = undo.New(u.file.Config)
	u.voids.Undo(u.id)
	return records, u.source.Voids(ctx, from, to, u.voids)
}

// makeCards takes each person's punches from the import's record, so that the undo does not depend on how the file is read today. The
// file's rows serve only for people without a record, because only a person's latest imports are remembered.
func (u *undoPlanner) makeCards(records []*undo.Record) {
	recorded := make(map[string]bool)
	for _, r := range records {
		if r.Import != u.id {
			continue
		}
		recorded[r.Employee] = true
		for _, id := range r.Punches {
			u.cards.Punches.Add(&terminal.Punch{Employee: r.Employee, ID: id, At: id.Time().UTC()})
		}
		for _, id := range r.Replaced {
			u.cards.dropped.Add(&terminal.Punch{Employee: r.Employee, ID: id, At: id.Time().UTC()})
		}
	}
	for _, p := range u.file.Punches.All() {
		if !recorded[p.Employee] {
			u.cards.Punches.Add(&p)
		}
	}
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
			if !u.cards.Punches.has(r.Employee) {
				break // one punch of each other person is enough
			}
		}
	}
	if len(wanted) == 0 {
		return records, nil
	}
	stored, err := u.source.Recorded(ctx, wanted)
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
	rows := card{employee: c.employee, punches: u.file.Punches.Of(c.employee)}
	_, sharedWithRivals := u.other.split(rows.punches)
	rivals := u.rivalsOf(rows, stored)
	recorded := undo.ByID(stored)
	if u.file.IsTimecard() {
		u.Undo.Rivals += len(rivals)
	}
	if own != nil {
		fillIn(c.punches, recorded, rows.punches)
	} else if u.file.IsTimecard() {
		if _, err := u.voids.Compare(c.punches, nil, stored, undo.Undo); err != nil {
			return err
		}
	}

	takenBack := make(map[punch.ID]bool)
	for _, p := range c.punches {
		old, found := recorded[p.ID]
		ofRival := u.Undo.KeepsRivals && sharedWithRivals[p.ID]
		if found && own == nil && !ofRival {
			rules.AddHolders(u.holders, p.ID)
		}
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
			if ofRival || rules.Spares(p.ID) {
				action = Keep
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
	if len(c.punches) == 0 {
		u.add(stillReplaced, c.dropped[0]) // only a person with a step has her record marked as undone
	}
	return u.planReinstating(c.employee, stored, rules, takenBack)
}

// fillIn completes the punches of a record, which has only their ids, from those that are stored. The rows of a file add their lines.
func fillIn(punches []terminal.Punch, recorded map[punch.ID]undo.Stored, rows []terminal.Punch) {
	lines := make(map[punch.ID]int)
	for _, p := range rows {
		lines[p.ID] = p.Line
	}
	for i, p := range punches {
		if old, found := recorded[p.ID]; found {
			punches[i] = asImported(p.Employee, old)
		}
		punches[i].Line = lines[p.ID]
	}
}

// asImported returns a stored punch with the offset of its file's zone, so that its correction gets the local date. The id of an
// imported punch holds the time that the file showed, or UTC if the file gave an offset.
func asImported(employee string, s undo.Stored) terminal.Punch {
	offset := punch.ID(s.ID).Time().Sub(s.At).Round(15 * time.Minute)
	if offset.Abs() > 14*time.Hour {
		offset = 0
	}
	return terminal.Punch{Employee: employee, ID: punch.ID(s.ID), Kind: s.Kind, At: s.At.In(time.FixedZone("", int(offset.Seconds())))}
}

// Edits returns what managers have done to the punches that the plan lets count again. An undo voids a punch but not its
// corrections, so those return with it.
func (p *Plan) Edits() (edits []undo.Edit) {
	returning := make(map[string]bool) // by employee
	for s := range p.Steps(Restore, Reinstate) {
		returning[s.Punch.Employee] = returning[s.Punch.Employee] || len(s.Corrections) > 0
	}
	for s := range p.Steps(Restore, Reinstate) {
		if edit, edited := p.voids.EditOf(&s.Punch); edited && s.Voided && returning[s.Punch.Employee] {
			edits = append(edits, edit)
		}
	}
	return edits
}

func (u *undoPlanner) planReinstating(employee string, stored []undo.Stored, rules *undo.Undoing, takenBack map[punch.ID]bool) error {
	for _, old := range stored {
		if rules.Reinstates(punch.ID(old.ID)) {
			u.add(Reinstate, asImported(employee, old))
		}
	}
	clashes, err := rules.Clashes(takenBack)
	if clashes && err == nil {
		return ErrBuried
	}
	return err
}
