package store

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"testing"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// change stores changes of a company as folding does, each of another employee unless employee is given.
func (s *testStore) change(home, company string, from, to int64, employee string) {
	s.tb.Helper()
	for seq := from; seq <= to; seq++ {
		name := employee
		if name == "" {
			name = fmt.Sprintf("e-%d", seq%7)
		}
		s.exec(`INSERT INTO changes (crdb_region, company_id, seq, kind, employee_id, work_date, document, changed_at)
			VALUES ($1::text::crdb_internal_region, $2, $3, 'day', $4, '2026-11-02', $5, now())`, home, company, seq, name, fmt.Sprintf(`{"n":%d}`, seq))
	}
	s.exec(`INSERT INTO timesheets (crdb_region, company_id, next_seq) VALUES ($1::text::crdb_internal_region, $2, $3)
		ON CONFLICT (crdb_region, company_id) DO UPDATE SET next_seq = excluded.next_seq`, home, company, to+1)
}

func seqs(list []feed.Change) (numbers []int64) {
	for _, c := range list {
		numbers = append(numbers, c.Seq)
	}
	return numbers
}

func TestChangesAreReadInOrderAndWithoutGaps(t *testing.T) {
	longtest.Keep(t, "it is the main path of the change feed")
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company("us-east")
		s.change("us-east", company, 1, 5, "")
		list, err := s.Changes(s.ctx, "us-east", company, 2, 2)
		if err != nil || !slices.Equal(seqs(list), []int64{3, 4}) || list[0].Date != "2026-11-02" || list[0].Document != `{"n":3}` || list[0].Employee != "e-3" {
			t.Errorf("%+v, %v; want changes 3 and 4", list, err)
		}
		s.awaitPolls()
		if last, err := s.LastChanges(s.ctx, "us-east", []string{company, "unknown"}); err != nil || !maps.Equal(last, map[string]int64{company: 5}) {
			t.Errorf("%v, %v; want 5", last, err)
		}
		if _, err := s.Changes(s.ctx, "eu-west", company, 0, 10); punch.CodeOf(err) != punch.NotHome {
			t.Errorf("elsewhere: %v, want not_home", err)
		}
		if _, err := s.Changes(s.ctx, "mars", company, 0, 10); punch.CodeOf(err) != punch.NotHome {
			t.Errorf("in an unknown region: %v, want not_home", err)
		}
		// A move has flipped the company and carried the changes 1 and 3 so far.
		if _, err := s.Flip(s.ctx, anOperator, company, "eu-west"); err != nil {
			t.Fatal(err)
		}
		s.exec(`UPDATE changes SET crdb_region = 'eu-west' WHERE company_id = $1 AND seq IN (1, 3)`, company)
		if list, err = s.Changes(s.ctx, "eu-west", company, 0, 10); err != nil || !slices.Equal(seqs(list), []int64{1, 2, 3, 4, 5}) {
			t.Errorf("during a move: %v, %v; want all five", seqs(list), err)
		}
		s.exec(`DELETE FROM changes WHERE company_id = $1 AND seq = 3`, company)
		if list, err = s.Changes(s.ctx, "eu-west", company, 0, 10); err != nil || !slices.Equal(seqs(list), []int64{1, 2}) {
			t.Errorf("with a gap: %v, %v; want the changes before it", seqs(list), err)
		}
	})
}

// receiver is a consumer of webhooks that remembers the accepted changes in their order.
type receiver struct {
	*httptest.Server
	mu       sync.Mutex
	accepted map[string][]int64 // by employee
	ids      map[string]int
	refuse   func(seq int64) int // status of a refusal, 0 to accept
}

const webhookSecret = "s3cret"

