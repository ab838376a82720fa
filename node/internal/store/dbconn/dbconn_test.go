package dbconn

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"go.uber.org/goleak"
)

// The tests that need a database server are in package store, which starts one.
func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func TestAddresses(t *testing.T) {
	for dsn, want := range map[string]string{ // how often each gateway is tried, with TLS and without
		"postgres://a:1,b:2,c:3/x?sslmode=prefer":  "a:1 2 b:2 2 c:3 2",
		"postgres://a:1,b:2/x?sslmode=disable":     "a:1 1 b:2 1",
		"postgres://[::1]:5/x?sslmode=verify-full": "[::1]:5 1",
	} {
		cc, err := pgx.ParseConfig(dsn)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, a := range addresses(cc) {
			narrowed := cc.Copy()
			a.only(narrowed)
			got = append(got, fmt.Sprint(a, len(ways(narrowed))))
			for _, f := range ways(narrowed) {
				if f.Host != a.host || f.Port != a.port {
					t.Errorf("%s: %s falls back to %s:%d", dsn, a, f.Host, f.Port)
				}
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s has the hosts %v, want %v", dsn, got, want)
		}
	}
}

func TestLateAttemptsLeaveOneAtATime(t *testing.T) {
	c := &connects{files: &tlsFiles{}, timeout: time.Second}
	cfg, err := pgxpool.ParseConfig("postgres://nowhere")
	if err != nil {
		t.Fatal(err)
	}
	c.use(cfg, 3)
	late, refused := fmt.Errorf("connect: %w", context.DeadlineExceeded), errors.New("refused")
	for i, step := range []struct {
		result   error
		free     int
		patience time.Duration
	}{
		{refused, 3, time.Second}, {late, 2, 2 * time.Second}, {late, 1, 4 * time.Second}, {late, 1, 4 * time.Second},
		{refused, 1, 4 * time.Second}, {nil, 2, time.Second}, {nil, 3, time.Second}, {nil, 3, time.Second},
	} {
		if err := c.begin(t.Context(), &pgx.ConnConfig{}); err != nil {
			t.Fatal(err)
		}
		c.end(step.result)
		if free := cap(c.slots) - len(c.slots); free != step.free || c.patience() != step.patience {
			t.Fatalf("after attempt %d: %d at a time for %s, want %d for %s", i+1, free, c.patience(), step.free, step.patience)
		}
	}
}
