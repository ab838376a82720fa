package paytest

import (
	"encoding/json/v2"
	"flag"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/internal/testkit"
)

var nodeEvery = flag.Uint64("node-every", 10, "of the seeds for pay, leave and timecards, one in so many uses a node instead of memory")

// eachCheapSeed is like eachSeed, but most runs have no shop. They call the product's pure functions, which is much faster.
func eachCheapSeed(t *testing.T, name string, play func(*run)) {
	var from, to uint64
	if _, err := fmt.Sscanf(*seeds, "%d-%d", &from, &to); err != nil || from > to || *nodeEvery == 0 {
		t.Fatalf("-seeds is %q and -node-every is %d, want a range such as 1-2000 and at least 1", *seeds, *nodeEvery)
	}
	now, err := time.Parse(time.DateOnly, *today)
	must(t, err)
	env := testkit.Start(t, testkit.Config{Regions: []string{"eu-west"}})
	for seed := from; seed <= to; seed++ {
		t.Run(fmt.Sprint("seed", seed), func(t *testing.T) {
			t.Parallel()
			r := &run{t: t, seed: seed, dice: rand.New(rand.NewPCG(seed, 1)), today: dateOf(now)}
			if seed%*nodeEvery == 0 {
				r.found(env, name)
			}
			play(r)
		})
	}
}

// found gives the run a new company.
func (r *run) found(env *testkit.Deployment, name string) {
	r.shop = &apitest.Shop{T: r.t, Env: env, Company: fmt.Sprint(name, r.seed)}
	r.shop.Create("Shop", "UTC")
	r.manager = r.shop.TokenOf("manager", "mia")
}

// flags returns the flags that repeat the run.
func (r *run) flags() string {
	return fmt.Sprintf("-seeds=%d-%[1]d -today=%s -node-every=%d", r.seed, r.today, *nodeEvery)
}

// as converts between the types of the tests and those of the product, through the JSON of the API.
func as[T any](r *run, value any) (result T) {
	r.t.Helper()
	must(r.t, json.Unmarshal(r.encode(value), &result, json.MatchCaseInsensitiveNames(true)))
	return result
}

func (d date) native() attendance.Date { return attendance.DateOf(d.time()) }

// ruleSet returns the product's rules for settings and a pattern, with the defaults that an import adds.
func (r *run) ruleSet(general any, p pattern) attendance.RuleSet {
	s := attendance.DefaultSettings("UTC")
	must(r.t, json.Unmarshal(r.encode(general), &s))
	return attendance.RuleSet{Settings: []attendance.Settings{s}, Schedules: []attendance.Schedule{as[attendance.Schedule](r, p)}}
}
