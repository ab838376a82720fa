package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/sample"
)

// farthest is the lab's round trip between its first and its last region, in seconds.
const farthest = 0.190

// measureDistance opens the screens at a node beside the database, through a node 190 ms away, and at that node once the
// first is gone. It has a cluster of its own, because distance cannot be switched on later.
func measureDistance(ctx context.Context, s *session, run *partRun) (err error) {
	if s.engine != cluster.Postgres {
		run.Ran = "nothing: the lab's proxies do not delay the traffic among CockroachDB's servers"
		return nil
	}
	if err := s.setNodes(ctx, nil); err != nil {
		return err
	}
	setup := cluster.Setup{Engine: s.engine, NodesPerRegion: 1, CompaniesPerRegion: 1, Binary: s.env.Binary, Distance: true}
	env, err := setup.Start(ctx, os.Stderr, func(cfg *cluster.Config) {
		cfg.Regions = regions
		cfg.WithoutNodes = regions[1:2]
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, env.Close(ctx)) }()
	v, err := newVisitor(ctx, env)
	if err != nil {
		return err
	}
	defer v.client.CloseIdleConnections()
	home := env.Region(regions[0])[0]
	entry := env.Region(regions[2])[0].PublicURL
	near := timings{}
	far := timings{}
	alone := timings{}
	opened := timings{}
	err = errors.Join(v.await(ctx, entry, true), v.visit(ctx, home.PublicURL, false, timings{}))
	for i := 0; i < s.cmd.Rounds && err == nil; i++ {
		err = errors.Join(v.visit(ctx, home.PublicURL, false, near), v.visit(ctx, entry, false, far))
	}
	err = errors.Join(err, home.Kill(), v.await(ctx, entry, false))
	for i := 0; i < s.cmd.Rounds && err == nil; i++ {
		err = errors.Join(v.visit(ctx, entry, true, opened), v.visit(ctx, entry, false, alone))
	}
	if err != nil {
		return err
	}
	trips := func(of timings, request string) float64 {
		return (median(of[request]) - median(near[request])) / farthest
	}
	run.addWorst("distance.hop", far, func(request string) float64 { return trips(far, request) })
	writes := maps.Clone(alone)
	maps.DeleteFunc(writes, func(request string, _ []float64) bool { return strings.HasPrefix(request, "GET") })
	maps.DeleteFunc(alone, func(request string, _ []float64) bool { return writes[request] != nil })
	run.addWorst("distance.read", alone, func(request string) float64 { return math.Round(trips(alone, request)) })
	run.addWorst("distance.write", writes, func(request string) float64 { return math.Round(trips(writes, request)) })
	run.addWorst("distance.screen", opened, func(name string) float64 { return median(opened[name]) })
	run.addWorst("distance.cold", opened, func(name string) float64 { return opened[name][0] })
	run.Ran = fmt.Sprintf("%d screens and forms of a cafe with %d people, %d times each", len(screens), cafePeople, s.cmd.Rounds)
	return nil
}

const cafePeople = 26

func newVisitor(ctx context.Context, env *cluster.Environment) (*visitor, error) {
	company := env.Companies[0]
	var about struct {
		Zone string `json:"zone"`
	}
	state := env.State()
	if err := state.Call(ctx, company.Token, "GET", "/v1/company", "", &about); err != nil {
		return nil, err
	}
	loc, err := zone.Load(about.Zone)
	if err != nil {
		return nil, err
	}
	cafe, err := sample.New(sample.Config{People: cafePeople, Weeks: 6, Seed: 1, Now: time.Now().In(loc)})
	if err != nil {
		return nil, err
	}
	v := &visitor{tokens: make(map[string]string)}
	for role, subject := range map[string]string{"manager": sample.Manager, "employee": sample.Employee, "kiosk": sample.Kiosk} {
		if v.tokens[role], err = env.Token(ctx, company.ID, role, subject); err != nil {
			return nil, err
		}
	}
	return v, cafe.Load(ctx, env, company.ID)
}

// await returns when a node forwards requests, or has stopped to.
func (v *visitor) await(ctx context.Context, node string, forwards bool) error {
	for {
		if forwarded, err := v.send(ctx, node, "manager", "GET mail"); err != nil || forwarded == forwards {
			return err
		}
	}
}

// addWorst adds the highest value among the timings as a figure, and lists all in its text.
func (r *partRun) addWorst(key string, of timings, value func(name string) float64) {
	names := slices.SortedFunc(maps.Keys(of), func(a, b string) int { return cmp.Or(cmp.Compare(value(b), value(a)), cmp.Compare(a, b)) })
	worst := value(names[0])
	for i, name := range names {
		names[i] = fmt.Sprintf("%s %.3g", name, value(name))
	}
	r.add(key, worst, "%s", strings.Join(names, "; "))
}
