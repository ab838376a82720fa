package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/apikey"
	"github.com/punchclock/punchclock/node/internal/access/credential"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
)

type listAPIKeysCommand struct {
	database
	Company string `arg:"" help:"Company's id."`
}

// Run implements the command.
func (c *listAPIKeysCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	keys, err := apiKeysOf(ctx, db, c.Company)
	if err != nil {
		return err
	}
	when := func(t time.Time) string {
		if t.IsZero() {
			return "never"
		}
		return t.Format(time.RFC3339)
	}
	w := tabwriter.NewWriter(out, 0, 4, 2, ' ', 0)
	fmt.Fprintln(w, "KEY\tNAME\tSCOPES\tMADE BY\tMADE\tLAST USED\tENDS")
	for _, key := range keys {
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\t%s\t%s\n", apikey.SubjectPrefix+key.ID, usertext.Line(key.Label), strings.Join(key.Scopes, ","),
			cmp.Or(usertext.Line(key.MadeBy.Subject), "an operator"), when(key.MadeAt), when(key.UsedAt), when(key.EndsAt))
	}
	return w.Flush()
}

func apiKeysOf(ctx context.Context, db *store.DB, id string) ([]credential.Listed, error) {
	company, err := db.Company(ctx, id)
	if err != nil {
		return nil, err
	}
	page, err := db.Credentials(ctx, company.HomeRegion, credential.Query{Company: id, OnlyKeys: true})
	return page.Credentials, err
}

// endKeys ends the API keys that a subject such as key:HR names by their name or by their id, and returns their number.
func (c *revoking) endKeys(ctx context.Context, db *store.DB, out io.Writer, subject string) (ended int, err error) {
	name, isKey := strings.CutPrefix(subject, apikey.SubjectPrefix)
	if !isKey {
		return 0, nil
	}
	keys, err := apiKeysOf(ctx, db, c.Company)
	if err != nil {
		return 0, err
	}
	by := c.actor()
	by.Company = c.Company
	for _, key := range keys {
		if key.ID != name && key.Label != name {
			continue
		}
		if err := db.EndCredential(ctx, by, key.ID); err != nil {
			return ended, err
		}
		ended++
	}
	fmt.Fprintf(out, "%d API keys ended\n", ended)
	return ended, nil
}
