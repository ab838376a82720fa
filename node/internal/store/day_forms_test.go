package store

import (
	"context"
	"encoding/json/jsontext"
	"fmt"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/store/compact"
	"github.com/punchclock/punchclock/node/punch"
)

func (s *testStore) must(err error) {
	s.tb.Helper()
	if err != nil {
		s.tb.Fatal(err)
	}
}

// unpack rewrites a company's days and changes as older releases store them. It returns their bytes before and after.
func (s *testStore) unpack(company string) (before, after int) {
	s.tb.Helper()
	for _, table := range []string{"days", "changes"} {
		list, err := queryStrings(s.ctx, s.admin, `SELECT document FROM `+table+` AS d WHERE company_id = $1 AND `+isPacked, company)
		s.must(err)
		for _, stored := range list {
			text, err := compact.Unpack(stored)
			s.must(err)
			s.exec(`UPDATE `+table+` SET document = $3 WHERE company_id = $1 AND document = $2`, company, stored, string(text))
			before, after = before+len(stored), after+len(text)
		}
	}
	return before, after
}

// worked adds up the stored days of the employees whose ids are like the pattern.
func (s *testStore) worked(company, pattern string) (seconds int) {
	s.tb.Helper()
	list, err := queryStrings(s.ctx, s.admin, `SELECT document FROM days WHERE company_id = $1 AND employee_id LIKE $2`, company, pattern)
	s.must(err)
	for _, stored := range list {
		var day attendance.Day
		s.must(decodeDay(&day, stored))
		seconds += int(day.Totals.Worked)
	}
	return seconds
}

// readings returns what passes documents on, and what the conditions that search them find.
func (l *leaver) readings() (all []string) {
	l.tb.Helper()
	add := func(result any, err error) {
		l.tb.Helper()
		l.must(err)
		if all = append(all, fmt.Sprint(result)); all[len(all)-1] == "[]" {
			l.tb.Errorf("reading %d is empty", len(all))
		}
	}
	const home = string(foldHome)
	add(l.Changes(l.ctx, home, l.company, 0, 1000))
	add(l.ChangesWith(l.ctx, home, l.company, l.first.Punch.ID))
	history, _, historyErr := l.DayHistory(l.ctx, foldHome, l.company, l.id, l.date, 0)
	add(history, historyErr)
	for _, byEmployee := range []bool{false, true} {
		add(l.ExportDays(l.ctx, home, feed.ExportQuery{Company: l.company, From: l.date, To: l.date + 9, Primary: true}, nil, byEmployee, 100))
	}
	var worked map[attendance.Date]int64
	_, err := l.readCompany(l.ctx, home, l.company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		worked = v.queueWorked(fold.Span{Employee: l.id, From: l.date, To: l.date})
		return nil
	})
	if add(worked, err); worked[l.date] != 9*3600 {
		l.tb.Errorf("leave accrues on %v seconds, want 8 hours and the adjusted one", worked)
	}
	rows, _ := l.admin.Query(l.ctx, expandHere(changeSizesSQL+changesAfter, home, home), home, home, l.company, 0, 1000)
	add(pgx.CollectRows(rows, scanChangeSize))
	for _, condition := range []string{" AND " + cameLate, " AND " + hasException, strings.TrimPrefix(missingOfRun, daysOfRun)} {
		add(queryStrings(l.ctx, l.admin, `SELECT seq::text FROM days AS d WHERE company_id = $1`+condition+` ORDER BY 1`, l.company))
	}
	l.must(l.ExportEmployee(l.ctx, anOperator, l.company, l.id, func(table string, row jsontext.Value) error {
		if table != "audit" { // which gains the export itself
			add(row, nil)
		}
		return nil
	}))
	return all
}

func TestBothFormsReadAlike(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		l := s.leaver()
		s.exec(`INSERT INTO shifts VALUES ('us-east', $1, 'ben', $2, '{"start":"08:00","end":"17:00"}', now())`, l.company, (l.date - 3).Time())
		s.record(l.company, "ben", punch.In, l.at("11:00").AddDate(0, 0, -3))
		s.rebuild(l.company, l.date-3, l.date+3)
		packed := l.readings()
		if p := s.rebuild(l.company, l.date-3, l.date+3); p.Days != 0 {
			t.Errorf("a second rebuild wrote %+v, want nothing", p)
		}
		if before, after := s.unpack(l.company); before == 0 || 4*before > after {
			t.Errorf("%d bytes of JSON were stored in %d, want a quarter at most: do the templates still match a day?", after, before)
		}
		for i, want := range l.readings() {
			if packed[i] != want {
				t.Errorf("compact rows read as\n%s\nand JSON as\n%s", packed[i], want)
			}
		}
	})
}
