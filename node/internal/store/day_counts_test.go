package store

import (
	"context"
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/fold/tally"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

// largeCompany is a company whose counts are stored. Most of its people are never folded, which keeps the tests quick.
type largeCompany struct {
	*rosterOf
	id, home string
	today    attendance.Date
}

func (s *testStore) largeCompany() *largeCompany {
	s.tb.Helper()
	r := s.office()
	c := &largeCompany{rosterOf: r, id: r.change.Company, home: string(foldHome), today: attendance.DateOf(time.Now().UTC())}
	s.exec(`INSERT INTO employees (crdb_region, company_id, employee_id, name, changed_at)
		SELECT 'us-east', $1, 'idle-' || i::text, '', '2020-01-01' FROM generate_series(1, $2::int8) AS i`, c.id, largeBoard)
	c.ageRoster()
	c.wantCounts("at first", c.today) // shows the node that the company is large
	return c
}

// ageRoster saves the wait until the roster's latest change is old enough for a baseline.
func (c *largeCompany) ageRoster() {
	c.exec(`UPDATE employees SET changed_at = changed_at - interval '1 minute' WHERE company_id = $1 AND changed_at > now() - interval '30 seconds'`, c.id)
}

// employ stores a person with one period of employment. A zero time is an open end.
func (c *largeCompany) employ(employee string, from, to time.Time) {
	c.tb.Helper()
	outcomes, err := c.db.SaveEmployees(c.ctx, c.change, []roster.Employee{{
		ID: employee, Name: employee, Gaps: roster.Cell[string]{Set: true},
		ActiveFrom: roster.Cell[time.Time]{Set: true, Value: from}, ActiveTo: roster.Cell[time.Time]{Set: true, Value: to},
	}})
	c.must(err)
	c.must(outcomes[0].Err)
	c.ageRoster()
}

func (c *largeCompany) fold(employees ...string) {
	c.tb.Helper()
	work := fold.Work{Company: c.id}
	for _, employee := range employees {
		work.Spans = append(work.Spans, fold.Span{Employee: employee, From: c.today - 3, To: c.today + 1})
	}
	c.must(fold.FoldStale(c.ctx, Present{c.DB}, foldHome, work))
}

// withoutTally runs writes as release 0.5 does, which leaves the tally as it is.
func (c *largeCompany) withoutTally(write func()) {
	var before *string
	c.must(c.admin.QueryRow(c.ctx, `SELECT tally FROM timesheets WHERE company_id = $1`, c.id).Scan(&before))
	write()
	c.exec(`UPDATE timesheets SET tally = $2 WHERE company_id = $1`, c.id, before)
}

// snapshot returns what is stored about the counts of a date, and a count of the rows.
func (c *largeCompany) snapshot(date attendance.Date) (stored tally.Snapshot, rows board.Counts) {
	c.tb.Helper()
	_, err := c.readCompany(c.ctx, c.home, c.id, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) (err error) {
		v.queueStoredCounts(date, &stored)
		rows, err = c.countRows(ctx, v, board.Query{Date: date})
		return err
	})
	c.must(err)
	return stored, rows
}

// wantCounts compares the counts that a reader gets with a count of the rows, and reports whether they were stored.
func (c *largeCompany) wantCounts(when string, date attendance.Date) (wasStored bool) {
	c.tb.Helper()
	stored, want := c.snapshot(date)
	_, wasStored = stored.Counts()
	got, _, err := c.Counts(c.ctx, c.home, board.Query{Company: c.id, Date: date}, board.Look{Fresh: true})
	if err != nil || !reflect.DeepEqual(got, want) {
		c.tb.Fatalf("%s, the counts of %s are %+v (%v), and the rows give %+v; stored is %+v", when, date, got, err, want, stored)
	}
	return wasStored
}

func (c *largeCompany) wantStored(when string, date attendance.Date) {
	c.tb.Helper()
	if !c.wantCounts(when, date) {
		c.tb.Fatalf("%s, the rows of %s had to be counted, want stored counts", when, date)
	}
}

