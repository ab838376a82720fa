package crdb

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/store/storedrules"
)

// rollbackPage is how many companies one statement of the rollback check reads. The statement scans all shifts of each.
const rollbackPage = 200

// rollbackTables lists the tables with versioned documents. name and place are the SQL expressions by which the report
// identifies a row t.
var rollbackTables = []struct{ table, name, place string }{
	{storedrules.Settings, `''`, `'from ' || t.effective_from::text`},
	{storedrules.Schedules, `''`, `t.schedule || ' from ' || t.effective_from::text`},
	{storedrules.Shifts, `''`, `t.employee_id || ' on ' || t.date::text`},
	{storedrules.CompanyDocuments, `t.name`, `''`},
	{storedrules.EmployeeDocuments, `t.name`, `t.employee_id`},
}

// rollbackSQL finds the rows of the companies $1 that may use a new feature, in the regions $2 and on. It looks in all
// regions at once, so it sees each row of a moving company exactly once.
func rollbackSQL(regions int) string {
	in := make([]string, regions)
	for i := range in {
		in[i] = fmt.Sprintf("$%d::text::crdb_internal_region", i+2)
	}
	parts := []string{
		`SELECT 'credentials', company_id, subject, '', '' FROM credentials WHERE company_id = ANY ($1::text[]) AND kind <> 'address'`,
		`SELECT 'sessions', company_id, subject, '', '' FROM sessions WHERE company_id = ANY ($1::text[])
			AND token IS NOT NULL AND ends_at > now() AND (root <> '' OR by_address)`,
		`SELECT 'employees', company_id, employee_id, '', managed_team FROM employees
			WHERE crdb_region IN (` + strings.Join(in, ", ") + `) AND company_id = ANY ($1::text[]) AND managed_team <> ''`,
		`SELECT 'keys', company_id, subject, '', '' FROM sessions WHERE company_id = ANY ($1::text[]) AND role = 'key' AND ends_at > now()`,
		`SELECT 'calendars', company_id, employee_id, '', '' FROM employee_documents WHERE crdb_region IN (` + strings.Join(in, ", ") + `)
			AND company_id = ANY ($1::text[]) AND name = '` + calendarDocument + `' AND strpos(document, '"root":') > 0`,
		`SELECT 'waits', company_id, '', '', '' FROM company_documents
			WHERE crdb_region IN (` + strings.Join(in, ", ") + `) AND company_id = ANY ($1::text[]) AND name = '` + restoreWaitDocument + `'`,
		`SELECT 'push', company_id, '', '', '' FROM company_documents
			WHERE crdb_region IN (` + strings.Join(in, ", ") + `) AND company_id = ANY ($1::text[]) AND name = '` + pushDocument + `'`,
		`SELECT DISTINCT 'requests', company_id, employee_id, '', '' FROM corrections WHERE crdb_region IN (` + strings.Join(in, ", ") + `)
			AND company_id = ANY ($1::text[]) AND op = 'note' AND source IN ('requested-overtime', 'requested-time-off')`,
		`SELECT 'closed', company_id, '', '', '' FROM companies WHERE company_id = ANY ($1::text[]) AND suspended
			AND (suspension_reason = '` + state.ClosedReason + `' OR NOT (` + notErased + `))`,
		`SELECT 'webhooks', company_id, webhook, '', '' FROM webhooks
			WHERE crdb_region IN (` + strings.Join(in, ", ") + `) AND company_id = ANY ($1::text[]) AND url = ''`,
		`SELECT 'parts', t.company_id, t.calendar || ' on ' || t.date::text, '', t.part FROM calendars AS t
			WHERE t.crdb_region IN (` + strings.Join(in, ", ") + `) AND t.company_id = ANY ($1::text[])
			AND t.part NOT IN ('full', 'first_half', 'second_half')`,
		`SELECT 'payouts', e.company_id, e.employee_id || ' on ' || e.date::text, '', coalesce((SELECT max(p.state) FROM periods AS p
				WHERE p.crdb_region IN (` + strings.Join(in, ", ") + `) AND p.company_id = ANY ($1::text[]) AND p.company_id = e.company_id
				AND p.state = 'closed' AND e.date BETWEEN p.from_date AND p.to_date), '')
			FROM (SELECT t.company_id, t.employee_id, ` + entryDate + ` AS date FROM employee_documents AS t
				WHERE t.crdb_region IN (` + strings.Join(in, ", ") + `) AND t.company_id = ANY ($1::text[])
				AND ` + isEntry + ` AND strpos(t.document, '"type":"payout"') > 0) AS e`,
	}
	for _, t := range rollbackTables {
		used := []string{isNewer("t")}
		for _, f := range storedrules.Features {
			if f.Table == t.table {
				used = append(used, t.name+`::text LIKE '`+f.Document+`%' AND strpos(t.document, '`+f.Marker+`') > 0`)
			}
		}
		parts = append(parts, `SELECT '`+t.table+`', t.company_id, `+t.place+`, `+t.name+`, `+ruleText("t")+` FROM `+t.table+` AS t
			WHERE t.crdb_region IN (`+strings.Join(in, ", ")+`) AND t.company_id = ANY ($1::text[]) AND (`+strings.Join(used, ` OR `)+`)`)
	}
	return strings.Join(parts, "\nUNION ALL ") + ` ORDER BY 2, 3`
}

