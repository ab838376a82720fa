package api

import (
	"bufio"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// exportDeadline is the timeout of a whole export. It is enough to send a million rows to a slow client.
	exportDeadline = 10 * time.Minute
	// exportStall is the write timeout of one page of an export.
	exportStall = 30 * time.Second
	// maxExportDates is a year and a day.
	maxExportDates = 367
)

type exportQuery struct {
	feed.ExportQuery
	localDates bool // the dates of punches are in each person's zone
}

// export answers GET /v1/export/{what}. The rows are streamed, so only one page of them is in memory at a time.
func (a *API) export(c *call) (reply, error) {
	q, err := parseExportQuery(c.r.PathValue("what"), c.r.URL.RawQuery)
	if err != nil {
		return reply{}, err
	}
	q.Company = c.caller.Company
	held, err := c.take(c.limits.costly)
	if err != nil {
		return reply{}, err
	}
	defer held.release()
	e, err := a.beginExport(c, q)
	if err != nil {
		return reply{}, readError(err)
	}
	restored, err := a.mayHaveBeenPaid(c, q.From, q.To)
	if err != nil {
		return reply{}, readError(err)
	}

	h := c.w.Header()
	a.setCommonHeaders(h)
	setRestoredAt(h, restored)
	h.Set("ETag", e.ETag())
	h.Set("Cache-Control", "private, no-cache") // the client may cache it, but must revalidate
	h.Set("Punchclock-Outstanding", strconv.Itoa(len(e.Complete.Outstanding)))
	if e.Complete.Until != "" {
		h.Set("Punchclock-Complete-Until", e.Complete.Until)
	}
	known := strings.Split(strings.ReplaceAll(c.r.Header.Get("If-None-Match"), " ", ""), ",")
	if slices.Contains(known, e.ETag()) || slices.Contains(known, "*") {
		c.w.WriteHeader(http.StatusNotModified)
		return reply{status: http.StatusNotModified, streamed: true}, nil
	}

	if c.r.Method != http.MethodHead {
		if err := e.Audit(c.ctx, c.by()); err != nil {
			return reply{}, readError(err)
		}
	}
	h.Set("Content-Type", map[string]string{"csv": "text/csv; charset=utf-8; header=present", "jsonl": "application/jsonl"}[q.Format])
	h.Set("Content-Disposition", `attachment; filename="`+q.What+"-"+q.From.String()+"-"+q.To.String()+"."+q.Format+`"`)
	c.w.WriteHeader(http.StatusOK)
	if c.r.Method != http.MethodHead {
		a.stream(c, e)
	}
	return reply{status: http.StatusOK, streamed: true}, nil
}

// beginExport reads up to what time the company is complete, settles the days unless punches are exported, and then reads
// the version of the rows. Because of this order, a device's report that arrives in between can only make the export more
// complete than it claims.
func (a *API) beginExport(c *call, q exportQuery) (*feed.Export, error) {
	var complete feed.Completeness
	var source feed.ExportStore = a.store
	var co company
	pays := q.What == "totals" || q.What == "payroll"
	err := a.deps.Homes.AtHome(c.ctx, q.Company, func(home string) (err error) {
		if co, err = a.company(c, home, board.Look{Fresh: true}); err != nil {
			return err
		}
		if q.localDates {
			if source, err = a.localExport(c, home, &co, &q.ExportQuery); err != nil {
				return err
			}
		}
		all, loc := co.completeness(q.To)
		complete = feed.Completeness{Until: timesheet.LocalTime(all.Until, loc), Outstanding: make([]string, len(all.Outstanding))}
		for i := range all.Outstanding {
			complete.Outstanding[i] = all.Outstanding[i].Name
		}
		complete.Dates = make(map[attendance.Date]time.Time)
		for d := (attendance.Day{Date: q.From}); d.Date <= q.To; d.Date++ {
			co.fill(&d)
			complete.Dates[d.Date] = d.Complete.Until
		}
		if q.What == "punches" {
			return nil
		}
		days := fold.Settlement{From: q.From, To: q.To, Balances: q.What == "totals"}
		covered := a.settle(c, home, reliance{Settlement: days, patience: settlePatience, payouts: pays && bank.Exists(co.Settings)})
		complete.Unchecked = payroll.Unchecked(covered.Settled)
		return nil
	})
	if err != nil {
		return nil, err
	}
	if pays {
		if err := a.checkPaidOnce(c, &co, store.RunQuery{From: q.From, To: q.To}); err != nil {
			return nil, err
		}
	}
	export, err := feed.Begin(c.ctx, source, a.deps.Homes.AtHome, q.ExportQuery, complete)
	if err == nil && pays {
		export.Pay, err = a.payRun(c, &co, store.RunQuery{From: q.From, To: q.To})
	}
	return export, err
}

// stream writes the rows of an export. After an error it aborts the connection, because the status has already been sent
// and the client must not mistake a part of the export for the whole. The export's last line is then missing as well.
func (a *API) stream(c *call, e *feed.Export) {
	control := http.NewResponseController(c.w)
	out := bufio.NewWriterSize(c.w, 64<<10)
	err := e.Write(c.ctx, out, func() error {
		// The error is ignored because not every ResponseWriter supports deadlines.
		_ = control.SetWriteDeadline(time.Now().Add(exportStall))
		if err := out.Flush(); err != nil {
			return err
		}
		return control.Flush()
	})
	a.abortExportOn(c, err)
}

func (a *API) abortExportOn(c *call, err error) {
	if err != nil {
		a.logFailure(c.ctx, c, "an export ended early", err)
		panic(http.ErrAbortHandler)
	}
}

func parseExportQuery(what, raw string) (q exportQuery, err error) {
	q.What = what
	q.Format = "csv"
	if feed.Exports[what] == nil {
		return q, punch.Errorf(punch.NotFound, "the export must be punches, days or totals")
	}
	values, err := url.ParseQuery(raw)
	if err != nil {
		return q, punch.Errorf(punch.Invalid, "the URL's query string is malformed")
	}
	for name, given := range values {
		switch {
		case !slices.Contains([]string{"from", "to", "format", "dates", "fresh"}, name):
			return q, punch.InvalidField(name[:min(len(name), punch.MaxName)], "is not a parameter of this path")
		case len(given) > 1:
			return q, punch.InvalidField(name, "must appear only once")
		}
	}
	if values.Has("format") {
		q.Format = values.Get("format")
	}
	if q.Format != "csv" && q.Format != "jsonl" {
		return q, punch.InvalidField("format", "must be csv or jsonl")
	}
	if q.Primary = values.Has("fresh"); q.Primary && values.Get("fresh") != "1" {
		return q, punch.InvalidField("fresh", "must be 1, or absent")
	}
	switch dates := values.Get("dates"); {
	case !values.Has("dates"):
	case what != "punches":
		return q, punch.InvalidField("dates", "applies only to punches; days and totals always use work dates")
	case dates != "utc" && dates != "local":
		return q, punch.InvalidField("dates", "must be utc or local")
	default:
		q.localDates = dates == "local"
	}
	err = q.parseDates(values)
	return q, err
}

func (q *exportQuery) parseDates(values url.Values) (err error) {
	for name, date := range map[string]*attendance.Date{"from": &q.From, "to": &q.To} {
		if *date, err = attendance.ParseDate(values.Get(name)); err != nil {
			return punch.InvalidField(name, "must be a date such as 2026-03-01")
		}
	}
	if q.To < q.From || q.To-q.From >= maxExportDates {
		return punch.InvalidField("to", "must be on or after from, and at most %d days later", maxExportDates-1)
	}
	return nil
}
