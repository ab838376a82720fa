package ledger

import (
	"maps"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/table"
)

// kindsByName holds the standard kinds of absence by the folded names under which the web pages and exports show them.
var kindsByName = func() map[string][]string {
	kinds := map[string][]string{}
	add := func(kind string, shownAs ...string) {
		for _, name := range shownAs {
			folded := table.Fold(name)
			kinds[folded] = append(kinds[folded], kind)
		}
	}
	add("leave", "leave", "annual leave", "urlaub", "vacaciones", "إجازة سنوية", "إجازة", "年假", "年休假")
	add("vacation", "vacation", "urlaub", "vacaciones", "إجازة", "年假", "休假")
	add("sick", "sick", "sick leave", "krank", "baja médica", "إجازة مرضية", "病假")
	return kinds
}()

// KindsNamed returns the standard kinds of absence that are shown under a name. Some languages use one word for two kinds.
func KindsNamed(name string) []string {
	return kindsByName[table.Fold(name)]
}

var (
	isAnnual = table.OneOf("leave", "annual", "annual leave", "vacation", "pto", "paid time off", "urlaub", "jahresurlaub", "vacaciones", "إجازة سنوية", "年假", "年休假")
	// isBanked is not among kindsByName, because these names mean that kind only in a company that banks overtime.
	isBanked = table.OneOf("banked overtime", "time off for overtime", "time off in lieu", "toil", "comp time", "freizeitausgleich",
		"überstundenabbau", "descanso por horas extra", "إجازة بدل العمل الإضافي", "调休", "补休")
	// isHoliday recognises annual leave in British English, and a public holiday elsewhere.
	isHoliday = table.OneOf("holiday", "holidays")
)

// TypeMeant returns the only one of some types of leave that a name in a file can mean, or "". The word "leave" may be added
// or left out, and the usual names for annual leave stand for each other, as do those for sickness.
func TypeMeant(name string, types []string) string {
	if name == "" {
		return ""
	}
	short := func(text string) string { return strings.TrimSuffix(table.Fold(text), "leave") }
	isSick := func(text string) bool {
		return slices.Contains(KindsNamed(text), "sick") || table.Fold(text) == "sickness"
	}
	for _, fits := range []func(kind string) bool{
		table.OneOf(name),
		func(kind string) bool { return short(kind) != "" && short(kind) == short(name) },
		func(kind string) bool { return isAnnual(name) && (isAnnual(kind) || isHoliday(kind)) },
		func(kind string) bool { return isSick(name) && isSick(kind) },
		func(kind string) bool { return isBanked(name) && kind == attendance.BankedOvertime },
	} {
		found := slices.DeleteFunc(slices.Clone(types), func(kind string) bool { return !fits(kind) })
		if len(found) == 1 {
			return found[0]
		}
	}
	return ""
}

// TypeOfBalance is TypeMeant for the name of a balance, where "holiday" can only mean annual leave.
func TypeOfBalance(name string, types []string) string {
	meant := TypeMeant(name, types)
	if meant == "" && name != "" && isHoliday(name) {
		return TypeMeant("paid time off", types)
	}
	return meant
}

// SameWords reports whether two kinds of absence differ at most in case and spaces.
func SameWords(a, b string) bool {
	return slices.EqualFunc(strings.Fields(a), strings.Fields(b), strings.EqualFold)
}

// TypeOf returns the one of some types of leave that a kind of absence belongs to, or else the kind itself. Unless a type has
// the exact spelling, case and spaces are ignored, because absences can be imported before their type is set up. The
// name of a standard type counts too, because imports keep a kind that stored absences already have.
func TypeOf(kind string, types []string) string {
	if slices.Contains(types, kind) {
		return kind
	}
	for _, each := range types {
		if SameWords(each, kind) {
			return each
		}
	}
	for _, standard := range KindsNamed(kind) {
		if slices.Contains(types, standard) {
			return standard
		}
	}
	return kind
}

// Offered is a type of leave that the company has.
type Offered struct {
	Kind string `json:"kind"`
}

// Deducts reports whether a kind of absence is time off in lieu on a date.
func (p FlexitimePolicy) Deducts(kind string, date attendance.Date) bool {
	var types []string
	for _, offered := range p.Offered {
		types = append(types, offered.Kind)
	}
	types = append(types, slices.Sorted(maps.Keys(p.InLieu))...)
	from, listed := p.InLieu[TypeOf(kind, types)]
	return listed && from <= date
}

// Stretch is one person's absence of one kind, with an entry for each of its dates in their order.
type Stretch struct {
	Employee string
	Absences []attendance.Absence
}

// Count is what a Stretch counts for under the person's work pattern.
type Count struct{ Days, Hours float64 }
