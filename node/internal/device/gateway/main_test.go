package gateway_test

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"go.opentelemetry.io/otel/metric/noop"
	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/client/clienttest"
	"github.com/punchclock/punchclock/node/internal/device/gateway"
	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

func TestMain(m *testing.M) {
	if os.Getenv(victimFolder) != "" {
		os.Exit(victim())
	}
	goleak.VerifyTestMain(m)
}

const (
	serial = "CJ9H194460043"
	secret = "k4Hd82mPq1"
)

func config(folder string) gateway.Config {
	return gateway.Config{
		Company: clienttest.Company, Folder: folder,
		Terminals: gateway.Terminals{serial: {Zone: "Europe/Berlin", Secret: secret}},
	}
}

func sender(url string) (*client.Client, error) {
	return client.New(client.Config{
		Endpoints: []string{url}, Token: client.StaticToken(clienttest.Token), Backoff: client.Backoff{Base: time.Millisecond, Max: 10 * time.Millisecond},
	})
}

// mustGateway makes a gateway that sends nothing, because it is not run.
func mustGateway(tb testing.TB, cfg gateway.Config, change ...func(*gateway.Deps)) *gateway.Gateway {
	tb.Helper()
	c, err := sender("http://127.0.0.1:1")
	if err != nil {
		tb.Fatal(err)
	}
	deps := gateway.Deps{Sender: c, Log: slog.New(slog.DiscardHandler), Clock: time.Now, Meter: noop.NewMeterProvider()}
	for _, f := range change {
		f(&deps)
	}
	g, err := gateway.New(cfg, deps)
	if err != nil {
		tb.Fatal(err)
	}
	return g
}

// mustServe runs a gateway until stop is called or the test ends, and returns its URL.
func mustServe(t *testing.T, cfg gateway.Config, service string) (url string, stop func()) {
	t.Helper()
	c, err := sender(service)
	if err != nil {
		t.Fatal(err)
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	g := mustGateway(t, cfg, func(d *gateway.Deps) { d.Sender = c })
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- g.Serve(ctx, l) }()
	stop = sync.OnceFunc(func() {
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
		c.Close()
		http.DefaultClient.CloseIdleConnections()
	})
	t.Cleanup(stop)
	return "http://" + l.Addr().String(), stop
}

// ask sends one request to a gateway, with the line ends and headers of the text that a terminal sends.
func ask(g http.Handler, method, target, contentType, body string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(method, target, strings.NewReader(body))
	r.Header.Set("Content-Type", contentType)
	r.RemoteAddr = "192.168.1.40:40000"
	w := httptest.NewRecorder()
	g.ServeHTTP(w, r)
	return w
}

// mustOutbox opens the outbox of the terminal beside the gateway.
func mustOutbox(tb testing.TB, cfg gateway.Config) *client.Outbox {
	tb.Helper()
	box, err := client.OpenOutbox(client.OutboxConfig{Dir: cfg.Folder + "/" + serial})
	if err != nil {
		tb.Fatal(err)
	}
	return box
}

// mustImport returns the punches that an import of the same lines makes.
func mustImport(tb testing.TB, lines string) (list []terminal.Punch) {
	tb.Helper()
	berlin, err := zone.Load("Europe/Berlin")
	if err != nil {
		tb.Fatal(err)
	}
	r, err := terminal.NewReader(strings.NewReader(lines), terminal.Config{
		Format: terminal.ATTLOG, Company: clienttest.Company, Source: serial, Zone: berlin, Repeated: terminal.RepeatedRefuse,
	})
	if err != nil {
		tb.Fatal(err)
	}
	for p, err := r.Next(); err == nil; p, err = r.Next() {
		list = append(list, p)
	}
	return list
}

// mustHold waits until the service has each event of a terminal, and no other one.
func mustHold(ctx context.Context, t *testing.T, service *clienttest.Service, c *timeClock) {
	t.Helper()
	want := mustImport(t, strings.Join(c.memory, "\n"))
	for _, p := range want {
		for !service.Recorded(p.Employee, p.ID) {
			select {
			case <-time.After(5 * time.Millisecond):
			case <-ctx.Done():
				t.Fatalf("the service has no punch %s of line %d: %q", p.ID, p.Line, c.memory[p.Line-1])
			}
		}
	}
	stored := 0
	for _, user := range c.users() {
		found, err := service.List(ctx, punch.Query{
			Employee: fmt.Sprintf("@@%s@%s", serial, user), To: time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC), Limit: len(want) + 1,
		})
		if err != nil {
			t.Fatal(err)
		}
		stored += len(found)
	}
	if stored != len(want) {
		t.Errorf("the service has %d punches of %d events", stored, len(want))
	}
}

func within(t *testing.T, d time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), d)
	t.Cleanup(cancel)
	return ctx
}
