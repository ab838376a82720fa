package paytest

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/change/effect"
)

// proposal is an import or a change of rules.
type proposal struct {
	route string
	body  any
}

func TestAPreviewPredictsTheExport(t *testing.T) {
	eachSmallCompany(t, func(r *run) {
		if r.oneIn(2) {
			r.declarePeriod("first", r.first, r.closed, true)
		}
		propose := pick(r, r.otherRules, r.otherRules, r.otherPattern, r.moreAbsences, r.moreHolidays, r.otherShifts, r.earlierLastDay, r.timecard)
		r.comparePreview(propose())
	})
}

func (r *run) someDate() date { return between(r, r.first, r.last) }

func (r *run) otherRules() proposal {
	next := r.settings
	next.From = max(r.someDate(), r.newWeekFrom+1)
	next.WeekStart = strings.ToLower(r.newWeek.String())
	next.Pay = r.randomRules()
	next.DeductLunch = r.oneIn(2)
	next.OutsideShift = pick(r, r.OutsideShift, nil, &approval{})
	return proposal{"roster/settings", []any{next}}
}

func (r *run) otherPattern() proposal {
	p := pick(r, r.people...)
	if p.pattern.Name == "" {
		return r.otherRules()
	}
	version := as[object](r, r.randomPattern(p.id))
	version["effective_from"] = r.someDate()
	return proposal{"roster/schedules", []any{version}}
}

func (r *run) moreAbsences() proposal {
	var entries []any
	for _, p := range r.people {
		for range 3 {
			entries = append(entries, object{"employee": p.id, "date": r.someDate(), "kind": pick(r, "leave", "sick", "trip"), "part": pick(r, full, firstHalf)})
		}
	}
	return proposal{"roster/absences", entries}
}

func (r *run) moreHolidays() proposal {
	return proposal{"roster/holidays", []any{object{"calendar": r.Calendar, "date": r.someDate(), "name": "Feast", "part": pick(r, full, secondHalf)}}}
}

func (r *run) otherShifts() proposal {
	file := "Employee ID,Date,Start,End\n"
	for _, p := range r.people {
		file += fmt.Sprintf("%s,%s,%s\n", p.id, between(r, r.first+7, r.last-7), pick(r, "09:00,17:00", "06:30,12:00", "14:00,22:00"))
	}
	return proposal{"shifts/import", textFile(file)}
}

func (r *run) earlierLastDay() proposal {
	return proposal{"roster/employees", []any{object{"employee": r.people[0].id, "active_to": between(r, r.first+7, r.last)}}}
}

// timecard adds days just before the others, so that they overlap nothing, and can still change the week's overtime.
func (r *run) timecard() proposal {
	file := "Employee ID,Date,In,Out\n"
	for _, p := range r.people {
		for d := r.first - 4; d < r.first-1; d++ {
			file += fmt.Sprintf("%s,%s,08:0%d,%d:1%d\n", p.id, d, r.dice.IntN(10), between(r, 13, 21), r.dice.IntN(10))
		}
	}
	return proposal{"punch-files", textFile(file)}
}

func (r *run) comparePreview(p proposal) {
	from, to := r.first-20, r.last+14
	before := r.exportWithWaiting(from, to)
	var previewed struct {
		Impact  effect.Impact
		Punches []struct{ Punch object }
	}
	if p.route == "punch-files" {
		r.call(r.manager, "POST /v1/punch-files?impact=1", p.body, &previewed)
		var batch []object
		for _, each := range previewed.Punches {
			batch = append(batch, each.Punch)
		}
		r.send(r.manager, batch)
	} else {
		r.call(r.manager, "POST /v1/"+p.route+asGenerated+"&impact=1", p.body, &previewed)
		r.call(r.manager, "POST /v1/"+p.route+asGenerated, p.body, nil)
	}
	after := r.exportWithWaiting(from, to)

	impact := previewed.Impact
	if !impact.Exact {
		r.t.Fatalf("%s: the preview of %s stopped early", r.flags(), p.route)
	}
	for _, person := range r.people {
		predicted := predictionFor(person.id, &impact)
		names := maps.Clone(predicted)
		maps.Copy(names, before[person.id])
		maps.Copy(names, after[person.id])
		for _, name := range slices.Sorted(maps.Keys(names)) {
			got := after[person.id][name] - before[person.id][name]
			if isComparable(name) && math.Abs(got-predicted[name]) > 2*hundredth {
				r.t.Errorf("%s: %s changes %s of %s by %.2f, and its preview said %.2f: %s", r.flags(), p.route, name, person.id, got, predicted[name], r.encode(p.body))
			}
		}
	}
}

// exportWithWaiting adds the inbox's waiting time to the export, which has no column for it.
func (r *run) exportWithWaiting(from, to date) map[string]amounts {
	all := r.export(from, to)
	for id, paid := range r.bankPayouts(to+1, max(r.today, to+1)) { // a preview has the payouts until today
		for name, hours := range paid {
			if all[id] != nil {
				all[id][name] += hours
			}
		}
	}
	for _, day := range r.inbox(from, to) {
		if all[day.Employee] == nil {
			all[day.Employee] = amounts{}
		}
		all[day.Employee]["waiting_hours"] += float64(day.Waiting) / 3600
	}
	return all
}

// isComparable leaves out the breaks, because nobody pays them and so no adjustment corrects them. An export has the column for
// other overtime only beside a rate.
func isComparable(name string) bool {
	return name != "break_hours" && name != "overtime_hours:other"
}

// predictionFor returns by how much a preview expects each of a person's columns to rise.
func predictionFor(employee string, impact *effect.Impact) amounts {
	predicted := amounts{}
	add := func(changes []effect.Change) {
		for _, c := range changes {
			if c.Employee != employee || c.Pay == nil {
				continue
			}
			for name, column := range c.Pay.Columns {
				predicted[name] += column.After - column.Before
			}
		}
	}
	add(impact.ClosedChanges)
	predicted["adjusted_hours"] = predicted["worked_hours"]
	add(impact.Changes)
	return predicted
}
