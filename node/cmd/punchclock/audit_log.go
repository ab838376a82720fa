package main

import (
	"context"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/text/names"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
)

// auditLogCommand is `punchclock audit-log`.
type auditLogCommand struct {
	database
	ID   string    `arg:"" name:"company" help:"Company's id."`
	From time.Time `help:"Print entries from this time on, RFC 3339. The default is 31 days ago." format:"2006-01-02T15:04:05Z07:00"`
	To   time.Time `help:"Print entries before this time, RFC 3339. The default is now." format:"2006-01-02T15:04:05Z07:00"`
	JSON bool      `help:"Print a line of JSON for each entry, with the whole change."`
}

// auditDays is how much of the log is shown without --from. It covers one pay period.
const auditDays = 31 * 24 * time.Hour

// Run implements the command.
func (c *auditLogCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	if c.To.IsZero() {
		c.To = time.Now().Add(time.Minute) // the clock of the database may be ahead of this one
	}
	if c.From.IsZero() {
		c.From = c.To.Add(-auditDays)
	}
	company, err := db.Company(ctx, c.ID)
	if err != nil {
		return err
	}
	return db.AuditLog(ctx, company.HomeRegion, company.ID, c.From, c.To, func(e board.Audited) error {
		if c.JSON {
			return printAudited(out, e)
		}
		for _, line := range auditLines(e) {
			if _, err := fmt.Fprintln(out, names.Printable(line)); err != nil {
				return err
			}
		}
		return nil
	})
}

// auditLines returns a line for each change in an entry. Each begins with the time and the actor, for grep.
func auditLines(e board.Audited) (lines []string) {
	head := fmt.Sprintf("%s  %s (%s)  %s  ", e.At, e.Actor.Name, e.Actor.Role, e.Action)
	var r history.Record
	if e.Action == history.Action && json.Unmarshal([]byte(e.Document), &r) == nil {
		if c := r.Counts; c != nil {
			return []string{head + fmt.Sprintf("%s in bulk: %d new, %d edited, %d removed", r.Kind, c.Created, c.Changed, c.Removed)}
		}
		for _, d := range r.Changes {
			lines = append(lines, head+strings.TrimSpace(r.Employee+" "+r.Kind)+d.Text())
		}
	}
	var erasure struct {
		Owed payable.Owed `json:"confirmed_owed"`
	}
	if e.Action == string(fold.ChangeErasure) && json.Unmarshal([]byte(e.Document), &erasure) == nil && !erasure.Owed.IsEmpty() {
		return []string{head + e.Subject + ", still owed " + erasure.Owed.String()}
	}
	if lines == nil {
		return []string{head + strings.TrimSpace(e.Subject)}
	}
	return lines
}

func printAudited(out io.Writer, e board.Audited) error {
	line, err := json.Marshal(struct {
		At      string         `json:"at"`
		ID      string         `json:"id"`
		Actor   string         `json:"actor"`
		Role    string         `json:"role"`
		Action  string         `json:"action"`
		Subject string         `json:"subject"`
		Change  jsontext.Value `json:"change"`
	}{e.At, e.ID, e.Actor.Name, e.Actor.Role, e.Action, e.Subject, jsontext.Value(e.Document)})
	if err == nil {
		_, err = fmt.Fprintf(out, "%s\n", usertext.EscapeJSON(line))
	}
	return err
}
