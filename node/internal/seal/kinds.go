package seal

import (
	"reflect"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
)

// kindReferences returns the references that stand for the kinds of the statement's absences, by kind.
func (e *LogEntry) kindReferences() map[string]string {
	references := make(map[string]string)
	for _, a := range e.Statement.Plan.Absences {
		if kind, known := e.Reveal(a.Kind); known {
			references[kind] = a.Kind
		}
	}
	return references
}

// foldWithHiddenKinds folds a new statement. The fold must know which kind is time off for overtime, because work shortens such
// time off. That would tell an inspector what the absence was, so the statement names the kind only if its hours depend on it.
func (e *LogEntry) foldWithHiddenKinds(rules *attendance.Rules, punches []attendance.Punch) ([]attendance.Day, error) {
	days, err := e.fold(rules, punches)
	banked := e.kindReferences()[attendance.BankedOvertime]
	if err != nil || banked == "" {
		return days, err
	}
	e.Statement.Rules.BankedKind = banked
	named, err := e.fold(rules, punches)
	if reflect.DeepEqual(DaysOf(named), DaysOf(days)) {
		e.Statement.Rules.BankedKind = ""
	}
	return named, err
}

// hideListedKinds replaces the kinds of absence in the settings with their references, and drops those that have none. The
// names would tell an inspector what the person's absence was. It reports whether the settings had any.
func (r *Rules) hideListedKinds(references map[string]string) (listed bool) {
	r.Settings = slices.Clone(r.Settings)
	for i := range r.Settings {
		all := r.Settings[i].TimeOff
		if all == nil {
			continue
		}
		own := &attendance.TimeOffPay{HolidayPaysStandardDay: all.HolidayPaysStandardDay}
		for kind, reference := range references {
			if all.IsUnpaid(kind) {
				own.Unpaid = append(own.Unpaid, reference)
			}
			if all.IsWork(kind) {
				own.Worked = append(own.Worked, reference)
			}
		}
		slices.Sort(own.Unpaid)
		slices.Sort(own.Worked)
		r.Settings[i].TimeOff = own
		listed = listed || len(all.Unpaid)+len(all.Worked) > 0
	}
	return listed
}
