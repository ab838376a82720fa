package node

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/punchclock/punchclock/node/config"
	"github.com/punchclock/punchclock/node/crdb"
	"github.com/punchclock/punchclock/node/health"
)

// Finding is the result of one check of Examine.
type Finding struct {
	Subject string `json:"subject"`
	// Wrong says what is wrong and what to do. It is empty when all is well.
	Wrong string `json:"wrong,omitempty"`
	Note  string `json:"note,omitempty"` // what was seen
}

const (
	// examineTimeout is the timeout of one check. A starting node waits for its database indefinitely, but a person is
	// waiting for the result of Examine.
	examineTimeout = 10 * time.Second
	// renewBefore and failsSoon match the thresholds at which the alert CertificateExpires opens a ticket and pages.
	renewBefore = 14 * 24 * time.Hour
	failsSoon   = 2 * 24 * time.Hour
)

// Examine does what a node does before it serves, and reports each step. It joins no cluster, takes no punch and stores
// nothing.
func Examine(ctx context.Context, cfg config.Node, deps Deps) (found []Finding) {
	// The key cache is disabled because the check must fetch the keys from their source, and because a cache file owned
	// by the account that runs the check would get in the node's way.
	cfg.Tokens.CacheFile = ""
	report := func(subject, note string, err error) bool {
		f := Finding{Subject: subject, Note: note}
		if err != nil {
			f.Wrong = err.Error()
			f.Note = ""
		}
		found = append(found, f)
		return err == nil
	}

	n, err := New(cfg, deps)
	if !report("settings", "", err) {
		return found
	}
	// An error from closing is ignored, because no punch was accepted that could be lost.
	defer func() { _ = n.closer.close(context.WithoutCancel(ctx)) }()
	step := func(do func(context.Context) error) error {
		ctx, cancel := context.WithTimeout(ctx, examineTimeout)
		defer cancel()
		return do(ctx)
	}

	if !report("telemetry", "", step(n.startTelemetry)) {
		return found // all other parts need telemetry
	}
	if report("certificates", "", step(n.startCertificates)) {
		found = append(found, examineEnds(n.telemetry.Metrics)...)
	}
	_, _, err = gossipKeys(&cfg, n.log)
	report("gossip key", "", err)
	note, err := examineSealKey(cfg.SealKeyFile)
	report("seal key", note, err)
	err = step(func(ctx context.Context) (err error) {
		note, err = n.examinePorts(ctx)
		return err
	})
	report("ports", note, err)

	if err := step(n.startDatabase); err != nil {
		if errors.Is(err, context.DeadlineExceeded) {
			err = fmt.Errorf("%w; check that the database runs, and the host and port of --database-url", err)
		}
		report("database", "", err)
		return found
	}
	report("database", fmt.Sprintf("%s, regions %v", n.db.Engine, n.regions.all()), nil)
	report("rights", "", step(func(ctx context.Context) error { return examineRights(ctx, n.db) }))
	if n.db.Engine == crdb.PostgreSQL {
		err = step(func(ctx context.Context) (err error) {
			note, err = examineDurability(ctx, n.db)
			return err
		})
		report("durability", note, err)
		found = append(found, examineUpkeep(ctx, n.db, n.clock())...)
		found = append(found, examineBloat(ctx, n.db))
	}

	// Tokens are checked after the database, because the verifier reads sessions from it.
	report("token keys", "", step(n.startTokens))
	if err = step(n.startWatcher); err == nil && n.monitor.Has(health.WrongClock) {
		err = fmt.Errorf("the clock differs by %s from the database's: set it by NTP, or devices are judged by a wrong time", n.watcher.ClockOffset())
	}
	report("clock", fmt.Sprintf("%s ahead of the database's", n.watcher.ClockOffset().Round(time.Millisecond)), err)
	return found
}

// examineEnds reports when each certificate expires. It reads the times from the metrics, as the alerts do.
func examineEnds(metrics prometheus.Gatherer) (found []Finding) {
	families, _ := metrics.Gather() // an earlier check has already read the certificates
	for _, family := range families {
		if family.GetName() != "punchclock_certificate_expiry_seconds" {
			continue
		}
		for _, m := range family.GetMetric() {
			f := Finding{Subject: "certificate"}
			for _, l := range m.GetLabel() {
				if l.GetName() == "certificate" {
					f.Subject += " " + l.GetValue()
				}
			}
			ends := time.Unix(int64(m.GetGauge().GetValue()), 0).UTC()
			f.Note = "ends " + ends.Format(time.DateOnly)
			switch left := time.Until(ends); {
			case left < failsSoon:
				f.Wrong = fmt.Sprintf("it ends at %s: renew it now, see docs/operations/keys.md#certificates", ends.Format(time.RFC3339))
			case left < renewBefore:
				f.Note += ": renew it soon, unless a program does it"
			}
			found = append(found, f)
		}
	}
	return found
}

// examineRights returns an error if the database account lacks privileges that a node needs.
func examineRights(ctx context.Context, db *crdb.DB) error {
	missing, err := db.MissingRights(ctx)
	if err != nil {
		return err
	}
	if len(missing) > 0 {
		return fmt.Errorf("the account of --database-url may not %s: run `punchclock migrate`, and use the account punchclock_node",
			strings.Join(missing, ", "))
	}
	return nil
}
