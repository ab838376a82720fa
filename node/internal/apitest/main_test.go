package apitest

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"sync"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
)

// env is one node with its database. The tests share it; each has a company of its own.
var env *cluster.Environment

var programs *cluster.Folder

var start = sync.OnceValue(func() (err error) {
	ctx, cancel := context.WithTimeout(context.Background(), 8*time.Minute) // the first build takes minutes on a busy machine
	defer cancel()
	engines := cluster.TestEngines()
	if len(engines) == 0 {
		return errors.New("no database engine was found: run scripts/setup database")
	}
	if programs, err = cluster.NewFolder("", "api-test-"); err != nil {
		return err
	}
	setup := cluster.Setup{Engine: engines[0].Name, NodesPerRegion: 1, CompaniesPerRegion: 1}
	if setup.Binary, err = cluster.Build(ctx, programs.Path); err != nil {
		return err
	}
	env, err = setup.Start(ctx, os.Stderr, func(c *cluster.Config) {
		c.Regions, c.Seals = []string{home}, true
		c.ExtraFlags = []string{"--overload-wait=1h", providersFlag(), "--public-origins=" + passkeyOrigin} // a busy machine would refuse requests
	})
	return err
})

func TestMain(m *testing.M) {
	_ = flag.Set("test.parallel", "2") // a node takes two changes of rosters at once
	code := m.Run()
	var err error
	if env != nil {
		if code != 0 {
			env.Keep()
		}
		err = env.Close(context.Background())
	}
	if programs != nil {
		err = errors.Join(err, programs.Remove())
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		code = 1
	}
	os.Exit(code)
}

func mustEnv(t *testing.T) *cluster.Environment {
	t.Helper()
	if err := start(); err != nil {
		t.Fatal(err)
	}
	return env
}

func newShop(t *testing.T, people ...string) *Shop {
	t.Helper()
	return NewShop(t, mustEnv(t), people...)
}
