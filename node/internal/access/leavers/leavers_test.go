package leavers

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

var lea = auth.Identity{Company: "acme", Subject: "lea", Employee: "lea", Role: auth.Employee}

func wantCode(t *testing.T, what string, err error, want punch.Code) {
	t.Helper()
	if (err == nil) != (want == "") || (err != nil && punch.CodeOf(err) != want) {
		t.Errorf("%s: got %v, want the code %q", what, err, want)
	}
}

func TestWhatALeaverMaySend(t *testing.T) {
	now := time.Now()
	end := now.AddDate(0, 0, -3)
	g := New(func(context.Context, string) (access.Limits, error) {
		return access.Limits{Ends: map[string]time.Time{"lea": end}}, nil
	}, inEast, tempo.Tempo{})
	deputy := auth.Identity{Company: "acme", OwnID: "ben", Sponsor: "lea", Role: auth.Manager}
	wantCode(t, "a read on the last day", g.Check(t.Context(), lea, end.Add(-time.Second)), "")
	wantCode(t, "a read afterwards", g.Check(t.Context(), lea, end), punch.Forbidden)
	wantCode(t, "a manager whom she enrolled", g.Check(t.Context(), deputy, now), punch.Forbidden)
	wantCode(t, "as payroll", g.Check(t.Context(), auth.Identity{Company: "acme", Subject: "lea", Role: auth.Payroll}, now), punch.Forbidden)
	for what, tt := range map[string]struct {
		kind  punch.Kind
		after time.Duration
		want  punch.Code
	}{
		"a punch that waited":             {punch.In, -time.Hour, ""},
		"the end of the last night shift": {punch.Out, 6 * time.Hour, ""},
		"the return from its pause":       {punch.In, 2 * time.Hour, ""},
		"a day later":                     {punch.Out, 24 * time.Hour, punch.Forbidden},
	} {
		wantCode(t, what, g.CheckPunch(lea, punch.Request{Employee: "lea", Kind: tt.kind, ID: punch.IDAt(end.Add(tt.after))}, now), tt.want)
	}
}

func TestAPunchNeverWaitsForTheRoster(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		database := make(chan map[string]time.Time)
		g := New(func(context.Context, string) (access.Limits, error) { return access.Limits{Ends: <-database}, nil }, inEast, tempo.Tempo{})
		go g.Run(t.Context())
		press := func() error {
			synctest.Wait()
			return g.CheckPunch(lea, punch.Request{Employee: "lea", Kind: punch.In, At: time.Now()}, time.Now())
		}
		wantCode(t, "before the first read", press(), "")
		wantCode(t, "during the first read", press(), "")
		database <- map[string]time.Time{"lea": time.Now().Add(-lastShift)}
		wantCode(t, "after it", press(), punch.Forbidden)
		time.Sleep(freshFor)
		wantCode(t, "on an old list", press(), punch.Unavailable)
		database <- nil
		wantCode(t, "after she was rehired", press(), "")
	})
}

func TestOnlyPunchesPassWithoutTheRoster(t *testing.T) {
	g := New(func(context.Context, string) (access.Limits, error) {
		return access.Limits{}, punch.Errorf(punch.Unavailable, "down")
	}, inEast, tempo.Tempo{})
	_, err := g.Team(t.Context(), lea)
	wantCode(t, "her team", err, punch.Unavailable)
	wantCode(t, "a read", g.Check(t.Context(), lea, time.Now()), punch.Unavailable)
	wantCode(t, "a punch", g.CheckPunch(lea, punch.Request{Employee: "lea"}, time.Now()), "")
}

func inEast(string) (region.Home, bool) { return region.Home{Region: "east"}, true }

// rosters has one company in the east, and a west that never answers.
type rosters struct{ left, moving, away atomic.Bool }

func (*rosters) Companies(context.Context, region.Name, string, int) ([]string, error) {
	return []string{"acme"}, nil
}

func (r *rosters) ChangedLimits(ctx context.Context, home region.Name, _ time.Duration) (list []string, _ error) {
	if home == "west" || r.away.Load() {
		<-ctx.Done()
	}
	if r.left.Load() {
		list = []string{"acme"}
	}
	return list, ctx.Err()
}

func (r *rosters) LimitsOf(context.Context, region.Name, []string) (map[string]access.Limits, error) {
	found := map[string]access.Limits{"acme": {}}
	if r.left.Load() {
		found["acme"] = access.Limits{Ends: map[string]time.Time{"lea": time.Unix(0, 0)}}
	}
	if r.moving.Load() {
		clear(found)
	}
	return found, nil
}

func TestAWatchedHomeNeedsNoReadPerCompany(t *testing.T) {
	const ownRead = punch.Unavailable
	for what, want := range map[string]punch.Code{"left": punch.Forbidden, "moving": ownRead, "away": ownRead} {
		synctest.Test(t, func(t *testing.T) {
			var r rosters
			g := New(func(context.Context, string) (access.Limits, error) {
				return access.Limits{}, punch.Errorf(ownRead, "read")
			}, inEast, tempo.Tempo{})
			go g.Watch(t.Context(), &r, func() []region.Name { return []region.Name{"west", "east"} })
			time.Sleep(2*trustFor + time.Second)
			wantCode(t, "after idle hours", g.Check(t.Context(), lea, time.Now()), "")
			r.left.Store(true)
			r.moving.Store(what == "moving")
			r.away.Store(what == "away")
			time.Sleep(freshFor)
			wantCode(t, what, g.Check(t.Context(), lea, time.Now()), want)
		})
	}
}
