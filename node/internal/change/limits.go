package change

import (
	"encoding/json/v2"
	"maps"
	"slices"

	"github.com/punchclock/punchclock/node/punch"
)

// Limits on what a company stores. Each bounds something that a fold or a page reads whole.
const (
	maxEmployees   = 250_000
	maxHolidays    = 10_000
	maxSettings    = 1000
	maxRuleBytes   = 2 << 20  // of all schedules as JSON, and of all settings
	maxDocument    = 64 << 10 // bytes of one JSON document of a company or an employee
	maxAssignments = 2000     // of one employee
	maxEntries     = 2000     // of one employee's balances
	maxHoldings    = 5000     // of one badge
	maxAbsences    = 20       // of one employee on one date
	maxPostings    = 200      // of one employee
	maxOwnJobs     = 20       // of one employee on one date
)

// checkLimits refuses a change that takes the company over a limit. Only growth is refused, so a company that stored more
// under an earlier release can still edit and remove its records.
func (d *decision) checkLimits() error {
	old := &d.stored.Records
	next := &d.next
	headcount := d.stored.Headcount + len(next.People) - len(old.People)
	if err := limit("employees", maxEmployees, d.stored.Headcount, headcount); err != nil {
		return err
	}
	if err := limit("holidays", maxHolidays, len(old.Holidays), len(next.Holidays)); err != nil {
		return err
	}
	if err := limit("versions of its settings", maxSettings, len(old.Settings), len(next.Settings)); err != nil {
		return err
	}

	byEmployee := func(k DayKey) string { return k.Employee }
	if err := limitEach("assignments for", maxAssignments, old.Assignments, next.Assignments, byEmployee); err != nil {
		return err
	}
	byAccountHolder := func(k EntryKey) string { return k.Employee }
	if err := limitEach("balance entries for", maxEntries, old.Entries, next.Entries, byAccountHolder); err != nil {
		return err
	}
	byBadge := func(k BadgeKey) string { return k.Badge }
	if err := limitEach("holders of badge", maxHoldings, old.Badges, next.Badges, byBadge); err != nil {
		return err
	}
	byDay := func(k DayKey) string { return k.Employee + " on " + k.Date.String() }
	if err := limitEach("absences for", maxAbsences, old.Absences, next.Absences, byDay); err != nil {
		return err
	}

	if len(d.plan.Schedules)+len(d.plan.Settings) == 0 {
		return nil
	}
	if err := limit("bytes of schedules", maxRuleBytes, size(old.Schedules), size(next.Schedules)); err != nil {
		return err
	}
	return limit("bytes of settings", maxRuleBytes, size(old.Settings), size(next.Settings))
}

func limit(what string, most, before, after int) error {
	if after > max(most, before) {
		return refuse(punch.TooLarge, "company", "may store at most %d %s, and this change would make %d", most, what, after)
	}
	return nil
}

// limitEach groups the records by the name that group returns, and applies a limit to the size of each group.
func limitEach[K comparable, V any](what string, most int, old, next map[K]V, group func(K) string) error {
	count := func(records map[K]V) map[string]int {
		n := make(map[string]int)
		for key := range records {
			n[group(key)]++
		}
		return n
	}
	before := count(old)
	after := count(next)
	for _, name := range slices.Sorted(maps.Keys(after)) {
		if err := limit(what+" "+name, most, before[name], after[name]); err != nil {
			return err
		}
	}
	return nil
}

// size returns the number of bytes that the records have as JSON.
func size[K comparable, V any](records map[K]V) (n int) {
	for key := range records {
		text, _ := json.Marshal(records[key]) // the store reports an encoding error when it writes the record
		n += len(text)
	}
	return n
}

// EncodeDocument returns the JSON text under which a document is stored. It returns TooLarge if that exceeds the limit.
func EncodeDocument(name string, document any) (string, error) {
	text, err := json.Marshal(document, json.Deterministic(true))
	if len(text) > maxDocument {
		return "", punch.Errorf(punch.TooLarge, "the document %s has %d bytes; the limit is %d", name, len(text), maxDocument)
	}
	return string(text), err
}
