package client

import (
	"fmt"
	"net/http"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// TestPunchesFlowSoonAfterAFailover has a gateway whose nearest region falls silent, together with the database's primary.
// Until a standby is promoted the other regions fail too, so every endpoint cools down. A punch that is made afterwards
// must not wait for the silent region, although its endpoints are first in the list.
func TestPunchesFlowSoonAfterAFailover(t *testing.T) {
	for name, hangsFor := range map[string]time.Duration{"nodes refuse at once": 0, "nodes hang until their breakers open": 10 * time.Second} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				began := time.Now()
				back := began.Add(25 * time.Second)
				client := mustNew(t, []string{"http://lost", "http://lost:81", "http://b", "http://b:81", "http://c", "http://c:81"}, func(cfg *Config) {
					cfg.Backoff, cfg.Budget = Backoff{}, Budget{Reserve: 1000, Every: time.Millisecond}
					cfg.AttemptTimeout, cfg.FirstAttemptTimeout, cfg.TotalTimeout = 0, 0, 0
					cfg.HTTPClient = &http.Client{Transport: roundTripper(func(r *http.Request) (*http.Response, error) {
						switch {
						case r.URL.Hostname() == "lost", time.Since(began) < hangsFor:
							<-r.Context().Done()
							return nil, r.Context().Err()
						case time.Now().Before(back):
							return response(503, map[string]string{"Retry-After": "2"}, nil), nil
						}
						return response(400, map[string]string{"Content-Type": "application/problem+json"}, []byte(`{"code":"invalid"}`)), nil // ends the call
					})}
				})
				var callers sync.WaitGroup
				for time.Since(back) < 3*time.Second {
					callers.Go(func() {
						pressed := time.Now()
						_, err := client.Punch(t.Context(), request())
						if took := time.Since(pressed); !IsFinal(err) || (!pressed.Before(back) && took > time.Second) {
							t.Errorf("a punch made %s after the failover was answered in %s: %s", pressed.Sub(back), took, describe(err))
						}
					})
					time.Sleep(100 * time.Millisecond)
				}
				callers.Wait()
			})
		})
	}
}

// TestASilentEndpointDoesNotKeepAPunchFromOneThatResponds has a device whose second endpoint responds, although with 503.
// The first one may be lost with the primary, and must not hold the punch for a whole AttemptTimeout after the failover.
// It may also be merely slow, so its time still grows to that.
func TestASilentEndpointDoesNotKeepAPunchFromOneThatResponds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var waits []time.Duration
		client := mustNew(t, []string{"http://lost", "http://b"}, func(cfg *Config) {
			cfg.HTTPClient = &http.Client{Transport: roundTripper(func(r *http.Request) (*http.Response, error) {
				if r.URL.Host == "b" {
					return response(503, map[string]string{"Retry-After": "1"}, nil), nil
				}
				began := time.Now()
				<-r.Context().Done()
				waits = append(waits, time.Since(began))
				return nil, r.Context().Err()
			})}
		})
		_, err := client.Punch(t.Context(), request())
		if want := "[2s 4s 8s 16s 20s]"; len(waits) < 5 || fmt.Sprint(waits[:5]) != want {
			t.Errorf("the silent endpoint was given %v, want %s first: %s", waits, want, describe(err))
		}
	})
}
