package api

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/punch"
)

// plainTokens accepts tokens of the form COMPANY/ROLE/SUBJECT until they are revoked.
type plainTokens struct {
	Authenticator
	revoked atomic.Bool
}

func (p *plainTokens) Verify(_ context.Context, token string) (auth.Identity, error) {
	if p.revoked.Load() {
		return auth.Identity{}, punch.Errorf(punch.Unauthenticated, "the session has ended")
	}
	parts := strings.Split(token, "/")
	return auth.Identity{Company: parts[0], Role: auth.Role(parts[1]), Subject: parts[2]}, nil
}

func (h *harness) getWithToken(ctx context.Context, path, token string) *httptest.ResponseRecorder {
	r, w := httptest.NewRequestWithContext(ctx, http.MethodGet, path, nil), httptest.NewRecorder()
	r.Header.Set("Authorization", "Bearer "+token)
	h.ServeHTTP(w, r)
	return w
}

// stalled is a feed and a directory that reports each request and then holds it until done is closed.
type stalled struct {
	idle
	numbered
	status chan int
	done   <-chan struct{}
}

func (s *stalled) hold() error {
	s.status <- http.StatusOK
	<-s.done
	return context.Canceled
}

func (s *stalled) AtHome(context.Context, string, func(string) error) error { return s.hold() }

func (s *stalled) Wait(context.Context, string, int64) (int64, error) { return 0, s.hold() }

func TestLongRequestsAreSharedBetweenCompaniesAndCallers(t *testing.T) {
	for path, q := range map[string]*quota{
		"/v1/export/punches?from=2026-02-01&to=2026-02-28": exportQuota, "/v1/days/events": streamQuota, "/v1/changes?wait=30s": pollQuota,
	} {
		t.Run(q.what, func(t *testing.T) {
			s := &stalled{}
			h := newHarness(t, func(_ *Config, d *Deps) {
				d.Auth, d.Feed, d.Homes = &plainTokens{Authenticator: d.Auth}, s, s
			})
			for range 2 { // the second round needs the slots that the first one released
				ctx, leave := context.WithCancel(t.Context())
				s.status, s.done = make(chan int, 1000), ctx.Done()
				var requests sync.WaitGroup
				open := func(token string, want int) {
					t.Helper()
					requests.Go(func() { s.status <- h.getWithToken(ctx, path, token).Code })
					if got := <-s.status; got != want {
						t.Errorf("%s got %d, want %d", token, got, want)
					}
				}
				for range q.perCaller {
					open("acme/operator/greedy", http.StatusOK)
				}
				open("acme/operator/greedy", http.StatusServiceUnavailable)
				for i := q.perCaller; i < q.perCompany; i++ {
					open(fmt.Sprint("acme/operator/colleague-", i), http.StatusOK)
				}
				open("acme/operator/last", http.StatusServiceUnavailable)
				open("other/operator/greedy", http.StatusOK)
				leave()
				requests.Wait()
			}
		})
	}
}

func TestStreamsLeaveRoomForLongPolls(t *testing.T) {
	if left := feed.DefaultConfig().MaxPerCompany - streamQuota.perCompany; left < pollQuota.perCaller {
		t.Errorf("a company's streams leave %d waiters of the feed, want %d for payroll", left, pollQuota.perCaller)
	}
}

// revokingFeed has a new change for each wait, and ends the caller's session just before change 2.
type revokingFeed struct {
	numbered
	tokens plainTokens
}

func (f *revokingFeed) Wait(context.Context, string, int64) (int64, error) {
	f.n++
	f.tokens.revoked.Store(f.n >= 2)
	if f.n > 3 {
		return 0, punch.Retryable(punch.Overloaded, time.Second, "the stream should have ended", nil)
	}
	return f.n, nil
}