func mustReceive(tb testing.TB) *receiver {
	r := &receiver{accepted: map[string][]int64{}, ids: map[string]int{}, refuse: func(int64) int { return 0 }}
	r.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, q *http.Request) {
		body, err := io.ReadAll(q.Body)
		if err == nil {
			err = checkSignature(webhookSecret, q.Header, body)
		}
		var c struct {
			Seq      int64
			Employee string
		}
		if err == nil {
			err = json.Unmarshal(body, &c)
		}
		if err != nil {
			tb.Errorf("%s: %v", body, err)
		}
		r.mu.Lock()
		defer r.mu.Unlock()
		if status := r.refuse(c.Seq); status != 0 {
			w.WriteHeader(status)
			return
		}
		r.accepted[c.Employee] = append(r.accepted[c.Employee], c.Seq)
		r.ids[q.Header.Get("Punchclock-Delivery")]++
	}))
	tb.Cleanup(r.Close)
	return r
}

func (r *receiver) setRefuse(refuse func(int64) int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.refuse = refuse
}

// distinct returns how many changes arrived, each counted once.
func (r *receiver) distinct() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.ids)
}

func (s *testStore) sender(home, company string) *feed.Sender {
	s.tb.Helper()
	cfg := feed.DefaultSenderConfig()
	cfg.Private, cfg.Every = true, 20*time.Millisecond
	sender, err := feed.NewSender(cfg, feed.SenderDeps{
		Store: s.DB, Homes: func() []string { return []string{home} }, Owns: func(_, c string) bool { return c == company }, Paused: func() bool { return false },
		Log: slog.New(slog.DiscardHandler), Meter: metricnoop.NewMeterProvider(), Clock: time.Now,
	})
	if err != nil {
		s.tb.Fatal(err)
	}
	s.tb.Cleanup(sender.Close)
	if err := sender.Start(context.Background()); err != nil {
		s.tb.Fatal(err)
	}
	return sender
}

// TestWebhooksGetEachChangeInTheOrderOfItsEmployee stops a sender, refuses some changes, and follows a second sender.
func TestWebhooksGetEachChangeInTheOrderOfItsEmployee(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		company, r := s.company("us-east"), mustReceive(t)
		s.change("us-east", company, 1, 3, "old")
		if next, err := s.AddWebhook(s.ctx, access.Operator("me"), feed.Webhook{Company: company, Name: "pay", URL: r.URL, Secret: webhookSecret}); err != nil || next != 4 {
			t.Fatalf("%d, %v; want the change after those that exist", next, err)
		}
		s.change("us-east", company, 4, 60, "")
		first := true
		r.setRefuse(func(seq int64) int { // change 10 once
			if seq == 10 && first {
				first = false
				return http.StatusBadRequest
			}
			return 0
		})
		sender := s.sender("us-east", company)
		await(t, "half of the changes have arrived", func() bool { return r.distinct() > 25 })
		sender.Close()
		s.change("us-east", company, 61, 80, "")
		s.sender("us-east", company)
		await(t, "all changes have arrived", func() bool { return r.distinct() == 77 })
		r.mu.Lock()
		for employee, list := range r.accepted {
			if !slices.IsSorted(list) {
				t.Errorf("%s got %v, not in order", employee, list)
			}
		}
		r.mu.Unlock()
		await(t, "nothing waits", func() bool {
			list, err := s.ListWebhooks(s.ctx, company)
			return err == nil && list[0].NextSeq == 81 && list[0].Last == 80 && list[0].Waiting == 0 && list[0].Dead == 0
		})
	})
}

