package main

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/install/firstrun"
	"github.com/punchclock/punchclock/node/internal/install/signup"
)

// signUpCommand is `punchclock company serve`.
type signUpCommand struct {
	database
	Port       uint16 `help:"Port of the API on 127.0.0.1. With 0 the system chooses a free one."`
	SecretFile string `help:"File with the bearer token that callers must send: at least 32 random characters." required:"" placeholder:"FILE"`
	PublicURL  string `help:"Address of the pages, for the owners' links." required:""`
}

// Run implements the command. It ends with ctx.
func (c *signUpCommand) Run(ctx context.Context, out io.Writer) error {
	origin, err := firstrun.ParseAddress(c.PublicURL)
	if err != nil {
		return fmt.Errorf("--public-url: %w", err)
	}
	secret, err := os.ReadFile(c.SecretFile)
	if err != nil {
		return fmt.Errorf("--secret-file: %w", err)
	}
	db, err := c.open(ctx, 0)
	if err != nil {
		return err
	}
	defer db.Close()
	cfg := signup.Config{Secret: strings.TrimSpace(string(secret)), Origin: origin.String()}
	handler, err := signup.New(cfg, signup.Deps{DB: db, By: c.actor(), Log: slog.New(slog.NewTextHandler(os.Stderr, nil)), Clock: time.Now})
	if err != nil {
		return err
	}

	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", fmt.Sprint("127.0.0.1:", c.Port))
	if err != nil {
		return fmt.Errorf("--port: %w", err)
	}
	fmt.Fprintf(out, "http://%s/companies\n", listener.Addr())

	// Sign-ups in progress are cut off when the command ends, because their callers can repeat them.
	return serveUntilDone(ctx, listener, &http.Server{
		Handler:      handler,
		ReadTimeout:  signup.Timeout,
		WriteTimeout: 2 * signup.Timeout, // leaves time to report that a sign-up timed out
	})
}
