package store

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgtype"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/internal/upgrade"
)

// rulesVersion identifies a state of a company's rules, under which their compiled form is cached. Each table contributes
// the sum of its rows' modification times, and a change of the company's time zone raises the epoch. Readers compute the
// version from the tables each time, so no writer has to invalidate a cache. The sums can exceed 64 bits.
type rulesVersion struct {
	epoch                          int64
	settings, schedules, calendars pgtype.Text
}

// targets returns the scan targets for rulesVersionColumns.
func (v *rulesVersion) targets() []any { return []any{&v.settings, &v.schedules, &v.calendars} }

// add adds the sums of another region's rows.
func (v *rulesVersion) add(other rulesVersion) {
	v.settings = addSums(v.settings, other.settings)
	v.schedules = addSums(v.schedules, other.schedules)
	v.calendars = addSums(v.calendars, other.calendars)
}

// addSums adds two integers in decimal notation. The sum of no rows is NULL.
func addSums(a, b pgtype.Text) pgtype.Text {
	x, hasA := new(big.Int).SetString(a.String, 10)
	y, hasB := new(big.Int).SetString(b.String, 10)
	if !hasA || !hasB {
		return cmp.Or(a, b)
	}
	return pgtype.Text{String: x.Add(x, y).String(), Valid: true}
}

func (v *rulesVersion) String() string {
	return fmt.Sprintf("%d;%s;%s;%s", v.epoch, v.settings.String, v.schedules.String, v.calendars.String)
}

// rulesVersionColumns selects the sums of a rulesVersion for the company u, which is one of those in $2.
func (db *DB) rulesVersionColumns() string {
	of := func(table string) string {
		return `(SELECT sum((extract(epoch FROM t.changed_at) * 1000000)::int8) FROM ` + table + db.ofListed() + `)`
	}
	return of("settings") + `, ` + of("schedules") + `, ` + of("calendars")
}

// ruleRows are the stored rules of a company. They are parsed after they have been read, so that one company's bad
// document does not fail a statement that serves several companies.
type ruleRows struct {
	settings  []settingsRow
	schedules []string
	holidays  []attendance.Holiday
	zone      string // of the company's row, which applies while there are no settings
}

// queueRuleRows adds the rules that a region stores to those of each company. All companies share one statement for each
// table.
func queueRuleRows(tx *dbconn.Tx, region string, rules map[string]*ruleRows) {
	companies := slices.Sorted(maps.Keys(rules))
	var company, text string
	read := func(columns string, targets []any, take func(*ruleRows)) *pgx.QueuedQuery {
		sql := `SELECT company_id, ` + columns + ` WHERE crdb_region = $1::text::crdb_internal_region AND company_id = ANY ($2)`
		return forEach(tx.Queue(sql, region, companies), append([]any{&company}, targets...), func() error {
			take(rules[company])
			return nil
		})
	}
	var row settingsRow
	settings := read(settingsColumns+` FROM settings AS s`, []any{&row.IsRecord, &row.Text}, func(r *ruleRows) { r.settings = append(r.settings, row) })
	read(ruleText("t")+` FROM schedules AS t`, []any{&text}, func(r *ruleRows) { r.schedules = append(r.schedules, text) })
	var h attendance.Holiday
	var date time.Time
	read(`calendar, date, name, part FROM calendars`, []any{&h.Calendar, &date, &h.Name, (*string)(&h.Part)}, func(r *ruleRows) {
		h.Date = dateOf(date)
		r.holidays = append(r.holidays, h)
	})

	unset := func(company string) bool {
		return !slices.ContainsFunc(rules[company].settings, func(row settingsRow) bool { return !row.IsRecord })
	}
	askGlobal(tx, settings, func() bool { return slices.ContainsFunc(companies, unset) }, func() {
		forEach(tx.Queue(`SELECT company_id, time_zone FROM companies WHERE company_id = ANY ($1)`, companies), []any{&company, &text}, func() error {
			rules[company].zone = text
			return nil
		})
	})
}

