package store

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
	"github.com/punchclock/punchclock/node/punch"
)

var sealKeys, _ = seal.ParseKeys(seal.NewKey())

// sealAll does what a node's sealer does.
func (s *testStore) sealAll(home, company string) {
	s.tb.Helper()
	for more := true; more; {
		var err error
		_, more, err = s.DB.SealNext(s.ctx, home, company, sealKeys)
		s.must(err)
	}
}

// verifyFile downloads a period's file, and passes each verified entry to visit.
func (s *testStore) verifyFile(home, company, period string, visit func(seal.Result)) {
	s.tb.Helper()
	var file bytes.Buffer
	q := sealing.Query{Company: company, Period: period}
	read := func(q sealing.Query) (sealing.Page, error) { return s.DB.SealedItems(s.ctx, home, q) }
	first, err := read(q)
	s.must(errors.Join(err, sealing.WriteFile(&file, seal.Header{}, q, first, read, func(*seal.Item) {})))
	_, _, err = seal.Verify(&file, sealKeys, func(r seal.Result) {
		s.must(r.Err)
		visit(r)
	})
	s.must(err)
}

// sealedKinds returns how many entries of each kind follow each other in a period's file.
func (s *testStore) sealedKinds(home, company, period string) string {
	s.tb.Helper()
	var runs []string
	last, n := "", 0
	s.verifyFile(home, company, period, func(r seal.Result) {
		kind := string(r.Absent)
		if r.Entry != nil {
			kind = string(r.Entry.Kind)
		}
		if kind != last {
			runs, last, n = append(runs, ""), kind, 0
		}
		n++
		runs[len(runs)-1] = fmt.Sprint(n, " ", kind)
	})
	return strings.Join(runs, ", ")
}

func (s *testStore) wantSeals(home, company, period, want string) {
	s.tb.Helper()
	if got := s.sealedKinds(home, company, period); got != want {
		s.tb.Errorf("the file of %s has %s, want %s", period, got, want)
	}
	check := sealing.Check{Store: s.DB, Home: home, Company: company, To: attendance.MaxDate, Keys: sealKeys}
	s.must(check.Run(s.ctx))
	for _, f := range check.Findings {
		if f.Fault {
			s.tb.Errorf("the check has found %+v", f)
		}
	}
}

// Each step is a transaction that leaves nothing in memory, so stopping between two is a crash.
func TestSealingGoesOnAfterACrashAReopeningAndAMove(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		const people = sealBatch + 2
		company, list := s.company(string(foldHome)), "employee,name\n"
		for i := range people {
			list += fmt.Sprintf("e%03d,E\n", i)
		}
		s.rosterOf(company).imports("employees", list, people, 0, 0, 0)
		date, at := workday()
		s.record(company, "e129", punch.In, at("08:00"))
		s.record(company, "e129", punch.Out, at("12:00"))
		s.foldPending(company, date)
		p, other := payperiod.Period{Name: "p", From: date, To: date + 1, Closed: true}, payperiod.Period{Name: "earlier", From: date - 2, To: date - 1, Closed: true}
		step := func(want int) {
			t.Helper()
			if n, more, err := s.DB.SealNext(s.ctx, "us-east", company, sealKeys); n != want || !more || err != nil {
				t.Fatalf("a step appended %d entries, want %d; more: %t, %v", n, want, more, err)
			}
		}
		s.must(errorOf(s.SetPeriod(s.ctx, foldHome, company, p)))
		step(sealBatch)
		// Release 0.3 reopens and closes again, and knows nothing of seals.
		s.exec(`UPDATE periods SET changed_at = now() WHERE company_id = $1`, company)
		step(1)
		step(sealBatch)
		s.must(errorOf(s.SetPeriod(s.ctx, foldHome, company, other))) // it must wait for the closing that has begun
		step(3)
		s.record(company, "e000", punch.In, at("08:00"))
		s.record(company, "e000", punch.Out, at("09:00"))
		s.rebuild(company, date, date)
		step(sealBatch)

		move, err := s.Flip(s.ctx, anOperator, company, "eu-west")
		s.must(err)
		for carried := 1; carried > 0; {
			if got := s.sealedKinds("eu-west", company, "p"); got != "128 statement, 1 reopening, 130 statement, 1 closing" {
				t.Errorf("during the move the file has %s", got)
			}
			if _, _, err := s.DB.SealNext(s.ctx, "eu-west", company, sealKeys); punch.CodeOf(err) != punch.Unavailable {
				t.Errorf("sealing during the move: %v, want Unavailable", err)
			}
			carried, err = s.CarryAttendance(s.ctx, move, 300)
			s.must(err)
		}
		s.mustFinish(move)
		if !s.sealingIsDue("eu-west", company) {
			t.Error("the work has not moved with the company")
		}
		s.sealAll("eu-west", company)
		s.wantSeals("eu-west", company, "p", "128 statement, 1 reopening, 130 statement, 1 closing, 1 amendment")
		s.wantSeals("eu-west", company, "earlier", "130 statement, 1 closing")
		if s.sealingIsDue("eu-west", company) {
			t.Error("the company still has work")
		}
	})
}

