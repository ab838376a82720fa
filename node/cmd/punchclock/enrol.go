package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/punch"
)

// enrolCommand is `punchclock enrol`.
type enrolCommand struct {
	Create createCodeCommand   `cmd:"" help:"Print a one-time code for each person or kiosk. The first browser that uses it is signed in."`
	Owner  enrolOwnerCommand   `cmd:"" help:"Make a person an owner, and print a one-time code that is valid for an hour."`
	List   listSessionsCommand `cmd:"" help:"List who has valid codes and sessions, and when they expire."`
	Keys   listAPIKeysCommand  `cmd:"" help:"List a company's API keys, with their scopes, makers and last uses."`
	Revoke endSessionsCommand  `cmd:"" help:"End all links, codes and sessions of persons or kiosks, or an API key. Nodes refuse them within 5 seconds."`
}

type createCodeCommand struct {
	acting
	Company  string        `arg:"" help:"Company's id."`
	Subjects []string      `arg:"" name:"person" help:"Persons or kiosks. For the role employee these are the ids of employees, and for kiosks the names in their punches."`
	Role     string        `help:"employee, kiosk, manager or payroll." enum:"employee,kiosk,manager,payroll" default:"employee"`
	Team     string        `help:"Team to which a manager is limited. The default is the whole company."`
	Valid    time.Duration `help:"Time after which an unused code expires, at most a week." default:"1h"`
	TTL      time.Duration `help:"Time from now after which the session expires. The default is a year, because a session can be ended at any time." default:"8760h"`
	URL      string        `name:"public-url" help:"Address of the pages, as --public-url of the nodes. With it the command also prints links."`
}

// Run implements the command.
func (c *createCodeCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	page := map[string]string{"employee": "/", "kiosk": "/kiosk"}[c.Role]
	if page == "" {
		page = "/board"
	}
	for _, subject := range c.Subjects {
		now := punch.Microseconds(time.Now())
		s := enrol.Session{Company: c.Company, Role: c.Role, Subject: subject, Team: c.Team, CodeEnds: now.Add(c.Valid), Ends: now.Add(c.TTL)}
		if err := s.Validate(now); err != nil {
			return fmt.Errorf("%q: %w", subject, err)
		}
		code := enrol.NewCode()
		digest, _ := enrol.CodeDigest(code)
		if err := db.AddCode(ctx, c.actor(), digest, s); err != nil {
			return fmt.Errorf("%q: %w", subject, err)
		}
		line := subject + "\t" + code
		if c.URL != "" {
			line += "\t" + strings.TrimSuffix(c.URL, "/") + page + "#code=" + code
		}
		if _, err := fmt.Fprintln(out, line); err != nil {
			return err
		}
	}
	if auth.Role(c.Role) == auth.Employee {
		warnOfUnknown(ctx, db, c.Company, c.Subjects)
	}
	return nil
}

type listSessionsCommand struct {
	database
	Company string `arg:"" help:"Company's id."`
}

// Run implements the command.
func (c *listSessionsCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	list, err := db.Sessions(ctx, c.Company)
	if err != nil {
		return err
	}
	w := tabwriter.NewWriter(out, 0, 4, 2, ' ', 0)
	fmt.Fprintln(w, "ROLE\tPERSON\tSTATE\tENDS")
	for _, s := range list {
		state := "signed in"
		ends := s.Ends
		if s.Token == "" {
			state = "code"
			ends = s.CodeEnds
		}
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\n", cmp.Or(strings.ReplaceAll(s.Roles, " ", ","), s.Role), s.Subject, state, ends.UTC().Format(time.RFC3339))
	}
	return w.Flush()
}

type endSessionsCommand struct {
	revoking
	JWKS string `name:"token-jwks" help:"File with the keys of the links, as --token-jwks of the nodes. With it, the persons' links are also removed from the file."`
	All  bool   `help:"End the codes and sessions of everybody in the company. Its API keys stay valid."`
}

// Run implements the command.
func (c *endSessionsCommand) Run(ctx context.Context, out io.Writer) error {
	if c.All == (len(c.Subjects) > 0) {
		return errors.New("name the persons whose sessions end, or give --all")
	}
	if c.All {
		return c.endSessions(ctx, out, "", []string{""})
	}
	if err := c.endSessions(ctx, out, "", c.Subjects); err != nil {
		return err
	}
	// --token-jwks may name an identity provider's keys rather than a file of links, so a file that cannot be listed is
	// not an error. Either way, the links have already been revoked in the database.
	file := auth.LinkFile(c.JWKS)
	if _, err := file.List(); err == nil {
		if _, err := c.removeLinks(file, out); err != nil {
			fmt.Fprintln(os.Stderr, "warning: the revoked links are still listed in the file:", err)
		}
	}
	return c.missing("no code and no session")
}
