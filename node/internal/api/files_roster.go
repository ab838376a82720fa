package api

import (
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"mime"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/change/effect"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/tracing"
)

const (
	// maxRosterEntries and maxRosterPINs keep an import within rosterDeadline. A PIN takes 30 ms to hash, or 90 ms on a
	// busy node.
	maxRosterEntries = 10_000
	maxRosterPINs    = table.RowsPerPart
	// smallRosterBody is the size of the largest body that is exempt from importQuota. It holds a few entries, as a form
	// sends them.
	smallRosterBody = 1 << 10
	rosterDeadline  = 30 * time.Second
)

// fileMedia are the types that files may be sent as. The content decides how a file is read, because browsers take the
// type from its name.
var fileMedia = []string{
	"text/csv", "text/tab-separated-values", "text/plain", "text/calendar", "application/octet-stream", "application/vnd.ms-excel",
	"application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
}

// asParameters rewords advice that names the flags of the import commands.
var asParameters = strings.NewReplacer(
	"--answer", "the parameter answer", "--encoding", "the parameter encoding",
	"--date-order", "the parameter date_order", "--map", "the parameter map", "--sheet", "the parameter sheet", "--calendar", "the parameter calendar",
	"--ignore", "the parameter ignore", "--source", "the parameter source", "--zone", "the parameter zone", "--means", "the parameter means",
	"--date", "the parameter date", "--repeat-names", "the parameter repeat_names",
)

// ruleKinds are the kinds whose preview implies rebuild, because it exists to show what a rebuild would do.
var ruleKinds = []roster.Kind{roster.Settings, roster.Schedules, roster.Holidays}

// importQuery is what a request says about its body.
type importQuery struct {
	rosterfile.FileOptions
	isJSON, rebuild, dryRun, impact bool
}

func (c *call) importQuery(kind roster.Kind) (q importQuery, err error) {
	p := c.parameters(append(readingParameters(), "rebuild", "dry_run", "calendar", "ids_from_names", "part", "part_rows")...)
	media, _, _ := mime.ParseMediaType(c.r.Header.Get("Content-Type"))
	q.isJSON = media == "application/json"
	q.rebuild = p.flag("rebuild")
	q.dryRun = p.flag("dry_run")
	q.impact = p.flag("impact")
	q.dryRun = q.dryRun || q.impact
	q.rebuild = q.rebuild || (q.impact && slices.Contains(ruleKinds, kind))
	q.Options = p.readingOptions(c.maxBody(), maxRosterEntries)
	q.Calendar = p.values.Get("calendar")
	q.IDsFromNames = p.flag("ids_from_names")
	q.Part = p.filePart(kind)
	q.PartRows = p.partRows()
	for _, name := range []string{"map", "ignore", "means", "sheet", "date_order", "encoding", "calendar", "ids_from_names", "part"} {
		if q.isJSON && p.values.Has(name) {
			p.fail(punch.InvalidField(name, "applies only to files, not to JSON"))
		}
	}
	return q, p.err
}

// readingParameters are those of every import. ask and ask_values have no effect, because every caller is asked.
func readingParameters() []string {
	return []string{"impact", "map", "ignore", "means", "answer", "sheet", "date_order", "encoding", "repeat_names", "ask", "ask_values"}
}

func (p *parameters) readingOptions(maxBytes int64, maxRows int) table.Options {
	columns, err := table.ParseMap(p.values["map"])
	if err != nil {
		p.fail(importError(err))
	}
	return table.Options{
		Map: columns, Ignore: p.values["ignore"], Means: p.values["means"], Answers: p.values["answer"], Sheet: p.text("sheet"),
		DateOrder: table.DateOrder(p.text("date_order")), Encoding: p.text("encoding"), RepeatNames: p.flag("repeat_names"),
		MaxBytes: maxBytes, MaxRows: maxRows,
	}
}

// inParameters gives the advice about some causes in the API's words.
func inParameters(causes []table.Cause) []table.Cause {
	for _, cause := range causes {
		for i := range cause.Examples {
			cause.Examples[i].Message = asParameters.Replace(cause.Examples[i].Message)
		}
	}
	return causes
}