// CheckRollback implements store.Store.
func (db *DB) CheckRollback(ctx context.Context) (storedrules.Report, error) {
	regions, err := db.Regions(ctx)
	if err != nil {
		return nil, err
	}
	report, err := db.checkRollbackOfFeeds(ctx)
	if err != nil {
		return nil, err
	}
	for after := ""; ; {
		var companies []string
		var page storedrules.Report
		err := db.query(ctx, backgroundLane, func(ctx context.Context, pool *pool) (err error) {
			companies, err = queryStrings(ctx, pool, `SELECT company_id FROM companies WHERE company_id > $1 ORDER BY company_id LIMIT $2`,
				after, rollbackPage)
			if err == nil {
				page, err = checkRollbackOf(ctx, pool, companies, regions)
			}
			return err
		})
		if err != nil {
			return nil, err
		}
		report.Merge(page)
		if len(companies) < rollbackPage {
			return report, nil
		}
		after = companies[len(companies)-1]
	}
}

// checkRollbackOfFeeds reports the latest restore, which has left a marker in the feed of every company.
func (db *DB) checkRollbackOfFeeds(ctx context.Context) (storedrules.Report, error) {
	report := storedrules.Report{}
	err := db.query(ctx, backgroundLane, func(ctx context.Context, pool *pool) error {
		restored, err := latestRestore(ctx, pool)
		if !restored.IsZero() {
			place := "restored at " + restored.Format(time.RFC3339)
			report.Add(storedrules.RestoredFeeds, storedrules.EveryCompany, place)
			report.Add(storedrules.RestoreWarnings, storedrules.EveryCompany, place)
		}
		return err
	})
	return report, err
}

func checkRollbackOf(ctx context.Context, q querier, companies, regions []string) (storedrules.Report, error) {
	args := []any{companies}
	for _, r := range regions {
		args = append(args, r)
	}
	report := storedrules.Report{}
	var table, company, place, name, text string
	err := eachRow(ctx, q, rollbackSQL(len(regions)), args, []any{&table, &company, &place, &name, &text}, func() error {
		switch {
		case table == "credentials":
			report.Add(storedrules.Credentials, company, place)
		case table == "sessions":
			report.Add(storedrules.DependentSessions, company, place)
		case table == "requests":
			report.Add(storedrules.OvertimeRequests, company, place)
		case table == "keys":
			report.Add(storedrules.APIKeys, company, place)
		case table == "calendars":
			report.Add(storedrules.BoundCalendars, company, place)
		case table == "parts" && attendance.Part(text).IsMakeUp():
			report.Add(storedrules.MakeUpDays, company, place)
		case table == "parts":
			report.Add(storedrules.RestDays, company, place)
		case table == "payouts" && text == "closed":
			report.Add(storedrules.ClosedPayouts, company, place)
		case table == "payouts":
			report.Add(storedrules.OpenPayouts, company, place)
		case table == "waits":
			report.Add(storedrules.RestoreWaits, company, place)
		case table == "push":
			report.Add(storedrules.Reminders, company, place)
		case table == "closed":
			report.Add(storedrules.ClosedCompanies, company, place)
		case table == "webhooks":
			report.Add(storedrules.OwnersWebhooks, company, place)
		case table == "employees":
			if access.Several(text) {
				report.Add(storedrules.SiteManagers, company, place)
			}
		case text == newerRule:
			report.Add(storedrules.Newer, company, strings.Join(strings.Fields(table+" "+name+" "+place), " "))
		default:
			for _, f := range storedrules.Used(table, name, text) {
				report.Add(f, company, place)
			}
		}
		return nil
	})
	return report, err
}
