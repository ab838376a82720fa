package compat

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	standard "github.com/standard-webhooks/standard-webhooks/libraries/go"
	metricnoop "go.opentelemetry.io/otel/metric/noop"

	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
	"github.com/punchclock/punchclock/node/internal/testkit"
)

// These subjects are what a company stores for other programs and their files.

// storeAPIKeys stores an owner's key with one scope and a date of expiry, and a key that she has ended. It needs
// storePasskeys.
func storeAPIKeys(s *site) func() {
	type madeKey struct {
		Key        string
		Credential struct{ ID string }
	}
	var valid, ended madeKey
	s.decode(s.call(s.owner, "POST", "/v1/api-keys", `{"name":"Büro","scopes":["manage_people"],"days":30}`), &valid)
	s.decode(s.call(s.owner, "POST", "/v1/api-keys", `{"name":"Old","scopes":["manage_people"]}`), &ended)
	s.call(s.owner, "DELETE", "/v1/credentials/"+ended.Credential.ID, "")

	// The key is not used before the comparison, because a node stores the time of a use in the background.
	s.watchGet(s.owner, "/v1/api-keys", "Büro")
	return func() {
		s.call(valid.Key, "PUT", "/v1/employees/ida?create=1", `{"name":"Ida Lund"}`)
		s.shows(s.owner, "/v1/history?fresh=1&employee=ida", "key:Büro")
		s.refuses(http.StatusForbidden, valid.Key, "GET", "/v1/changes?after=0", "")
		s.refuses(http.StatusUnauthorized, ended.Key, "GET", "/v1/company", "")

		s.call(s.owner, "DELETE", "/v1/credentials/"+valid.Credential.ID, "")
		s.same("the keys after ending the last", `{"credentials":[]}`, s.call(s.owner, "GET", "/v1/api-keys", ""))
	}
}

// unknownHost is longer than DNS allows for a label, so a node finds no address for it without asking any server.
var unknownHost = strings.Repeat("x", 64) + ".example.com"

// storeWebhooks stores an owner's webhook for pay periods whose receiver cannot be reached. So it has the result of a test,
// and the periods of the later subjects wait for delivery. It comes early among the subjects, because a node takes up to
// ten seconds to notice its first webhook.
func storeWebhooks(s *site) func() {
	if !s.finalized {
		return func() {} // Until then owners cannot add webhooks.
	}
	operator := s.link("operator", "olga")
	s.awaitLink(operator)
	added := s.call(operator, "POST", "/v1/webhooks", `{"webhook":"hr","url":"https://`+unknownHost+`/in?key=hush","kinds":["period"]}`)
	s.call(operator, "POST", "/v1/webhooks/hr/test", "{}")

	// Each retry adds a result, so this reading keeps only the result of the test.
	s.watch("the owners' webhooks", "no_public_address", func() string {
		var list struct{ Webhooks []webhooks.Webhook }
		s.await("a failed test and a waiting delivery", func() bool {
			s.decode(s.call(operator, "GET", "/v1/webhooks", ""), &list)
			return len(list.Webhooks) == 1 && !list.Webhooks[0].Testing && list.Webhooks[0].Waiting > 0
		})
		hook := list.Webhooks[0]
		results := slices.DeleteFunc(hook.Results, func(r webhooks.Result) bool { return r.Kind != webhooks.TestKind })
		return fmt.Sprintf("%s %v by %s at %v: %v", hook.Name, hook.Target, hook.MadeBy, hook.MadeAt, results)
	})
	return func() {
		verifier, err := standard.NewWebhook(s.member(added, "secret"))
		if err != nil {
			s.Fatal(err)
		}
		s.stopNode()
		received := s.deliverUntil(`"sealed"`)
		s.startNode(s.binary)

		for _, d := range received {
			if err := verifier.Verify([]byte(d.body), d.header); err != nil {
				s.Errorf("the release's secret does not verify the delivery %s: %v", d.body, err)
			}
			if d.address != unknownHost+"/in?key=hush" || s.member(d.body, "kind") != "period" {
				s.Errorf("%s received %s, want only periods, at the stored URL", d.address, d.body)
			}
		}
		if first := received[0].body; !strings.Contains(first, `"first"`) {
			s.Errorf("the first delivery is %s, want the first period of storeAttendance, which the release could not deliver", first)
		}
	}
}

