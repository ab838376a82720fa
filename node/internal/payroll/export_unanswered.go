package payroll

import (
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

// A layout lists its amounts when it is saved, but a company later gains multipliers, premiums, kinds of absence and payouts. So
// that none of them goes unpaid unnoticed, a layout must map or exclude each payable amount that is not zero in the export. An
// amount for which it does neither is unanswered. The checklist asks about such amounts, and the export is refused.

const (
	// maxExclusion is the length of an exclusion in bytes, which leaves room for the longest kind of absence.
	maxExclusion = 250
	// maxAnswer bounds the answer that a refusal proposes, in bytes, because it has to fit into a URL.
	maxAnswer = 2000
)

// excludableGroups can be excluded as a whole, with the parts that they gain later.
var excludableGroups = []string{summary.OvertimeHours, summary.AbsenceHours, summary.PremiumHours, "payout_days", "payout_hours"}

func groupOf(amount string) string {
	group, _, _ := strings.Cut(amount, ":")
	return group
}

// Unanswered is a payable amount that a layout neither maps nor excludes.
type Unanswered struct {
	Amount string `json:"amount"`
	// Quantity is the sum over all people, in hours, or in days for a payout in days. Adjustments can make it zero or negative.
	Quantity float64 `json:"quantity"`
}

// UnansweredError is the cause of a refused export.
type UnansweredError struct{ Amounts []Unanswered }

func (*UnansweredError) Error() string { return "the layout lacks payable amounts" }

// UnansweredOf returns the amounts for which an export was refused, or nil if err is about something else.
func UnansweredOf(err error) []Unanswered {
	if refusal, ok := errors.AsType[*UnansweredError](err); ok {
		return refusal.Amounts
	}
	return nil
}

// tally is what an export pays, as far as it decides whether a layout is complete.
type tally struct {
	// sums has the amounts that are not zero for some person, site or job, even if they add up to zero.
	sums map[string]int64
	// inexact has those of workTotals from which someone's regular hours plus overtime cannot be worked out.
	inexact map[string]bool
}

// workTotals are the amounts from which a payroll program may pay all work, dividing it into regular hours and overtime itself.
var workTotals = []string{summary.WorkedHours, summary.UnroundedHours}

func tallyOf(s *spool) (*tally, error) {
	t := &tally{sums: map[string]int64{}, inexact: map[string]bool{}}
	return t, s.each(func(p *person) error {
		for _, part := range p.Hours.parts(true, true) {
			t.add(part.amounts)
		}
		return nil
	})
}

func (t *tally) add(amounts map[string]int64) {
	for amount, n := range amounts {
		if n != 0 {
			t.sums[amount] += n
		}
	}
	paid := amounts[summary.RegularHours] + amounts[summary.OvertimeHours]
	for _, total := range workTotals {
		if amounts[total]-amounts[summary.BankedHours]+amounts[payable.BankPaidOut] != paid {
			t.inexact[total] = true
		}
	}
}

func (l *Layout) lists(field string) bool { return has(l.Columns, field) || has(l.PayCodes, field) }

// mapsAllWork reports whether a total of the layout stands for all regular hours and overtime. Worked hours include the overtime
// that was banked and lack what the bank pays out, so a layout needs those amounts beside them as soon as they occur.
func (l *Layout) mapsAllWork(t *tally) bool {
	for _, amount := range []string{summary.BankedHours, payable.BankPaidOut} {
		if _, occurs := t.sums[amount]; occurs && !l.lists(amount) {
			return false
		}
	}
	return slices.ContainsFunc(workTotals, func(total string) bool { return l.lists(total) && !t.inexact[total] })
}

// maps reports whether the file has all of a payable amount. Of the groups, only overtime and absences have a total that a layout
// can list. The days of an absence do not map its hours, because they lack the absences that were entered in hours.
func (l *Layout) maps(amount string, t *tally) bool {
	group := groupOf(amount)
	isWork := group == summary.RegularHours || group == summary.OvertimeHours
	return l.lists(amount) || l.lists(group) || (isWork && l.mapsAllWork(t))
}

// misstatesWork reports whether the layout has a total of the work that is not what the run pays.
func (l *Layout) misstatesWork(t *tally) bool {
	return slices.ContainsFunc(workTotals, l.lists) && !l.mapsAllWork(t)
}

func (l *Layout) unanswered(t *tally) (list []Unanswered) {
	amounts := slices.Collect(maps.Keys(t.sums))
	if l.misstatesWork(t) {
		// If all work was banked, nothing is payable, and yet payroll would pay the total.
		amounts = append(amounts, summary.RegularHours)
	}
	slices.Sort(amounts)
	excluded := slices.Concat(l.Excludes, l.sent, l.templateExcludes())
	for _, amount := range slices.Compact(amounts) {
		isExcluded := slices.Contains(excluded, amount) || slices.Contains(excluded, groupOf(amount))
		if payable.Is(amount) && !isExcluded && !l.maps(amount, t) {
			list = append(list, Unanswered{amount, float64(hundredths(t.sums[amount])) / 100})
		}
	}
	return list
}

// checkAnswered refuses a saved layout that has unanswered amounts. The standard file, for which l is nil, has every amount.
func (l *Layout) checkAnswered(s *spool) error {
	if l == nil {
		return nil
	}
	t, err := tallyOf(s)
	if err != nil {
		return err
	}
	list := l.unanswered(t)
	if len(list) == 0 {
		return nil
	}
	message := "the layout lacks " + describe(list) + ", which these dates pay"
	if l.misstatesWork(t) && !l.lists(summary.RegularHours) {
		message += ". Do not pay from its worked hours, which differ from regular_hours plus overtime_hours because of banked overtime or rounding"
	}
	message += ". Add the amounts to the layout. If they are paid in another way, list them in the layout's excludes, or send exclude=" + l.answer(list)
	return &punch.Error{Code: punch.Conflict, Field: "exclude", Message: message, Err: &UnansweredError{list}}
}

func describe(list []Unanswered) string {
	var texts []string
	for i, u := range list {
		if i == maxFields {
			texts = append(texts, fmt.Sprintf("and %d more", len(list)-i))
			break
		}
		unit := "hours"
		if groupOf(u.Amount) == "payout_days" {
			unit = "days"
		}
		texts = append(texts, fmt.Sprintf("%s (%.2f %s)", usertext.Line(u.Amount), u.Quantity, unit))
	}
	return strings.Join(texts, ", ")
}

var (
	escapeCommas = strings.NewReplacer(`\`, `\\`, ",", `\,`)
	keepColons   = strings.NewReplacer("%3A", ":")
)

// answer returns the value of the parameter exclude with which the export succeeds, ready for a URL. It repeats what the refused
// request has excluded. If the amounts do not fit, it names their groups.
func (l *Layout) answer(list []Unanswered) string {
	names := slices.Clone(l.sent)
	for _, u := range list {
		names = append(names, u.Amount)
	}
	var encoded, groups []string
	for _, name := range names {
		encoded = append(encoded, keepColons.Replace(url.QueryEscape(escapeCommas.Replace(name))))
		groups = append(groups, groupOf(name))
	}
	if text := strings.Join(encoded, ","); len(text) <= maxAnswer && checkExclusions("", names) == nil {
		return text
	}
	slices.Sort(groups)
	return strings.Join(slices.Compact(groups), ",")
}

// ParseExclusions reads the parameter exclude, a list that is separated by commas. Kinds of absence are free text, so a backslash
// makes the comma or the backslash after it part of a name.
func ParseExclusions(text string) (names []string, _ error) {
	if text == "" {
		return nil, nil
	}
	var name []byte
	for i := 0; i < len(text); i++ {
		switch {
		case text[i] == ',':
			names = append(names, string(name))
			name = nil
		case strings.HasPrefix(text[i:], `\,`), strings.HasPrefix(text[i:], `\\`):
			i++
			name = append(name, text[i])
		default:
			name = append(name, text[i])
		}
	}
	names = append(names, string(name))
	return names, checkExclusions("exclude", names)
}

func checkExclusions(member string, names []string) error {
	if len(names) > maxFields {
		return punch.InvalidField(member, "has %d entries; the limit is %d, so exclude a whole group such as absence_hours", len(names), maxFields)
	}
	for _, name := range names {
		if err := usertext.CheckLine(member, name, maxExclusion); err != nil {
			return err
		}
		if !slices.Contains(excludableGroups, name) && (!payable.Is(name) || !isAmount(name)) {
			return punch.InvalidField(member, "%.80q is neither a payable amount, such as absence_hours:sick, nor one of the groups %s",
				name, strings.Join(excludableGroups, ", "))
		}
	}
	return nil
}

// Excluding returns a copy of the layout that also excludes the amounts which one request has sent.
func (l *Layout) Excluding(names []string) *Layout {
	once := *l
	once.sent = names
	return &once
}

// Question is a saved layout that would be refused.
type Question struct {
	Layout  string       `json:"layout"`
	Name    string       `json:"name"`
	Amounts []Unanswered `json:"amounts"`
}

// Questions is the checklist's item about layouts.
type Questions struct {
	Layouts []Question `json:"layouts"`
	// Incomplete says that the run could not be added up in time, so nothing is known about the layouts.
	Incomplete bool `json:"incomplete,omitzero"`
}

// Questions reads the export once, and returns the layouts that have unanswered amounts in it, in the order of their ids.
func (r *Export) Questions(all Layouts) (list []Question, _ error) {
	s, err := r.read(func(*board.Person, *payable.List) error { return nil })
	if err != nil {
		return nil, err
	}
	t, err := tallyOf(s)
	if err != nil {
		return nil, err
	}
	for _, id := range slices.Sorted(maps.Keys(all)) {
		if amounts := all[id].unanswered(t); len(amounts) > 0 {
			list = append(list, Question{id, all[id].Name, amounts})
		}
	}
	return list, nil
}
