package apitest

import (
	"flag"
	"os"
	"testing"

	"github.com/punchclock/punchclock/node/internal/testkit"
)

// shared is one node in this process, with its database. Each test has a company of its own on it.
var shared = testkit.Shared{Config: func() testkit.Config {
	return testkit.Config{Regions: []string{home}, Flags: []string{providersFlag(), "--public-origins=" + passkeyOrigin}}
}}

func TestMain(m *testing.M) {
	_ = flag.Set("test.parallel", "2") // a node takes two changes of rosters at once
	os.Exit(shared.Close(m.Run()))
}

func newShop(t *testing.T, people ...string) *Shop {
	t.Helper()
	return NewShop(t, shared.For(t), people...)
}
