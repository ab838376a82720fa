// Package tally stores the entries of an import in batches, and accounts for each line of its file. The imports of packages roster
// and movein share it, so that they count, warn and give up alike.
package tally

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
)

const (
	// BatchSize is the number of entries in a transaction. The transaction blocks the company's folds, which at this size takes some
	// tens of milliseconds.
	BatchSize = 500
	// MaxWarnings bounds the warnings that are listed one by one. Their causes cover all.
	MaxWarnings = 1000
	// maxPlanned bounds the changes that a dry run describes. The counts cover all of them.
	maxPlanned = 100
)

// Line is a line that was refused or skipped.
type Line struct {
	Number int
	Err    error
}

// Warning is about a line that was imported.
type Warning struct {
	table.Warning
	Suggestion string
}

// Tally accounts for the lines of one import.
type Tally struct {
	Unit   string // what the numbers count, which is "line" or "entry"
	DryRun bool

	Created, Changed, Unchanged int
	Refused, Skipped            []Line
	Warnings                    []Warning
	MoreWarnings                int
	Causes                      table.Causes
	Planned                     []string
}

// Read returns how many lines have been accounted for.
func (t *Tally) Read() int {
	return t.Created + t.Changed + t.Unchanged + len(t.Refused) + len(t.Skipped)
}

// Refuse accounts for a line that cannot be imported.
func (t *Tally) Refuse(number int, err error) { t.Refused = append(t.Refused, Line{number, err}) }

// Skip accounts for a line that needs no import.
func (t *Tally) Skip(number int, why error) { t.Skipped = append(t.Skipped, Line{number, why}) }

// IsHopeless reports whether so many lines are refused that the whole file is probably wrong.
func (t *Tally) IsHopeless() bool { return len(t.Refused) >= table.MaxRefused }

// Warn adds a warning.
func (t *Tally) Warn(w Warning) {
	t.Causes.Add(w.Warning)
	if len(t.Warnings) == MaxWarnings {
		t.MoreWarnings++
		return
	}
	t.Warnings = append(t.Warnings, w)
}

// Sort puts the lists in the order of the file.
func (t *Tally) Sort() {
	slices.SortStableFunc(t.Refused, func(a, b Line) int { return a.Number - b.Number })
	slices.SortStableFunc(t.Warnings, func(a, b Warning) int { return a.Line - b.Line })
}

// Item is what some lines store together. It is one line with several entries for a week of leave, and several lines with one entry
// for a split shift.
type Item[T any] struct {
	Lines   []int
	Entries []T
}

// Loop collects items, and stores them in batches, each in its own transaction. An import is therefore not atomic: after an error
// the earlier batches stay stored, and the remedy is to import the file again, which leaves them unchanged.
type Loop[T any] struct {
	*Tally
	// Save returns an outcome for each entry.
	Save func(ctx context.Context, entries []T) ([]roster.Outcome, error)
	// Describe shows an item as it was understood.
	Describe func(entries []T) string
	// Stored is called for each item that was not refused, and adds its warnings.
	Stored func(item Item[T], o roster.Outcome)

	items   []Item[T]
	entries []T
}

// Add adds an item to the batch.
func (l *Loop[T]) Add(item Item[T]) {
	l.items = append(l.items, item)
	l.entries = append(l.entries, item.Entries...)
}

// Batch returns the items that wait to be stored.
func (l *Loop[T]) Batch() []Item[T] { return l.items }

// IsFull reports whether the batch should be stored before another item is added.
func (l *Loop[T]) IsFull() bool { return len(l.entries) >= BatchSize }

// Flush stores the batch, and counts its lines.
func (l *Loop[T]) Flush(ctx context.Context) error {
	if len(l.items) == 0 {
		return nil
	}
	outcomes, err := l.Save(ctx, l.entries)
	if err != nil {
		return err
	}
	for _, item := range l.items {
		l.count(item, merge(outcomes[:len(item.Entries)]))
		outcomes = outcomes[len(item.Entries):]
	}
	l.items = l.items[:0]
	l.entries = l.entries[:0]
	return nil
}

func merge(outcomes []roster.Outcome) roster.Outcome {
	o := outcomes[0]
	for _, other := range outcomes[1:] {
		if other.State != o.State {
			o.State = roster.Changed
		}
		o.Err = cmp.Or(o.Err, other.Err)
		o.Warning = cmp.Or(o.Warning, other.Warning)
	}
	return o
}

func (l *Loop[T]) count(item Item[T], o roster.Outcome) {
	if o.Err != nil {
		for _, line := range item.Lines {
			l.Refuse(line, o.Err)
		}
		return
	}
	verb := "changed"
	switch o.State {
	case roster.Created:
		l.Created += len(item.Lines)
		verb = "created"
	case roster.Changed:
		l.Changed += len(item.Lines)
	default:
		l.Unchanged += len(item.Lines)
	}
	l.Stored(item, o)
	for _, line := range item.Lines {
		if l.DryRun && o.State != roster.Unchanged && len(l.Planned) < maxPlanned {
			l.Planned = append(l.Planned, fmt.Sprintf("%s %d would be %s: %s", l.Unit, line, verb, l.Describe(item.Entries)))
		}
	}
}

// DoubtOf returns the warning of an outcome for a line. subject begins its sentence.
func DoubtOf(o roster.Outcome, line int, subject string) Warning {
	return Warning{Line: line, Code: table.Code(cmp.Or(o.WarningField, "date")), Days: o.Days, Message: subject + " " + o.Warning}
}
