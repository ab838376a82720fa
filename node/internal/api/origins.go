package api

import (
	"net/http"
	"slices"
)

// These are the headers that a page of another origin may send, and those that it may read in a response.
const (
	requestHeaders = "Authorization, Content-Type, If-Match, If-None-Match, Last-Event-ID, Punchclock-Waiting"
	answerHeaders  = "Age, Content-Disposition, Date, ETag, Location, Retry-After, WWW-Authenticate, " +
		"Punchclock-Complete-Until, Punchclock-Home-Region, Punchclock-Node, Punchclock-Outstanding, " +
		"Punchclock-Pages, Punchclock-Resend-Since, Punchclock-Restored-At, Punchclock-Served-By, " +
		"Punchclock-Upload-After, Punchclock-Warning"
)

// All responses to pages of other origins share these header values, so they must not be modified.
var (
	variesByOrigin = []string{"Origin"}
	exposedHeaders = []string{answerHeaders}
)

// preflight implements CORS for the configured origins, and reports whether it has answered the request. It responds to a
// preflight request itself. For any other request it only sets the headers, before the gate runs, so that a page can read
// refusals too. Other origins get no CORS headers, so browsers block their pages. The API uses no cookies, so a foreign
// page cannot use a caller's session.
func (a *API) preflight(w http.ResponseWriter, r *http.Request) bool {
	origin := r.Header.Get("Origin")
	if origin == "" || !slices.Contains(a.cfg.Origins, origin) {
		return false
	}
	h := w.Header()
	h.Set("Access-Control-Allow-Origin", origin)
	h["Vary"] = variesByOrigin
	if r.Method != http.MethodOptions || r.Header.Get("Access-Control-Request-Method") == "" {
		h["Access-Control-Expose-Headers"] = exposedHeaders
		return false
	}
	h.Set("Access-Control-Allow-Methods", "GET, POST, PUT, DELETE")
	h.Set("Access-Control-Allow-Headers", requestHeaders)
	h.Set("Access-Control-Max-Age", "7200") // browsers keep it for two hours at most
	a.endIfLeaving(h)
	w.WriteHeader(http.StatusNoContent)
	return true
}