func TestRemovedStatementsLeaveTheRestVerifiable(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		l := s.leaver()
		next := payperiod.Period{Name: "p2", From: l.date + 7, To: l.date + 30, Closed: true}
		s.must(errorOf(s.SetPeriod(s.ctx, foldHome, l.company, next)))
		s.sealAll("us-east", l.company)
		s.exec(`UPDATE seals SET employee_id = 'kept' WHERE company_id = $1 AND employee_id = $2 AND period = 'p2'`, l.company, l.id)
		s.must(errorOf(s.EraseEmployee(s.ctx, anOperator, l.company, l.id, "request", true)))
		// An erasure by release 0.3 leaves the statement, and the next retention run finds it.
		s.exec(`UPDATE seals SET employee_id = $2 WHERE company_id = $1 AND employee_id = 'kept'`, l.company, l.id)
		s.must(errorOf(s.ApplyRetention(s.ctx, anOperator, l.company, l.date, false)))
		s.wantSeals("us-east", l.company, "p1", "1 erased, 1 statement, 1 closing")
		s.wantSeals("us-east", l.company, "p2", "1 erased, 1 statement, 1 closing")

		s.must(s.SetRetention(s.ctx, anOperator, l.company, 13))
		s.exec(`UPDATE punches SET recorded_at = punched_at WHERE company_id = $1`, l.company)
		if r, err := s.ApplyRetention(s.ctx, anOperator, l.company, attendance.DateOf((l.date+12).Time().AddDate(0, 13, 0)), false); err != nil || r.Removed["seals"] != 1 {
			t.Errorf("the retention removed %+v, %v; want one statement", r, err)
		}
		s.wantSeals("us-east", l.company, "p1", "1 erased, 1 expired, 1 closing")
		s.wantSeals("us-east", l.company, "p2", "1 erased, 1 statement, 1 closing")
	})
}

func TestASealThatARestoreLostIsReportedAsSuch(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company, since := s.company(string(foldHome)), time.Now().UTC().Format(time.RFC3339)
		check := sealing.Check{Store: s.DB, Home: "us-east", Company: company, Witnesses: []seal.Checkpoint{{Company: company, Size: 3}}, RestoredFrom: since}
		if s.must(check.Run(s.ctx)); len(check.Findings) != 1 || !strings.Contains(check.Findings[0].What, "restored from a backup, which lost the seals made after "+since) {
			t.Errorf("the check has found %+v", check.Findings)
		}
	})
}

