package paytest

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/store/compact"
)

// alteration is what an administrator runs, and what a fault must then name.
type alteration struct {
	named, sql string
	args       []any
}

// tamper alters one value of a random entry, in the seal in a row that it was made from, or in one that exports pay.
func (l *life) tamper() {
	var items []seal.Item
	for _, period := range slices.Sorted(maps.Keys(l.files)) {
		var file struct{ Entries []seal.Item }
		must(l.t, json.Unmarshal(l.files[period], &file))
		items = append(items, slices.DeleteFunc(file.Entries, func(it seal.Item) bool { return it.Absent != "" })...)
	}
	var a *alteration
	for a == nil || !l.exec(a.sql, a.args...) { // the row may have been erased since
		item := pick(l.run, items...)
		e, err := item.Open()
		must(l.t, err)
		if l.oneIn(4) {
			a = l.alterSeal(&item)
		} else if e.Statement != nil {
			a = pick(l.run, l.alterPunch, l.alterPunch, l.alterCorrection, l.alterCorrection, l.alterRule, l.alterDay, l.alterAdjustment, l.alterAdjustment)(e)
		}
	}
	if !regexp.MustCompile(" (seals|days|adjustments) ").MatchString(a.sql) && l.oneIn(3) {
		l.tell("an amendment may follow the alteration")
		l.rebuild(store.Present{DB: l.asNode})
		l.seal()
	}
	if faults := l.faults(); !strings.Contains(strings.Join(faults, " ")+" ", a.named) {
		l.t.Errorf("the check does not name %q after %s with %.80v; its faults are %q", a.named, strings.Replace(a.sql, ofCompany, " …", 1), a.args, faults)
	}
}

// oneOf returns a statement that deletes a row, or makes one of some assignments in it.
func (l *life) oneOf(table string, assignments ...string) string {
	if l.oneIn(len(assignments) + 1) {
		return `DELETE FROM ` + table + ofCompany
	}
	return `UPDATE ` + table + ` SET ` + pick(l.run, assignments...) + ofCompany
}

func (l *life) alterPunch(e *seal.LogEntry) *alteration {
	if len(e.Statement.Punches) == 0 {
		return nil
	}
	id := pick(l.run, e.Statement.Punches...).ID.String()
	sql := l.oneOf("punches", `punched_at = punched_at + interval '1 second'`, `punched_at = punched_at - interval '2 hours'`,
		`kind = CASE kind WHEN 'in' THEN 'out' ELSE 'in' END`, `received_at = received_at + interval '1 hour'`, `review = NOT review`,
		`sender_subject = 'eve'`, `sender_role = 'kiosk'`, `source = 'door'`, `job = 'cellar'`, `employee_id = 'eve'`)
	return &alteration{id, sql + ` AND punch_id = $2`, []any{id}}
}

func (l *life) alterCorrection(e *seal.LogEntry) *alteration {
	if len(e.Statement.Corrections) == 0 {
		return nil
	}
	c := pick(l.run, e.Statement.Corrections...)
	changes := []string{`author = 'eve'`, `reason = 'I left early'`, `work_date = work_date + 1`, `employee_id = 'eve'`}
	if !c.At.IsZero() {
		changes = append(changes, `corrected_at = corrected_at - interval '1 hour'`)
	}
	if c.DecidedBy == "" && c.Decision == "accepted" { // a request takes these from its decision
		changes = append(changes, `made_at = made_at - interval '1 hour'`, `decision = 'requested'`)
	}
	sql := l.oneOf("corrections", changes...)
	if c.DecidedBy != "" && l.oneIn(2) {
		sql = l.oneOf("decisions", `author = 'eve'`, `reason = 'no'`, `made_at = made_at + interval '1 hour'`,
			`decision = CASE decision WHEN 'accepted' THEN 'refused' ELSE 'accepted' END`)
	}
	return &alteration{c.ID.String(), sql + ` AND correction_id = $2`, []any{c.ID.String()}}
}

// paidRow picks a row of days or adjustments that an export pays for the person of an entry, once all folds are done.
func (l *life) paidRow(e *seal.LogEntry, table string) (date string, seq int64, document string) {
	l.rebuild(store.Present{DB: l.asNode})
	l.exec(`DELETE FROM pending` + ofCompany)
	err := l.sql.QueryRow(l.t.Context(), `SELECT work_date::text, seq, document FROM `+table+ofCompany+` AND employee_id = $2
		AND work_date BETWEEN $3 AND $4 AND EXISTS (SELECT 1 FROM periods`+ofCompany+` AND period = $5 AND state = 'closed')
		ORDER BY work_date, seq LIMIT 1 OFFSET $6`, l.shop.Company, e.Statement.Employee, e.From.Time(), e.To.Time(), e.Period, l.dice.IntN(4),
	).Scan(&date, &seq, &document)
	if !errors.Is(err, pgx.ErrNoRows) {
		must(l.t, errors.Join(err, compact.Expand(&document)))
	}
	return date, seq, document
}

