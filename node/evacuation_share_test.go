package node_test

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/cluster/routing"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// offers reports whether /v1/regions offers a company the region eu-west.
func offers(t *testing.T, n *cluster.Node, company string) bool {
	t.Helper()
	req, err := http.NewRequestWithContext(longtest.Context(t), http.MethodGet, n.PublicURL+"/v1/regions", http.NoBody)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+token(t, company))
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close() //nolint:errcheck // only read
	text, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode != http.StatusOK {
		t.Fatalf("/v1/regions: %s %s, %v", res.Status, text, err)
	}
	return strings.Contains(string(text), `"name":"eu-west","state":"ready"`)
}

func awaitOffer(t *testing.T, n *cluster.Node, company string, want bool) {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); offers(t, n, company) != want; {
		if time.Now().After(deadline) {
			t.Fatalf("after a minute %s offers the region: %t", n.Name, !want)
		}
		time.Sleep(50 * time.Millisecond) // poll
	}
}

func mustRefuse(t *testing.T, n *cluster.Node, command, want string) {
	t.Helper()
	if out, err := operate(t, n, auth.Operator, strings.Fields(command)...); err == nil || !strings.Contains(out, want) {
		t.Errorf("%s: %v, %q; want a refusal with %q", command, err, out, want)
	}
}

func TestAShareOfARegionIsEvacuated(t *testing.T) {
	onOneEngine(t, func(t *testing.T, w *world) {
		far := w.cluster.Region("ap-south")[0]
		companies := map[bool]string{} // by whether they move
		for len(companies) < 2 {
			company := w.company(t, "eu-west")
			companies[routing.InEvacuatedShare(company, 50)] = company
		}
		mustRefuse(t, far, "region evacuate eu-west --share=0", "1 to 100")
		mustRefuse(t, far, "region evacuate eu-west --share=306", "1 to 100")
		mustRefuse(t, far, "region evacuate eu-west --share=5 --gossip-only --for=1m", "needs the database")
		mustOperate(t, far, "region", "evacuate", "eu-west", "--share=50")
		if out := mustOperate(t, far, "status"); !strings.Contains(out, "50%") {
			t.Errorf("status does not show the share:\n%s", out)
		}
		if share := metricOf(t, far, "punchclock_region_evacuated_share", `region="eu-west"`); share != 0.5 {
			t.Errorf("the metric shows a share of %v, want 0.5", share)
		}
		for moves, company := range companies {
			if offers(t, far, company) == moves {
				t.Errorf("the company moves: %t, and is offered the region: %[1]t", moves)
			}
			batches := func() (n float64) {
				for _, node := range w.cluster.Region("eu-west") {
					n += metricOf(t, node, "punchclock_batch_size_count")
				}
				return n
			}
			before := batches()
			for i := range 3 {
				in := body{"id": punch.NewID().String(), "employee": fmt.Sprint("e", i), "kind": "in"}
				wantStatus(t, post(t, far, token(t, company), in), http.StatusCreated, "")
			}
			if sent := batches() - before; moves && sent > 0 {
				t.Errorf("the region was sent %v batches of a company that has moved", sent)
			}
		}
		mustRefuse(t, far, "region practice us-east --no-forecast", "eu-west is not in normal service")
		ops := adminapi.Client{URL: far.OpsURL, Token: tokenFor(t, "ops", auth.Operator)}
		if _, err := ops.Practice(longtest.Context(t), "eu-west", 0, adminapi.Request{}); err == nil || !strings.Contains(err.Error(), "an operator has") {
			t.Errorf("the end of a practice, during an operator's evacuation: %v", err)
		}
		// Other nodes learn the share from the database.
		awaitOffer(t, w.cluster.Region("us-east")[0], companies[true], false)
		mustOperate(t, far, "region", "restore", "eu-west")
		if !offers(t, far, companies[true]) {
			t.Error("restore did not end the partial evacuation")
		}
		// A step whose command has died ends by itself.
		if _, err := ops.Practice(longtest.Context(t), "eu-west", 100, adminapi.Request{For: time.Second}); err != nil {
			t.Fatal(err)
		}
		awaitOffer(t, far, companies[false], true)
		mustOperate(t, far, "region", "evacuate", "eu-west")
		mustRefuse(t, far, "region evacuate eu-west --share=50", "is fully evacuated")
		mustOperate(t, far, "region", "restore", "eu-west")
		w.awaitReady(t, "eu-west", true)
		w.awaitMembers(t, 6)
	})
}
