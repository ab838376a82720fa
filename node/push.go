package node

import (
	"cmp"
	"context"
	"strings"

	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
	"github.com/punchclock/punchclock/node/internal/notify"
)

// startPush starts to send reminders and push messages for the companies that this node sweeps. It must run after startMail,
// because people can ask for their reminders by e-mail.
func (n *Node) startPush(ctx context.Context) error {
	deps := notify.InstantDeps{
		Store: n.db, BaseURL: strings.TrimRight(cmp.Or(n.cfg.Mail.BaseURL, n.cfg.Public.URL), "/"),
		HTTP:  webhooks.NewClient(false, n.tempo.Limit(notify.InstantTimeout), notify.RequestsPerHost, n.fakeDialer),
		Homes: n.deliveryHomes, Owns: n.worksOn(state.Mail), Paused: n.backgroundPaused, Rest: n.pacer().Rest,
		Log: n.log, Meter: n.telemetry.MeterProvider, Clock: n.clock, Tempo: n.tempo,
	}
	if mail := n.mail.Load(); mail != nil {
		deps.Mail = mail.SendReminder
	}
	n.runUntilStop(ctx, "push", notify.NewInstant(deps).Run)
	return nil
}
