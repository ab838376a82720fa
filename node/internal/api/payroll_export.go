package api

import (
	"cmp"
	"io"
	"mime"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/table/xlsx"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

type payExportQuery struct {
	exportQuery
	layout, language string
	moved            string // which team counts for someone who has changed teams between two files
	acceptIncomplete bool
	exclude          []string
	group            payroll.Group
}

func (q *payExportQuery) look() board.Look { return board.Look{Fresh: true, Nearby: !q.Primary} }

func parsePayExportQuery(c *call) (q payExportQuery, err error) {
	p := c.parameters("from", "to", "format", "layout", "language", "accept_incomplete", "exclude", "teams", "sites", "except", "moved", "fresh")
	q.ExportQuery = feed.ExportQuery{Company: c.caller.Company, What: "payroll", Format: "xlsx", Primary: p.flag("fresh")}
	q.layout = p.text("layout")
	q.language = cmp.Or(p.text("language"), "en")
	q.acceptIncomplete = p.flag("accept_incomplete")
	q.group = p.payGroup()
	q.ByTeam = len(q.group.Teams) > 0
	q.moved = p.choice("moved", "earlier", "current")
	q.exclude, err = payroll.ParseExclusions(p.values.Get("exclude"))
	p.fail(err)
	q.Excluded = strings.Join(q.exclude, ", ")
	if q.layout != "" {
		q.Format = "csv"
	}
	switch q.Format = cmp.Or(p.text("format"), q.Format); {
	case q.Format != "xlsx" && q.Format != "csv":
		p.fail(punch.InvalidField("format", "must be xlsx or csv"))
	case q.Format != "csv" && q.layout != "":
		p.fail(punch.InvalidField("layout", "applies only to the format csv"))
	case q.layout == "" && q.exclude != nil:
		p.fail(punch.InvalidField("exclude", "applies only to a saved layout, because the standard files have every amount"))
	case !slices.Contains(payroll.Languages, q.language):
		p.fail(punch.InvalidField("language", "must be one of %s", strings.Join(payroll.Languages, ", ")))
	}
	p.fail(q.parseDates(p.values))
	return q, p.err
}

// disposition returns the Content-Disposition for a file's name, or for the standard name if that is empty.
func (q *payExportQuery) disposition(name string) string {
	if name != "" {
		return mime.FormatMediaType("attachment", map[string]string{"filename": name})
	}
	return `attachment; filename="payroll-` + q.From.String() + "-" + q.To.String() + "." + q.Format + `"`
}

func (a *API) exportPayroll(c *call) (reply, error) {
	q, err := parsePayExportQuery(c)
	if err != nil {
		return reply{}, err
	}
	held, err := c.take(c.limits.costly)
	if err != nil {
		return reply{}, err
	}
	defer held.release()
	c.ctx = store.WithMemo(c.ctx)
	if err := a.sendPayroll(c, &q); err != nil {
		return reply{}, readError(err)
	}
	return reply{status: http.StatusOK, streamed: true}, nil
}

// sendPayroll streams the payroll file. It returns an error only if the response has not begun. After a later error it
// aborts the connection.
func (a *API) sendPayroll(c *call, q *payExportQuery) error {
	layout, err := a.savedLayout(c, q)
	if err != nil {
		return err
	}
	run, err := a.describePayExport(c, q)
	if err != nil {
		return err
	}
	e, err := a.beginExport(c, q.exportQuery)
	if err != nil {
		return err
	}
	run.Calculating = e.Complete.Unchecked != "" && !run.Closed(q.From, q.To)
	run.Pay = e.Pay
	var file *payroll.CSV
	if q.Format == "csv" {
		if file, err = run.CSV(layout); err != nil {
			return err
		}
		if layout != nil && !file.Complete && !q.acceptIncomplete {
			return &punch.Error{Code: punch.Conflict, Field: "accept_incomplete",
				Message: "hours may be missing; see the workbook's Completeness sheet, or set accept_incomplete=1"}
		}
	}
	if c.r.Method != http.MethodHead {
		if err := e.Audit(c.ctx, c.by()); err != nil {
			return err
		}
	}

	h := c.w.Header()
	a.setCommonHeaders(h)
	h.Set("Cache-Control", "no-store")
	h.Set("Content-Disposition", q.disposition(run.FileName(layout)))
	h.Set("Punchclock-Outstanding", strconv.Itoa(len(run.Sources.Outstanding)))
	if until := run.CompleteUntil(); until != "" {
		h.Set("Punchclock-Complete-Until", until)
	}
	setRestoredAt(h, run.RestoredAt)
	h.Set("Content-Type", xlsx.ContentType)
	write := func(out io.Writer) error { return run.Workbook(out, q.language) }
	if file != nil {
		h.Set("Content-Type", "text/csv; charset=utf-8")
		h.Set("Content-Length", strconv.FormatInt(file.Size, 10))
		write = file.Write
	}

	out := stallWriter{c.w}
	out.extend()
	c.w.WriteHeader(http.StatusOK)
	if c.r.Method != http.MethodHead {
		a.abortExportOn(c, write(out))
	}
	return nil
}

// newPayExport returns an export that can read its people.
func (a *API) newPayExport(c *call, q *payExportQuery) *payroll.Export {
	run := &payroll.Export{From: q.From, To: q.To, MadeAt: c.at, Group: q.group}
	run.Read = func(span board.Span) (people []board.Person, more bool, err error) {
		span.Company = q.Company
		err = a.deps.Homes.AtHome(c.ctx, q.Company, func(home string) (err error) {
			people, more, _, err = a.store.People(c.ctx, home, span, q.look())
			if err != nil {
				return err
			}
			return a.readSites(c, home, q, people)
		})
		return people, more, err
	}
	run.People = func(after string, limit int) ([]board.Person, bool, error) {
		return run.Read(board.Span{From: q.From, To: q.To, After: after, Limit: limit})
	}
	run.Person = func(employee string) ([]board.Person, error) {
		people, _, err := run.Read(board.Span{Employee: employee, From: q.From, To: q.To, Limit: 1})
		return people, err
	}
	return run
}

// describePayExport reads completeness before any day, so that the file is at least as complete as it says.
func (a *API) describePayExport(c *call, q *payExportQuery) (*payroll.Export, error) {
	run := a.newPayExport(c, q)
	var co company
	err := a.deps.Homes.AtHome(c.ctx, q.Company, func(home string) (err error) {
		if co, err = a.company(c, home, board.Look{Fresh: true}); err != nil {
			return err
		}
		run.Settings = co.Settings
		run.Upgrades = co.Upgrades
		if err := a.placeMoved(c, home, q, run); err != nil {
			return err
		}
		if err := a.checkGroup(c, home, run); err != nil {
			return err
		}
		if run.Periods, err = a.store.PeriodsSince(c.ctx, region.Name(home), q.Company, run.From); err != nil {
			return err
		}
		run.Sources, run.Zone = co.completenessOfRun(run)
		// Retention and erasure change closed days too, which no settlement looks at.
		deleting, err := a.store.IsDeleting(c.ctx, home, q.Company, run.From)
		if err != nil {
			return err
		}
		run.Sources.Complete = run.Sources.Complete && !deleting
		run.SourceNames, err = a.store.SourceNames(c.ctx, home, q.Company, board.Look{Fresh: true})
		return err
	})
	if err != nil {
		return nil, err
	}
	run.RestoredAt, err = a.mayHaveBeenPaid(c, q.From, q.To)
	return run, err
}

// completenessOfRun is like completeness, but knows that a restore cannot have lost the hours of a run that was closed before
// the backup.
func (co *company) completenessOfRun(run *payroll.Export) (board.Completeness, *time.Location) {
	if run.Closed(run.From, run.To) {
		return timesheet.ClosedCompleteUntil(&co.Company, run.To, run.ClosedAt(), co.now)
	}
	return co.completeness(run.To)
}

// stallWriter extends the write deadline by exportStall before each write. A long download therefore succeeds as long as
// the client keeps reading.
type stallWriter struct{ w http.ResponseWriter }

func (s stallWriter) extend() {
	// The error is ignored because not every ResponseWriter supports deadlines.
	_ = http.NewResponseController(s.w).SetWriteDeadline(time.Now().Add(exportStall))
}

func (s stallWriter) Write(b []byte) (int, error) {
	s.extend()
	return s.w.Write(b)
}
