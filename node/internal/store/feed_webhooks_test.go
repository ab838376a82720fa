package store

import (
	"encoding/base64"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	standard "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/feed"
)

func TestTheStandardLibraryVerifiesWebhooksThroughARotation(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company, lost, next := s.company("us-east"), feed.NewSecret(), feed.NewSecret()
		fits := make(chan string, 10)
		server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			var names []string
			for name, secret := range map[string]string{"old": base64.StdEncoding.EncodeToString([]byte(webhookSecret)), "lost": lost, "new": next} {
				if v, err := standard.NewWebhook(secret); err == nil && v.Verify(body, r.Header) == nil {
					names = append(names, name)
				}
			}
			for name, secret := range map[string]string{"own-old": webhookSecret, "own-new": next} {
				if checkSignature(secret, r.Header, body) == nil {
					names = append(names, name)
				}
			}
			slices.Sort(names)
			fits <- strings.Join(names, " ")
		}))
		defer server.Close()
		w := feed.Webhook{Company: company, Name: "pay.v2", URL: server.URL, Secret: webhookSecret}
		if _, err := s.AddWebhook(s.ctx, access.Operator("me"), w); err != nil {
			t.Fatal(err)
		}
		for i, step := range []struct {
			secret  string
			overlap time.Duration
			want    string
		}{{lost, time.Hour, "lost old own-old"}, {next, time.Hour, "new old own-old"}, {next, 0, "new own-new"}} {
			w.Secret = step.secret
			if err := s.RotateWebhook(s.ctx, access.Operator("me"), w, step.overlap); err != nil {
				t.Fatal(err)
			}
			s.change("us-east", company, int64(i+1), int64(i+1), "anna")
			sender := s.sender("us-east", company)
			await(t, "the change is delivered", func() bool {
				list, err := s.ListWebhooks(s.ctx, company)
				return err == nil && list[0].NextSeq == int64(i+2) && list[0].Waiting == 0
			})
			sender.Close()
			if got := <-fits; got != step.want {
				t.Errorf("after rotation %d the signatures fit %q, want %q", i+1, got, step.want)
			}
		}
	})
}

func TestGoneDisablesAWebhookAndLosesNothing(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company, r := s.company("us-east"), mustReceive(t)
		r.setRefuse(func(int64) int { return http.StatusGone })
		if _, err := s.AddWebhook(s.ctx, access.Operator("me"), feed.Webhook{Company: company, Name: "pay", URL: r.URL, Secret: webhookSecret}); err != nil {
			t.Fatal(err)
		}
		s.change("us-east", company, 1, 2, "anna")
		s.awaitPolls()
		s.sender("us-east", company)
		await(t, "the webhook is no longer served", func() bool {
			list, err := s.OperatorsWebhooks(s.ctx, "us-east", []string{company})
			return err == nil && !slices.ContainsFunc(list, func(w feed.WebhookState) bool { return w.Company == company })
		})
		if list, err := s.ListWebhooks(s.ctx, company); err != nil || !list[0].Disabled {
			t.Errorf("listed as %+v, %v; want it disabled", list, err)
		}
		s.change("us-east", company, 3, 4, "anna")
		r.setRefuse(func(int64) int { return 0 })
		if _, err := s.ReplayWebhook(s.ctx, anOperator, company, "pay", 0); err != nil {
			t.Fatal(err)
		}
		await(t, "all changes have arrived", func() bool { return r.distinct() == 4 })
	})
}

// The poll's own rows are old on CockroachDB. Serving them would repeat deliveries, even to a receiver that has been removed.
func TestAWebhookWithWorkIsListedAsItIsNow(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company("us-east")
		s.change("us-east", company, 1, 3, "anna")
		w := feed.Webhook{Company: company, URL: "https://pay.example", Secret: webhookSecret, NextSeq: 1}
		for _, w.Name = range []string{"removed", "served"} {
			s.must(errorOf(s.AddWebhook(s.ctx, access.Operator("me"), w)))
		}
		s.awaitPolls()
		s.must(s.SaveDeliveries(s.ctx, "us-east", &w, 3, nil, nil))
		s.must(s.RemoveWebhook(s.ctx, anOperator, company, "removed"))

		list, err := s.OperatorsWebhooks(s.ctx, "us-east", []string{company})
		list = slices.DeleteFunc(list, func(w feed.WebhookState) bool { return w.Company != company })
		if err != nil || len(list) != 1 || list[0].NextSeq != 3 {
			t.Errorf("listed %+v, %v; want one webhook with change 3 next", list, err)
		}
	})
}
