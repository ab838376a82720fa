package node_test

import (
	"context"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/sqlrelay"
	"github.com/punchclock/punchclock/node/punch"
)

// site is a cluster of its own with one node and one company in each region.
type site struct {
	*cluster.Environment
	t *testing.T
}

func mustSite(ctx context.Context, t *testing.T, setup cluster.Setup) site {
	t.Helper()
	longtest.Skip(t, "starts a cluster of its own")
	if _, err := cluster.FindEngine(setup.Engine); err != nil {
		t.Skip(err)
	}
	setup.NodesPerRegion, setup.CompaniesPerRegion, setup.Binary = 1, 1, mustBinary(t)
	env, err := setup.Start(ctx, os.Stderr, func(c *cluster.Config) { c.ExtraFlags = []string{"--overload-wait=1h", "--directory-refresh=1s"} })
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := env.Close(ctx); err != nil {
			t.Error(err)
		}
	})
	return site{env, t}
}

func (s site) await(what string, done func() bool) {
	s.t.Helper()
	for deadline := time.Now().Add(2 * time.Minute); !done(); time.Sleep(200 * time.Millisecond) {
		if time.Now().After(deadline) {
			s.Keep()
			s.t.Fatalf("timeout while waiting until %s", what)
		}
	}
}

// servedBy waits until a read that enters in one region is answered by the node of another, or of the same.
func (s site) servedBy(region, entry string, company cluster.Company, path string) {
	s.t.Helper()
	s.await(path+" through "+entry+" is served by "+region, func() bool {
		a := send(s.t, http.MethodGet, s.Region(entry)[0].PublicURL+path, company.Token, nil)
		return a.status == http.StatusOK && strings.HasPrefix(a.header.Get("Punchclock-Served-By")+entry, region)
	})
}

func TestWorkFollowsThePrimary(t *testing.T) {
	longtest.SkipLanding(t, "it starts a replicated database")
	s := mustSite(t.Context(), t, cluster.Setup{Engine: cluster.Patroni, Distance: true})
	company := s.Companies[2] // at home in ap-south
	follows := func(primary string) {
		s.servedBy(primary, company.Home, company, "/v1/timesheets")
		s.await("a punch is written in "+primary, func() bool {
			id := punch.NewID().String()
			post(t, s.Region(company.Home)[0], company.Token, body{"id": id, "employee": id, "kind": "in"})
			return metricOf(t, s.Region(primary)[0], "punchclock_batch_size_count", `home_region="ap-south"`, `kind="database"`) > 0
		})
	}
	roles, err := s.Database.Roles(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	follows(roles.Primary)
	s.servedBy(company.Home, company.Home, company, "/v1/days") // from the standby
	if err := s.Database.Switchover(t.Context()); err != nil {
		t.Fatal(err)
	}
	follows(roles.Standby)
}

func TestRequestsFollowTheHomeOnCockroachDBsBranches(t *testing.T) {
	s := mustSite(sqlrelay.With(t.Context(), sqlrelay.Config{Cockroach: true}), t, cluster.Setup{Engine: cluster.Postgres})
	company := s.Companies[2]
	s.servedBy("ap-south", "us-east", company, "/v1/days?fresh=1")
	s.servedBy("us-east", "us-east", company, "/v1/days") // from a follower
	if _, err := s.Run(t.Context(), "company", "move", company.ID, "--to=eu-west", "--database-url="+s.DatabaseURL("us-east")); err != nil {
		t.Fatal(err)
	}
	s.servedBy("eu-west", "us-east", company, "/v1/days?fresh=1")
	if err := s.Region("eu-west")[0].Kill(); err != nil {
		t.Fatal(err)
	}
	wantStatus(t, send(t, http.MethodGet, s.Region("us-east")[0].PublicURL+"/v1/days?fresh=1", company.Token, nil), http.StatusOK, "")
}
