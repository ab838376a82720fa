package store

import (
	"context"
	"encoding/json/jsontext"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/takeout"
	"github.com/punchclock/punchclock/node/internal/timesheet"
)

// withheldColumns lists, by table, what a company's export leaves out: secrets, and values that only Punchclock can read. A
// webhook's address may contain a secret, and an error may quote that address. The entries of seals have files of their own.
var withheldColumns = map[string][]string{
	"employees":   {"pin_hash", "code_secret", "name_key", "keyed_name"},
	"webhooks":    {"secret", "old_secret", "url", "owner_url"},
	"deliveries":  {"last_error"},
	"seals":       {"body", "disclosures"},
	"sessions":    {"code", "token", "root"},
	"credentials": {"digest", "document", "root"},
}

// takeoutRows returns the number of rows in a page. A page of named documents is short, because each can be large.
func takeoutRows(table string) int {
	if strings.HasSuffix(table, "_documents") || table == "audit" {
		return 100
	}
	return 1000
}

// BeginTakeout implements takeout.Store.
func (db *DB) BeginTakeout(ctx context.Context, by access.Actor, company string) (takeout.Head, error) {
	c, err := db.Company(ctx, company)
	if err != nil {
		return takeout.Head{}, err
	}
	now := time.Now()
	if err := c.states(now).Check(state.Read); err != nil {
		return takeout.Head{}, err
	}
	head := takeout.Head{Company: c.ID, Name: c.Name, TimeZone: c.TimeZone, CreatedAt: c.CreatedAt.UTC(), ExportedAt: now.UTC().Truncate(time.Second)}
	for _, t := range slices.Concat(companyTables, globalTables) {
		head.Tables = append(head.Tables, t.name)
	}
	var rules board.Company
	err = db.withCompanyLock(ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		head.Home = v.home
		v.queueCompanyRules(&rules)
		if err := v.tx.Flush(ctx); err != nil {
			return err
		}
		return writeAudit(ctx, by, v.tx, v.home, company, audited{action: "export", subject: "all data of the company"})
	})
	if err != nil {
		return head, err
	}
	// The export has no last date, so it asks about one that has not ended in any time zone.
	head.Sources = timesheet.NewCompleteness(timesheet.CompleteUntil(&rules, dateOf(now)+1, now))
	return head, nil
}

// TakeoutPage implements takeout.Store.
func (db *DB) TakeoutPage(ctx context.Context, head *takeout.Head, table string, after takeout.Cursor) (rows []jsontext.Value, next takeout.Cursor, err error) {
	all := slices.Concat(companyTables, globalTables)
	i := slices.IndexFunc(all, func(t companyTable) bool { return t.name == table })
	if i < 0 {
		return nil, nil, fmt.Errorf("there is no table %q", table)
	}
	regional := i < len(companyTables)
	_, err = db.readCompany(ctx, head.Home, head.Company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		var q *pgx.QueuedQuery
		if regional {
			q = v.queue(all[i].takeoutSQL(`HERE(t)`, 4, after != nil), after...)
		} else {
			q = v.tx.Queue(all[i].takeoutSQL(`t.company_id = $1`, 2, after != nil), append([]any{v.company}, after...)...)
		}
		into(&rows, func(row pgx.CollectableRow) (jsontext.Value, error) {
			values, err := row.Values()
			if err != nil {
				return nil, err
			}
			next = values[1:]
			text, _ := values[0].(string)
			return withDocument(text, secretMembers[table])
		}, q)
		return nil
	})
	if len(rows) < takeoutRows(table) {
		next = nil
	}
	return rows, next, err
}

// takeoutSQL reads a page of a company's rows, each as JSON and then with its key. If follows is set, the parameters from
// the number first on are the key of the row before the page.
func (t companyTable) takeoutSQL(ofCompany string, first int, follows bool) string {
	leftOut := append([]string{"crdb_region", "company_id"}, withheldColumns[t.name]...)
	row := `to_jsonb(t) - '` + strings.Join(leftOut, `' - '`) + `'`
	key := t.keyOf()
	sql := `SELECT ` + strings.Join(append([]string{`(` + row + `)::text`}, key...), ", ") + ` FROM ` + t.name + ` AS t WHERE ` + ofCompany
	if len(key) == 0 {
		return sql
	}
	if follows {
		parameters := make([]string, len(key))
		for i := range key {
			parameters[i] = "$" + strconv.Itoa(first+i)
		}
		sql += ` AND (` + strings.Join(key, ", ") + `) > (` + strings.Join(parameters, ", ") + `)`
	}
	return sql + ` ORDER BY ` + strings.Join(key, ", ") + ` LIMIT ` + strconv.Itoa(takeoutRows(t.name))
}
