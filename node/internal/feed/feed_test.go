package feed

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"
	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
	"github.com/punchclock/punchclock/node/punch"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// memory is a store of one company in memory. The tests of node/internal/store run the same parts on databases.
type memory struct {
	mu         sync.Mutex
	changes    []Change
	next       int64
	deliveries map[int64]Delivery
	polls      int
	url        string
}

func (m *memory) add(employees ...string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, e := range employees {
		m.changes = append(m.changes, Change{Seq: int64(len(m.changes)) + 1, Kind: "day", Employee: e, Document: "{}"})
	}
}

func (m *memory) Changes(_ context.Context, _, _ string, after int64, limit int) ([]Change, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	list := m.changes[min(int(after), len(m.changes)):]
	return slices.Clone(list[:min(limit, len(list))]), nil
}

func (m *memory) ChangesAt(_ context.Context, _, _ string, seqs []int64) (list []Change, _ error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, n := range seqs {
		list = append(list, m.changes[n-1])
	}
	return list, nil
}

func (m *memory) LastChanges(_ context.Context, _ string, companies []string) (map[string]int64, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.polls++
	last := make(map[string]int64)
	for _, c := range companies {
		last[c] = int64(len(m.changes))
	}
	return last, nil
}

func (*memory) ChangesInPage(_ context.Context, _, _ string, seqs []int64) (int, error) {
	return len(seqs), nil
}

func (*memory) WebhookNews(context.Context, string, string) (webhooks.News, error) {
	return webhooks.News{Recent: []string{"acme"}}, nil
}

func (*memory) OwnersWebhooks(context.Context, string, []string) ([]webhooks.Active, error) {
	return nil, nil
}

func (*memory) SaveResults(context.Context, *webhooks.Active, []webhooks.Result) error { return nil }

func (*memory) DisableWebhook(context.Context, *Webhook) error { return nil }

func (m *memory) OperatorsWebhooks(context.Context, string, []string) ([]WebhookState, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	w := WebhookState{Company: "acme", Name: "pay", URL: m.url, Secret: "s", NextSeq: m.next, Waiting: len(m.deliveries)}
	if m.next <= int64(len(m.changes)) {
		w.Oldest = time.Now()
	}
	return []WebhookState{w}, nil
}

func (m *memory) Deliveries(_ context.Context, _, _, _ string, limit int) (list []Delivery, _ error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.polls++
	for _, n := range slices.Sorted(maps.Keys(m.deliveries)) {
		if d := m.deliveries[n]; d.State == Waiting && len(list) < limit {
			list = append(list, d)
		}
	}
	return list, nil
}

func (m *memory) SaveDeliveries(_ context.Context, _ string, w *Webhook, next int64, keep []Delivery, accepted []int64) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if w.NextSeq != m.next {
		return nil
	}
	m.next = next
	for _, n := range accepted {
		delete(m.deliveries, n)
	}
	for _, d := range keep {
		m.deliveries[d.Seq] = d
	}
	return nil
}

func mustFeed(t *testing.T, m *memory, cfg Config) *Feed {
	t.Helper()
	f, err := New(cfg, Deps{
		Store: m, AtHome: func(_ context.Context, _ string, read func(string) error) error { return read("eu-west") },
		Log: slog.New(slog.DiscardHandler), Meter: metricnoop.NewMeterProvider(),
	})
	if err == nil {
		err = f.Start(t.Context())
	}
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// TestWaitersShareOnePoll lets 40 callers wait for two companies: a poll is one statement for all of them.
func TestWaitersShareOnePoll(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := &memory{}
		f := mustFeed(t, m, DefaultConfig())
		defer f.Close()
		var waiting sync.WaitGroup
		for i := range 40 {
			waiting.Go(func() {
				if last, err := f.Wait(t.Context(), fmt.Sprintf("c-%d", i%2), 0); last != 1 || err != nil {
					t.Errorf("waited for change 1 and got %d, %v", last, err)
				}
			})
		}
		synctest.Wait()
		time.Sleep(10*time.Second + time.Millisecond)
		began := time.Now()
		m.add("anna")
		waiting.Wait()
		if took := time.Since(began); took > DefaultConfig().Every {
			t.Errorf("the callers waited %s for a change that was there", took)
		}
		if m.polls < 20 || m.polls > 22 {
			t.Errorf("%d polls in 10 s, want one each half second", m.polls)
		}
		polls := m.polls
		time.Sleep(time.Minute)
		if m.polls > polls+1 {
			t.Errorf("%d polls without a caller", m.polls-polls)
		}
		if _, err := f.Wait(t.Context(), "c-1", 0); err != nil { // the poller wakes up again
			t.Error(err)
		}
	})
}

func TestWaitersAreBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := mustFeed(t, &memory{}, Config{Every: time.Second, MaxWaiters: 3, MaxPerCompany: 2})
		defer f.Close()
		ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
		defer cancel()
		var waiting sync.WaitGroup
		for _, c := range []string{"a", "a", "b"} {
			waiting.Go(func() { _, _ = f.Wait(ctx, c, 0) })
		}
		synctest.Wait()
		for _, c := range []string{"a", "c"} { // the company is full, then the node
			if _, err := f.Wait(ctx, c, 0); punch.CodeOf(err) != punch.Overloaded {
				t.Errorf("%s: %v, want overloaded", c, err)
			}
		}
		waiting.Wait()
		if f.count != 0 || len(f.waiters) != 0 {
			t.Errorf("%d callers are left after their wait", f.count)
		}
	})
}

func TestSignatures(t *testing.T) {
	header := make(http.Header)
	w := Webhook{Secret: "s3cret"}
	w.sign(header, "one", time.Unix(1764318000, 0), []byte(`{"seq":1}`))
	// The HMAC-SHA256 of 1764318000.{"seq":1}, computed with Python's hmac.
	const want = "t=1764318000,v1=4f3746aeb4b2aeeaf7b58a481418288a30da7e296807441f14e8425e87d49c88"
	if got := header.Get("Punchclock-Signature"); got != want {
		t.Errorf("the signature is %s, want %s", got, want)
	}
}

func TestPrivateAddressesAreNotPublic(t *testing.T) {
	for text, want := range map[string]bool{
		"93.184.216.34": true, "2a00:1450:4001::1": true,
		"127.0.0.1": false, "10.1.2.3": false, "172.16.0.1": false, "192.168.1.1": false, "169.254.169.254": false, "100.64.0.1": false,
		"0.0.0.0": false, "224.0.0.1": false, "255.255.255.255": false, "::1": false, "fe80::1": false, "fd00::1": false,
		"::ffff:10.0.0.1": false, "64:ff9b::a00:1": false, "2002:a00:1::": false,
	} {
		if got := webhooks.Public(netip.MustParseAddr(text)); got != want {
			t.Errorf("%s is public: %t, want %t", text, got, want)
		}
	}
}

func TestWebhooksOnlyGoToPublicAddresses(t *testing.T) {
	hits := 0
	server := httptest.NewTLSServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { hits++ }))
	defer server.Close()
	client := webhooks.NewClient(false, time.Second, workers, nil)
	defer client.CloseIdleConnections()
	for _, address := range []string{server.URL, strings.Replace(server.URL, "127.0.0.1", "localhost", 1)} {
		r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, address, nil)
		if err != nil {
			t.Fatal(err)
		}
		answer, err := client.Do(r)
		if err == nil {
			_ = answer.Body.Close()
		}
		if !errors.Is(err, webhooks.ErrPrivate) || hits > 0 {
			t.Errorf("%s: %v and %d requests arrived, want a refusal", address, err, hits)
		}
	}
	for address, want := range map[string]bool{"https://a.example/x": true, "http://a.example": false, "https://u:p@a.example": false, "ftp://a": false, "": false} {
		if err := CheckWebhook("pay", address, false); (err == nil) != want {
			t.Errorf("%q: %v", address, err)
		}
	}
}

