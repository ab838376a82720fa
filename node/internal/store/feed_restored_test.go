package store

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// consume reads one page of a company's feed as the API does.
func (s *testStore) consume(company string, after int64) ([]feed.Change, error) {
	atHome := func(ctx context.Context, company string, read func(string) error) error {
		c, err := s.Company(ctx, company)
		if err != nil {
			return err
		}
		return read(c.HomeRegion)
	}
	f, err := feed.New(feed.DefaultConfig(), feed.Deps{Store: s.DB, AtHome: atHome, Log: testDeps().Log, Meter: testDeps().Meter})
	if err != nil {
		return nil, err
	}
	return f.Changes(s.ctx, company, after, 100)
}

// mustConsume reads a feed from 0 by the rules of a consumer of 0.4, expects so many changes, and returns the last number.
func (s *testStore) mustConsume(company string, want int) (last int64) {
	s.tb.Helper()
	var got []int64
	for {
		page, err := s.consume(company, last)
		if err != nil || (len(page) == 0 && len(got) != want) {
			s.tb.Fatalf("the feed has the changes %v, %v; want %d changes", got, err, want)
		}
		if len(page) == 0 {
			return last
		}
		for _, c := range page {
			if (c.Seq != last+1 && c.Kind != "retention") || c.Seq >= 1<<53 {
				s.tb.Fatalf("%+v follows change %d", c, last)
			}
			last = c.Seq
			got = append(got, last)
		}
	}
}

func (s *testStore) wantLost(company string, cursors ...int64) {
	s.tb.Helper()
	for _, after := range cursors {
		if page, err := s.consume(company, after); punch.CodeOf(err) != punch.Conflict {
			s.tb.Errorf("after the lost change %d: %v, %v; want a conflict", after, seqs(page), err)
		}
	}
}

func (s *testStore) reportRestore(role string) {
	s.tb.Helper()
	db := s.mustOpenForBackground(role)
	defer db.Close()
	if _, err := db.CompaniesIncomplete(s.ctx); err != nil {
		s.tb.Fatal(err)
	}
}

func TestTheFeedAfterARestore(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("a restore concerns all companies, so it needs a second database")
		own := mustOwnDatabase(t, s)
		for _, step := range []struct {
			name string
			test func(*testing.T, *testStore, string)
		}{
			{"the same backup twice", theSameBackupIsRestoredTwice},
			{"a move", aMovingCompanyIsRestored},
			{"no changes", aCompanyWithoutChangesIsRestored},
			{"a company that the backup lacks", aRecreatedCompanyWaitsForTheRestore},
			{"the same time twice", theSameTimeIsNamedAfterTwoRestores},
			{"retention", retentionRemembersLostChanges},
			{"webhooks", webhooksPassLostChanges},
			{"migrate-from", func(t *testing.T, restored *testStore, _ string) { aLostCompanyIsAdoptedAgain(t, s, restored) }},
		} {
			t.Run(step.name, func(t *testing.T) {
				s := mustOpen(t, own.server, own.cfg.URL)
				s.exec(`DELETE FROM controls WHERE name <> $1`, upgradeControl) // forgets the restores of earlier steps
				step.test(t, s, s.company("us-east"))
			})
		}
	})
}

func theSameBackupIsRestoredTwice(t *testing.T, s *testStore, company string) {
	s.change("us-east", company, 1, 3, "")
	s.reportRestore(MigratorRole)
	first := s.mustConsume(company, 4)
	s.wantLost(company, 4, first-1)
	s.awaitPolls()
	if last, err := s.LastChanges(s.ctx, "us-east", []string{company}); err != nil || last[company] != first {
		t.Errorf("waiting callers hear of %v, %v; want %d", last, err, first)
	}

	s.exec(`DELETE FROM controls WHERE name <> $1`, upgradeControl)
	s.exec(`DELETE FROM changes WHERE company_id = $1`, company)
	s.change("us-east", company, 1, 3, "")
	s.reportRestore(NodeRole)
	second := s.mustConsume(company, 4)
	s.wantLost(company, 4, first, first+1)

	// A read that races with a move may miss the changes before the marker, and must not skip them.
	s.exec(`DELETE FROM changes WHERE company_id = $1 AND seq < $2`, company, second)
	s.mustConsume(company, 0)
}