func TestDeadLettersAreReplayed(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company, r := s.company("us-east"), mustReceive(t)
		s.change("us-east", company, 1, 3, "anna")
		w := feed.Webhook{Company: company, Name: "pay", URL: r.URL, Secret: webhookSecret, NextSeq: 1}
		if _, err := s.AddWebhook(s.ctx, access.Operator("me"), w); err != nil {
			t.Fatal(err)
		}
		dead := []feed.Delivery{{Seq: 1, Employee: "anna", State: feed.Dead, Attempts: 16, NextAt: time.Now(), LastError: "the receiver answered 400"}}
		if err := s.SaveDeliveries(s.ctx, "us-east", &w, 2, dead, nil); err != nil {
			t.Fatal(err)
		}
		if err := s.SaveDeliveries(s.ctx, "us-east", &w, 4, nil, []int64{1}); err != nil {
			t.Fatal(err) // of a node that does not know that another one has moved on
		}
		list, err := s.ListWebhooks(s.ctx, company)
		if err != nil || len(list) != 1 || list[0].Dead != 1 || list[0].NextSeq != 2 || list[0].LastError != "the receiver answered 400" || list[0].ChangedBy != "me" {
			t.Fatalf("%+v, %v; want a dead delivery and change 2 next", list, err)
		}
		s.sender("us-east", company)
		await(t, "the later changes have arrived", func() bool { return r.distinct() == 2 })
		if n, err := s.ReplayWebhook(s.ctx, anOperator, company, "pay", 0); err != nil || n != 1 {
			t.Fatalf("%d, %v; want one dead delivery", n, err)
		}
		await(t, "the dead letter has arrived", func() bool { return r.distinct() == 3 })
		if _, err := s.ReplayWebhook(s.ctx, anOperator, company, "pay", 1); err != nil {
			t.Fatal(err)
		}
		await(t, "all have arrived again under their ids", func() bool {
			r.mu.Lock()
			defer r.mu.Unlock()
			return len(r.ids) == 3 && len(r.accepted["anna"]) >= 6
		})
		if err := s.RemoveWebhook(s.ctx, anOperator, company, "pay"); err != nil {
			t.Fatal(err)
		}
		if err := s.RemoveWebhook(s.ctx, anOperator, company, "pay"); punch.CodeOf(err) != punch.NotFound {
			t.Errorf("removed twice: %v, want not_found", err)
		}
	})
}

// TestWebhooksRestDuringAMove holds that the rows of a moving company are read-only.
func TestWebhooksRestDuringAMove(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company("us-east")
		w := feed.Webhook{Company: company, Name: "pay", URL: "https://pay.example", Secret: webhookSecret, NextSeq: 1}
		if _, err := s.AddWebhook(s.ctx, access.Operator("me"), w); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Flip(s.ctx, anOperator, company, "eu-west"); err != nil {
			t.Fatal(err)
		}
		s.awaitPolls()
		for _, home := range []string{"us-east", "eu-west"} {
			list, err := s.OperatorsWebhooks(s.ctx, home, []string{company})
			if err != nil || slices.ContainsFunc(list, func(w feed.WebhookState) bool { return w.Company == company }) {
				t.Errorf("%s serves %+v, %v; want no webhook of the company", home, list, err)
			}
			if err := s.SaveDeliveries(s.ctx, home, &w, 2, nil, nil); punch.CodeOf(err) != punch.Unavailable {
				t.Errorf("%s wrote: %v, want unavailable", home, err)
			}
		}
		if _, err := s.AddWebhook(s.ctx, access.Operator("me"), w); punch.CodeOf(err) != punch.Conflict {
			t.Errorf("added: %v, want a conflict", err)
		}
		if list, err := s.ListWebhooks(s.ctx, company); err != nil || len(list) != 1 {
			t.Errorf("listed %+v, %v; want the one that is carried", list, err)
		}
	})
}

// checkSignature verifies a delivery as the manual tells receivers to.
func checkSignature(secret string, header http.Header, body []byte) error {
	signature := header.Get("Punchclock-Signature")
	var seconds int64
	if _, err := fmt.Sscanf(signature, "t=%d,", &seconds); err != nil {
		return err
	}
	at := time.Unix(seconds, 0)
	if time.Since(at).Abs() > time.Minute || signature != webhooks.Sign(secret, at, body) {
		return fmt.Errorf("the signature %s is old, or does not fit the body and the secret", signature)
	}
	return nil
}