// step makes a random write, and returns its description and whether it must leave the stored counts current.
func (c *largeCompany) step(random *rand.Rand) (what string, maintains bool) {
	people := []string{"anna", "ben", "cleo", "dora", "emil"}
	employee := people[random.IntN(len(people))]
	punchAndFold := func() {
		kind := []punch.Kind{punch.In, punch.In, punch.Out, punch.BreakStart}[random.IntN(4)]
		c.record(c.id, employee, kind, time.Now().Add(-time.Duration(random.IntN(48*60))*time.Minute))
		c.fold(employee, people[random.IntN(len(people))]+"-stranger")
	}
	nearToday := func() time.Time { return (c.today + attendance.Date(random.IntN(9)-4)).Time() }
	switch random.IntN(10) {
	case 0:
		c.withoutTally(punchAndFold)
		return "a fold of " + employee + " by 0.5", false
	case 1:
		c.employ(people[1+random.IntN(2)], nearToday(), time.Time{})
		return "an entry", false
	case 2:
		c.employ(people[1+random.IntN(2)], time.Time{}, nearToday())
		return "a departure", false
	case 3:
		_, _, err := c.AddCorrection(c.ctx, foldHome, c.id, "anna", attendance.Correction{
			ID: attendance.ID(punch.NewID()), Op: attendance.OpAdd, WorkDate: c.today - 1, Kind: punch.In,
			At: (c.today - 1).Time().Add(9 * time.Hour), Decision: attendance.Requested, Reason: "forgotten", Author: "anna",
		})
		c.must(err)
		return "a request for a correction", true
	default:
		punchAndFold()
		return "a fold of " + employee, employee != "ben" && employee != "cleo" // those two may punch outside their employment
	}
}

func TestStoredCountsEqualARecount(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		for seed := range uint64(3) {
			random := rand.New(rand.NewPCG(seed, 0))
			c := s.largeCompany()
			current := false
			for i := range 50 {
				what, maintains := c.step(random)
				current = current && maintains
				if random.IntN(3) == 0 {
					continue // several writes may lie between two reads
				}
				when := fmt.Sprintf("with seed %d, after step %d, %s", seed, i, what)
				for date := c.today - 2; date <= c.today+1; date++ {
					if current {
						c.wantStored(when, date)
					} else {
						c.wantCounts(when, date)
					}
				}
				current = true
			}
		}
	})
}

// TestABaselineOutlivesTheFoldsThatOvertakeIt is the rush, in which a fold commits during every count.
func TestABaselineOutlivesTheFoldsThatOvertakeIt(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		c := s.largeCompany()
		date := c.today - 1
		// The first baseline is stale at once, because the fold that overtakes it keeps no tally yet.
		for i, want := range []bool{false, true, true} {
			stored, rows := c.snapshot(date)
			employee := fmt.Sprint("idle-", i+1)
			c.record(c.id, employee, punch.In, date.Time().Add(12*time.Hour))
			c.fold(employee)
			c.must(c.saveBaseline(c.ctx, foldHome, c.id, stored.Rebase(rows, time.Now())))

			stored, rows = c.snapshot(date)
			if got, current := stored.Counts(); current != want || (current && !reflect.DeepEqual(got, rows)) {
				t.Fatalf("baseline %d gives %+v, current %t; want %+v, current %t", i, got, current, rows, want)
			}
		}
	})
}

