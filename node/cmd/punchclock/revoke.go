package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/apikey"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/store"
)

// revoking holds what `link revoke` and `enrol revoke` share. Both commands end all of a person's links, codes and
// sessions, because whoever hears of a lost phone rarely knows how it was signed in.
type revoking struct {
	acting
	Company  string   `arg:"" help:"Company's id."`
	Subjects []string `arg:"" name:"person" optional:"" help:"Persons or kiosks whose access ends. An API key is key:NAME or key:ID."`
	Enrolled bool     `help:"Also sign out the employees and kiosks that these managers enrolled."`

	found []string // the subjects that had a link, a code or a session
}

// configured reports whether a command that also works without a database has been given one.
func (d *database) configured() bool { return d.URL != "" || d.URLFile != "" }

// removeLinks removes the links of the subjects from the file or, without subjects, those of the whole company.
func (c *revoking) removeLinks(file auth.LinkFile, out io.Writer) ([]auth.Link, error) {
	revoked, err := file.Revoke(time.Now(), func(l auth.Link) bool {
		return l.Company == c.Company && (len(c.Subjects) == 0 || slices.Contains(c.Subjects, l.Subject))
	})
	if err != nil {
		return nil, err
	}
	for _, l := range revoked {
		c.found = append(c.found, l.Subject)
	}
	fmt.Fprintf(out, "%d links revoked\n", len(revoked))
	return revoked, nil
}

func (c *revoking) endSessions(ctx context.Context, out io.Writer, role string, subjects []string) error {
	if slices.Contains(c.Subjects, "") { // such as an unset shell variable, which must not mean everybody
		return errors.New("person: must not be empty")
	}
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	total := 0
	for _, subject := range subjects {
		keys, err := c.endKeys(ctx, db, out, subject)
		if err != nil {
			return err
		}
		if keys > 0 {
			c.found = append(c.found, subject)
			continue
		}
		own, err := db.EndSessions(ctx, c.actor(), c.Company, role, subject)
		if err != nil {
			return err
		}
		others, err := c.endOrListEnrolled(ctx, db, out, subject)
		if err != nil {
			return err
		}
		total += own + others
		if own+others > 0 {
			c.found = append(c.found, subject)
		}
	}
	fmt.Fprintf(out, "%d codes and sessions ended\n", total)
	return nil
}

func (c *revoking) endOrListEnrolled(ctx context.Context, db *store.DB, out io.Writer, manager string) (ended int, err error) {
	if c.Enrolled {
		return db.EndEnrolledBy(ctx, c.actor(), c.Company, manager)
	}
	list, err := db.EnrolledBy(ctx, c.Company, manager)
	if len(list) > 0 {
		c.found = append(c.found, manager)
		fmt.Fprintf(out, "%s enrolled these, which stay signed in unless you add --enrolled:\n", manager)
	}
	for _, s := range list {
		fmt.Fprintf(out, "  %s %s\n", s.Role, s.Subject)
	}
	return 0, err
}

// missing returns an error for each subject for which nothing was found to revoke, which usually means a typo.
func (c *revoking) missing(nothing string) (err error) {
	for _, subject := range c.Subjects {
		switch {
		case slices.Contains(c.found, subject):
		case strings.HasPrefix(subject, apikey.SubjectPrefix):
			err = errors.Join(err, fmt.Errorf("company %s has no API key %s; `punchclock enrol keys` lists them", c.Company, subject))
		default:
			err = errors.Join(err, fmt.Errorf("%s has %s in company %s", subject, nothing, c.Company))
		}
	}
	return err
}
