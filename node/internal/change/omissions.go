package change

import (
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
)

// An import replaces a version of the settings or of a work pattern whole, and an empty cell clears a person's value. Whoever wrote the
// file may not know what is stored, so what the file does not state is never taken for a wish to remove it. It is a doubt instead.

// SettingsFile imports versions of the settings that were parsed from JSON. Texts has that JSON by the date of each version.
type SettingsFile struct {
	Settings
	Texts map[attendance.Date]jsontext.Value
}

func (f SettingsFile) decide(d *decision) error { return f.put(d, f.Texts) }

// SchedulesFile imports versions of work patterns that were parsed from JSON. Texts has that JSON by the name and the date of each version.
type SchedulesFile struct {
	Schedules
	Texts map[DayKey]jsontext.Value
}

func (f SchedulesFile) decide(d *decision) error { return f.put(d, f.Texts) }

// ratesByCalendar returns the value of that setting for a version with a text. The stored format omits false, which is also what
// companies of earlier releases have, so a text that is silent keeps the value in effect. A company's first settings have it on.
func (d *decision) ratesByCalendar(s *attendance.Settings, text jsontext.Value) bool {
	if text == nil || statesRates(text) {
		return s.RatesByCalendar
	}
	if len(d.next.Settings) == 0 {
		return true
	}
	company := board.Company{Settings: inOrder(d.next.Settings, cmp.Compare)}
	return company.On(s.EffectiveFrom).RatesByCalendar
}

// statesRates reports whether the text of a version has a value for rates_by_calendar.
func statesRates(text jsontext.Value) bool {
	members, _ := treeOf(text).(object)
	return members["rates_by_calendar"] != nil
}

// doubtOmissions adds a doubt to the outcome of a version that loses members of the stored one because its text does not mention them.
func (d *decision) doubtOmissions(o *roster.Outcome, stored, next any, text jsontext.Value) {
	if text == nil || o.Err != nil || o.State == roster.Unchanged {
		return
	}
	lost := omitted("", "", treeOf(stored), treeOf(next), treeOf(text))
	if len(lost) > 0 && !d.lifts(Guard(table.OmittedRule)) {
		o.Remark(table.OmittedRule, "would remove or reset what it leaves out: %s; add what should stay", strings.Join(lost, ", "))
	}
}

// treeOf returns the JSON of a value as maps and slices. It ignores errors, because its values have been decoded from JSON.
func treeOf(value any) (tree any) {
	text, _ := json.Marshal(value)
	_ = json.Unmarshal(text, &tree)
	return tree
}

// omitted returns the paths of the parts of a stored value that differ in next, and that the stated value does not mention. name is the
// member that has these values. To state null, an empty object or an empty list is to ask for the removal.
func omitted(path, name string, stored, next, stated any) (lost []string) {
	if list, isList := stated.([]any); isList && len(list) > 0 {
		old, _ := stored.([]any)
		parsed, _ := next.([]any)
		return omittedEntries(path, name, old, parsed, list)
	}
	members, _ := stated.(object)
	if len(members) == 0 {
		return nil
	}
	old, _ := stored.(object)
	result, _ := next.(object)
	for _, member := range slices.Sorted(maps.Keys(old)) {
		inner := strings.TrimPrefix(path+"."+member, ".")
		value, mentioned := members[member]
		switch {
		case member == "effective_from" || reflect.DeepEqual(old[member], result[member]):
		case mentioned:
			lost = append(lost, omitted(inner, member, old[member], result[member], value)...)
		default:
			lost = append(lost, inner)
		}
	}
	return lost
}

// entryIDs names the member that identifies an entry, for the lists of objects in which the position means nothing.
var entryIDs = map[string]string{"sites": "site", "jobs": "job", "premiums": "premium", "overtime_tiers": "basis"}

// omittedEntries is omitted for a list. next has the stated entries as they were parsed.
func omittedEntries(path, name string, stored, next, stated []any) (lost []string) {
	if len(next) != len(stated) || (name == "cycle" && len(stored) != len(stated)) {
		return nil // the days of a cycle with another length cannot be compared with the stored ones
	}
	for i, old := range stored {
		id := entryID(name, stored, i)
		inner := fmt.Sprintf("%s[%s]", path, id)
		found := false
		for n, entry := range stated {
			if entryID(name, stated, n) == id {
				found = true
				lost = append(lost, omitted(inner, "", old, next[n], entry)...)
				break
			}
		}
		if !found {
			lost = append(lost, inner)
		}
	}
	return lost
}

