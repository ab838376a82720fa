package store

import (
	"context"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// correct stores an accepted correction.
func (s *testStore) correct(company, employee string, c attendance.Correction) attendance.ID {
	s.tb.Helper()
	c.ID, c.Decision, c.Reason, c.Author = attendance.ID(punch.NewID()), attendance.Accepted, "wrong", "meg"
	if _, _, err := s.AddCorrection(s.ctx, foldHome, company, employee, c); err != nil {
		s.tb.Fatal(err)
	}
	return c.ID
}

func TestCancellingACorrectionLeavesAllItsDatesPending(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company(string(foldHome))
		date, _ := workday()
		target := s.correct(company, "anna", attendance.Correction{
			Op: attendance.OpShift, WorkDate: date, Source: "gate", From: (date - 20).Time(), Until: date.Time(), BySeconds: 60,
		})
		for _, what := range []string{"cancelled", "revived"} {
			s.exec(`DELETE FROM pending WHERE company_id = $1`, company)
			target = s.correct(company, "anna", attendance.Correction{Op: attendance.OpVoid, WorkDate: date, Target: target})
			if rows, err := s.Pending(s.ctx, foldHome, []string{company}, 2); err != nil || len(rows) != 1 || rows[0].From != date-20 {
				t.Errorf("%s: %+v is pending, want the dates from %s: %v", what, rows, date-20, err)
			}
		}
	})
}

// TestAHistoryEndsLikeARebuild is one history of the model test in node/internal/fold, on the real statements. Each run
// draws another history.
func TestAHistoryEndsLikeARebuild(t *testing.T) {
	longtest.Keep(t, "it holds the invariant that days can be derived again")
	seed := rand.Uint64()
	if text := os.Getenv("PUNCHCLOCK_TEST_SEED"); text != "" {
		var err error
		if seed, err = strconv.ParseUint(text, 10, 64); err != nil {
			t.Fatalf("PUNCHCLOCK_TEST_SEED must be a number: %v", err)
		}
	}
	t.Logf("PUNCHCLOCK_TEST_SEED=%d repeats this history", seed)
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		r, dice := s.office(), rand.New(rand.NewPCG(seed, 1))
		company, first := r.change.Company, attendance.DateOf(time.Now().UTC())-5
		r.change.Today = first
		f := s.folder(company)
		defer func() { _ = f.Close(s.ctx) }()
		for i := range 30 {
			who := []string{"anna", "ben", "card"}[dice.IntN(3)]
			at := first.Time().Add(time.Duration(dice.IntN(3*24*60)) * time.Minute)
			item, outcome := s.record(company, who, []punch.Kind{punch.In, punch.Out}[dice.IntN(2)], at)
			if dice.IntN(4) > 0 { // else the node died between the commit and its report
				f.Written([]punch.Item{item}, []punch.Outcome{outcome})
			}
			switch {
			case i == 10:
				r.imports("employees", "employee,name\nben,Ben\n", 1, 0, 0, 0)
				r.imports("assignments", fmt.Sprintf("employee,schedule,from\nben,office,%s\n", first+1), 1, 0, 0, 0)
			case i == 15:
				_ = f.Close(s.ctx) // folds what waits, so the period has days
				f = s.folder(company)
				closed := payperiod.Period{Name: "p", From: first, To: first, Closed: true}
				if _, err := s.SetPeriod(s.ctx, foldHome, company, closed); err != nil {
					t.Fatal(err)
				}
			case i == 20:
				r.imports("badges", "badge,employee\ncard,anna\n", 1, 0, 0, 0)
			case who != "card" && dice.IntN(3) == 0:
				s.correct(company, who, attendance.Correction{
					Op: attendance.OpRetime, WorkDate: attendance.DateOf(at), Target: attendance.ID(item.Punch.ID),
					At: at.Add(time.Hour),
				})
			}
		}
		check := fold.Rebuild{
			Home: foldHome, Company: company, From: first - 1, To: first + 3, Chunk: 9, Clock: time.Now,
		}
		for deadline := time.Now().Add(time.Minute); ; time.Sleep(500 * time.Millisecond) {
			c := &fold.Comparison{Store: Present{s.DB}}
			if _, err := check.Run(s.ctx, c); err == nil && c.Days > 0 && len(c.Differences) == 0 {
				break
			} else if time.Now().After(deadline) {
				t.Fatalf("of %d days these differ from a rebuild: %+v, %v", c.Days, c.Differences, err)
			}
		}
		_ = f.Close(s.ctx)
		s.checkChanges(company)
	})
}