func aMovingCompanyIsRestored(t *testing.T, s *testStore, company string) {
	s.change("us-east", company, 1, 3, "")
	move, err := s.Flip(s.ctx, anOperator, company, "eu-west")
	if err != nil {
		t.Fatal(err)
	}
	mover := s.mustOpenForBackground(MigratorRole)
	for i, rows := range []int{2, 1000} { // the counter is at the old home for the first restore only
		s.reportRestore(MigratorRole)
		s.mustConsume(company, 4+i)
		s.wantLost(company, 4)
		if _, err := mover.CarryAttendance(s.ctx, move, rows); err != nil {
			t.Fatal(err)
		}
	}
	if done, err := s.Finish(s.ctx, move); !done || err != nil {
		t.Fatalf("the move has ended: %t, %v", done, err)
	}
	s.mustConsume(company, 5)
}

func aRecreatedCompanyWaitsForTheRestore(t *testing.T, s *testStore, company string) {
	operator := s.mustOpenForBackground(OperatorRole)
	create := func(id string) Restore {
		if _, err := operator.CreateCompanies(s.ctx, anOperator, []Company{{ID: id, Name: id, HomeRegion: "eu-west", TimeZone: "Asia/Shanghai"}}); err != nil {
			t.Fatal(err)
		}
		restore, err := s.DB.Restore(s.ctx, "eu-west", id)
		if err != nil {
			t.Fatal(err)
		}
		return restore
	}
	s.reportRestore(MigratorRole)
	others, err := s.DB.Restore(s.ctx, "us-east", company)
	if got := create("lost"); err != nil || got.From.IsZero() || got.From.After(others.From) || !got.Until.Equal(others.Until) {
		t.Errorf("a company that is created again waits for %+v, and the others for %+v (%v)", got, others, err)
	}
	if _, err := s.CompaniesComplete(s.ctx, time.Time{}); err != nil {
		t.Fatal(err)
	}
	if got := create("really-new"); !got.From.IsZero() {
		t.Errorf("a company that is created after all companies were back waits for %+v", got)
	}
}

func theSameTimeIsNamedAfterTwoRestores(t *testing.T, s *testStore, _ string) {
	named := time.Date(2026, time.November, 28, 9, 0, 0, 0, time.UTC)
	ask := func() string {
		if _, err := s.CompaniesComplete(s.ctx, named); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Switches(s.ctx); err != nil {
			t.Fatal(err)
		}
		return s.ResendSince()
	}
	s.reportRestore(MigratorRole)
	first, repeated := ask(), ask()
	s.reportRestore(MigratorRole)
	if second := ask(); repeated != first || second == first {
		t.Errorf("devices are asked with %s and %s after one restore, and with %s after the next; want one value for each restore",
			first, repeated, second)
	}
}

func aCompanyWithoutChangesIsRestored(t *testing.T, s *testStore, company string) {
	s.reportRestore(MigratorRole)
	if _, err := s.CompaniesComplete(s.ctx, time.Time{}); err != nil {
		t.Fatal(err)
	}
	operator := s.mustOpenForBackground(OperatorRole)
	for range 2 {
		if _, err := operator.CreateCompanies(s.ctx, anOperator, []Company{{ID: "recreated", Name: "R", HomeRegion: "eu-west", TimeZone: "UTC"}}); err != nil {
			t.Fatal(err)
		}
	}
	for _, id := range []string{company, "recreated"} {
		s.wantLost(id, 1, 841)
		s.mustConsume(id, 1)
	}
}

