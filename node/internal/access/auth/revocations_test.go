package auth

import (
	"context"
	"log/slog"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"go.opentelemetry.io/otel/metric/noop"

	"github.com/punchclock/punchclock/node/internal/access/enrol"
)

// oldRevocations is a store without sessions, whose revocations only a full read finds.
type oldRevocations []enrol.Revocation

func (oldRevocations) ChangedSessions(context.Context, time.Duration, int) ([]enrol.Session, error) {
	return nil, nil
}

func (oldRevocations) FindSessions(context.Context, []string) ([]enrol.Session, error) {
	return nil, nil
}

func (oldRevocations) SessionsAfter(context.Context, string, int) ([]enrol.Session, error) {
	return nil, nil
}

func (oldRevocations) KeysUsed(context.Context, []string) error { return nil }

func (r oldRevocations) Revocations(_ context.Context, within time.Duration) ([]enrol.Revocation, error) {
	if within != 0 {
		return nil, nil
	}
	return r, nil
}

func TestARevokedLinkStaysRevokedAfterARestart(t *testing.T) {
	at := time.Now().Truncate(time.Second).Add(-time.Hour + time.Second/2)
	file := LinkFile(filepath.Join(t.TempDir(), "links.json"))
	link := func(company string, role Role, after time.Duration) string {
		tokens, err := file.Create([]Claims{{Company: company, Subject: "ben", Role: role, Issuer: LinkIssuer, Audience: LinkIssuer, TTL: 48 * time.Hour}}, at.Add(after))
		if err != nil {
			t.Fatal(err)
		}
		return tokens[0]
	}
	links := map[string]string{
		"revoked":       link("acme", Employee, -time.Millisecond),
		"replacement":   link("acme", Employee, time.Millisecond),
		"other role":    link("acme", Payroll, -time.Minute),
		"other company": link("initech", Employee, -time.Minute),
	}
	v, err := New(Links(string(file)), Deps{
		Log: slog.New(slog.DiscardHandler), Meter: noop.NewMeterProvider(), Clock: time.Now,
		Sessions: oldRevocations{{Company: "acme", Role: "employee", Subject: enrol.SubjectDigest("acme", "ben"), At: at}},
	})
	if err == nil {
		err = v.Start(t.Context())
	}
	if err != nil {
		t.Fatal(err)
	}
	defer v.Close()
	for name, token := range links {
		if _, err := v.Verify(t.Context(), token); (err != nil) != (name == "revoked") {
			t.Errorf("the link %q gave %v, want only the revoked one refused", name, err)
		}
	}
}

// failingOver is a store that answers after a failover of its database.
type failingOver struct{ SessionStore }

func (failingOver) Revocations(ctx context.Context, _ time.Duration) ([]enrol.Revocation, error) {
	select {
	case <-ctx.Done():
		return nil, ctx.Err()
	case <-time.After(40 * time.Second):
		return nil, nil
	}
}

func TestOnlyTheFirstReadOfRevocationsWaitsOutAFailover(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := &revocations{store: failingOver{}}
		if err := r.follow(t.Context(), firstRevocationsTimeout); err != nil {
			t.Errorf("a starting node gave up: %v", err)
		}
		if err := r.follow(t.Context(), sessionTimeout); err == nil {
			t.Error("a later read waited too, which holds up the lookups of sessions")
		}
	})
}

// flakyRevocations is a store that can be made to fail, and whose revocation only a full read finds.
type flakyRevocations struct {
	SessionStore
	stored oldRevocations
	err    error
}

func (f *flakyRevocations) Revocations(ctx context.Context, within time.Duration) ([]enrol.Revocation, error) {
	if f.err != nil {
		return nil, f.err
	}
	return f.stored.Revocations(ctx, within)
}

func TestAFailedFullReadOfRevocationsIsRepeated(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := &flakyRevocations{}
		r := &revocations{store: store}
		if err := r.follow(t.Context(), sessionTimeout); err != nil {
			t.Fatal(err)
		}
		store.stored = oldRevocations{{Subject: "anna", Role: string(Manager), At: time.Now()}}
		time.Sleep(rereadRevocations + time.Second)

		store.err = context.DeadlineExceeded
		if err := r.follow(t.Context(), sessionTimeout); err == nil {
			t.Fatal("the read did not fail")
		}
		store.err = nil
		if err := r.follow(t.Context(), sessionTimeout); err != nil || r.known.Load() == nil {
			t.Errorf("the read after the failure missed the revocation, and returned %v", err)
		}
	})
}