func TestQuickAmendmentsAreCombinedAndNeverSkipped(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		company := s.company(string(foldHome))
		s.rosterOf(company).imports("employees", "employee,name\nana,A\nben,B\n", 2, 0, 0, 0)
		date, at := workday()
		s.foldPending(company, date)
		s.must(errorOf(s.SetPeriod(s.ctx, foldHome, company, payperiod.Period{Name: "p", From: date, To: date, Closed: true})))
		s.sealAll("us-east", company)
		work := func(employee string, hour int) {
			s.record(company, employee, punch.In, at(fmt.Sprintf("%02d:00", hour)))
			s.record(company, employee, punch.Out, at(fmt.Sprintf("%02d:30", hour)))
			s.rebuild(company, date, date)
		}
		want := func(amendments int, due bool) {
			t.Helper()
			s.sealAll("us-east", company)
			s.wantSeals("us-east", company, "p", fmt.Sprintf("2 statement, 1 closing, %d amendment", amendments))
			if got := s.sealingIsDue("us-east", company); got != due {
				t.Errorf("after %d amendments sealing is due: %t, want %t", amendments, got, due)
			}
		}
		for n := 1; n <= 8; n++ {
			work("ana", 6+n)
			want(min(n, 5), n > 5)
		}
		if _, err := s.DB.Confirm(s.ctx, anOperator, company, "ana", "p", 7); !strings.Contains(fmt.Sprint(err), "changed again") {
			t.Errorf("confirming a statement whose amendment waits: got %v", err)
		}
		work("ben", 8)
		want(6, true)
		const later = `UPDATE seals SET sealed_at = sealed_at - interval '1 hour' WHERE company_id = $1`
		s.exec(later, company)
		want(7, false)

		work("ana", 16)
		want(7, true)
		s.exec(`UPDATE periods SET seal = (seal::jsonb - 'backlog')::text WHERE company_id = $1`, company) // as release 0.4 reads it
		s.exec(later, company)
		want(8, false)

		// Padding makes each row fill a page.
		s.exec(`UPDATE seals SET disclosures = disclosures || $2 WHERE company_id = $1`, company, strings.Repeat(" ", sealing.PageBytes))
		want(8, false)
		for _, employee := range []string{"", "ana"} {
			page, err := s.DB.SealedItems(s.ctx, "us-east", sealing.Query{Company: company, Period: "p", Employee: employee, From: 4})
			if err != nil || len(page.Items) != 1 || page.Items[0].Index != 4 || !page.More {
				t.Errorf("the page of %q has %d entries, more: %t, %v; want only entry 4, and more", employee, len(page.Items), page.More, err)
			}
		}

		s.exec(`UPDATE seals SET employee_id = NULL, body = NULL, disclosures = '', removed = 'erased' WHERE company_id = $1 AND leaf = 4`, company)
		check := sealing.Check{Store: s.DB, Home: "us-east", Company: company, To: attendance.MaxDate}
		s.must(check.Run(s.ctx))
		if !strings.Contains(fmt.Sprint(check.Findings), "entry 4 is marked as erased, but nobody") {
			t.Errorf("after a feigned erasure of an amendment, the check has found %+v", check.Findings)
		}
	})
}

func TestSealsExpectWhatRetentionKeeps(t *testing.T) {
	if want := fmt.Sprintf("($4::date - %d)", seal.InputsKept); older != want || MinRetention != seal.MinRetention {
		t.Errorf("retention has %s and %d months, but seals expect %s and %d", older, MinRetention, want, seal.MinRetention)
	}
}

func TestARevokedKeyVouchesOnlyForWhatItHadSigned(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		l := s.leaver()
		s.sealAll("us-east", l.company)
		private := seal.NewKey()
		retired, _ := seal.ParseKeys(sealKeys.Public()[0] + "\n" + private)
		revoked, _ := seal.ParseKeys(private)
		vouches := func(k *seal.Keys) bool {
			page, err := s.DB.SealedItems(s.ctx, "us-east", sealing.Query{Company: l.company, Period: "p1"})
			s.must(err)
			_, err = revoked.Open(k.Countersign(l.company, page.Head))
			return err == nil
		}
		s.must(s.DB.Countersign(s.ctx, l.company, retired))
		if !vouches(revoked) {
			t.Error("the new key does not vouch for the seals from before the revocation")
		}

		next := payperiod.Period{Name: "p2", From: l.date + 7, To: l.date + 30, Closed: true}
		s.must(errorOf(s.SetPeriod(s.ctx, foldHome, l.company, next)))
		s.sealAll("us-east", l.company) // this is the thief
		if !vouches(retired) || vouches(revoked) {
			t.Error("the thief's entries must be countersigned only while the key is not revoked")
		}
		if err := s.DB.Countersign(s.ctx, l.company, revoked); !errors.Is(err, seal.ErrDamaged) {
			t.Errorf("countersigning the thief's entries: got %v, want %v", err, seal.ErrDamaged)
		}
	})
}