type delivery struct {
	address string
	header  http.Header
	body    string
}

// deliverUntil runs today's sender on the site's database until a delivery contains a text, and returns all deliveries.
// The sender runs in this process, because an executable delivers an owner's webhook only to a public address.
func (s *site) deliverUntil(text string) (received []delivery) {
	s.Helper()
	ctx, cancel := context.WithTimeout(s.Context(), patience)
	deliveries := make(chan delivery)
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // A body that is cut off fails the check of its signature.
		select {
		case deliveries <- delivery{r.Host + r.RequestURI, r.Header, string(body)}:
		case <-ctx.Done():
		}
	}))
	defer receiver.Close()
	defer cancel()

	s.skipBackoff()
	stop := s.startSender(func(ctx context.Context, _ *net.Dialer, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "tcp", receiver.Listener.Addr().String())
	})
	defer stop()
	for {
		select {
		case d := <-deliveries:
			received = append(received, d)
			if strings.Contains(d.body, text) {
				return received
			}
		case <-ctx.Done():
			s.Fatalf("waited %v for a delivery with %s, and received %v", patience, text, received)
		}
	}
}

// skipBackoff makes the waiting deliveries due, as the passing of time would.
func (s *site) skipBackoff() {
	s.Helper()
	conn, err := pgx.Connect(s.Context(), s.env.DatabaseURL(home))
	if err == nil {
		_, err = conn.Exec(s.Context(), `UPDATE deliveries SET next_at = now()`)
		err = errors.Join(err, conn.Close(s.Context()))
	}
	if err != nil {
		s.Fatal(err)
	}
}

// startSender starts a sender of webhooks that makes all its connections with dial.
func (s *site) startSender(dial webhooks.FakeDialer) (stop func()) {
	s.Helper()
	kit, err := testkit.Attach(s.Context(), s.env)
	if err != nil {
		s.Fatal(err)
	}
	cfg := feed.DefaultSenderConfig()
	cfg.Every = 20 * time.Millisecond
	sender, err := feed.NewSender(cfg, feed.SenderDeps{
		Store:      kit.Store,
		FakeDialer: dial,
		Homes:      func() []string { return []string{home} },
		Owns:       func(string, string) bool { return true },
		Paused:     func() bool { return false },
		Log:        slog.New(slog.NewTextHandler(s.Output(), nil)),
		Meter:      metricnoop.NewMeterProvider(),
		Clock:      time.Now,
	})
	if err != nil {
		s.Fatal(err)
	}
	if err := sender.Start(s.Context()); err != nil {
		s.Fatal(err)
	}
	return func() {
		sender.Close()
		if err := kit.Close(s.Context()); err != nil {
			s.Error(err)
		}
	}
}

// askingOnRequest stands in lacks for imports that ask about a file only with ask=1. Those of release 0.5 always ask.
const askingOnRequest = "ask=1"

// storeAnswers stores what an import was told about a value in a column of statuses.
func storeAnswers(s *site) func() {
	const file = "employee,name,Last day,Status\nfrida,Frida Holm,,Active\ntemp,Temp,,T\n"
	asking := "/v1/roster/employees?ask=1"
	if !s.has(askingOnRequest) {
		asking = "/v1/roster/employees"
	}
	s.refuses(http.StatusBadRequest, s.manager, "POST", asking, file)
	s.call(s.manager, "POST", "/v1/roster/employees?means=Status:T=skip", file)
	s.watchGet(s.manager, "/v1/import-answers", `"skip"`)
	return func() {
		// All answers share one document, so learning another rewrites the release's.
		s.call(s.manager, "POST", "/v1/roster/employees?means=Status:Q=skip", strings.Replace(file, ",T\n", ",Q\n", 1))
		s.call(s.manager, "POST", "/v1/roster/employees", file)
		s.refuses(http.StatusNotFound, s.manager, "GET", "/v1/employees/temp?fresh=1", "")
	}
}