// entryID returns what identifies an entry of a list: its own text, its id, or else its position. An id that occurs again, as the basis
// of overtime tiers does, gets a count.
func entryID(name string, list []any, i int) string {
	if text, isText := list[i].(string); isText {
		return text
	}
	idOf := func(entry any) string {
		members, _ := entry.(object)
		id, _ := members[entryIDs[name]].(string)
		return id
	}
	id := idOf(list[i])
	if id == "" {
		return fmt.Sprint(i)
	}
	count := 0
	for _, entry := range list[:i+1] {
		if idOf(entry) == id {
			count++
		}
	}
	if count > 1 {
		return fmt.Sprintf("%s %d", id, count)
	}
	return id
}

// importPerson is putPerson for an entry of an import, whose empty cells are a doubt if they would clear what decides the person's pay.
func (d *decision) importPerson(e *roster.Employee) roster.Outcome {
	cleared, sparing := d.clearedBy(*e)
	if len(cleared) == 0 {
		return d.putPerson(e)
	}
	doubt := table.Found(table.EmptyCell, "has empty cells that would remove %s", strings.Join(cleared, ", "))
	if d.Answers.Answer(doubt) == table.Stay {
		e = &sparing
	}
	o := d.putPerson(e)
	if e.ActiveTo.Set != sparing.ActiveTo.Set { // The doubt about the last day asks the same.
		o.Findings = slices.DeleteFunc(o.Findings, func(f table.Finding) bool { return f.Code == table.Rehire })
	}
	if o.Err == nil {
		o.Findings = append(o.Findings, doubt)
	}
	return o
}

// clearedBy describes the stored values that the empty cells of an entry would clear, and returns the entry without those cells.
func (d *decision) clearedBy(e roster.Employee) (cleared []string, _ roster.Employee) {
	old, exists := d.next.People[e.ID]
	if _, stored := d.stored.People[e.ID]; !exists || !stored {
		return nil, e
	}
	spare := func(isSet *bool, clears bool, format string, args ...any) {
		if *isSet && clears {
			*isSet = false
			cleared = append(cleared, fmt.Sprintf(format, args...))
		}
	}

	zones := d.zonesOf(old)
	periods := old.Employment(zones)
	first, end, _ := old.Periods.Stored()
	// A row for another period of employment leaves the stored ones as they are.
	returns := !e.Gaps.Set && !e.ActiveFrom.Value.IsZero() && !zones.Anchor(e.ActiveFrom.Value, people.Start, d.zone).Before(end)
	precedes := !e.Gaps.Set && !e.ActiveTo.Value.IsZero() && !zones.Anchor(e.ActiveTo.Value, people.End, d.zone).After(first)
	spare(&e.ActiveFrom.Set, e.ActiveFrom.Value.IsZero() && !first.IsZero() && !precedes, "the start date %s", periods[0].FirstDay)
	spare(&e.ActiveTo.Set, e.ActiveTo.Value.IsZero() && !end.IsZero() && !returns, "the last day %s", periods[len(periods)-1].LastDay)

	spare(&e.FlexitimeFrom.Set, e.FlexitimeFrom.Value == 0 && old.FlexitimeFrom != "", "the flexitime account from %s", old.FlexitimeFrom)
	spare(&e.Flexitime.Set, e.FlexitimeIsEmpty && old.FlexitimeSeconds != 0, "the opening balance of %.6g hours", float64(old.FlexitimeSeconds)/3600)

	site := attendance.PostingOn(old.Postings, cmp.Or(e.SiteFrom, d.today)).Site
	spare(&e.Zone.Set, e.Zone.Value == "" && old.Zone != "", "the time zone %s", old.Zone)
	spare(&e.Site.Set, e.Site.Value == "" && site != "" && !e.Postings.Set, "the site %s", site)
	spare(&e.Postings.Set, e.Postings.Value == "" && len(old.Postings) > 0 && e.Site.Value+e.Jobs.Value == "", "the sites and jobs")
	return cleared, e
}
