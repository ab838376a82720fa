package httpapi

import (
	"math"
	"net/http"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// limits say what the requests of a route may cost. Every route names its limits, and serve applies them, so that no
// handler has to remember them. New refuses a route without limits.
type limits struct {
	// request is the largest body in bytes. Config.MaxBody lowers it.
	request int64
	// response is the largest body in bytes that the handler may leave in the call's buffer. A handler that streams its
	// response holds one page at a time, and takes a slot of a quota instead.
	response int
	share    sharer
}

// sharer says whose share of a busy node a request uses.
type sharer uint8

const (
	// callersCompany is the company of the request's token.
	callersCompany sharer = iota + 1
	// linkedCompany is the company that a link without a token names in its parameter "company". Anybody can claim any
	// name there, so links wait in a room of their own, and only a few at a time use that company's share of the database.
	linkedCompany
	// strangers are all callers whose company is not known yet, who count as one company.
	strangers
)

const (
	// formBytes has room for two texts as long as a reason and some names, or for the grant of an identity provider.
	formBytes = 16 << 10
	// documentBytes has room for a stored document of 64 KiB, even if the sender indents it and escapes its letters.
	documentBytes = 512 << 10
	// fileBytes applies even if the node takes larger bodies, because a workbook may unpack to 32 times the limit.
	fileBytes = 4 << 20

	// recordBytes has room for one record, or for a list whose length has a small limit.
	recordBytes = 2 << 20
	// pageBytes has room for a page of people with all their days.
	pageBytes = 64 << 20
)

// The limits that routes choose from.
var (
	ofRecord   = limits{formBytes, recordBytes, callersCompany}
	ofPage     = limits{formBytes, pageBytes, callersCompany}
	ofDocument = limits{documentBytes, recordBytes, callersCompany}
	ofFile     = limits{fileBytes, pageBytes, callersCompany}
	ofPunches  = limits{math.MaxInt64, pageBytes, callersCompany}
	ofPIN      = limits{1 << 10, recordBytes, callersCompany}
	ofLink     = limits{formBytes, pageBytes, linkedCompany}
	ofStranger = limits{formBytes, recordBytes, strangers}
)

// fit reports whether the limits are complete, and name a share that the callers of a route have.
func (l limits) fit(anonymous bool) bool {
	return l.request > 0 && l.response > 0 && l.share != 0 && anonymous == (l.share != callersCompany)
}

// companyOfLink returns the company that a link claims to be for, or "" if it names no valid one.
func companyOfLink(r *http.Request) string {
	if company := r.URL.Query().Get("company"); punch.ValidCompany(company) {
		return company
	}
	return ""
}

// sharedBy returns the company whose share the call uses, which is "" for strangers.
func (c *call) sharedBy() string {
	if c.limits.share == linkedCompany {
		return companyOfLink(c.r)
	}
	return c.caller.Company
}

// maxBody returns the size of the largest body that the call may have.
func (c *call) maxBody() int64 { return min(c.limits.request, c.api.cfg.MaxBody) }

// checkResponse refuses a response over the route's limit, which the node would have to keep for as long as a slow caller
// reads it. The refusal is not final, because the size of stored data is no fault of the caller.
func (c *call) checkResponse() error {
	if c.buf.Len() <= c.limits.response {
		return nil
	}
	err := punch.Errorf(punch.Unavailable, "the response would have more than %d bytes; ask for fewer people or dates", c.limits.response)
	err.RetryAfter = time.Minute
	return err
}
