package fold

import (
	"cmp"
	"context"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/region"
)

// Difference is a stored day that differs from what a fold of the current punches gives.
type Difference struct {
	Company  string          `json:"company"`
	Employee string          `json:"employee"`
	Date     attendance.Date `json:"date"`
	What     string          `json:"what"`
}

// Comparison is a Store that turns a Rebuild into a dry run: it writes nothing, and records what the rebuild would have
// written. Like a rebuild, it holds the company's lock during each transaction, so it never sees half of another fold.
type Comparison struct {
	Store
	Days        int // the number of stored days that were compared
	Differences []Difference
}

// Fold implements Store.
func (c *Comparison) Fold(
	ctx context.Context, home region.Name, work []Work, known RulesVersions, do func([]Sheet) []Outcome,
) (skipped []string, err error) {
	work = slices.Clone(work)
	for i := range work {
		work[i].Fill = false // old days without punches need no row
	}
	days := 0
	found := []Difference(nil)
	skipped, err = c.Store.Fold(ctx, home, work, known, func(sheets []Sheet) []Outcome {
		// The results are reset here, because the transaction may be retried.
		days = 0
		found = nil
		outcomes := do(sheets)
		for i := range outcomes {
			days += len(sheets[i].Days)
			found = append(found, sheets[i].differences(&outcomes[i])...)
		}
		return nil
	})
	if err == nil {
		c.Days += days
		c.Differences = append(c.Differences, found...)
	}
	return skipped, err
}

// differences lists what an outcome would change. A change of only the time of the next fold is not a difference.
func (s *Sheet) differences(o *Outcome) (list []Difference) {
	for i := range o.Days {
		d := &o.Days[i]
		is := summary.OfDay(&d.Day)
		what := "the day is missing" + changeOfPay(&summary.Summary{}, &is)
		if stored, exists := s.Days[DayKey{d.Employee, d.Date}]; exists {
			what = "stored with another " + strings.Join(otherMembers(stored.Document, d.Document), ", ")
			if before, err := decodeDay(stored.Document); err == nil {
				what += changeOfPay(new(summary.OfDay(&before)), &is)
			}
		}
		list = append(list, Difference{s.Company, d.Employee, d.Date, what})
	}
	for i := range o.Adjustments {
		a := &o.Adjustments[i]
		list = append(list, Difference{s.Company, a.Employee, a.WorkDate, "an adjustment of the closed day is missing" + hoursOf(a)})
	}
	return list
}

// changeOfPay describes a difference that would be an adjustment if the day were closed, and returns "" for any other.
func changeOfPay(was, is *summary.Summary) string {
	if is.SamePay(was) {
		return ""
	}
	return hoursOf(new(difference(was, is)))
}

// hoursOf describes an adjustment. It begins each change with a semicolon, and always names one.
func hoursOf(a *Adjustment) (text string) {
	add := func(name string, seconds int64) {
		if seconds != 0 {
			text += fmt.Sprintf("; %s %+.2f h", name, float64(seconds)/3600)
		}
	}
	add("worked", a.WorkedRounded)
	add("overtime", a.Totals.OvertimeDailyRounded+a.Totals.OvertimeWeeklyRounded)
	add("banked", a.Totals.BankedRounded)
	add("target", a.Totals.Target)
	add("holiday", a.Totals.Holiday)
	add("worked on a holiday", a.Totals.HolidayWorked)
	add("standby", a.Totals.Standby)
	add("unapproved", a.Totals.Unapproved)
	add("declined", a.Totals.Declined)
	add("late", a.Totals.Late)
	add("left early", a.Totals.Early)
	for _, t := range a.AbsenceTotals {
		add(fmt.Sprintf("absence %q", t.Kind), t.Seconds)
		if t.Days != 0 {
			text += fmt.Sprintf("; absence %q %+g days", t.Kind, t.Days)
		}
	}
	for _, p := range a.Premiums {
		add(fmt.Sprintf("premium %q", p.Premium), p.Seconds)
	}
	if text == "" && len(a.OvertimeRates)+len(a.Shares)+len(a.Banked)+len(a.AbsenceTotals) > 0 {
		return "; the hours change by rate, site, job or kind of absence"
	}
	if text == "" {
		// These mostly change together with the figures above, and are named only if they change alone.
		add("breaks", a.Totals.Break)
		add("automatic breaks", a.Totals.AutomaticBreak)
		add("worked before rounding", a.Totals.Worked)
		add("worked outside the employment", a.Totals.WorkedNotEmployed)
	}
	return cmp.Or(text, "; other totals change")
}

// otherMembers names the members in which two documents differ.
func otherMembers(a, b string) (names []string) {
	var one, other map[string]jsontext.Value
	if json.Unmarshal([]byte(a), &one) != nil || json.Unmarshal([]byte(b), &other) != nil {
		return []string{"form"}
	}
	for name, value := range one {
		if string(value) != string(other[name]) {
			names = append(names, name)
		}
	}
	for name := range other {
		if _, both := one[name]; !both {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}
