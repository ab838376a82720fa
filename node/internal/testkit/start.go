package testkit

import (
	"context"
	"fmt"
	"os"
	"sync"
	"testing"

	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/sqlrelay"
)

// skipUnlessKept leaves a test out of `make test`. Behind the relay it skips nothing, because scripts/test-relay passes
// -short to leave out only the tests that are slow or need a browser.
func skipUnlessKept(tb testing.TB) {
	tb.Helper()
	if os.Getenv(sqlrelay.Variable) == "" {
		longtest.SkipUnlessKept(tb)
	}
}

// Start runs a deployment that the test has to itself, until the test ends. If the test fails, the nodes' logs are kept.
func Start(tb testing.TB, cfg Config) *Deployment {
	tb.Helper()
	skipUnlessKept(tb)
	d, err := launch(cfg)
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() {
		if tb.Failed() {
			tb.Log("the nodes' logs are kept in", d.Keep())
		}
		if err := d.Close(context.Background()); err != nil {
			tb.Error(err)
		}
	})
	return d
}

// Shared is one deployment for many tests of a package. It starts when the first of them needs it.
type Shared struct {
	// Config is called once, at that start.
	Config func() Config

	once       sync.Once
	deployment *Deployment
	err        error
}

// For returns the deployment.
func (s *Shared) For(tb testing.TB) *Deployment {
	tb.Helper()
	skipUnlessKept(tb)
	s.once.Do(func() { s.deployment, s.err = launch(s.Config()) })
	if s.err != nil {
		tb.Fatal(s.err)
	}
	return s.deployment
}

// Close is for TestMain. It takes the result of m.Run, stops the deployment, and returns the exit status. If a test has
// failed, the nodes' logs are kept.
func (s *Shared) Close(status int) int {
	if s.deployment == nil {
		return status
	}
	if status != 0 {
		fmt.Fprintln(os.Stderr, "the nodes' logs are kept in", s.deployment.Keep())
	}
	if err := s.deployment.Close(context.Background()); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	return status
}