// mustSend serves one webhook by hand. The receiver answers status(request body).
func mustSend(t *testing.T, m *memory, clock func() time.Time, status func(body string) int) (s *Sender, got *[]string) {
	t.Helper()
	var mu sync.Mutex
	got = new([]string)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			t.Error(err)
		}
		mu.Lock()
		defer mu.Unlock()
		*got = append(*got, r.Header.Get("Punchclock-Delivery"))
		w.WriteHeader(status(string(body)))
	}))
	t.Cleanup(server.Close)
	m.url, m.next, m.deliveries = server.URL, 1, map[int64]Delivery{}
	cfg := DefaultSenderConfig()
	cfg.Private = true
	s, err := NewSender(cfg, SenderDeps{
		Store: m, Homes: func() []string { return []string{"eu-west"} }, Owns: func(_, _ string) bool { return true },
		Paused: func() bool { return false }, Log: slog.New(slog.DiscardHandler), Meter: metricnoop.NewMeterProvider(), Clock: clock,
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	return s, got
}

// TestARefusedChangeHoldsBackItsEmployeeAlone and dies after its last attempt, while others go on.
func TestARefusedChangeHoldsBackItsEmployeeAlone(t *testing.T) {
	m, now := &memory{}, time.Unix(1764318000, 0)
	m.add("anna", "bob", "anna", "carl", "anna")
	s, got := mustSend(t, m, func() time.Time { return now }, func(body string) int {
		if strings.Contains(body, `"seq":1,`) {
			return http.StatusBadRequest
		}
		return http.StatusNoContent
	})
	s.round(t.Context())
	slices.Sort(*got)
	if want := []string{"acme/pay/1", "acme/pay/2", "acme/pay/4"}; !slices.Equal(*got, want) {
		t.Fatalf("got %v, want %v: the later changes of anna wait", *got, want)
	}
	if m.next != 6 || len(m.deliveries) != 3 || m.deliveries[1].Attempts != 1 || m.deliveries[3].Attempts != 0 {
		t.Fatalf("next %d, deliveries %+v", m.next, m.deliveries)
	}
	s.round(t.Context())
	if len(*got) != 3 {
		t.Error("a change was tried again before its time")
	}
	for range 2 * maxAttempts {
		now = now.Add(lastBackoff)
		s.round(t.Context())
	}
	if d := m.deliveries[1]; d.State != Dead || d.Attempts != maxAttempts || d.LastError != "the receiver answered 400" || len(m.deliveries) != 1 {
		t.Errorf("deliveries %+v, want change 1 dead and nothing else", m.deliveries)
	}
	if tail := (*got)[len(*got)-2:]; !slices.Equal(tail, []string{"acme/pay/3", "acme/pay/5"}) {
		t.Errorf("the last deliveries are %v, want those of anna in order", tail)
	}
}

// TestAReceiverThatIsDownIsLeftAlone holds that an outage makes few attempts, and that no change dies of it early.
func TestAReceiverThatIsDownIsLeftAlone(t *testing.T) {
	m, now, down := &memory{}, time.Unix(1764318000, 0), true
	for i := range 1000 {
		m.add(fmt.Sprintf("e-%d", i%100))
	}
	s, got := mustSend(t, m, func() time.Time { return now }, func(string) int {
		if down {
			return http.StatusServiceUnavailable
		}
		return http.StatusOK
	})
	for range 600 { // ten minutes
		now = now.Add(time.Second)
		s.round(t.Context())
	}
	if len(*got) > 100 || len(m.deliveries) > 2*batch {
		t.Errorf("%d attempts and %d deliveries in ten minutes without a receiver", len(*got), len(m.deliveries))
	}
	for _, d := range m.deliveries {
		if d.State == Dead {
			t.Errorf("%+v died within ten minutes", d)
		}
	}
	down = false
	*got = nil
	for range 2000 {
		now = now.Add(time.Second)
		s.round(t.Context())
	}
	if slices.Sort(*got); len(slices.Compact(*got)) != 1000 || len(m.deliveries) != 0 {
		t.Errorf("%d changes arrived, %d wait, want 1000 and 0", len(*got), len(m.deliveries))
	}
}

func TestAnIdleWebhookCostsNoStatement(t *testing.T) {
	m := &memory{}
	s, _ := mustSend(t, m, time.Now, nil)
	if s.round(t.Context()); m.polls != 0 {
		t.Errorf("its deliveries were read %d times, want 0", m.polls)
	}
}
