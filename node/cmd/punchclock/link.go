package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/text/names"
	"github.com/punchclock/punchclock/node/punch"
)

// linkCommand is `punchclock link`.
type linkCommand struct {
	Create createLinkCommand `cmd:"" help:"Print a sign-in link for each person. Whoever has the link is signed in as that person."`
	List   listLinksCommand  `cmd:"" help:"List who has valid links, and when they expire."`
	Revoke revokeLinkCommand `cmd:"" help:"End all links of persons and, with --database-url, their codes and sessions. Nodes refuse them within 5 seconds."`
}

// linkFile holds the flag that names the file with the keys of the links. Nodes have the same setting.
type linkFile struct {
	JWKS string `name:"token-jwks" help:"File with the keys of the links, as --token-jwks of the nodes. The file is created with the first link." required:""`
}

func (f linkFile) open() (auth.LinkFile, error) {
	if strings.Contains(f.JWKS, "://") {
		return "", fmt.Errorf("--token-jwks: must be a file, is %s: an identity provider signs the tokens of this deployment", f.JWKS)
	}
	return auth.LinkFile(f.JWKS), nil
}

type createLinkCommand struct {
	linkFile
	Roster   database      `embed:""`
	Company  string        `arg:"" help:"Company's id."`
	Subjects []string      `arg:"" name:"person" help:"Persons. For the role employee these are the ids of employees."`
	Role     string        `help:"employee, kiosk, manager, payroll or operator." enum:"employee,kiosk,manager,payroll,operator" default:"employee"`
	Team     string        `help:"Team to which a manager is limited. The default is the whole company."`
	TTL      time.Duration `help:"Time after which the link expires. The default is a year, because a link can be revoked at any time." default:"8760h"`
	URL      string        `name:"public-url" help:"Address of the pages, as --public-url of the nodes. Without it, and for a kiosk, the command prints the token alone."`
}

// pages maps each role to the page that its link opens. A kiosk has none, because it is a program that takes the bare
// token.
var pages = map[auth.Role]string{auth.Employee: "/", auth.Manager: "/board", auth.Payroll: "/board", auth.Operator: "/board"}

// Run implements the command.
func (c *createLinkCommand) Run(ctx context.Context, out io.Writer) error {
	file, err := c.open()
	if err != nil {
		return err
	}
	var list []auth.Claims
	for _, subject := range c.Subjects {
		list = append(list, auth.Claims{
			Company: c.Company, Subject: subject, Role: auth.Role(c.Role), Team: c.Team,
			Issuer: auth.LinkIssuer, Audience: auth.LinkIssuer, TTL: c.TTL,
		})
	}
	tokens, err := file.Create(list, time.Now())
	if err != nil {
		return err
	}
	begin := ""
	if page := pages[auth.Role(c.Role)]; page != "" && c.URL != "" {
		begin = strings.TrimSuffix(c.URL, "/") + page + "#token="
	}
	for i, token := range tokens {
		if _, err := fmt.Fprintf(out, "%s\t%s%s\n", c.Subjects[i], begin, token); err != nil {
			return err
		}
	}
	if auth.Role(c.Role) == auth.Employee && c.Roster.configured() {
		c.checkRoster(ctx)
	}
	return nil
}

// checkRoster warns of employees who are not in the roster. It never fails, because links do not need a database.
func (c *createLinkCommand) checkRoster(ctx context.Context) {
	ctx, db, done, err := c.Roster.begin(ctx)
	if err != nil {
		fmt.Fprintln(os.Stderr, "warning: the names were not checked against the roster:", err)
		return
	}
	defer done()
	warnOfUnknown(ctx, db, c.Company, c.Subjects)
}

// warnOfUnknown names the employees who are not in the roster. A company without a roster gets no warning.
func warnOfUnknown(ctx context.Context, db *store.DB, company string, employees []string) {
	known, err := db.RosterNames(ctx, company, roster.Employees)
	if err != nil {
		fmt.Fprintln(os.Stderr, "warning: the names were not checked against the roster:", err)
	}
	for _, name := range employees {
		if len(known) == 0 || slices.Contains(known, name) {
			continue
		}
		hint := ""
		if near := names.Suggest(name, known); near != "" {
			hint = fmt.Sprintf("; did you mean %q?", near)
		}
		fmt.Fprintf(os.Stderr, "warning: the roster of %s has no employee %q%s\n", company, name, hint)
	}
}

type listLinksCommand struct{ linkFile }

// Run implements the command.
func (c *listLinksCommand) Run(out io.Writer) error {
	file, err := c.open()
	if err != nil {
		return err
	}
	list, err := file.List()
	if err != nil {
		return err
	}
	w := tabwriter.NewWriter(out, 0, 4, 2, ' ', 0)
	fmt.Fprintln(w, "COMPANY\tROLE\tPERSON\tENDS")
	for _, l := range list {
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\n", l.Company, l.Role, l.Subject, l.Ends.Format(time.DateOnly))
	}
	return w.Flush()
}

type revokeLinkCommand struct {
	linkFile
	revoking
	All       bool `help:"End the links of everybody in the company, and the sessions of the managers among them."`
	LinksOnly bool `help:"Without --database-url, succeed although codes and sessions stay valid."`
}

// Run implements the command.
func (c *revokeLinkCommand) Run(ctx context.Context, out io.Writer) error {
	file, err := c.open()
	if err != nil {
		return err
	}
	if c.All == (len(c.Subjects) > 0) {
		return errors.New("name the persons whose links end, or give --all")
	}
	// The links are removed first, because that works even while the database is down.
	revoked, err := c.removeLinks(file, out)
	if err != nil {
		return err
	}
	if !c.configured() {
		if err := c.missing("no link"); err != nil || c.LinksOnly {
			return err
		}
		return errors.New("the links are revoked, but codes and sessions stay valid: run `punchclock enrol revoke` to end them, " +
			"or give --links-only if there are none")
	}
	role := ""
	subjects := c.Subjects
	if c.All { // a leaked link of a manager may have been used to make codes
		role = string(auth.Manager)
		for _, l := range revoked {
			if l.Role == auth.Manager {
				subjects = append(subjects, l.Subject)
			}
		}
	}
	// An operator's link may name a company that does not exist.
	if err := c.endSessions(ctx, out, role, subjects); err != nil && punch.CodeOf(err) != punch.UnknownCompany {
		return fmt.Errorf("codes and sessions may still be valid, so run `punchclock enrol revoke`: %w", err)
	}
	return c.missing("no link")
}