func (l *life) alterDay(e *seal.LogEntry) *alteration {
	date, seq, document := l.paidRow(e, "days")
	var day attendance.Day
	if json.Unmarshal([]byte(document), &day) != nil {
		return nil
	}
	if day.Totals.Worked > 0 && l.oneIn(3) {
		return &alteration{date, `DELETE FROM days` + ofCompany + ` AND seq = $2`, []any{seq}}
	}
	*pick(l.run, &day.Totals.Worked, &day.Totals.OvertimeDailyRounded, &day.Totals.Holiday) += 3600
	return &alteration{date, `UPDATE days SET document = $3` + ofCompany + ` AND seq = $2`, []any{seq, string(l.encode(day))}}
}

func (l *life) alterAdjustment(e *seal.LogEntry) *alteration {
	date, seq, document := l.paidRow(e, "adjustments")
	var a fold.Adjustment
	if json.Unmarshal([]byte(document), &a) != nil {
		return nil
	}
	switch l.dice.IntN(5) {
	case 4: // exports choose adjustments by the column
		return &alteration{date, `UPDATE adjustments SET booked_on = '2150-01-01'` + ofCompany + ` AND seq = $2`, []any{seq}}
	case 0:
		if a.Totals.Worked == 0 {
			return nil
		}
		return &alteration{date, `DELETE FROM adjustments` + ofCompany + ` AND seq = $2`, []any{seq}}
	case 1:
		a.WorkedRounded -= 3600
	case 2:
		a.BookedOn = pick(l.run, a.WorkDate, a.BookedOn+1000)
	default: // the adjustment agrees with the day that it records
		a.Totals.OvertimeDailyRounded += 3600
		a.Day.Totals.OvertimeDailyRounded += 3600
	}
	return &alteration{date, `UPDATE adjustments SET document = $3` + ofCompany + ` AND seq = $2`, []any{seq, a.Document()}}
}

// alterRule leaves a rule alone that has been saved since the entry, because its row no longer holds a sealed value.
func (l *life) alterRule(e *seal.LogEntry) *alteration {
	rules := &e.Statement.Rules
	const edit = ` SET document = (document::jsonb || $4::text::jsonb)::text` + ofCompany + ` AND changed_at < $2 AND effective_from = $3`
	from := pick(l.run, rules.Settings...).EffectiveFrom
	list := []*alteration{
		{seal.RuleName("settings", "", from), `UPDATE settings` + edit, []any{e.SealedAt, from.Time(), `{"standard_day_minutes":123}`}},
		{"was sealed with the dates", `UPDATE periods SET to_date = to_date - 1` + ofCompany + ` AND period = $2`, []any{e.Period}},
	}
	for _, s := range rules.Schedules {
		name := seal.RuleName("schedules", s.Name, s.EffectiveFrom)
		args := []any{e.SealedAt, s.EffectiveFrom.Time(), `{"rounding":{"minutes":20,"mode":"down"}}`, s.Name}
		list = append(list, &alteration{name, `UPDATE schedules` + edit + ` AND schedule = $5`, args})
	}
	if len(rules.Holidays) > 0 {
		h := pick(l.run, rules.Holidays...)
		sql := `UPDATE calendars SET part = CASE part WHEN 'full' THEN 'first_half' ELSE 'full' END` + ofCompany + ` AND calendar = $2 AND date = $3`
		list = append(list, &alteration{seal.RuleName("calendars", h.Calendar, h.Date), sql, []any{h.Calendar, h.Date.Time()}})
	}
	return pick(l.run, list...)
}

func (l *life) alterSeal(item *seal.Item) *alteration {
	set := func(column string, value any) *alteration {
		return &alteration{fmt.Sprintf("entry %d ", item.Index), `UPDATE seals SET ` + column + ` = $3` + ofCompany + ` AND leaf = $2`, []any{item.Index, value}}
	}
	if l.oneIn(8) {
		return set("body = NULL, removed", "erased")
	}
	if len(item.Disclosures) == 0 || l.oneIn(2) {
		return pick(l.run, set("body", nil), set("body", []byte("other")), set("hashes", make([]byte, 32)),
			set("period", "other"), set("employee_id", "eve"), set("kind", "other"))
	}
	i := l.dice.IntN(len(item.Disclosures))
	forged := *item.Disclosures[i]
	forged.Value = "eve"
	edited := slices.Clone(item.Disclosures)
	edited[i] = pick(l.run, nil, &forged)
	return set("disclosures", string(l.encode(pick(l.run, edited, edited, edited[:i], edited[:0]))))
}
