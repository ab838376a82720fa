package main

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"time"

	"github.com/punchclock/punchclock/node"
	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/access/bearer"
	"github.com/punchclock/punchclock/node/internal/device/gateway"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/tracing"
)

// gatewayCommand is `punchclock gateway`.
type gatewayCommand struct {
	Endpoint       []string `help:"Base URLs of the service, the nearest first." placeholder:"URL" required:""`
	TokenFile      string   `help:"File with the bearer token of a kiosk of the company. The command reads it before each attempt." type:"path" required:""`
	gateway.Config `embed:""`
}

// Run implements the command.
func (c *gatewayCommand) Run(ctx context.Context) error {
	token := client.TokenFile(c.TokenFile)
	text, err := token(ctx)
	if err != nil {
		return fmt.Errorf("--token-file: %w", err)
	}
	// Punch ids are derived from --company, so with another company's token the punches would get the wrong ids.
	if of := bearer.Company(text); of != "" && of != c.Company {
		return fmt.Errorf("--company: is %s, the token is of %s", c.Company, of)
	}

	sender, err := client.New(client.Config{
		Endpoints: c.Endpoint, Token: token,
		// The retry budget is ten times that of a device, because the gateway sends for many devices.
		Budget: client.Budget{Reserve: 50, Every: time.Second},
	})
	if err != nil {
		return err
	}
	defer sender.Close()

	log := slog.New(slog.NewJSONHandler(os.Stderr, nil))
	telemetry, err := tracing.Setup(ctx, tracing.Config{Service: "punchclock-gateway", Version: node.Version, Node: punch.NewID().String(), Log: log})
	if err != nil {
		return err
	}
	defer telemetry.Shutdown(context.WithoutCancel(ctx)) //nolint:errcheck // it logs its failure

	g, err := gateway.New(c.Config, gateway.Deps{
		Sender: sender, Log: log, Clock: time.Now, Meter: telemetry.MeterProvider, Metrics: telemetry.MetricsHandler,
	})
	if err != nil {
		return err
	}
	return g.Run(ctx)
}
