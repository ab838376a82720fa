// Package longtest marks the tests that `make test` leaves out and `make test-long` runs, and those that .ci/run leaves to
// .ci/full. It also limits the time of a test that hangs. It is for tests only.
package longtest

import (
	"context"
	"errors"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"
)

// Skip skips a long test under -short. The reason says why the test takes long. If the variable LONG_TESTS names a file,
// Skip appends the test to it as a pattern for -run, so that scripts/test can run the long tests without the short ones.
func Skip(tb testing.TB, reason string) {
	tb.Helper()
	if !testing.Short() {
		return
	}
	if list := os.Getenv("LONG_TESTS"); list != "" {
		if err := appendLine(list, "^"+strings.ReplaceAll(regexp.QuoteMeta(tb.Name()), "/", "$/^")+"$"); err != nil {
			tb.Fatalf("LONG_TESTS: %v", err)
		}
	}
	tb.Skipf("long test, run make test-long: %s", reason)
}

// kept has the names of the running tests that have called Keep.
var kept sync.Map

// SkipUnlessKept skips a test under -short, unless the test has called Keep. Every fixture that hands out a database, a
// node or a browser calls it. A new test that uses such a fixture therefore runs in the long suite, and does not make `make test`
// slower unless its author asks for that.
func SkipUnlessKept(tb testing.TB) {
	tb.Helper()
	test, _, _ := strings.Cut(tb.Name(), "/")
	if _, ok := kept.Load(test); !ok {
		Skip(tb, "it needs a database or real processes")
	}
}

// Keep lets a test and its subtests run under -short. It must be called before any fixture. The reason says what
// `make test` would otherwise not try at all, such as the main path of a subject, or a page in a browser.
func Keep(tb testing.TB, reason string) {
	tb.Helper()
	kept.Store(tb.Name(), reason)
	Land(tb, reason)
}

// SkipLanding leaves a test to .ci/full, by skipping it where the variable LANDING is set, as it is in .ci/run. It is for
// tests of the whole system and of large sizes, because those of a rule, of the store and of a route must pass before a commit
// lands. The reason says why the test is expensive.
func SkipLanding(tb testing.TB, reason string) {
	tb.Helper()
	if os.Getenv("LANDING") != "" {
		tb.Skipf("left to .ci/full: %s", reason)
	}
}

// landing has the names of the running tests that have called Land.
var landing sync.Map

// SkipLandingUnlessChosen calls SkipLanding, unless the test has called Land or Keep. The fixture that hands out a browser
// calls it, so a new journey does not make .ci/run slower unless its author asks for that.
func SkipLandingUnlessChosen(tb testing.TB, reason string) {
	tb.Helper()
	test, _, _ := strings.Cut(tb.Name(), "/")
	if _, ok := landing.Load(test); !ok {
		SkipLanding(tb, reason)
	}
}

// Land lets a journey in a browser run in .ci/run. It must be called before any fixture. The reason names the screen that
// .ci/run would otherwise not open.
func Land(tb testing.TB, reason string) {
	tb.Helper()
	landing.Store(tb.Name(), reason)
}

// hangAfter is far longer than any test needs. Under the race detector, with other packages on the same two processors, a
// test takes many times as long as it does alone, and a limit must not turn that into a failure.
const hangAfter = 10 * time.Minute

// Context returns a context that ends a test which hangs. Unlike the test's own context, it lasts until the clean-ups
// that are registered later have run, so they can still use the database.
func Context(tb testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), hangAfter)
	tb.Cleanup(cancel)
	return ctx
}

func appendLine(file, line string) error {
	f, err := os.OpenFile(file, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = f.WriteString(line + "\n")
	return errors.Join(err, f.Close())
}
