package tour

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	punchEvery = 250 * time.Millisecond // for each company
	// idleAfter ends the traffic once the page is closed. Browsers let a hidden tab poll only once a minute.
	idleAfter = 90 * time.Second
)

type traffic struct {
	watched           atomic.Int64 // when the page last polled, in Unix seconds
	confirmed, failed atomic.Int64
}

// startTraffic gives each company a device that prefers its home region and fails over like any other.
func (t *Tour) startTraffic(ctx context.Context) error {
	for _, company := range t.cfg.Traffic {
		cfg := client.Config{Token: client.StaticToken(company.Token)}
		for _, n := range slices.Concat(t.env.Region(company.Home), t.env.Nodes()) {
			if !slices.Contains(cfg.Endpoints, n.PublicURL) {
				cfg.Endpoints = append(cfg.Endpoints, n.PublicURL)
			}
		}
		device, err := client.New(cfg)
		if err != nil {
			return err
		}
		t.running.Go(func() { t.traffic.send(ctx, device) })
	}
	return nil
}

func (t *traffic) send(ctx context.Context, device *client.Client) {
	defer device.Close()
	for i := 0; routine.Sleep(ctx, punchEvery); i++ {
		if time.Since(time.Unix(t.watched.Load(), 0)) > idleAfter {
			continue
		}
		if _, err := device.Punch(ctx, client.Request{Employee: fmt.Sprint("e", i%10_000), Kind: punch.Auto}); err != nil {
			t.failed.Add(1)
		} else {
			t.confirmed.Add(1)
		}
	}
}
