package node

import (
	"cmp"
	"context"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/notify"
	"github.com/punchclock/punchclock/region"
)

// startMail starts to send notifications for the companies that this node sweeps, if it has an SMTP server.
func (n *Node) startMail(ctx context.Context) error {
	cfg := &n.cfg.Mail
	if cfg.Server == "" {
		return nil
	}
	server, err := notify.SMTPFromConfig(cfg, n.cfg.Public.URL)
	if err != nil {
		return err
	}
	base := strings.TrimRight(cmp.Or(cfg.BaseURL, n.cfg.Public.URL), "/")
	client := notify.NewClient(server)
	sender := notify.New(notify.Config{Interval: cfg.Interval, BaseURL: base, Rate: cfg.Rate, CompanyLimit: cfg.CompanyLimit}, notify.Deps{
		Store: n.db, Send: client.Send, HangUp: client.HangUp, Log: n.log, Meter: n.telemetry.MeterProvider, Clock: n.clock,
		Homes: n.deliveryHomes, Owns: n.worksOn(state.Mail),
		Paused: n.backgroundPaused, Rest: n.pacer().Rest,
		Settle: func(ctx context.Context, home, company string, date attendance.Date, employees []string) bool {
			days := fold.Settlement{Home: region.Name(home), Company: company, From: date, To: date, Only: employees}
			// ctx expires before the patience of an hour does, so a slow settlement is cancelled instead of continuing in
			// the background.
			return n.folder.Settle(ctx, days, time.Hour).Done
		},
		Tracer: n.telemetry.TracerProvider,
	})
	n.mail.Store(sender)
	n.runUntilStop(ctx, "mail", sender.Run)
	return nil
}
