package main

import (
	"cmp"
	"context"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/text/names"
	"github.com/punchclock/punchclock/node/punch"
)

// whyCommand is `punchclock why`.
type whyCommand struct {
	database
	ID      string `arg:"" name:"punch" help:"Punch's id, from a receipt or a device."`
	Company string `help:"Company's id. Without it, the command reads all punches of that day."`
}

var errNoRow = errors.New("the database has no row of this punch")

// Run implements the command.
func (c *whyCommand) Run(ctx context.Context, out io.Writer) error {
	id, err := punch.ParseID(c.ID)
	if err != nil {
		return err
	}
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	rows, err := db.FindRows(ctx, c.Company, id)
	if err != nil {
		return err
	}
	if len(rows) == 0 {
		return errors.Join(c.missing(ctx, out, db, id), errNoRow)
	}
	for i := range rows {
		r := &rows[i]
		printRow(out, r)
		changes, err := db.ChangesWith(ctx, r.Home, r.Company, id)
		if err != nil {
			return err
		}
		printUse(out, r, changes)
	}
	return nil
}

func stamp(t time.Time) string { return t.Format("2006-01-02T15:04:05.000Z07:00") }

func printRow(out io.Writer, r *store.Row) {
	line := func(name, format string, args ...any) {
		fmt.Fprintf(out, "%-9s %s\n", name, names.Printable(fmt.Sprintf(format, args...)))
	}
	line("punch", "%s of %s in company %s", r.Kind, r.Employee, r.Company)
	where := "its home"
	if r.Region != r.Home {
		where = "the home is " + r.Home + ", and the company is moving there"
	}
	line("row", "in %s, %s", r.Region, where)
	line("pressed", "%s", stamp(r.PunchedAt))
	line("received", "%s in %s%s", stamp(r.ReceivedAt), r.EntryRegion, after(r.PunchedAt, r.ReceivedAt))
	line("recorded", "%s%s", stamp(r.RecordedAt), after(r.ReceivedAt, r.RecordedAt))
	if r.Source != "" {
		line("source", "%s", r.Source)
	}
	if r.SenderRole == "" {
		line("sender", "unknown: an older release stored this punch")
	} else {
		line("sender", "%s %s", r.SenderRole, r.SenderSubject)
	}
	var marks []string
	if r.Late {
		marks = append(marks, "sent late")
	}
	if r.Review {
		marks = append(marks, "needs review")
	}
	if len(marks) > 0 {
		line("marks", "%s", strings.Join(marks, ", "))
	}
	if r.TraceID != "" {
		line("trace", "%s", r.TraceID)
	}
}

func after(from, to time.Time) string {
	if to.Before(from) {
		return fmt.Sprintf(", %s earlier by another clock", from.Sub(to).Round(time.Millisecond))
	}
	return fmt.Sprintf(", %s later", to.Sub(from).Round(time.Millisecond))
}

// printUse prints what has become of the punch: which day counts it, and who changed it.
func printUse(out io.Writer, r *store.Row, changes []fold.Change) {
	counted := slices.ContainsFunc(changes, func(c fold.Change) bool { return c.Kind == fold.ChangeDay })
	for i := range changes {
		ch := &changes[i]
		fmt.Fprintf(out, "%-9s number %d at %s: %s\n", "feed", ch.Seq, stamp(ch.MadeAt), names.Printable(about(ch)))
	}
	if counted {
		last := changes[slices.IndexFunc(changes, func(c fold.Change) bool { return c.Kind == fold.ChangeDay })]
		fmt.Fprintf(out, "%-9s punchclock attendance explain %s %s %s\n", "more", r.Company, last.Employee, last.WorkDate)
		return
	}
	fmt.Fprintf(out, "%-9s no day counts it: days follow within a minute; a badge needs a holder; a double tap counts once;\n", "day")
	fmt.Fprintf(out, "%-9s a day marked shortened counts punches that it does not list\n", "")
	fmt.Fprintf(out, "%-9s punchclock attendance explain %s %s %s\n", "more", r.Company, r.Employee, attendance.DateOf(r.PunchedAt))
}

// about says in words what a change did.
func about(c *fold.Change) string {
	switch c.Kind {
	case fold.ChangeDay:
		return fmt.Sprintf("%s of %s counts it", c.WorkDate, c.Employee)
	case fold.ChangeCorrection, fold.ChangeDecision:
		var e correction.Entry
		if json.Unmarshal([]byte(c.Document), &e) == nil && e.Op != "" {
			return fmt.Sprintf("%s %q by %s (%s): %s", c.Kind, e.Op, e.Author, e.Correction.Decision, e.Reason)
		}
	}
	return fmt.Sprintf("%s of %s", c.Kind, c.WorkDate)
}

// missing explains where a punch may be if the database has no row for it.
func (c *whyCommand) missing(ctx context.Context, out io.Writer, db *store.DB, id punch.ID) error {
	fmt.Fprintf(out, "%s was made at %s by the clock of its device.\n", id, stamp(id.Time()))
	fmt.Fprintln(out, "Without a receipt the device still has it: punchclock punch --list, or --quarantine if it was refused for good.")
	fmt.Fprintln(out, "With a receipt, the row was erased or its retention has ended (punchclock audit-log COMPANY),")
	fmt.Fprintln(out, "or the database was restored from an older backup: the device sends it again (punchclock punch --resend-since).")
	if c.Company == "" {
		fmt.Fprintln(out, "With --company this command names the devices that hold punches.")
		return nil
	}
	company, err := db.Company(ctx, c.Company)
	if err != nil {
		return err
	}
	rules, _, err := db.CompanyRules(ctx, company.HomeRegion, company.ID, board.Look{Fresh: true})
	if err != nil {
		return err
	}
	holding := slices.DeleteFunc(slices.Clone(rules.Sources), func(s board.Source) bool {
		return s.Waiting == 0 && s.LastContact.After(id.Time())
	})
	slices.SortFunc(holding, func(a, b board.Source) int { return cmp.Compare(b.Waiting, a.Waiting) })
	for i, s := range holding {
		if i == 10 { // about one screenful
			fmt.Fprintf(out, "… and %d more: punchclock attendance complete %s\n", len(holding)-i, c.Company)
			break
		}
		fmt.Fprintf(out, "look at %s: %d punches waiting, last contact %s\n", names.Printable(s.Name), s.Waiting, stamp(s.LastContact.UTC()))
	}
	if len(holding) == 0 {
		fmt.Fprintf(out, "No source of %s has reported waiting punches, and all were in contact since.\n", c.Company)
	}
	return nil
}