func TestAMoveBetweenInAndOutLeavesOneSession(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		company := s.company(string(foldHome))
		date, at := workday()
		s.record(company, "anna", punch.In, at("08:00"))
		s.rebuild(company, date, date)
		m, err := s.Flip(s.ctx, anOperator, company, "eu-west")
		if err != nil {
			t.Fatal(err)
		}
		s.mustFinish(m)
		out := s.item(company, "eu-west", "anna")
		out.Punch.ID, out.Punch.At, out.Punch.Kind = punch.IDAt(at("16:00")), at("16:00"), punch.Out
		out.Punch.Epoch = m.Epoch
		wantCode(t, s.Writer("eu-west").Write(s.ctx, []punch.Item{out})[0], "")
		work := fold.Work{Company: company, Spans: []fold.Span{{Employee: "anna", From: date, To: date}}}
		if err := fold.FoldStale(s.ctx, Present{s.DB}, "eu-west", work); err != nil {
			t.Fatal(err)
		}
		day, revision := s.storedDay(company, "anna", date)
		if len(day.Sessions) != 1 || day.Totals.Worked != 8*3600 || revision != 2 || s.checkChanges(company) != 2 {
			t.Errorf("revision %d is %+v, want the second one with one session of 8 hours", revision, day)
		}
	})
}

func TestAShiftCorrectsAllPunchesOfATerminal(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		company := s.company(string(foldHome))
		date, at := workday()
		hours := map[string]int64{"anna": 8, "ben": 8, "cleo": 6}
		for who := range hours {
			s.record(company, who, punch.In, at("10:00"))
			s.record(company, who, punch.Out, at("16:00"))
		}
		s.exec(`UPDATE punches SET source = 'gate' WHERE company_id = $1 AND employee_id <> 'cleo'`, company)
		s.rebuild(company, date, date)
		s.correct(company, "", attendance.Correction{
			Op: attendance.OpShift, WorkDate: date, Source: "gate", From: at("06:00"), Until: at("12:00"),
			BySeconds: -7200,
		})
		defer s.folder(company).Close(s.ctx) //nolint:errcheck // it returns no error
		await(t, "the correction is folded", func() bool {
			return s.count(`SELECT count(*) FROM pending WHERE company_id = $1`, company) == 0
		})
		for who, want := range hours {
			if day, _ := s.storedDay(company, who, date); day.Totals.Worked != want*3600 {
				t.Errorf("%s has worked %d s, want %d hours", who, day.Totals.Worked, want)
			}
		}
	})
}

// TestTheDocumentedChangefeed runs the statements of the document without their sink, so the rows come to the test.
func TestTheDocumentedChangefeed(t *testing.T) {
	text, err := os.ReadFile("../../../docs/integrating/payroll-consumer.md")
	sql := regexp.MustCompile(`(SET .*);\n(CREATE CHANGEFEED .*) INTO '.*?'(.*);`).FindStringSubmatch(string(text))
	if sql == nil {
		t.Fatalf("the document has no changefeed: %v", err)
	}
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if s.Engine != CockroachDB {
			t.Skip("PostgreSQL has no changefeed")
		}
		company := s.company(string(foldHome))
		date, _ := workday()
		s.correct(company, "anna", attendance.Correction{Op: attendance.OpNote, WorkDate: date})
		s.exec(sql[1])
		ctx, cancel := context.WithCancel(s.ctx)
		results := s.admin.PgConn().Exec(ctx, sql[2]+sql[3])
		defer func() { cancel(); _ = results.Close() }() // a changefeed has no last row
		want := fmt.Sprintf(`[%q,%q,1]`, foldHome, company)
		for results.NextResult() {
			for rows := results.ResultReader(); rows.NextRow(); {
				key, _ := hex.DecodeString(strings.TrimPrefix(string(rows.Values()[1]), `\x`)) // none with resolved
				if strings.ReplaceAll(string(key), " ", "") == want {
					return
				}
			}
		}
		t.Errorf("no message has the key %s: %v", want, results.Close())
	})
}
