package api

import (
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/punch"
)

// Contacts receives the heartbeats of sources, from which readers learn up to what time attendance is complete. A
// recorded punch counts as a heartbeat of its source, and the header Punchclock-Waiting adds how many punches the source
// still holds. The methods are called on the path of a punch, so they must not block.
type Contacts interface {
	// Heard notes that a source has sent a punch which is recorded. reporter is the credential that has sent it.
	// The zero reporter binds the source to no credential.
	Heard(reporter board.Actor, company, source string, at time.Time)
	// Report notes what a source says that it still holds.
	Report(reporter board.Actor, company, source string, w punch.Waiting, at time.Time)
	// Ignored counts a header that cannot be read, or that names no source.
	Ignored()
}

// maxReported limits the sources that one batch can report for. A batch may have several, because a gateway sends the
// punches of several terminals.
const maxReported = 16

// unsettled adds a punch to the device's backlog w, because it was not recorded and the device will send it again.
func unsettled(w *punch.Waiting, request *punch.Request) {
	at := request.At
	if at.IsZero() {
		at = request.ID.Time()
	}
	w.Count++
	if w.Oldest.IsZero() || at.Before(w.Oldest) {
		w.Oldest = at
	}
}

// heard reports a single punch to Contacts. It returns at once if the request has neither the header Punchclock-Waiting
// nor a source.
func (a *API) heard(c *call, request punch.Request, err error) {
	header := c.r.Header[punch.WaitingHeader]
	if header == nil && (request.Source == "" || err != nil) {
		return
	}
	if !a.mayReport(c) || c.ownPunch(request.Employee) {
		// The canary has an employee's token in a company of its own, and its contact shows operators that it runs.
		if err == nil && request.Source == "canary" && strings.HasPrefix(c.caller.Company, "canary-") {
			a.deps.Contacts.Heard(board.Actor{}, c.caller.Company, request.Source, c.at)
		}
		return
	}
	if header == nil {
		a.deps.Contacts.Heard(c.actor(), c.caller.Company, request.Source, c.at)
		return
	}
	w, ok := punch.ParseWaiting(header[0])
	kept := err != nil && !punch.CodeOf(err).Final()
	if kept && request.ID == (punch.ID{}) {
		// The punch was not decoded, so its time is unknown. The source's retry will report the contact.
		return
	}
	if kept {
		unsettled(&w, &request)
	}
	a.report(c, w, ok, []string{request.Source})
}

// heardItems reports a batch to Contacts.
func (a *API) heardItems(c *call, items []item) {
	if !a.mayReport(c) || (len(items) > 0 && !slices.ContainsFunc(items, func(it item) bool { return !c.ownPunch(it.request.Employee) })) {
		return
	}
	header := c.r.Header[punch.WaitingHeader]
	var w punch.Waiting
	ok := false
	if header != nil {
		w, ok = punch.ParseWaiting(header[0])
	}
	sources := make([]string, 0, 1) // nearly every batch is of one device
	kept := 0
	for i := range items {
		it := &items[i]
		if it.err != nil && !punch.CodeOf(it.err).Final() {
			kept++
			unsettled(&w, &it.request)
		}
		if name := it.request.Source; name != "" && len(sources) < maxReported && !slices.Contains(sources, name) {
			sources = append(sources, name)
		}
	}
	switch {
	case header != nil:
		a.report(c, w, ok, sources)
	// Without the header, a batch counts as a contact only if it left nothing to retry. Otherwise the device still holds
	// punches, and there is no report that says which.
	case kept == 0:
		for _, name := range sources {
			a.deps.Contacts.Heard(c.actor(), c.caller.Company, name, c.at)
		}
	}
}

// report passes a parsed Punchclock-Waiting header on to Contacts. ok is false if the header was malformed, which is
// counted but never causes a punch to be refused.
func (a *API) report(c *call, w punch.Waiting, ok bool, sources []string) {
	if w.Source != "" {
		sources = []string{w.Source}
	}
	sources = slices.DeleteFunc(sources, func(name string) bool { return name == "" })
	if !ok || len(sources) == 0 {
		a.deps.Contacts.Ignored()
		return
	}
	fileEnd := c.at.Add(min(0, w.Until.Sub(c.at)))
	for _, name := range sources {
		switch {
		case w.Until.IsZero():
			a.deps.Contacts.Report(c.actor(), c.caller.Company, name, w, c.at)
		case w.Count > 0: // more of the file follows
		case c.by().Can(rights.ShiftSource):
			// Any manager of the whole company may import a terminal's file. The import neither binds the source to that
			// manager nor clears the source's backlog.
			a.deps.Contacts.Heard(board.Actor{}, c.caller.Company, name, fileEnd)
		default:
			a.deps.Contacts.Heard(c.actor(), c.caller.Company, name, fileEnd)
		}
	}
}

// contact answers POST /v1/sources/{source}/contact. A device sends it when it has had no punch for some minutes.
func (a *API) contact(c *call) (reply, error) {
	name := c.r.PathValue("source")
	if !punch.ValidSource(name) {
		return reply{}, punch.InvalidField("source", punch.NameRule)
	}
	w := punch.Waiting{}
	ok := true
	if header := c.r.Header[punch.WaitingHeader]; header != nil {
		w, ok = punch.ParseWaiting(header[0])
		if w.Source != "" && w.Source != name {
			return reply{}, punch.InvalidField(punch.WaitingHeader, "names the source %s, and the path names %s", w.Source, name)
		}
	}
	a.report(c, w, ok, []string{name})
	return reply{status: http.StatusNoContent}, nil
}
