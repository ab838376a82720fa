package punchfile

import (
	"context"
	"encoding/hex"
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/files/undo"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/terminal"
)

const (
	// MaxRecords is how many records one request may store.
	MaxRecords = 1000
	// keptRecords is how many imports are remembered for one person, so that a nightly import does not fill the database.
	keptRecords = 20
)

// Batches groups records so that each group fits into one request, and the punches that it names into one read.
func Batches(records iter.Seq[undo.Record]) iter.Seq[[]undo.Record] {
	return func(yield func([]undo.Record) bool) {
		var batch []undo.Record
		ids := 0
		for r := range records {
			size := len(r.Punches) + len(r.Replaced)
			if len(batch) == MaxRecords || (len(batch) > 0 && ids+size > undo.MaxRecordedIDs) {
				if !yield(batch) {
					return
				}
				batch = nil
				ids = 0
			}
			batch = append(batch, r)
			ids += size
		}
		if len(batch) > 0 {
			yield(batch)
		}
	}
}

// Archive stores the records of a company's imports.
type Archive interface {
	Source
	RecordsOf(ctx context.Context, employees []string) ([]*undo.Record, error)
	SaveRecords(ctx context.Context, put, gone []*undo.Record) error
}

// Remember stores what Plan.Records has yielded. It adds which of the punches count already, because a caller that imports a
// terminal's file does not read that.
func Remember(ctx context.Context, archive Archive, sent []undo.Record, now time.Time) error {
	employees, err := checkRecords(sent)
	if err != nil || len(sent) == 0 {
		return err
	}
	stored, err := archive.RecordsOf(ctx, employees)
	if err != nil {
		return err
	}
	counts, err := findCounting(ctx, archive, sent)
	if err != nil {
		return err
	}

	byEmployee := groupRecords(stored)
	var put, gone []*undo.Record
	for i := range sent {
		r := &sent[i]
		earlier := byEmployee[r.Employee]
		own := slices.IndexFunc(earlier, func(e *undo.Record) bool { return e.Import == r.Import })
		switch {
		case !r.Undone:
			r.MadeAt = now.UTC()
			put = append(put, undo.Continue(r, earlier, func(id punch.ID) bool { return counts[owned{r.Employee, id}] }))
		case own >= 0:
			earlier[own].Undone = true
			put = append(put, earlier[own])
		}
		if !r.Undone && own < 0 && len(earlier) >= keptRecords {
			slices.SortFunc(earlier, func(a, b *undo.Record) int { return b.MadeAt.Compare(a.MadeAt) })
			gone = append(gone, earlier[keptRecords-1:]...)
		}
	}
	if slices.ContainsFunc(put, func(r *undo.Record) bool { return max(len(r.Punches), len(r.Replaced)) > undo.MaxRecordedIDs }) {
		return punch.Errorf(punch.TooLarge, "a record must have at most %d ids in each list", undo.MaxRecordedIDs)
	}
	return archive.SaveRecords(ctx, put, gone)
}

func checkRecords(list []undo.Record) (employees []string, err error) {
	if len(list) > MaxRecords {
		return nil, punch.Errorf(punch.TooLarge, "there must be at most %d records", MaxRecords)
	}
	seen := make(map[[2]string]bool)
	for i := range list {
		r := &list[i]
		field := fmt.Sprintf("records[%d].", i)
		key := [2]string{r.Employee, r.Import}
		id, notHex := hex.DecodeString(r.Import)
		switch {
		case notHex != nil || len(id) != idBytes:
			return nil, punch.InvalidField(field+"import", "must have %d hexadecimal digits", 2*idBytes)
		case !punch.ValidEmployee(r.Employee):
			return nil, punch.InvalidField(field+"employee", punch.EmployeeRule)
		case seen[key]:
			return nil, punch.InvalidField(field+"employee", "has two records of one import")
		case !r.Undone && len(r.Punches)+len(r.Replaced) == 0:
			return nil, punch.InvalidField(field+"punches", "must not be empty")
		case slices.ContainsFunc(slices.Concat(r.Punches, r.Replaced), outOfRange):
			return nil, punch.InvalidField(field+"punches", "must be ids of punches from %s to %s", attendance.MinDate, attendance.MaxDate)
		}
		seen[key] = true
		employees = append(employees, r.Employee)
	}
	return employees, nil
}

func outOfRange(id punch.ID) bool { return !id.Time().Before((attendance.MaxDate + 1).Time()) }

// owned identifies a punch.
type owned struct {
	employee string
	id       punch.ID
}

// findCounting returns those punches of some records that are stored and not void.
func findCounting(ctx context.Context, source Source, records []undo.Record) (map[owned]bool, error) {
	wanted := make(Days)
	from := attendance.MaxDate
	to := attendance.MinDate
	for i := range records {
		for _, id := range records[i].Punches {
			day := attendance.DateOf(id.Day())
			if days := wanted[records[i].Employee]; len(days) == 0 || days[len(days)-1] != day {
				wanted[records[i].Employee] = append(days, day)
			}
			first, last := undo.Around(id.Time(), id.Time())
			from = min(from, first)
			to = max(to, last)
		}
	}
	if len(wanted) == 0 {
		return nil, nil
	}
	stored, err := source.Recorded(ctx, wanted)
	if err != nil || len(stored) == 0 {
		return nil, err
	}
	voids := undo.New(terminal.Config{})
	if err := source.Voids(ctx, from, to, voids); err != nil {
		return nil, err
	}
	counts := make(map[owned]bool)
	for employee, list := range stored {
		for _, s := range list {
			p := terminal.Punch{Employee: employee, ID: punch.ID(s.ID), At: s.At}
			counts[owned{employee, p.ID}] = !voids.Voided(&p)
		}
	}
	return counts, nil
}
