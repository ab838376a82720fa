package signup

import (
	"crypto/rand"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/testkit"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	secret = "0123456789abcdef0123456789abcdef"
	cafe   = `{"name":"Cafe","home_region":"eu-west","time_zone":"Europe/Berlin","owner_name":"Olga"}`
)

// caller is the server of a sign-up page during one sign-up.
type caller struct {
	*testing.T
	db          *store.DB
	api         http.Handler
	secret, key string
	ahead       time.Duration // of the API's clock
}

func (c *caller) send(body io.Reader, status int, text string) {
	c.Helper()
	req := httptest.NewRequestWithContext(c.Context(), http.MethodPost, "/companies", body)
	req.Header.Set("Authorization", "Bearer "+c.secret)
	req.Header.Set("Idempotency-Key", c.key)
	got := httptest.NewRecorder()
	c.api.ServeHTTP(got, req)
	if got.Code != status || !strings.Contains(got.Body.String(), text) {
		c.Errorf("the key %q got %d %s, want %d with %q", c.key, got.Code, got.Body, status, text)
	}
}

func (c *caller) post(body string, status int, text string) {
	c.Helper()
	c.send(strings.NewReader(body), status, text)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestSignUp(t *testing.T) {
	env := testkit.Start(t, testkit.Config{Regions: []string{"eu-west"}})
	for name, run := range map[string]func(*caller){
		"a refused request creates nothing":    refusals,
		"a retry finishes an interrupted one":  interrupted,
		"retries are limited":                  retries,
		"simultaneous requests have one bound": simultaneous,
	} {
		t.Run(name, func(t *testing.T) {
			c := &caller{T: t, db: env.Store, secret: secret, key: rand.Text() + rand.Text()}
			clock := func() time.Time { return time.Now().Add(c.ahead) }
			log := slog.New(slog.NewTextHandler(t.Output(), nil))
			api, err := New(Config{Secret: secret, Origin: "https://clock.example"}, Deps{By: access.Operator("test"), DB: env.Store, Log: log, Clock: clock})
			must(t, err)
			c.api = api
			run(c)
		})
	}
}

func refusals(c *caller) {
	c.post(strings.Replace(cafe, "{", `{"company":"acme",`, 1), 400, "company")
	for field, value := range map[string]string{"name": "Cafe", "home_region": "eu-west", "time_zone": "Europe/Berlin", "owner_name": "Olga"} {
		for _, wrong := range []string{"", "  ", `a\u0000`, strings.Repeat("a", 201)} {
			c.post(strings.Replace(cafe, value, wrong, 1), 400, `"field":"`+field)
		}
	}
	c.post(cafe+strings.Repeat(" ", maxBody), 413, "too_large")
	for _, c.secret = range []string{"", secret + "0"} {
		c.post(cafe, 401, "unauthenticated")
	}
	if _, err := c.db.Company(c.Context(), companyID(c.key)); punch.CodeOf(err) != punch.UnknownCompany {
		c.Errorf("reading the company after the refusals gave %v, want unknown_company", err)
	}
	c.secret = secret
	for _, c.key = range []string{"", "42", strings.Repeat("k", maxKey+1)} {
		c.post(cafe, 400, "Idempotency-Key")
	}
}

func interrupted(c *caller) {
	company := store.Company{ID: companyID(c.key), Name: "Cafe", HomeRegion: "eu-west", TimeZone: "Europe/Berlin"}
	_, err := c.db.CreateCompanies(c.Context(), access.Operator("test"), []store.Company{company})
	must(c.T, err)
	c.post(cafe, 201, company.ID)
}

func retries(c *caller) {
	for range maxLinks {
		c.post(cafe, 201, companyID(c.key))
	}
	c.post(cafe, 409, "unused links")
	c.post(strings.Replace(cafe, "Cafe", "Bar", 1), 409, "other values")
	c.ahead = retryWindow + time.Minute
	c.post(cafe, 409, "an hour ago")
}

func simultaneous(c *caller) {
	var requests sync.WaitGroup
	defer requests.Wait()
	for range maxRunning {
		body, sender := io.Pipe()
		defer func() { _ = sender.Close() }()
		requests.Go(func() { c.send(body, 201, companyID(c.key)) })
		// The write returns when the API has read it, and the request keeps its place until the pipe is closed.
		_, err := io.WriteString(sender, cafe)
		must(c.T, err)
	}
	c.post(cafe, 503, "overloaded")
}

func TestAShortSecretIsRefused(t *testing.T) {
	if _, err := New(Config{Secret: secret[1:], Origin: "https://clock.example"}, Deps{}); err == nil {
		t.Error("a secret of 31 bytes was accepted, want an error")
	}
}

func FuzzDecode(f *testing.F) {
	f.Add(cafe)
	f.Add(`{"name":1}`)
	f.Fuzz(func(t *testing.T, body string) {
		if _, err := decode(strings.NewReader(body)); err != nil && callersFaults[punch.CodeOf(err)] == 0 {
			t.Errorf("%q gave %v, want an error that is not retried", body, err)
		}
	})
}
