package crdb

import (
	"context"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
)

// rulesVersion changes with each change of a company's rules: each table counts its rows and adds up their times of
// change. A change of the company's zone raises its epoch.
func rulesVersion(epoch int64, settings, schedules, calendars string) string {
	return fmt.Sprintf("%d;%s;%s;%s", epoch, settings, schedules, calendars)
}

// readRules reads the rules of a company. A company without settings has the default ones in its zone.
func readRules(ctx context.Context, tx pgx.Tx, home, company string) (*attendance.RuleSet, error) {
	set := &attendance.RuleSet{}
	var document string
	err := eachRow(ctx, tx, `SELECT document FROM settings WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2
		ORDER BY effective_from`, []any{home, company}, []any{&document}, func() error {
		s, err := attendance.ParseSettings([]byte(document))
		if err != nil {
			return unknownDocument("settings", company, err)
		}
		set.Settings = append(set.Settings, s)
		return nil
	})
	if err == nil {
		err = eachRow(ctx, tx, `SELECT document FROM schedules WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2
		ORDER BY schedule, effective_from`, []any{home, company}, []any{&document}, func() error {
			s, err := attendance.ParseSchedule([]byte(document))
			if err != nil {
				return unknownDocument("schedules", company, err)
			}
			set.Schedules = append(set.Schedules, s)
			return nil
		})
	}
	if err == nil {
		var h attendance.Holiday
		var date time.Time
		var part string
		err = eachRow(ctx, tx, `SELECT calendar, date, name, part FROM calendars
		WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2`, []any{home, company}, []any{&h.Calendar, &date, &h.Name, &part},
			func() error {
				h.Date, h.Part = dateOf(date), attendance.Part(part)
				set.Holidays = append(set.Holidays, h)
				return nil
			})
	}
	if err == nil && len(set.Settings) == 0 {
		var name string
		err = tx.QueryRow(ctx, `SELECT time_zone FROM companies WHERE company_id = $1`, company).Scan(&name)
		set.Settings = []attendance.Settings{attendance.DefaultSettings(name)}
	}
	return set, err
}

func eachRow(ctx context.Context, q querier, sql string, args, targets []any, take func() error) error {
	rows, err := q.Query(ctx, sql, args...)
	if err != nil {
		return err
	}
	_, err = pgx.ForEachRow(rows, targets, take)
	return err
}