func TestCountsNoticeRemovalsAndMoves(t *testing.T) {
	longAgo := time.Now().AddDate(-3, 0, 0)
	retain := func(c *largeCompany) {
		c.must(c.SetRetention(c.ctx, anOperator, c.id, MinRetention))
		_, err := c.ApplyRetention(c.ctx, anOperator, c.id, c.today, false)
		c.must(err)
	}
	for name, write := range map[string]func(*largeCompany){
		"retention deletes a leaver's empty days": func(c *largeCompany) {
			c.fold("idle-1")
			c.employ("idle-1", time.Time{}, longAgo)
			c.employ("ben", time.Time{}, time.Time{})
			c.fold("idle-1")
			c.wantCounts("before the retention", c.today-1)
			retain(c)
		},
		"retention deletes the person who was changed last": func(c *largeCompany) {
			c.employ("idle-1", time.Time{}, longAgo)
			retain(c)
		},
		"an erasure": func(c *largeCompany) {
			c.employ("idle-1", time.Time{}, time.Now().Add(-time.Minute))
			c.employ("ben", time.Time{}, time.Time{})
			c.wantCounts("before the erasure", c.today-1)
			_, err := c.EraseEmployee(c.ctx, anOperator, c.id, "idle-1", "asked for it", true)
			c.must(err)
		},
		"an interrupted erasure ends after the id has returned": func(c *largeCompany) {
			c.employ("idle-1", time.Time{}, time.Now().Add(-time.Minute))
			c.fold("idle-1")
			c.must(c.withCompanyLock(c.ctx, controlLane, c.id, func(ctx context.Context, v *companyView, lock sheetLock) error {
				_, err := c.beginErasure(ctx, v, lock, &erasureRequest{by: anOperator, employee: "idle-1", reason: "asked for it", confirmOwed: true})
				return err
			}))
			c.employee(c.id, c.home, "idle-1", "Another", "")
			c.ageRoster()
			c.wantCounts("during the erasure", c.today-1)
			_, err := c.finishErasures(c.ctx, c.id)
			c.must(err)
		},
		"an employee is added without a history": func(c *largeCompany) { c.employee(c.id, c.home, "ben", "Ben", "") },
		"a move": func(c *largeCompany) {
			move, err := c.Flip(c.ctx, anOperator, c.id, "eu-west")
			c.must(err)
			c.home = "eu-west"
			c.wantCounts("during the move", c.today-1)
			c.mustFinish(move)
		},
	} {
		t.Run(name, func(t *testing.T) {
			onEveryEngine(t, func(_ *testing.T, s *testStore) {
				c := s.largeCompany()
				c.wantCounts("before", c.today-1)
				c.wantStored("before", c.today-1)
				write(c)
				c.ageRoster()
				c.wantCounts("afterwards", c.today-1)
				c.wantStored("at the next read", c.today-1)
			})
		})
	}
}

func TestCountsNoticeARosterChangeFromASlowClock(t *testing.T) {
	onEveryEngine(t, func(_ *testing.T, s *testStore) {
		c := s.largeCompany()
		c.exec(`UPDATE employees SET changed_at = now() + interval '1 minute' WHERE company_id = $1 AND employee_id = 'anna'`, c.id)
		c.wantCounts("after a change from a fast clock", c.today)
		c.employee(c.id, c.home, "ben", "Ben", "")
		c.wantCounts("after the next change", c.today)
	})
}

func TestADistantNodeStoresABaselineOnlyOnPostgreSQL(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		c := s.largeCompany()
		countFrom := func(region string) (stored bool) {
			cfg := testConfig(s.cfg.URL)
			cfg.Home = region
			node := s.mustOpenWith(cfg, testDeps())
			for range 2 { // the first read only shows the node that the company is large
				counts, _, err := node.Counts(s.ctx, c.home, board.Query{Company: c.id, Date: c.today}, board.Look{Fresh: true})
				if _, want := c.snapshot(c.today); err != nil || !reflect.DeepEqual(counts, want) {
					t.Fatalf("a node in %s counts %+v (%v), want %+v", region, counts, err, want)
				}
			}
			return s.count(`SELECT count(*) FROM timesheets WHERE company_id = $1 AND baseline IS NOT NULL`, c.id) > 0
		}
		if stored, want := countFrom("ap-south"), s.Engine == PostgreSQL; stored != want {
			t.Errorf("a distant node has stored a baseline: %t, want %t", stored, want)
		}
		if !countFrom(c.home) {
			t.Error("a node of the home has stored no baseline")
		}
	})
}

func TestALockedCompanyIsCounted(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if s.Engine == CockroachDB {
			t.Skip("a read of current rows waits for locks on CockroachDB")
		}
		c := s.largeCompany()
		c.exec(`BEGIN`)
		defer c.exec(`ROLLBACK`)
		c.exec(`SELECT 1 FROM timesheets WHERE company_id = $1 FOR UPDATE`, c.id)
		c.wantCounts("while a dead node holds the lock", c.today)
	})
}

func TestASmallCompanyStoresNoCounts(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		r := s.office()
		c := &largeCompany{rosterOf: r, id: r.change.Company, home: string(foldHome), today: attendance.DateOf(time.Now().UTC())}
		c.ageRoster()
		for range 3 {
			c.wantCounts("in a small company", c.today)
			c.fold("anna")
		}
		if c.count(`SELECT count(*) FROM timesheets WHERE company_id = $1 AND tally IS NULL AND baseline IS NULL`, c.id) != 1 {
			t.Error("a company of one person has a tally or a baseline, want neither")
		}
	})
}