func TestStreamsAndLongPollsEndWithTheirSession(t *testing.T) {
	for _, c := range []struct {
		path, want string
		changes    int64
	}{
		{"/v1/days/events", "id: 1\ndata: {\"last\":1}\n\n", 0},
		{"/v1/changes?after=1&wait=30s", `{"changes":[],"next":1}`, 1},
	} {
		f := &revokingFeed{n: c.changes}
		h := newHarness(t, func(_ *Config, d *Deps) { f.tokens.Authenticator, d.Auth, d.Feed = d.Auth, &f.tokens, f })
		if got := h.getWithToken(t.Context(), c.path, "acme/operator/mia").Body.String(); got != c.want || f.n != 2 {
			t.Errorf("%s sent %q and waited until change %d, want %q and change 2", c.path, got, f.n, c.want)
		}
	}
}

func TestBusyCompaniesConvergeAndLeaveRoom(t *testing.T) {
	reads := newCounter(readQuota)
	busy := []string{"a", "b", "c", "d", "e"}
	var open []place
	for range 5000 {
		for _, company := range busy {
			for {
				held, err := reads.take(t.Context(), &call{limits: &ofPage, caller: auth.Identity{Company: company}})
				if err != nil {
					break
				}
				open = append(open, held)
			}
		}
		open[0].release()
		open = open[1:]
	}
	for _, company := range busy {
		if reads.companies[company] < 40 || maxReads-reads.total < 10 {
			t.Errorf("%v are held of %d, want about equal shares and room for a page's ten requests", reads.companies, maxReads)
		}
	}

	for _, held := range open {
		held.release()
	}
	if len(reads.companies) != 0 || len(reads.callers) != 0 || reads.total != 0 {
		t.Errorf("%v and %v are held, %d in all, after all have left", reads.companies, reads.callers, reads.total)
	}
}

// Only a limit of the node may hand a forwarded request back to its entry node, because a caller could otherwise double its quota.
func TestAQuotaSaysWhoseLimitIsReached(t *testing.T) {
	for _, c := range []struct {
		quota      *quota
		holders    []string // as COMPANY/SUBJECT; the last one is refused
		want       string
		retryAfter time.Duration
		crowdedOut bool
	}{
		{exportQuota, []string{"a/1", "a/1", "a/1"}, "this caller already has 2 exports open", 10 * time.Second, false},
		{exportQuota, []string{"a/1", "a/2", "a/3", "a/4"}, "this company already has 3 exports open", 10 * time.Second, false},
		{exportQuota, []string{"a/1", "b/1", "c/1", "d/1", "e/1"}, "too many exports at once", 10 * time.Second, true},
		{largeChangeQuota, []string{"a/1", "b/1", "c/1"}, "too many changes of rosters at once", time.Second, true},
		{smallChangeQuota, []string{"a/1", "a/2", "a/3"}, "too many changes of rosters at once", time.Second, true},
		{pinQuota, []string{"a/1", "b/1", "c/1", "d/1", "e/1"}, "too many PINs at once", time.Second, true},
		{&quota{what: "such reads", perCompany: 1, waits: true}, []string{"a/1", "b/1", "a/2"}, "too many such reads of this company", time.Second, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			began := time.Now()
			places := newCounter(c.quota)
			var request *call
			var err error
			for _, name := range c.holders {
				if err != nil {
					t.Fatalf("%v: the one before %s got %v", c.holders, name, err)
				}
				company, subject, _ := strings.Cut(name, "/")
				request = &call{limits: &ofPage, caller: auth.Identity{Company: company, Subject: subject}}
				_, err = places.take(fairshare.For(ctx, company), request)
			}
			if punch.CodeOf(err) != punch.Overloaded || !strings.Contains(err.Error(), c.want) || punch.AsError(err).RetryAfter != c.retryAfter {
				t.Errorf("%v: got %#v, want %q with a retry after %s", c.holders, err, c.want, c.retryAfter)
			}
			if waited := time.Since(began) > 0; waited != c.quota.waits || request.crowdedOut != c.crowdedOut {
				t.Errorf("%q: waited is %t and crowded out %t, want %t and %t", c.want, waited, request.crowdedOut, c.quota.waits, c.crowdedOut)
			}
		})
	}
}
