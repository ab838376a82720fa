package costs

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// gainMargins is by how many margins a count must fall to fail the comparison. Record already lowers a count that has
// fallen by one margin, so it never leaves a count alone that has just failed.
const gainMargins = 2

// Difference is a count that does not agree with the recorded one.
type Difference struct {
	Operation string
	Message   string
}

// Compare returns the counts that have risen beyond their margin, have fallen well below the recorded value, or are in
// only one of the tables. It leaves out the units that Uncompared names.
func Compare(recorded, counted Table) (differences []Difference) {
	add := func(c Count, format string, args ...any) {
		message := fmt.Sprintf("%s: %s ", c.Operation, c.Unit) + fmt.Sprintf(format, args...)
		differences = append(differences, Difference{c.Operation, message})
	}
	for _, now := range counted.Counts {
		if !sameVersion(recorded, counted, now.Unit) {
			continue
		}
		before, found := recorded.find(now)
		switch change := float64(now.Value - before.Value); {
		case !found:
			add(now, "are not recorded yet; record them with -record")
		case change > marginOf(before):
			add(now, "rose %s; remove the new cost, or record it with -record -why='the reason'", describe(before, now))
		case -change > gainMargins*marginOf(before):
			add(now, "fell %s; record the gain with -record, so that it cannot be lost again", describe(before, now))
		}
	}
	for _, before := range recorded.Counts {
		if _, found := counted.find(before); !found {
			add(before, "are no longer counted; remove them with -record")
		}
	}
	return differences
}

// Uncompared explains which units are neither compared nor recorded, because the tables come from different versions.
func Uncompared(recorded, counted Table) (notes []string) {
	for _, unit := range slices.Sorted(maps.Keys(units)) {
		if !sameVersion(recorded, counted, unit) {
			program := units[unit].dependsOn
			notes = append(notes, fmt.Sprintf("%s were recorded with %s %s, and this is %s %s, so only the other counts are compared and recorded",
				unit, program, recorded.Versions[program], program, counted.Versions[program]))
		}
	}
	return notes
}

// Record returns the table that replaces the recorded one. A count that is within its margin keeps its recorded value, so
// that small rises add up until they fail. A count that has risen beyond its margin is refused unless why gives a reason.
//
// The recorded versions stay, with the counts that depend on them. Otherwise a developer with another version would switch
// off the comparison of those counts in CI.
func Record(recorded, counted Table, why string) (Table, error) {
	why = strings.Join(strings.Fields(why), " ") // the file has one line for each count
	next := Table{Versions: recorded.Versions}
	var refusals []error
	for _, now := range counted.Counts {
		before, found := recorded.find(now)
		switch change := float64(now.Value - before.Value); {
		case !sameVersion(recorded, counted, now.Unit):
			if !found {
				continue
			}
			now = before
		case !found, -change > marginOf(before):
			// A new count and a gain need no reason.
		case change <= marginOf(before):
			now = before
		case why == "":
			refusals = append(refusals, fmt.Errorf("%s: %s rose %s; say why with -why='the reason'", now.Operation, now.Unit, describe(before, now)))
		default:
			now.Why = why
		}
		next.Counts = append(next.Counts, now)
	}
	if len(refusals) > 0 {
		return Table{}, errors.Join(refusals...)
	}
	return next, nil
}

func sameVersion(a, b Table, unit Unit) bool {
	program := units[unit].dependsOn
	return program == "" || a.Versions[program] == b.Versions[program]
}

func marginOf(c Count) float64 { return units[c.Unit].margin * float64(c.Value) }

func describe(before, now Count) string {
	percent := 100 * float64(now.Value-before.Value) / float64(before.Value)
	return fmt.Sprintf("from %d to %d (%+.1f%%, with a margin of %g%%)", before.Value, now.Value, percent, 100*units[now.Unit].margin)
}