// Only an adjustment leads to an amendment. A change that is undone before its fold makes none, so a statement that had the
// change would stay the latest one for ever.
func TestNoStatementKeepsAChangeThatWasUndoneBeforeItsFold(t *testing.T) {
	for name, isAmendment := range map[string]bool{"at the closing": false, "in an amendment": true} {
		t.Run(name, func(t *testing.T) {
			onEveryEngine(t, func(t *testing.T, s *testStore) {
				company := s.company(string(foldHome))
				date, at := workday()
				s.record(company, "ana", punch.In, at("08:00"))
				out, _ := s.record(company, "ana", punch.Out, at("16:00"))
				s.rebuild(company, date, date)
				s.must(errorOf(s.SetPeriod(s.ctx, foldHome, company, payperiod.Period{Name: "p", From: date, To: date, Closed: true})))
				leaveAt := func(clock string) {
					_, _, err := s.AddCorrection(s.ctx, foldHome, company, "ana", attendance.Correction{
						ID: attendance.ID(punch.NewID()), Op: attendance.OpRetime, WorkDate: date, Target: attendance.ID(out.Punch.ID),
						At: at(clock), Decision: attendance.Accepted, Reason: "as agreed", Author: "meg",
					})
					s.must(err)
				}
				end, wantHours, wantFile := "16:00", 8, "1 statement, 1 closing"
				if isAmendment {
					end, wantHours, wantFile = "17:00", 9, "1 statement, 1 closing, 1 amendment"
					s.sealAll("us-east", company)
					leaveAt(end)
					s.foldPending(company, date)
				}

				leaveAt("19:00")
				s.sealAll("us-east", company)
				if !s.sealingIsDue("us-east", company) {
					t.Error("the company is not due while its statement waits, so no sealer would return to it")
				}
				leaveAt(end)
				s.foldPending(company, date)
				s.sealAll("us-east", company)

				s.wantSeals("us-east", company, "p", wantFile)
				if got := s.latestStatement(company, "p", "ana").Totals.Worked; int(got) != wantHours*3600 {
					t.Errorf("the latest statement has %d s of work, want the %d hours that are paid", got, wantHours)
				}
			})
		})
	}
}

// Every punch with a place queues a fold, so a large company always has some.
func TestAQueuedFoldHoldsUpNobodyElsesStatement(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company(string(foldHome))
		date, at := workday()
		work := func(employee, from, to string) {
			s.record(company, employee, punch.In, at(from))
			s.record(company, employee, punch.Out, at(to))
			s.rebuild(company, date, date)
		}
		work("ana", "08:00", "12:00")
		s.must(errorOf(s.SetPeriod(s.ctx, foldHome, company, payperiod.Period{Name: "p", From: date, To: date, Closed: true})))
		s.queueFold(company, "ben", date)
		s.sealAll("us-east", company)
		s.wantSeals("us-east", company, "p", "1 statement, 1 closing")

		work("ana", "13:00", "14:00")
		work("ben", "13:00", "14:00")
		s.sealAll("us-east", company)
		s.wantSeals("us-east", company, "p", "1 statement, 1 closing, 1 amendment")
		s.foldPending(company, date)
		s.sealAll("us-east", company)
		s.wantSeals("us-east", company, "p", "1 statement, 1 closing, 2 amendment")
	})
}

func (s *testStore) queueFold(company, employee string, date attendance.Date) {
	s.tb.Helper()
	s.exec(`INSERT INTO pending (crdb_region, company_id, employee_id, from_date, to_date, mark, added_at)
		VALUES ('us-east', $1, $2, $3, $3, gen_random_uuid(), now())`, company, employee, date.Time())
}

// foldPending does what a node's sweep does for a company whose changes all concern one date.
func (s *testStore) foldPending(company string, date attendance.Date) {
	s.tb.Helper()
	s.rebuild(company, date, date)
	s.exec(`DELETE FROM pending WHERE company_id = $1`, company)
}

func (s *testStore) sealingIsDue(home, company string) bool {
	s.tb.Helper()
	s.awaitPolls()
	list, err := s.DB.SealsDue(s.ctx, home, time.Time{}, 100_000)
	s.must(err)
	return slices.ContainsFunc(list, func(d sealing.Due) bool { return d.Company == company })
}

func (s *testStore) latestStatement(company, period, employee string) (latest *seal.Statement) {
	s.tb.Helper()
	s.verifyFile(string(foldHome), company, period, func(r seal.Result) {
		if r.Entry != nil && r.Entry.Statement != nil && r.Entry.Statement.Employee == employee {
			latest = r.Entry.Statement
		}
	})
	return latest
}
