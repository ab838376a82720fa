package forward

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/region"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func TestOnlyHealthyPeersOfThisReleaseAreChosen(t *testing.T) {
	node := func(release string) http.Handler {
		rc := &Receiver{Release: release}
		rc.Open(http.NotFoundHandler())
		return rc.Beside(nil)
	}
	var peers []region.Member
	add := func(name string, handler http.Handler, state region.State, load region.Load) {
		server := httptest.NewUnstartedServer(handler)
		server.Config.Protocols = new(http.Protocols)
		server.Config.Protocols.SetUnencryptedHTTP2(true)
		server.Start()
		t.Cleanup(server.Close)
		peers = append(peers, region.Member{Node: name, PeerAddr: server.Listener.Addr().String(), State: state, Load: load})
	}
	add("a", node("this"), region.Ready, region.Load{})
	add("b", node("this"), region.Ready, region.Load{})
	add("0.3", http.NotFoundHandler(), region.Ready, region.Load{})
	add("newer", node("next"), region.Ready, region.Load{})
	add("draining", node("this"), region.Draining, region.Load{})
	add("overloaded", node("this"), region.Ready, region.Load{Refuses: true})
	add("degraded", node("this"), region.Ready, region.Load{Level: 1})
	add("without a database", node("this"), region.Ready, region.Load{DatabaseAway: true})
	f := new(Forwarder)
	for _, l := range f.relink(peers) {
		l.probe(t.Context(), "this")
	}
	defer f.relink(nil)
	chosen := make(map[string]int)
	for caller := range 100 {
		chosen[f.choose(peers, fmt.Sprint(caller)).peer.Node]++
	}
	if len(chosen) != 2 || min(chosen["a"], chosen["b"]) < 30 {
		t.Errorf("100 callers went to %v, want them shared by a and b", chosen)
	}
}
