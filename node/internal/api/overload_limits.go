package api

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
	// response holds one page at a time, and takes a place of a quota instead.
	response int
	share    sharer

	// short is the quota that limitReads takes for the whole request.
	short *quota
	// running is how many reads of this route one company may run at once. If it is zero, readsPerProcessor decides.
	running int
	// costly is the quota of the route's long or expensive part, if it has one. The handler takes it once it has found the
	// request valid. A step that several routes share, such as a preview, names its further quota itself.
	costly *quota
}

// sharer says whose share of a busy node a request uses.
type sharer uint8

const (
	// callersCompany is the company of the request's token.
	callersCompany sharer = iota + 1
	// linkedCompany is the company that a link without a token names in its parameter "company". Anybody can claim any
	// name there, so links have a quota of their own, and only a few at a time use that company's share of the database.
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
	ofRecord   = limits{request: formBytes, response: recordBytes, share: callersCompany, short: readQuota}
	ofPage     = limits{request: formBytes, response: pageBytes, share: callersCompany, short: readQuota}
	ofDocument = limits{request: documentBytes, response: recordBytes, share: callersCompany, short: readQuota}
	ofFile     = limits{request: fileBytes, response: pageBytes, share: callersCompany, short: readQuota}
	ofPunches  = limits{request: math.MaxInt64, response: pageBytes, share: callersCompany}
	ofPIN      = limits{request: 1 << 10, response: recordBytes, share: callersCompany, short: readQuota, costly: pinQuota}
	ofLink     = limits{request: formBytes, response: pageBytes, share: linkedCompany, short: linkQuota}
	ofStranger = limits{request: formBytes, response: recordBytes, share: strangers, short: readQuota}
	// ofVisit lets a company run far more visits than other reads, because a visit mostly waits for its batch. It allows a
	// company about 1,500 visits a second at one node.
	ofVisit = limits{request: formBytes, response: pageBytes, share: callersCompany, short: visitQuota, running: 192}
)

// with returns the limits of a route whose handler takes a quota.
func (l limits) with(costly *quota) limits {
	l.costly = costly
	return l
}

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