// filePart returns which part of a file of employees to import, or 0 for the whole file.
func (p *parameters) filePart(kind roster.Kind) int {
	if !p.values.Has("part") {
		return 0
	}
	part, err := strconv.Atoi(p.values.Get("part"))
	if err != nil || part < 1 || kind != roster.Employees {
		p.fail(punch.InvalidField("part", "must be a whole number from 1, and applies only to employees"))
	}
	return part
}

// partRows returns how many rows a part has, or 0 for the usual number.
func (p *parameters) partRows() int {
	if !p.values.Has("part_rows") {
		return 0
	}
	rows, err := strconv.Atoi(p.values.Get("part_rows"))
	if err != nil || rows < 1 || rows > table.RowsPerPart || !p.values.Has("part") {
		p.fail(punch.InvalidField("part_rows", "must be a whole number from 1 to %d, and needs part", table.RowsPerPart))
	}
	return rows
}

// changeRoster answers POST /v1/roster/{kind}. It takes the same files as the import commands.
func (a *API) changeRoster(c *call) (reply, error) {
	c.ctx = store.WithMemo(c.ctx)
	kind, err := c.rosterKind()
	if err != nil {
		return reply{}, err
	}
	q, err := c.importQuery(kind)
	if err != nil {
		return reply{}, err
	}
	draft, err := a.draftFor(c, q.impact)
	if err != nil {
		return reply{}, err
	}
	return a.withImportBody(c, func() (reply, error) {
		result, err := c.importBody(kind, &q)
		if err == nil && q.Part == 0 && onlyOwnPay(&result) {
			return reply{}, change.ErrOwnPay
		}
		body := newWireRosterResult(&result, q.dryRun)
		if err == nil {
			body.Impact, err = a.impact(c, draft)
		}
		return c.answerImport(&body, err)
	})
}

// withImportBody reads the body of an import, and calls answer once it is the import's turn.
func (a *API) withImportBody(c *call, answer func() (reply, error)) (reply, error) {
	large := c.r.ContentLength < 0 || c.r.ContentLength > smallRosterBody
	if large {
		held, err := c.take(c.limits.costly)
		if err != nil {
			return reply{}, err
		}
		defer held.release()
	}
	if err := c.readBody(fileMedia...); err != nil {
		return reply{}, err
	}
	// The clock must be right, because it decides which dates are in the past.
	if err := a.checkClock(); err != nil {
		return reply{}, err
	}
	changes := smallChangeQuota
	if large {
		changes = largeChangeQuota
	}
	turn, err := c.take(changes)
	if err != nil {
		return reply{}, err
	}
	defer turn.release()

	return answer()
}

// answerImport responds with the result of an import, or with the error that ended it.
func (c *call) answerImport(result *wireRosterResult, err error) (reply, error) {
	if punch.CodeOf(err) == punch.TooLarge && (len(result.Refused)-result.Held >= table.MaxRefused || result.Created+result.Changed > 0) {
		// Earlier lines are stored by now, and the caller needs the refusals to correct the file.
		problem := newProblem(punch.AsError(err), tracing.TraceID(c.ctx))
		problem.Result = result
		c.buf.Reset()
		c.buf.Write(appendProblem(nil, problem))
		return reply{status: problem.Status, contentType: problemContent[0]}, nil
	}

	if err != nil {
		return reply{}, importError(err)
	}
	c.buf.Reset()
	// A refusal may quote invalid UTF-8 from the file. That must not fail the response, because the other entries are
	// already stored.
	return reply{status: http.StatusOK}, json.MarshalWrite(c.buf, result, jsontext.AllowInvalidUTF8(true))
}

func (c *call) importBody(kind roster.Kind, q *importQuery) (rosterfile.Result, error) {
	ctx := c.ctx
	in, err := rosterfile.Begin(ctx, c.api.store, c.changeRequest(roster.Change{Rebuild: q.rebuild, DryRun: q.dryRun}), c.at)
	if err != nil {
		return rosterfile.Result{}, err
	}
	in.MaxEntries = maxRosterEntries
	in.MaxPINs = maxRosterPINs
	in.Answers = q.Answers
	if q.isJSON {
		return in.JSON(ctx, kind, c.buf.Bytes())
	}
	return in.File(ctx, kind, bytes.NewReader(c.buf.Bytes()), q.FileOptions)
}

