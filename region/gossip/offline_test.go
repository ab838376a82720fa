package gossip

import (
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"go.opentelemetry.io/otel/metric/noop"

	"github.com/punchclock/punchclock/region"
)

func TestANodeWithoutAnAddressKeepsItsOwnView(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cfg := Config{Self: region.Member{Node: "shop-a", Region: "shop", Weight: 100}, Addr: noAddr, Label: "test"}
		cluster, switches, load := new(region.Cluster), new(region.Switches), region.Load{InFlight: 7}
		g, err := New(cfg, Deps{
			Cluster: cluster, Log: slog.New(slog.DiscardHandler), Meter: noop.NewMeterProvider(),
			Load: func() region.Load { return load }, Switches: switches.All, MergeSwitch: func(region.Switch) bool { return false },
		})
		if err == nil {
			err = g.Start(t.Context())
		}
		if err != nil {
			t.Fatal(err)
		}
		g.SetState(region.Ready)
		time.Sleep(time.Minute) // of the bubble's clock, so that every loop has run
		if got := cluster.Snapshot().Members(); len(got) != 1 || got[0].State != region.Ready || got[0].Load != load {
			t.Errorf("the view is %+v, want this node, ready and with load %+v", got, load)
		}
		if err := g.Close(); err != nil {
			t.Error(err)
		}
		if cfg.Seeds = []string{"127.0.0.1:7946"}; cfg.Validate() == nil {
			t.Error("seeds were accepted without an address")
		}
	})
}
