package canary_test

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/node/client/clienttest"
	"github.com/punchclock/punchclock/node/internal/device/canary"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/tracing"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// home is the home of clienttest's company.
const home = "eu-west"

func tokenFile(t *testing.T) string {
	file := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(file, []byte(clienttest.Token), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// mustCanary returns a canary and a function that reads its metrics.
func mustCanary(t *testing.T, cfg canary.Config) (*canary.Canary, func() string) {
	t.Helper()
	telemetry, err := tracing.Setup(t.Context(), tracing.Config{Service: "test", Node: "n", Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = telemetry.Shutdown(context.Background()) }) // it sends nothing
	cfg.Employee, cfg.Every, cfg.Timeout = "canary", time.Minute, 10*time.Second
	c, err := canary.New(cfg, canary.Deps{Log: slog.New(slog.DiscardHandler), Meter: telemetry.MeterProvider})
	if err != nil {
		t.Fatal(err)
	}
	return c, func() string {
		w := httptest.NewRecorder()
		telemetry.MetricsHandler.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/metrics", http.NoBody))
		text, _ := io.ReadAll(w.Body) // a recorder has its whole body
		return string(text)
	}
}

func TestEachPathHasItsResult(t *testing.T) {
	good, ill, amnesiac := clienttest.NewService(), clienttest.NewService(), clienttest.NewService()
	ill.Set(clienttest.Trouble{Refusal: punch.Errorf(punch.Suspended, "no")}) // which a client does not try again
	forgets := http.NewServeMux()
	forgets.Handle("POST /", good.MustHandler(t, "n3", time.Now))
	forgets.Handle("GET /", amnesiac.MustHandler(t, "n3", time.Now))
	third := httptest.NewServer(forgets)
	t.Cleanup(third.Close)
	c, metrics := mustCanary(t, canary.Config{
		Entry: []canary.Entry{{Name: "good", URL: good.MustServe(t, "n1", time.Now)}, {Name: "ill", URL: ill.MustServe(t, "n2", time.Now)}, {Name: "forgets", URL: third.URL}},
		Home:  []canary.Home{{Region: home, TokenFile: tokenFile(t)}, {Region: "us-east", TokenFile: tokenFile(t)}},
	})
	results := c.Check(t.Context())
	for i, want := range []struct{ path, err string }{
		{"good eu-west", ""},
		{"good us-east", "has its home in eu-west, not in us-east"},
		{"ill eu-west", "suspended"},
		{"ill us-east", "suspended"},
		{"forgets eu-west", canary.ErrMissing.Error()},
		{"forgets us-east", "has its home in eu-west"},
	} {
		r := results[i]
		if r.Entry+" "+r.Home != want.path || (r.Err == nil) != (want.err == "") || (r.Err != nil && !strings.Contains(r.Err.Error(), want.err)) {
			t.Errorf("result %d is %+v, want %v", i, r, want)
		}
	}
	if !errors.Is(results[4].Err, canary.ErrMissing) {
		t.Errorf("a punch with a receipt that is not found gives %v", results[4].Err)
	}
	got := metrics()
	for series, want := range map[string]string{
		"punches_total good eu-west recorded": "1", "punches_total good eu-west missing": "0", "punches_total forgets eu-west missing": "1",
		"punches_total ill eu-west failed": "1", "working good eu-west": "1", "working ill eu-west": "0",
	} {
		if value := valueOf(got, strings.Fields(series)); value != want {
			t.Errorf("%s is %q, want %s", series, value, want)
		}
	}
}

// valueOf returns the value of a canary's metric whose labels have the values that follow its name.
func valueOf(metrics string, series []string) (value string) {
	for line := range strings.Lines(metrics) {
		found := strings.HasPrefix(line, "punchclock_canary_"+series[0]+"{")
		for _, label := range series[1:] {
			found = found && strings.Contains(line, `="`+label+`"`)
		}
		if found {
			value += strings.TrimSpace(line[strings.LastIndexByte(line, ' '):])
		}
	}
	return value
}

// TestAnInterruptedCheckDoesNotCount stops a canary in the middle of a check: no alert may come from that.
func TestAnInterruptedCheckDoesNotCount(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	service := clienttest.NewService()
	service.Work = cancel
	c, metrics := mustCanary(t, canary.Config{
		Entry: []canary.Entry{{Name: "a", URL: service.MustServe(t, "n1", time.Now)}},
		Home:  []canary.Home{{Region: home, TokenFile: tokenFile(t)}},
	})
	c.Run(ctx) // returns, because ctx ends
	if got := metrics(); strings.Contains(got, "punchclock_canary_working{") {
		t.Errorf("an interrupted check counts: %s", got)
	}
}

func TestSettingsThatAreWrong(t *testing.T) {
	valid := canary.Config{
		Entry: []canary.Entry{{"a", "http://a"}}, Home: []canary.Home{{home, "file"}}, Employee: "canary", Every: time.Minute, Timeout: time.Second,
	}
	for want, change := range map[string]func(*canary.Config){
		"entry and home": func(c *canary.Config) { c.Entry = nil },
		"entry: a":       func(c *canary.Config) { c.Entry = append(c.Entry, c.Entry...) },
		"home: eu-west":  func(c *canary.Config) { c.Home = append(c.Home, c.Home...) },
		"employee":       func(c *canary.Config) { c.Employee = "a b" },
		"every":          func(c *canary.Config) { c.Every = time.Millisecond },
		"timeout":        func(c *canary.Config) { c.Timeout = 0 },
	} {
		cfg := valid
		change(&cfg)
		if err := cfg.Validate(); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("the error is %v, want %s", err, want)
		}
	}
	var e canary.Entry
	if err := e.UnmarshalText([]byte("http://no-name")); err == nil {
		t.Error("an entry without a name is taken")
	}
	if err := e.UnmarshalText([]byte("a=http://a/?b=c")); err != nil || e.URL != "http://a/?b=c" {
		t.Errorf("the entry is %+v, %v", e, err)
	}
}
