package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node"
	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/internal/notify"
	"github.com/punchclock/punchclock/node/internal/status"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// doctorCommand is `punchclock doctor`. It takes the settings of `punchclock node`.
type doctorCommand struct {
	Node       nodeSettings `embed:""`
	JSON       bool         `help:"Print JSON."`
	Statements bool         `help:"Instead of the usual checks, have the database prepare and explain the SQL of this release. It changes nothing, and needs only --database-url." xor:"instead"`
	TestMail   string       `help:"Instead of the usual checks, send a test e-mail to this address." placeholder:"ADDRESS" xor:"instead"`
}

// nodeSettings is config.Node without its Validate, which the parser would call even for --statements.
type nodeSettings config.Node

var errLeft = errors.New("something is left to do")

// Validate checks the node's settings, except with --statements, which does not use them.
func (c *doctorCommand) Validate() error {
	if c.Statements {
		return nil
	}
	return (*config.Node)(&c.Node).Validate()
}

// Run implements the command.
func (c *doctorCommand) Run(ctx context.Context, out io.Writer) error {
	var found []status.Finding
	switch {
	case c.TestMail != "":
		found = []status.Finding{c.sendTestMail(ctx)}
	case c.Statements:
		found = (&database{DB: c.Node.DB, Insecure: c.Node.Insecure}).examineStatements(ctx)
	default:
		found = node.Examine(ctx, config.Node(c.Node), node.Deps{Log: slog.New(slog.DiscardHandler), Clock: time.Now})
		found = append(found, examinePublicKey(&c.Node.Public)...)
		found = append(found, examineZoneTable(zone.HostFolder))
	}
	var left error
	for _, f := range found {
		if f.Wrong != "" {
			left = errLeft
		}
	}
	if c.JSON {
		return errors.Join(printJSON(out, found), left)
	}
	for _, f := range found {
		state := "ok  "
		text := f.Note
		if f.Wrong != "" {
			state = "TODO"
			text = strings.ReplaceAll(f.Wrong, "\n", "\n      ")
		}
		fmt.Fprintln(out, strings.TrimRight(fmt.Sprintf("%s  %-22s %s", state, f.Subject, text), " "))
	}
	return left
}

func (c *doctorCommand) sendTestMail(ctx context.Context) status.Finding {
	if c.Node.Mail.Server == "" {
		return status.Finding{Subject: "e-mail", Wrong: "set --mail-server and --mail-from"}
	}
	server, err := notify.SMTPFromConfig(&c.Node.Mail, c.Node.Public.URL)
	if err == nil {
		err = server.Send(ctx, notify.Message{To: c.TestMail, Subject: "Punchclock test message", Body: "Your mail settings work.\n"})
	}
	if err != nil {
		return status.Finding{Subject: "e-mail", Wrong: err.Error() + "\ncheck --mail-server, --mail-tls and the login: see docs/operations/email.md"}
	}
	return status.Finding{Subject: "e-mail", Note: server.Addr + " took a message for " + c.TestMail + "; check that it arrives"}
}