func aLostCompanyIsAdoptedAgain(t *testing.T, old, restored *testStore) {
	adopt := func(changes int64) string {
		company := old.company("us-east")
		if changes > 0 {
			old.change("us-east", company, 1, changes, "")
		}
		for range 2 {
			if _, err := restored.Adopt(restored.ctx, old.DB, company, "eu-west"); err != nil {
				t.Fatal(err)
			}
		}
		return company
	}
	restored.mustConsume(adopt(3), 3) // before any restore
	restored.reportRestore(MigratorRole)
	for _, changes := range []int64{0, 3} {
		company := adopt(changes)
		restored.wantLost(company, changes+1, 841)
		restored.mustConsume(company, int(changes)+1)
	}
}

func retentionRemembersLostChanges(t *testing.T, s *testStore, company string) {
	s.change("us-east", company, 1, 3, "")
	s.reportRestore(MigratorRole)
	first := s.mustConsume(company, 4)
	s.reportRestore(MigratorRole)
	migrator := s.mustOpenForBackground(MigratorRole)
	for range 2 {
		if _, err := migrator.expireChanges(s.ctx, company, dateOf(time.Now())+2); err != nil {
			t.Fatal(err)
		}
		last := s.mustConsume(company, 1)
		s.wantLost(company, 4, first+1)
		for _, after := range []int64{2, 3, first} {
			if page, err := s.consume(company, after); err != nil || len(page) != 1 {
				t.Errorf("after the expired change %d: %v, %v; want the retention", after, page, err)
			}
		}
		s.change("us-east", company, last+1, last+2, "")
	}
}

func webhooksPassLostChanges(t *testing.T, s *testStore, company string) {
	r := mustReceive(t)
	s.change("us-east", company, 1, 3, "anna")
	for name, next := range map[string]int64{"behind": 3, "current": 4, "lost": 9} {
		if _, err := s.AddWebhook(s.ctx, access.Operator("me"), feed.Webhook{Company: company, Name: name, URL: r.URL, Secret: webhookSecret, NextSeq: next}); err != nil {
			t.Fatal(err)
		}
	}
	s.reportRestore(MigratorRole)
	marker := s.mustConsume(company, 4)
	s.change("us-east", company, marker+1, marker+1, "anna")
	if _, err := s.Deliveries(s.ctx, "us-east", company, "behind", 1); err == nil || !strings.Contains(err.Error(), "company complete") {
		t.Errorf("before the restore is complete, a pass begins with the error %v; want it held", err)
	}
	s.must(errorOf(s.CompaniesComplete(s.ctx, time.Time{})))
	s.sender("us-east", company)
	await(t, "change 3 has arrived once, and the marker and the next change three times", func() bool { return r.distinct() == 7 })
	await(t, "no webhook has a backlog", func() bool {
		list, err := s.ListWebhooks(s.ctx, company)
		return err == nil && !slices.ContainsFunc(list, func(w WebhookInfo) bool { return w.NextSeq != w.Last+1 || w.Waiting > 0 })
	})
}

func TestMigrateMarksTheFeedsOfManyCompanies(t *testing.T) {
	longtest.Skip(t, "it writes rows for 50,000 companies")
	s := mustOwnServer(t)
	if _, err := Migrate(s.ctx, s.cfg.URL, regions, testDeps().Log); err != nil {
		t.Fatal(err)
	}
	s.exec(`INSERT INTO companies (company_id, name, home_region, time_zone)
		SELECT 'many-' || n, 'Many', 'us-east', 'UTC' FROM generate_series(1, 50000) AS n`)
	s.exec(`ALTER TABLE companies OWNER TO ` + s.admin.Config().User)
	for range 2 {
		if _, err := Migrate(s.ctx, s.cfg.URL, nil, testDeps().Log); err != nil {
			t.Fatal(err)
		}
		if n := s.count(`SELECT count(*) FROM changes WHERE company_id LIKE 'many-%'`); n != 50_000 {
			t.Fatalf("%d markers, want one for each of 50,000 companies", n)
		}
	}
}