// onlyOwnPay reports whether every entry was refused because it would change the caller's own pay.
func onlyOwnPay(r *rosterfile.Result) bool {
	other := func(e rosterfile.Refusal) bool { return !errors.Is(e, change.ErrOwnPay) }
	return r.Read > 0 && len(r.Refused) == r.Read && !slices.ContainsFunc(r.Refused, other)
}

// importError turns an error that concerns the whole file into a non-retryable error that keeps the details. Other errors
// go through changeError.
func importError(err error) error {
	fault := fileFault(err)
	switch {
	case fault == nil:
		return changeError(err)
	case fault.Code == table.TooLarge:
		return &punch.Error{Code: punch.TooLarge, Message: fault.Error(), Err: fault}
	default:
		return &punch.Error{Code: punch.Invalid, Message: fault.Error(), Err: fault}
	}
}

// fileFault returns the fault of a file or line in err, in the API's words, or nil.
func fileFault(err error) *table.Error {
	found, ok := errors.AsType[*table.Error](err)
	if !ok {
		return nil
	}
	fault := *found
	fault.Message = asParameters.Replace(fault.Message)
	return &fault
}

// wireRosterResult reports what happened to the entries of an import.
type wireRosterResult struct {
	Read         int                 `json:"read"`
	Created      int                 `json:"created"`
	Changed      int                 `json:"changed"`
	Unchanged    int                 `json:"unchanged"`
	Refused      []wireRosterRefusal `json:"refused"`
	Held         int                 `json:"held,omitzero"`
	Doubts       []table.Cause       `json:"doubts,omitempty"`
	Skipped      []table.Skipped     `json:"skipped,omitempty"`
	Warnings     []wireRosterWarning `json:"warnings,omitempty"`
	MoreWarnings int                 `json:"more_warnings,omitzero"`
	Causes       []table.Cause       `json:"causes,omitempty"`
	DryRun       bool                `json:"dry_run,omitzero"`
	SavedAs      string              `json:"saved_as,omitempty"`
	File         *table.Report       `json:"file,omitzero"`
	Impact       *effect.Impact      `json:"impact,omitzero"`

	Holidays []attendance.Holiday `json:"holidays,omitempty"`
}

type wireRosterWarning struct {
	Number     int    `json:"number"`
	Field      string `json:"field"`
	Detail     string `json:"detail"`
	Suggestion string `json:"suggestion,omitempty"`
}

type wireRosterRefusal struct {
	Number int          `json:"number"`
	Code   punch.Code   `json:"code"`
	Field  string       `json:"field,omitempty"`
	Detail string       `json:"detail"`
	Fault  *table.Error `json:"fault,omitzero"`
}

func newWireRosterResult(r *rosterfile.Result, dryRun bool) wireRosterResult {
	w := wireRosterResult{
		Read: r.Read, Created: r.Created, Changed: r.Changed, Unchanged: r.Unchanged, Held: r.Held, DryRun: dryRun, File: r.Report, SavedAs: r.SavedAs,
		Holidays: r.Holidays, Causes: inParameters(r.Findings.Causes()), Doubts: inParameters(r.Findings.Doubts()), MoreWarnings: r.Findings.MoreNotes,
	}
	for _, note := range r.Findings.Notes {
		entry := wireRosterWarning{Number: note.Line, Field: string(note.Code), Detail: note.Message}
		if note.Code == "kind" {
			entry.Suggestion = note.Value
		}
		w.Warnings = append(w.Warnings, entry)
	}
	for _, skipped := range r.Skipped {
		w.Skipped = append(w.Skipped, table.Skipped{Line: skipped.Number, Reason: skipped.Err.Error()})
	}
	for _, refused := range r.Refused {
		e := wireRosterRefusal{Number: refused.Number, Code: punch.Invalid, Detail: refused.Err.Error(), Fault: fileFault(refused.Err)}
		if coded, ok := refused.Err.(*punch.Error); ok { //nolint:errorlint // a wrapped one would lose its words
			e.Code = coded.Code
			e.Field = coded.Field
			e.Detail = coded.Message
			if e.Code == punch.Forbidden { // openapi.yaml does not allow this code for a line
				e.Code = punch.Invalid
			}
		} else if e.Fault != nil {
			e.Field = e.Fault.Column
			e.Detail = e.Fault.Message
		}
		w.Refused = append(w.Refused, e)
	}
	return w
}
