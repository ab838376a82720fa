package store

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"

	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/punch"
)

// idleWebhooks adds companies that each have a webhook without a backlog. Every second one is an owner's.
func (s *testStore) idleWebhooks(from, to int) {
	s.tb.Helper()
	var companies []Company
	var ids []string
	for i := from; i < to; i++ {
		ids = append(ids, fmt.Sprintf("idle-%05d", i))
		companies = append(companies, Company{ID: ids[len(ids)-1], Name: "x", HomeRegion: "us-east", TimeZone: "UTC"})
	}
	_, err := s.CreateCompanies(s.ctx, anOperator, companies)
	s.must(err)
	s.exec(`INSERT INTO timesheets (crdb_region, company_id, news_at) SELECT 'us-east', id, now() - interval '1 hour' FROM unnest($1::text[]) AS u (id)`, ids)
	s.exec(`INSERT INTO webhooks (crdb_region, company_id, webhook, url, owner_url, secret, state, next_seq, changed_at, changed_by)
		SELECT 'us-east', id, 'pay', CASE WHEN n % 2 = 0 THEN 'http://127.0.0.1:1' ELSE '' END, 'http://127.0.0.1:1', 's',
			CASE WHEN n % 2 = 0 THEN 'active' ELSE 'owned' END, 1, now(), '' FROM unnest($1::text[]) WITH ORDINALITY AS u (id, n)`, ids)
}

// watchingSender starts a sender as a node does. It calls paused before each round of either of its loops.
func (s *testStore) watchingSender(db *DB, paused func() bool) *feed.Sender {
	s.tb.Helper()
	cfg := feed.DefaultSenderConfig()
	cfg.Private = true
	cfg.Every = time.Millisecond
	sender, err := feed.NewSender(cfg, feed.SenderDeps{
		Store: db, Homes: func() []string { return []string{"us-east"} }, Owns: func(string, string) bool { return true }, Paused: paused,
		Log: slog.New(slog.DiscardHandler), Meter: metricnoop.NewMeterProvider(), Clock: time.Now,
	})
	s.must(err)
	s.tb.Cleanup(sender.Close)
	s.must(sender.Start(context.Background()))
	return sender
}

// buffers returns how many buffers PostgreSQL reads for a statement, after a first run has filled its caches.
func (s *testStore) buffers(sql string, args ...any) int {
	s.tb.Helper()
	var plans []struct {
		Plan struct {
			Hit  int `json:"Shared Hit Blocks"`
			Read int `json:"Shared Read Blocks"`
		}
	}
	for range 2 {
		s.must(s.admin.QueryRow(s.ctx, `EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) `+sql, args...).Scan(&plans))
	}
	return plans[0].Plan.Hit + plans[0].Plan.Read
}

func TestIdleWebhooksCostNothingInProportionToTheirNumber(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if s.Engine != PostgreSQL {
			t.Skip("only PostgreSQL counts buffers")
		}
		s = mustOwnDatabase(t, s)
		// A second has one round for the operator's webhooks and one for the owners'.
		buffersOfASecond := func() int {
			s.exec(`ANALYZE homes, timesheets, webhooks`)
			news, err := s.DB.WebhookNews(s.ctx, "us-east", "")
			s.must(err)
			read := slices.Concat(news.Recent, news.Turn)
			return 2*s.buffers(newsSQL, "us-east", "", webhooksInTurn, restoredControl) +
				s.buffers(s.byKey(listedWebhooksSQL), "us-east", read) + s.buffers(s.byKey(ownersWebhooksSQL), "us-east", read)
		}
		s.idleWebhooks(0, 500)
		few := buffersOfASecond()
		s.idleWebhooks(500, 2000)
		many := buffersOfASecond()
		t.Logf("buffers in a second: %d for 500 idle webhooks, %d for 2,000", few, many)
		if many > few*6/5 {
			t.Errorf("a second costs %d buffers with 2,000 idle webhooks, and %d with 500", many, few)
		}

		s.wantTwoStatementsARound("idle")
		s.reportRestore(MigratorRole)
		s.wantTwoStatementsARound("held after a restore")
	})
}

// wantTwoStatementsARound runs a sender until each of 2,000 webhooks has had its turn.
func (s *testStore) wantTwoStatementsARound(state string) {
	s.tb.Helper()
	counted := &tripsAPI{testStore: s}
	db := s.mustOpenWith(testConfig(counted.countingURL()), testDeps())
	var rounds atomic.Int64
	counted.statements.Store(0)
	sender := s.watchingSender(db, func() bool { return rounds.Add(1) < 0 })
	await(s.tb, "every webhook has had its turn", func() bool { return rounds.Load() > 2*2000/webhooksInTurn })
	sender.Close()
	const ofConnections = 20 // the settings of new sessions
	s.tb.Logf("%s: %d statements in %d rounds", state, counted.statements.Load(), rounds.Load())
	if n := counted.statements.Load(); n > 2*rounds.Load()+ofConnections {
		s.tb.Errorf("%s, %d rounds made %d statements, want two each", state, rounds.Load(), n)
	}
}

func TestAmongIdleWebhooksEveryChangeIsFound(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it needs a second database")
		s = mustOwnDatabase(t, s)
		s.idleWebhooks(0, 3*webhooksInTurn)
		company, r := s.companyWithID("last", "us-east"), mustReceive(t)
		date, at := workday()
		wantNews := func(after string, want bool) {
			t.Helper()
			s.awaitPolls()
			news, err := s.DB.WebhookNews(s.ctx, "us-east", "")
			if err != nil || slices.Contains(news.Recent, company) != want || len(news.Recent) > 1 {
				t.Errorf("after %s the companies with news are %v (%v); want %s among them: %t", after, news.Recent, err, company, want)
			}
			s.exec(`UPDATE timesheets SET news_at = news_at - interval '1 hour' WHERE company_id = $1`, company)
		}
		fold := func(clock string) {
			s.record(company, "anna", punch.In, at(clock))
			s.rebuild(company, date, date)
		}
		fold("08:00")
		wantNews("a fold without a webhook", false)
		next, err := s.AddWebhook(s.ctx, anOperator, feed.Webhook{Company: company, Name: "pay", URL: r.URL, Secret: webhookSecret})
		s.must(err)
		wantNews("adding a webhook", true)
		wantNews("an hour", false)
		fold("09:00")
		wantNews("a fold", true)
		_, err = s.ReplayWebhook(s.ctx, anOperator, company, "pay", 0)
		s.must(err)
		wantNews("a replay", true)

		// Release 0.6 sets no news_at, neither when it adds a webhook nor when it folds.
		s.exec(`UPDATE timesheets SET news_at = NULL WHERE company_id = $1`, company)
		last := int64(s.count(`SELECT next_seq FROM timesheets WHERE company_id = $1`, company))
		s.change("us-east", company, last, last, "anna")
		s.watchingSender(s.DB, func() bool { return false })
		await(t, "the changes of an older release arrive", func() bool { return r.distinct() == int(last-next+1) })
		await(t, "the company has a news_at", func() bool {
			return s.count(`SELECT count(news_at) FROM timesheets WHERE company_id = $1`, company) == 1
		})
		s.exec(`UPDATE timesheets SET news_at = news_at - interval '1 hour' WHERE company_id = $1`, company)
		s.change("us-east", company, last+1, last+1, "anna")
		await(t, "a change without news arrives", func() bool { return r.distinct() == int(last-next+2) })
	})
}
