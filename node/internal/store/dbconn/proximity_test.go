package dbconn

import (
	"context"
	"log/slog"
	"net"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
	"go.opentelemetry.io/otel/metric/noop"
	tracenoop "go.opentelemetry.io/otel/trace/noop"
)

func TestTheDistanceFollowsFailoversButNotLoad(t *testing.T) {
	var r roundTrips
	for _, step := range []struct {
		what                  string
		server, n, took, want int64
	}{
		{"a server next door", 1, 1, 0, 1},
		{"a burst of load", 1, keptSamples - 1, 300, 1},
		{"a failover", 2, 1, 80, 80},
		{"jitter", 2, 1, 76, 80},
		{"a lasting detour", 2, keptSamples, 150, 150},
		{"its end", 2, 1, 80, 80},
	} {
		for range step.n {
			r.add(time.Unix(step.server, 0), time.Duration(step.took)*time.Millisecond)
		}
		if r.distance.Milliseconds() != step.want {
			t.Errorf("after %s the distance is %s, want %d ms", step.what, r.distance, step.want)
		}
	}
}

func TestANodeThatHasLostThePrimaryIsFarFromIt(t *testing.T) {
	base, err := pgxpool.ParseConfig("postgres://127.0.0.1/x?sslmode=disable")
	if err != nil {
		t.Fatal(err)
	}
	base.ConnConfig.DialFunc = func(context.Context, string, string) (net.Conn, error) { return nil, syscall.EHOSTUNREACH }
	pool := PoolConfig{Size: 1, Opens: 1}
	gs, err := Open(t.Context(), Config{Base: base, PostgreSQL: true, Writes: pool, Reads: pool, Control: pool},
		Deps{Log: slog.New(slog.DiscardHandler), Meter: noop.NewMeterProvider(), Tracer: tracenoop.NewTracerProvider()})
	if err != nil {
		t.Fatal(err)
	}
	defer gs.Close()
	p := NewProximity(gs)
	p.measured = time.Now().Add(time.Hour) // recent, however slow the test is
	if distance, err := p.Measure(t.Context()); err == nil {
		t.Errorf("after one failure the distance is %s, want an error, so that the last one stands", distance)
	}
	p.measured = time.Now().Add(-lostAfter)
	if distance, err := p.Measure(t.Context()); distance != outOfReach || err != nil {
		t.Errorf("after %s of failures: %s, %v; want %s", lostAfter, distance, err, outOfReach)
	}
}
