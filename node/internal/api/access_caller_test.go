package api

import (
	"context"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/punch"
)

// fadingAccess demotes the caller, or makes the roster refuse her, just before change 2.
type fadingAccess struct {
	Authenticator
	Leavers
	feed    *revokingFeed
	refusal error // nil demotes
}

func (f fadingAccess) Verify(ctx context.Context, token string) (auth.Identity, error) {
	if f.feed.n >= 2 && f.refusal == nil {
		token = "acme/employee/mia"
	}
	return f.Authenticator.Verify(ctx, token)
}

func (f fadingAccess) Check(context.Context, auth.Identity, time.Time) error {
	if f.feed.n >= 2 {
		return f.refusal
	}
	return nil
}

func TestStreamsAndLongPollsEndWithTheRoleOrEmployment(t *testing.T) {
	for what, refusal := range map[string]error{"demoted": nil, "left": punch.Errorf(punch.Forbidden, "left"), "no roster": context.DeadlineExceeded} {
		for changes, c := range []struct{ path, want string }{
			{"/v1/days/events", "id: 1\ndata: {\"last\":1}\n\n"},
			{"/v1/changes?after=1&wait=30s", `{"changes":[],"next":1}`},
		} {
			h := newHarness(t, func(_ *Config, d *Deps) {
				f := fadingAccess{Leavers: d.Leavers, Authenticator: &plainTokens{Authenticator: d.Auth}, feed: &revokingFeed{n: int64(changes)}, refusal: refusal}
				d.Auth, d.Leavers, d.Feed = f, f, f.feed
			})
			if got := h.getWithToken(t.Context(), c.path, "acme/operator/mia").Body.String(); got != c.want {
				t.Errorf("%s: %s sent %q, want %q", what, c.path, got, c.want)
			}
		}
	}
}