// parse returns the rules, each kind in the order of its table's key.
func (r *ruleRows) parse(company string) (*attendance.RuleSet, error) {
	var stored storedSettings
	for _, row := range r.settings {
		if err := stored.add(row, company); err != nil {
			return nil, err
		}
	}
	set := &attendance.RuleSet{Settings: stored.versions, Holidays: slices.Clone(r.holidays), Upgrades: stored.record.Rules}
	if set.Settings == nil {
		set.Settings = []attendance.Settings{stored.record.Defaults(r.zone)}
	}
	for _, document := range r.schedules {
		s, err := parseRule(document, "schedules", company, attendance.ParseSchedule)
		if err != nil {
			return nil, err
		}
		set.Schedules = append(set.Schedules, s)
	}

	set.Created = stored.record.Created
	slices.SortFunc(set.Settings, func(a, b attendance.Settings) int { return cmp.Compare(a.EffectiveFrom, b.EffectiveFrom) })
	slices.SortFunc(set.Schedules, func(a, b attendance.Schedule) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.EffectiveFrom, b.EffectiveFrom))
	})
	slices.SortFunc(set.Holidays, func(a, b attendance.Holiday) int {
		return cmp.Or(cmp.Compare(a.Calendar, b.Calendar), cmp.Compare(a.Date, b.Date))
	})
	return set, nil
}

// queueRules reads the rules of the companies for which the caller does not have the current version.
func (l *sheetLoader) queueRules(tx *dbconn.Tx) map[string]*ruleRows {
	rules := make(map[string]*ruleRows)
	for i := range l.sheets {
		if s := &l.sheets[i]; l.load.known(s.Company) != s.RulesVersion {
			rules[s.Company] = new(ruleRows)
		}
	}
	if l.load.movingFrom != "" {
		queueRuleRows(tx, l.load.movingFrom, rules)
	}
	if len(rules) > 0 {
		queueRuleRows(tx, string(l.home), rules)
	}
	return rules
}

var (
	settingsSQL  = `SELECT ` + settingsColumns + ` FROM settings AS s WHERE HERE(s) ORDER BY s.effective_from`
	schedulesSQL = `SELECT ` + ruleText("s") + ` FROM schedules AS s WHERE HERE(s) ORDER BY s.schedule, s.effective_from`
	holidaysSQL  = `SELECT c.calendar, c.date, c.name, c.part FROM calendars AS c WHERE HERE(c)`
)

// queueSettings reads the versions of the settings. A company without any has the default ones in its zone.
func (v *companyView) queueSettings(list *[]attendance.Settings) {
	v.queueSettingsAndUpgrades(list, new([]attendance.Upgrade))
}

func (v *companyView) queueSettingsAndUpgrades(list *[]attendance.Settings, upgrades *[]attendance.Upgrade) {
	var record upgrade.Record
	stored := v.readSettings(v.queue(settingsSQL), func(s *storedSettings) {
		record = s.record
		*list = s.versions
		*upgrades = s.record.Rules
	})
	v.orOfCompany(stored, func() bool { return len(*list) == 0 }, `time_zone`, func(name string) {
		*list = []attendance.Settings{record.Defaults(name)}
	})
}

// queueRules returns the rules of a company, which are empty until the queue is flushed.
func (v *companyView) queueRules() *attendance.RuleSet {
	set := &attendance.RuleSet{}
	v.queueSettingsAndUpgrades(&set.Settings, &set.Upgrades)
	v.queueSchedules(&set.Schedules)
	into(&set.Holidays, scanHoliday, v.queue(holidaysSQL))
	return set
}

func (v *companyView) queueSchedules(list *[]attendance.Schedule) {
	into(list, v.scanSchedule, v.queue(schedulesSQL))
}

func (v *companyView) scanSchedule(row pgx.CollectableRow) (attendance.Schedule, error) {
	return scanRule(row, "schedules", v.company, attendance.ParseSchedule)
}

func scanRule[T any](row pgx.CollectableRow, table, company string, parse func([]byte) (T, error)) (rule T, err error) {
	var document string
	if err := row.Scan(&document); err != nil {
		return rule, err
	}
	return parseRule(document, table, company, parse)
}

func scanHoliday(row pgx.CollectableRow) (h attendance.Holiday, err error) {
	var date time.Time
	err = row.Scan(&h.Calendar, &date, &h.Name, (*string)(&h.Part))
	h.Date = dateOf(date)
	return h, err
}

func eachRow(ctx context.Context, q querier, sql string, args, targets []any, take func() error) error {
	rows, err := q.Query(ctx, sql, args...)
	if err != nil {
		return err
	}
	_, err = pgx.ForEachRow(rows, targets, take)
	return err
}
