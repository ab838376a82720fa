package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"text/tabwriter"
	"time"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/access/bearer"
	"github.com/punchclock/punchclock/node/internal/punchfile"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/punch"
)

// serviceFlags say how a command about imports reaches a company through the API.
type serviceFlags struct {
	Endpoint  []string `help:"Base URLs of the service, the nearest first." placeholder:"URL" required:""`
	TokenFile string   `help:"File with the bearer token of an operator, or of a manager of the whole company." type:"path" required:""`
	Company   string   `help:"Company of the punches. The token must be of this company." required:""`
}

// connect returns a client, which the caller closes.
func (f *serviceFlags) connect(ctx context.Context) (*client.Client, error) {
	token := client.TokenFile(f.TokenFile)
	text, err := token(ctx)
	if err != nil {
		return nil, fmt.Errorf("--token-file: %w", err)
	}
	// Punch ids are derived from --company, so they would belong to one company and the receipts to another.
	if of := bearer.Company(text); of != "" && of != f.Company {
		return nil, fmt.Errorf("--company: is %s, the token is of %s", f.Company, of)
	}
	return client.New(client.Config{Endpoints: f.Endpoint, Token: token, HTTPClient: tracedClient(ctx)})
}

func latestImports(ctx context.Context, api *client.Client) ([]undo.Summary, error) {
	var page storedPage
	err := api.Call(ctx, http.MethodGet, "/v1/imports", nil, &page)
	if e, ok := errors.AsType[*client.Error](err); ok && e.Code == punch.Invalid {
		return nil, errors.New("a node of release 0.7 cannot list imports; run the command again when all nodes are upgraded")
	} else if err != nil {
		return nil, fmt.Errorf("list the imports: %w", err)
	}
	return page.Imports, nil
}

// listImportsCommand is `punchclock punches imports`.
type listImportsCommand struct {
	serviceFlags
}

// Run implements the command.
func (c *listImportsCommand) Run(ctx context.Context, out io.Writer) error {
	api, err := c.connect(ctx)
	if err != nil {
		return err
	}
	defer api.Close()
	latest, err := latestImports(ctx, api)
	if err != nil {
		return err
	}

	w := tabwriter.NewWriter(out, 0, 4, 2, ' ', 0)
	// A record is stored before its punches are sent, so it tells what the file had, and not whether the import was completed.
	fmt.Fprintln(w, "ID\tFROM\tTO\tPEOPLE\tPUNCHES IN FILE\tLAST STEP")
	for _, s := range latest {
		state := "started"
		if s.Undone {
			state = "undone"
		}
		fmt.Fprintf(w, "%s\t%s\t%s\t%d\t%d\t%s at %s\n", s.Import, s.From, s.To, s.People, s.Punches, state, s.MadeAt.Format(time.RFC3339))
	}
	if len(latest) == punchfile.MaxListed {
		fmt.Fprintf(w, "only the latest %d imports are listed; undo an older one with its file\n", punchfile.MaxListed)
	}
	return w.Flush()
}

// undoImportCommand is `punchclock punches undo`.
type undoImportCommand struct {
	serviceFlags
	DryRun bool   `help:"Show what the undo would do to people's hours, and store nothing."`
	ID     string `arg:"" help:"Id of the import, as punches imports lists it."`
}

// Run implements the command.
func (c *undoImportCommand) Run(ctx context.Context, out io.Writer) error {
	if err := punchfile.CheckID("id", c.ID); err != nil {
		return err
	}
	api, err := c.connect(ctx)
	if err != nil {
		return err
	}
	defer api.Close()
	in := &punchImport{service: &service{api: api}, company: c.Company, out: out, mode: undo.Undo, dryRun: c.DryRun}
	latest, err := latestImports(ctx, api)
	if err != nil {
		return err
	}
	file, err := punchfile.Recorded(c.Company, c.ID, latest)
	if err != nil {
		return err
	}
	plan, err := in.settleFile(ctx, file)
	defer plan.Close() //nolint:staticcheck // it must be closed after an error too
	if err != nil {
		return err
	}
	return in.carryOut(ctx, file, plan)
}
