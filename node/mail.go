package node

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"os"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/config"
	"github.com/punchclock/punchclock/node/internal/appstore"
	"github.com/punchclock/punchclock/node/internal/notify"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/region"
)

// startMail starts to send notifications for the companies that this node sweeps, if it has an SMTP server.
func (n *Node) startMail(ctx context.Context) error {
	cfg := &n.cfg.Mail
	if cfg.Server == "" {
		return nil
	}
	server, err := smtpServer(cfg)
	if err != nil {
		return err
	}
	base, settle := strings.TrimRight(cmp.Or(cfg.BaseURL, n.cfg.Public.URL), "/"), n.settle()
	sender, err := notify.New(notify.Config{Interval: cfg.Interval, BaseURL: base}, notify.Deps{
		Store: appstore.Of(n.db), Send: server.Send, Log: n.log, Meter: n.telemetry.MeterProvider, Clock: n.clock,
		Homes: n.deliveryHomes, Owns: n.owns,
		Paused: func(home string) bool {
			return n.levels.Level() >= region.NoBackground || n.busy(region.Name(home)) >= 1
		},
		Settle: func(ctx context.Context, home, company string, date attendance.Date, employees []string) bool {
			days := timesheet.Settlement{Home: region.Name(home), Company: company, From: date, To: date, Only: employees}
			return settle != nil && settle(ctx, days, time.Hour).Done // ctx ends first, so the work is never parked
		},
		Tracer: n.telemetry.TracerProvider,
	})
	if err != nil {
		return err
	}
	n.mail.Store(sender)
	ctx, stop := context.WithCancel(context.WithoutCancel(ctx))
	done := make(chan struct{})
	go func() {
		defer close(done)
		sender.Run(ctx)
	}()
	n.closer.add("mail", reserveForDatabase, func(ctx context.Context) error {
		stop()
		select {
		case <-done:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	})
	return nil
}

func smtpServer(cfg *config.Mail) (notify.SMTP, error) {
	s := notify.SMTP{Addr: cfg.Server, From: cfg.From, User: cfg.User, Implicit: cfg.TLS == "implicit"}
	if cfg.PasswordFile != "" {
		password, err := os.ReadFile(cfg.PasswordFile)
		if err != nil {
			return s, fmt.Errorf("--mail-password-file: %w", err)
		}
		s.Password = strings.TrimRight(string(password), "\r\n")
	}
	if cfg.TLS == "none" {
		return s, nil
	}
	host, _, _ := net.SplitHostPort(cfg.Server) // validated
	s.TLS = &tls.Config{ServerName: host, MinVersion: tls.VersionTLS12}
	if cfg.CAFile != "" {
		pem, err := os.ReadFile(cfg.CAFile)
		if err != nil {
			return s, fmt.Errorf("--mail-ca-file: %w", err)
		}
		if s.TLS.RootCAs = x509.NewCertPool(); !s.TLS.RootCAs.AppendCertsFromPEM(pem) {
			return s, fmt.Errorf("--mail-ca-file: %s has no PEM certificate", cfg.CAFile)
		}
	}
	return s, nil
}
