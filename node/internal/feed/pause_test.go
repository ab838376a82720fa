package feed

import (
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"
)

func TestRetryAfterPausesTheWholeWebhook(t *testing.T) {
	start := time.Unix(1764318000, 0).UTC()
	for header, want := range map[string]time.Duration{
		"600": 10 * time.Minute, start.Add(time.Hour).Format(http.TimeFormat): time.Hour, "99999999999999999999": lastBackoff,
		"soon": time.Minute, "-600": time.Minute, // the next round
	} {
		var requests atomic.Int32
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			requests.Add(1)
			w.Header().Set("Retry-After", header)
			w.WriteHeader(http.StatusTooManyRequests)
		}))
		t.Cleanup(server.Close)
		m, now := &memory{}, start
		s, _ := mustSend(t, m, func() time.Time { return now }, nil)
		m.url = server.URL
		m.add("anna")
		s.round(t.Context())
		m.add("ben")
		for requests.Load() == 1 && now.Sub(start) <= lastBackoff {
			now = now.Add(time.Minute)
			s.round(t.Context())
		}
		if got := now.Sub(start); got != want {
			t.Errorf("Retry-After %s: the next request came after %s, want %s", header, got, want)
		}
	}
}

func TestAChangeIsRetriedForThreeDays(t *testing.T) {
	const changes = 1000 // enough to average out the jitter
	var total time.Duration
	for range changes {
		for attempts := 1; attempts < maxAttempts; attempts++ {
			total += backoff(firstBackoff, lastBackoff, attempts)
		}
	}
	if hours := (total / changes).Hours(); hours < 70 || hours > 75 {
		t.Errorf("a change is retried for %.0f hours, want about 72", hours)
	}
}
