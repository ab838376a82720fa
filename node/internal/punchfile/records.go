package punchfile

import (
	"context"
	"encoding/hex"
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// MaxRecords is how many records one request may store.
	MaxRecords = 1000
	// keptRecords is how many imports are remembered for one person, so that a nightly import does not fill the database.
	keptRecords = 20
	// MaxListed is how many of a company's latest imports are listed. An older one may have lost the records of some of its people,
	// and an undo by its id would then miss them.
	MaxListed = keptRecords
)

// Batches groups records so that each group fits into one request, and the punches that it names into one read.
func Batches(records iter.Seq[undo.Record]) iter.Seq[[]undo.Record] {
	return undo.Chunks(records, MaxRecords, undo.MaxRecordedIDs, func(r *undo.Record) int { return len(r.Punches) + len(r.Replaced) })
}

// Archive stores the records of a company's imports.
type Archive interface {
	Source
	// RecordsOf returns all records of some people. Only those of the given imports have their punches, because the others can be
	// far larger than the file at hand.
	RecordsOf(ctx context.Context, employees, imports []string) ([]*undo.Record, error)
	SaveRecords(ctx context.Context, put, gone []*undo.Record) error
}

// Remember stores what Plan.Records has yielded. It adds which of the punches count already, because a caller that imports a
// terminal's file does not read that.
func Remember(ctx context.Context, archive Archive, sent []undo.Record, now time.Time) error {
	employees, imports, err := checkRecords(sent)
	if err != nil || len(sent) == 0 {
		return err
	}
	stored, err := archive.RecordsOf(ctx, employees, imports)
	if err != nil {
		return err
	}
	byEmployee := groupRecords(stored)
	earlier := make([]*undo.Record, len(sent))
	for i := range sent {
		own := byEmployee[sent[i].Employee]
		if n := slices.IndexFunc(own, func(r *undo.Record) bool { return r.Import == sent[i].Import }); n >= 0 {
			earlier[i] = own[n]
		}
	}
	state, err := readState(ctx, archive, sent, earlier)
	if err != nil {
		return err
	}

	var put, gone []*undo.Record
	for i := range sent {
		r := &sent[i]
		switch {
		case !r.Undone:
			r.MadeAt = state.timeOf(r, now)
			put = append(put, undo.Continue(r, earlier[i], func(id punch.ID) bool { return state.counts[owned{r.Employee, id}] }))
		case earlier[i] != nil:
			earlier[i].Undone = true
			if r.Finished {
				earlier[i].MadeAt = now.UTC() // The refused corrections of an earlier attempt then no longer speak for the import.
			}
			put = append(put, earlier[i])
		}
		if all := byEmployee[r.Employee]; !r.Undone && earlier[i] == nil && len(all) >= keptRecords {
			slices.SortFunc(all, func(a, b *undo.Record) int { return b.MadeAt.Compare(a.MadeAt) })
			gone = append(gone, all[keptRecords-1:]...)
		}
	}
	if slices.ContainsFunc(put, func(r *undo.Record) bool { return max(len(r.Punches), len(r.Replaced)) > undo.MaxRecordedIDs }) {
		return punch.Errorf(punch.TooLarge, "a record must have at most %d ids in each list", undo.MaxRecordedIDs)
	}
	return archive.SaveRecords(ctx, put, gone)
}

func checkRecords(list []undo.Record) (employees, imports []string, err error) {
	if len(list) > MaxRecords {
		return nil, nil, punch.Errorf(punch.TooLarge, "there must be at most %d records", MaxRecords)
	}
	seen := make(map[[2]string]bool)
	for i := range list {
		r := &list[i]
		field := fmt.Sprintf("records[%d].", i)
		key := [2]string{r.Employee, r.Import}
		if err := CheckID(field+"import", r.Import); err != nil {
			return nil, nil, err
		}
		switch {
		case !punch.ValidEmployee(r.Employee):
			return nil, nil, punch.InvalidField(field+"employee", punch.EmployeeRule)
		case seen[key]:
			return nil, nil, punch.InvalidField(field+"employee", "has two records of one import")
		case !r.Undone && len(r.Punches)+len(r.Replaced) == 0:
			return nil, nil, punch.InvalidField(field+"punches", "must not be empty")
		case slices.ContainsFunc(slices.Concat(r.Punches, r.Replaced), outOfRange):
			return nil, nil, punch.InvalidField(field+"punches", "must be ids of punches from %s to %s", attendance.MinDate, attendance.MaxDate)
		}
		seen[key] = true
		employees = append(employees, r.Employee)
		imports = append(imports, r.Import)
	}
	return employees, slices.Compact(slices.Sorted(slices.Values(imports))), nil
}

// CheckID returns an error about a field unless it has the form of an import's id.
func CheckID(field, id string) error {
	if raw, err := hex.DecodeString(id); err != nil || len(raw) != idBytes {
		return punch.InvalidField(field, "must have %d hexadecimal digits", 2*idBytes)
	}
	return nil
}

func outOfRange(id punch.ID) bool { return !id.Time().Before((attendance.MaxDate + 1).Time()) }

// owned identifies a punch.
type owned struct {
	employee string
	id       punch.ID
}

// punchState is what has become of the punches that some records name.
type punchState struct {
	counts map[owned]bool // those that are stored and not void
	voids  *undo.Voids
}

// timeOf returns the time to store with a record. It lies after the voids of its punches, even if the node's clock is behind the
// database's, because a void that follows a record says that the import was undone.
func (s *punchState) timeOf(r *undo.Record, now time.Time) time.Time {
	for _, id := range r.Punches {
		if last := s.voids.LastVoided(id); !last.Before(now) {
			now = last.Add(time.Microsecond)
		}
	}
	return now.UTC()
}

// readState reads the punches of some new records, and those that their earlier runs have replaced.
func readState(ctx context.Context, source Source, sent []undo.Record, earlier []*undo.Record) (*punchState, error) {
	state := &punchState{counts: make(map[owned]bool), voids: undo.New(terminal.Config{})}
	wanted := make(Days)
	from := attendance.MaxDate
	to := attendance.MinDate
	for i := range sent {
		ids := sent[i].Punches
		if earlier[i] != nil && !sent[i].Undone {
			ids = ids.With(earlier[i].Replaced...)
		}
		for _, id := range ids {
			wanted.addDate(sent[i].Employee, attendance.DateOf(id.Day()))
			first, last := undo.Around(id.Time(), id.Time())
			from = min(from, first)
			to = max(to, last)
		}
	}
	if len(wanted) == 0 {
		return state, nil
	}
	stored, err := source.Recorded(ctx, wanted)
	if err != nil || len(stored) == 0 {
		return state, err
	}
	if err := source.Voids(ctx, from, to, state.voids); err != nil {
		return nil, err
	}
	for employee, list := range stored {
		for _, s := range list {
			p := terminal.Punch{Employee: employee, ID: punch.ID(s.ID), At: s.At}
			state.counts[owned{employee, p.ID}] = !state.voids.Voided(&p)
		}
	}
	return state, nil
}
