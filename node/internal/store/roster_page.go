package store

import (
	"context"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

// RosterPage returns entries in the order of their keys. An import of the page changes nothing.
func (db *DB) RosterPage(ctx context.Context, home string, q roster.Query, look board.Look) (page roster.Page, age time.Duration, err error) {
	i := slices.IndexFunc(rosterTables, func(t *rosterTable) bool { return t.kind == q.Kind })
	if i < 0 {
		return page, 0, punch.Errorf(punch.NotFound, "there are no roster records of the kind %s", q.Kind)
	}
	t := rosterTables[i]
	sql, args, err := t.pageSQL(&q)
	if err != nil {
		return page, 0, err
	}
	age, err = db.readCompany(ctx, home, q.Company, look, func(ctx context.Context, v *companyView) error {
		rows, err := v.last().collect(ctx, func(row pgx.CollectableRow) ([]any, error) { return row.Values() }, sql, args...)
		if err != nil {
			return err
		}
		page = roster.Page{Entries: make([]jsontext.Value, min(len(rows), q.Limit))}
		for i := range page.Entries {
			if page.Entries[i], err = t.entry(q.Company, rows[i]); err != nil {
				return err
			}
		}
		if len(rows) > q.Limit {
			page.Next = t.texts(rows[q.Limit-1])[:len(t.keys)]
		}
		return nil
	})
	if err == nil && t == settingsTable && len(page.Entries) == 0 && len(q.After) == 0 {
		page.Entries, err = db.defaultSettings(ctx, home, q.Company, look)
	}
	return page, age, err
}

// defaultSettings are what applies to a company that has stored none.
func (db *DB) defaultSettings(ctx context.Context, home, company string, look board.Look) ([]jsontext.Value, error) {
	rules, _, err := db.CompanyRules(ctx, home, company, look)
	if err != nil {
		return nil, err
	}
	list := rules.Settings
	entries := make([]jsontext.Value, len(list))
	for i := range list {
		if entries[i], err = json.Marshal(&list[i], json.Deterministic(true)); err != nil {
			return nil, err
		}
	}
	return entries, err
}

// pageSQL returns the statement of a page, for a view, and its parameters from $4 on.
func (t *rosterTable) pageSQL(q *roster.Query) (sql string, args []any, err error) {
	param := func(v any, kind string) string {
		args = append(args, v)
		return fmt.Sprintf("$%d::%s", len(args)+3, kind)
	}
	keys := namesOf(t.keys, "t.")
	values := namesOf(t.values, "t.")
	if t.document {
		values = ruleText("t")
	}
	sql = `SELECT ` + keys + `, ` + values + ` FROM ` + t.name + ` AS t WHERE HERE(t)`
	if t == settingsTable {
		sql += ` AND t.effective_from > ` + recordDate
	}
	if len(q.After) > 0 {
		after := make([]string, len(t.keys))
		for i, k := range t.keys {
			v := any(nil)
			ok := len(q.After) == len(t.keys)
			if ok {
				v, ok = k.parse(q.After[i])
			}
			if !ok {
				return "", nil, punch.InvalidField("cursor", "must be the `next` value from a response to the same query")
			}
			after[i] = param(v, k.kind)
		}
		sql += ` AND (` + keys + `) > (` + strings.Join(after, ", ") + `)`
	}
	if q.Employee != "" {
		sql += ` AND t.employee_id = ` + param(q.Employee, "text")
	}
	sql += inScope(&args, q.Among, `t.employee_id`)
	return sql + ` ORDER BY ` + keys + ` LIMIT ` + param(q.Limit+1, "int8"), args, nil
}

// parse reads a part of a key that texts has written.
func (c *column) parse(s string) (v any, ok bool) {
	switch c.kind {
	case "date":
		d, err := attendance.ParseDate(s)
		return d.Time(), err == nil
	case "timestamptz":
		t, err := time.Parse(time.RFC3339Nano, s)
		return t, err == nil
	default:
		return s, utf8.ValidString(s) && !strings.ContainsRune(s, 0)
	}
}

// texts formats the keys and values of a row as they appear in an entry. NULL becomes an empty string.
func (t *rosterTable) texts(row []any) []string {
	columns := slices.Concat(t.keys, t.values)
	texts := make([]string, len(row))
	for i, v := range row {
		switch v := v.(type) {
		case string:
			texts[i] = v
		case int64:
			texts[i] = strconv.FormatInt(v, 10)
			if columns[i].member == "flexitime_balance" {
				texts[i] = signedHours(v)
			}
		case time.Time:
			texts[i] = v.UTC().Format(map[string]string{"date": time.DateOnly, "timestamptz": time.RFC3339Nano}[columns[i].kind])
		}
	}
	return texts
}

func signedHours(seconds int64) string {
	if seconds < 0 {
		return "-" + signedHours(-seconds)
	}
	return fmt.Sprintf("%d:%02d:%02d", seconds/3600, seconds/60%60, seconds%60)
}

// sparseMembers are left out when they have no value.
var sparseMembers = []string{"email", "employment_gaps", "flexitime_from", "flexitime_balance", "minutes", "postings"}

func (t *rosterTable) entry(company string, row []any) (jsontext.Value, error) {
	texts := t.texts(row)
	if t.document {
		return jsontext.Value(texts[len(t.keys)]), checkRule(texts[len(t.keys)], t.name, company)
	}
	members := make(map[string]string, len(texts))
	for i, c := range slices.Concat(t.keys, t.values) {
		if c.member != "" && (row[i] != nil || !slices.Contains(sparseMembers, c.member)) {
			members[c.member] = texts[i]
		}
	}
	if t == absencesTable && slices.Contains(change.SlotIDs[:], members["id"]) {
		members["id"] = ""
	}
	return json.Marshal(members, json.Deterministic(true))
}
