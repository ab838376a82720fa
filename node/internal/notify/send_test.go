package notify

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/textproto"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.opentelemetry.io/otel/metric/noop"
	tracenoop "go.opentelemetry.io/otel/trace/noop"

	"github.com/punchclock/punchclock/node/lab/mailbox"
)

func newSender(cfg Config, send func(context.Context, Message) error) *Sender {
	return New(cfg, Deps{Send: send, Meter: noop.NewMeterProvider(), Tracer: tracenoop.NewTracerProvider()})
}

func TestAConnectionOutlastsRejectionsAndIsReplacedWhenLost(t *testing.T) {
	box := mailbox.New(t, "none")
	c := NewClient(SMTP{Addr: box.Addr, From: "Clock <clock@cafe.example>"})
	defer c.HangUp(t.Context())
	send := func(to string, want error) {
		if err := c.Send(t.Context(), Message{To: to + "@cafe.example"}); !errors.Is(err, want) {
			t.Fatalf("to %s: got %v, want %v", to, err, want)
		}
	}
	send("ana", nil)
	send("unknown", ErrAddress)
	send("busy", ErrLater)
	send("busy", nil)
	if got := box.Take(); len(got) != 2 || got[0].Get("X-Peer") != got[1].Get("X-Peer") ||
		got[0].Get("X-Helo") != "cafe.example" || !strings.HasSuffix(got[0].Get("Message-ID"), "@cafe.example>") {
		t.Errorf("got %v, want two messages on one connection of cafe.example", got)
	}
	box.Stop()
	box.Start()
	send("ana", nil)
}

func TestACodeIsRetriedAndHasNoLink(t *testing.T) {
	box := mailbox.New(t, "none")
	s := newSender(Config{}, SMTP{Addr: box.Addr, From: "clock@cafe.example"}.Send)
	err := s.deliverCode(t.Context(), "busy@cafe.example", "de", "01234567")
	if got := box.Take(); err != nil || len(got) != 1 || !strings.HasPrefix(got[0].Body, "01234567") ||
		!strings.Contains(got[0].Body, "15 Minuten") || got[0].Get("List-Unsubscribe") != "" {
		t.Errorf("got %v, %v; want the code in German", got, err)
	}
	if err := classify(&textproto.Error{Code: 421}, ""); !errors.Is(err, ErrLater) || !errors.Is(err, ErrServer) {
		t.Errorf("a greeting of 421: got %v, want a server to try again", err)
	}
}

func TestCodesGoFirstWithinTheRate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began, events := time.Now(), make(chan string, 4)
		note := func(what string) { events <- fmt.Sprint(what, " ", time.Since(began).Round(time.Second)) }
		s := newSender(Config{Rate: 6}, func(context.Context, Message) error { note("code"); return nil })
		go func() {
			for range 2 {
				if s.pace(t.Context(), turn) {
					note("pass")
				}
			}
		}()
		synctest.Wait()
		for range 2 {
			if err := s.deliverCode(t.Context(), "ana@cafe.example", "", "01234567"); err != nil {
				t.Error(err)
			}
		}
		for _, want := range []string{"pass 0s", "code 0s", "code 10s", "pass 30s"} {
			if got := <-events; got != want {
				t.Errorf("got %s, want %s", got, want)
			}
		}
		if s.pace(t.Context(), time.Second) {
			t.Error("a pass got a token after its turn")
		}
	})
}

func TestAnAccessTokenIsKeptUntilItIsRefused(t *testing.T) {
	box := mailbox.New(t, "starttls")
	for refresh, want := range map[string]string{"": "grant_type=client_credentials&scope=smtp", "r": "grant_type=refresh_token&refresh_token=r"} {
		var issued atomic.Int32
		provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if _, secret, _ := r.BasicAuth(); r.ParseForm() != nil || r.Form.Encode() != want || secret != "secret" {
				t.Errorf("got %v, want %s with the secret", r.Form, want)
			}
			w.Header().Set("Content-Type", "application/json")
			fmt.Fprintf(w, `{"access_token":%q,"expires_in":3600}`, map[int32]string{1: "revoked", 2: "token"}[issued.Add(1)])
		}))
		t.Cleanup(provider.Close)
		server := SMTP{Addr: box.Addr, From: "clock@cafe.example", User: "clock", TLS: box.TLS}
		server.OAuth = &OAuth{TokenURL: provider.URL, ClientID: "id", ClientSecret: "secret", Scope: "smtp", RefreshToken: refresh}
		for i, result := range []error{ErrServer, nil, nil} {
			if err := server.Send(t.Context(), sample); !errors.Is(err, result) {
				t.Errorf("%s, message %d: got %v, want %v", want, i, err, result)
			}
		}
	}
}
