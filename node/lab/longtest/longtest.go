// Package longtest marks the tests that `make test` leaves out and `make test-long` runs. It is for tests only.
package longtest

import "testing"

// Skip skips a long test under -short. The reason says why the test takes long.
func Skip(tb testing.TB, reason string) {
	tb.Helper()
	if testing.Short() {
		tb.Skipf("long test, run make test-long: %s", reason)
	}
}
