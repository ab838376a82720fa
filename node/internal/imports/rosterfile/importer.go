package rosterfile

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"

	"github.com/punchclock/punchclock/node/internal/imports/tally"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

// skipped is the reason why a line needs no import. It is not a fault.
type skipped string

func (s skipped) Error() string { return string(s) }

// importer parses the lines of one source, and hands their entries to a tally.Loop. A bad line is refused by its number and does not
// stop the others.
type importer[T any] struct {
	Import
	from  source
	parse func(row) ([]T, error)
	key   func(*T) []string
	seen  map[digest]int32 // maps the key of each entry to its line number
	loop  tally.Loop[T]
	taken int // lines, including those that wait in the batch

	names   map[roster.Kind][]string // all known names, once a suggestion has needed them
	unknown map[reference]string     // names that the roster lacks, with their suggestions
}

// digest is a truncated hash that replaces a string which is only compared for equality. A file can have four million
// keys, which are too many to keep as strings.
type digest [12]byte

func digestOf(text string) digest {
	sum := sha256.Sum256([]byte(text))
	return digest(sum[:])
}

// one adapts a parser of lines that give one entry.
func one[T any](parse func(row) (T, error)) func(row) ([]T, error) {
	return func(r row) ([]T, error) {
		entry, err := parse(r)
		return []T{entry}, err
	}
}

// saver stores a batch of entries.
type saver[T any] func(context.Context, roster.Change, []T) ([]roster.Outcome, error)

func importRows[T any](ctx context.Context, in Import, from source, parse func(row) ([]T, error), key func(*T) []string, save saver[T]) (Result, error) {
	i := &importer[T]{Import: in, from: from, parse: parse, key: key, seen: make(map[digest]int32)}
	i.names = make(map[roster.Kind][]string)
	i.unknown = make(map[reference]string)
	i.loop = tally.Loop[T]{
		Tally:    &tally.Tally{Unit: from.unit, DryRun: in.Change.DryRun},
		Save:     func(ctx context.Context, entries []T) ([]roster.Outcome, error) { return i.save(ctx, entries, save) },
		Describe: func(entries []T) string { return describe(&entries[0], len(entries), in.Zone) },
		Stored:   i.warnOf,
	}
	err := i.read(ctx)
	in.Progress(from.bytes())
	return i.result(), err
}

func (i *importer[T]) result() Result {
	r := ResultOf(i.loop.Tally)
	r.Read = i.taken
	return r
}

// ResultOf sorts a tally, and returns it as the result of an import.
func ResultOf(t *tally.Tally) Result {
	t.Sort()
	r := Result{
		Read: t.Read(), Created: t.Created, Changed: t.Changed, Unchanged: t.Unchanged, MoreWarnings: t.MoreWarnings, Causes: t.Causes, Planned: t.Planned,
	}
	for _, line := range t.Refused {
		r.Refused = append(r.Refused, Refusal{line.Number, line.Err, t.Unit})
	}
	for _, line := range t.Skipped {
		r.Skipped = append(r.Skipped, Refusal{line.Number, line.Err, t.Unit})
	}
	for _, w := range t.Warnings {
		r.Warnings = append(r.Warnings, Warning{Number: w.Line, Field: string(w.Code), Detail: w.Message, Suggestion: w.Suggestion, unit: t.Unit})
	}
	return r
}

// outsidePart reports whether the row with an index lies outside the chosen part of a file. Part 0 is the whole file.
func outsidePart(index int, opts *table.Options) bool {
	return opts.Part > 0 && index/cmp.Or(opts.PartRows, table.RowsPerPart) != opts.Part-1
}

// checkSize refuses an oversized import before anything is stored.
func (in Import) checkSize(kind roster.Kind, from source) error {
	if in.MaxEntries == 0 && in.MaxPINs == 0 && kind != roster.Absences {
		return nil // the table reader has already enforced its limit on rows
	}
	entries := 0
	pins := 0
	most := cmp.Or(in.MaxEntries, table.MaxRows)
	for r := range from.all {
		entries++
		switch {
		case r.err != nil, r.otherPart:
		case kind == roster.Employees && r.Field("pin") != "":
			pins++
		case kind == roster.Absences:
			if first, last, err := absenceDates(r); err == nil {
				entries += int(last - first)
			}
		}
		if entries > most {
			return punch.Errorf(punch.TooLarge, "there must be at most %d entries, and each day of an absence is one; nothing was changed", most)
		}
		if in.MaxPINs > 0 && pins > in.MaxPINs {
			return punch.Errorf(punch.TooLarge, "at most %d entries may have a PIN; nothing was changed", in.MaxPINs)
		}
	}
	return nil
}

func (i *importer[T]) read(ctx context.Context) error {
	for r := range i.from.all {
		switch {
		case r.otherPart:
			if r.err == nil {
				_, _ = i.parse(r) // The parser must see every id to refuse a repeated one. The row's own part reports its errors.
			}
			continue
		case i.loop.IsHopeless():
			return errors.Join(punch.Errorf(punch.TooLarge, "stopped before %s %d, after %d refusals; correct them and import the file again",
				i.from.unit, r.number, len(i.loop.Refused)), i.loop.Flush(ctx))
		case i.loop.IsFull():
			if err := i.loop.Flush(ctx); err != nil {
				return err
			}
			i.Progress(i.from.bytes())
		}
		i.taken++
		if err := i.take(r); errors.As(err, new(skipped)) {
			i.loop.Skip(r.number, err)
		} else if err != nil {
			i.loop.Refuse(r.number, err)
		} else if r.warning != nil {
			i.warnOnce(r.number, *r.warning)
		}
	}
	return i.loop.Flush(ctx)
}

// take adds the entries of a line to the batch.
func (i *importer[T]) take(r row) error {
	if r.err != nil {
		return r.err
	}
	entries, err := i.parse(r)
	if err != nil {
		return err
	}
	var keys []string
	for n := range entries {
		keys = append(keys, i.key(&entries[n])...)
	}
	for _, key := range keys {
		if first, twice := i.seen[digestOf(key)]; twice {
			return repeated(&entries[0], i.from.unit, int(first))
		}
	}
	for _, key := range keys {
		i.seen[digestOf(key)] = int32(r.number)
	}
	i.loop.Add(tally.Item[T]{Lines: []int{r.number}, Entries: entries})
	return nil
}

// repeated returns the error for an entry that has the same key as the earlier entry with the number first.
func repeated(entry any, unit string, first int) error {
	advice := ""
	switch entry.(type) {
	case *roster.Absence:
		advice = "; two absences on one date need different ids, or no ids and different halves in the column part"
	case *roster.Employee:
		advice = "; a second period of employment needs the same name and dates that do not overlap"
	}
	return &table.Error{Code: table.RepeatedEntry, Message: fmt.Sprintf("the same entry is in %s %d already%s", unit, first, advice)}
}

// save stores a batch, and says in an error which lines it concerns.
func (i *importer[T]) save(ctx context.Context, entries []T, save saver[T]) ([]roster.Outcome, error) {
	batch := i.loop.Batch()
	first := batch[0].Lines[0]
	if err := i.findUnknown(ctx, entries); err != nil {
		return nil, fmt.Errorf("%s %d and later ones are not imported; import them again: %w", i.from.unit, first, err)
	}
	outcomes, err := save(ctx, i.Change, entries)
	if err != nil {
		return nil, fmt.Errorf("%[1]s %[2]d to %[1]s %[3]d may be imported or not, later ones are not; import them again: %[4]w",
			i.from.unit, first, batch[len(batch)-1].Lines[0], err)
	}
	return outcomes, nil
}
