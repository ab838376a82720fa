package api

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"math"
	"net/http"
	"strconv"
	"time"

	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/plumbing/etag"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/tracing"
)

// refusals has the status and the title of each code (RFC 9457).
var refusals = map[punch.Code]struct {
	status int
	title  string
}{
	punch.Invalid:          {http.StatusBadRequest, "A field is not valid"},
	punch.Unauthenticated:  {http.StatusUnauthorized, "The token is missing or invalid"},
	punch.Forbidden:        {http.StatusForbidden, "The token does not allow this"},
	punch.UnknownCompany:   {http.StatusNotFound, "The company is not known"},
	punch.NotFound:         {http.StatusNotFound, "Not found"},
	punch.MethodNotAllowed: {http.StatusMethodNotAllowed, "The method is not allowed here"},
	punch.Conflict:         {http.StatusConflict, "It contradicts what is stored"},
	punch.TooLarge:         {http.StatusRequestEntityTooLarge, "The body is too large"},
	punch.UnsupportedMedia: {http.StatusUnsupportedMediaType, "The body must be JSON"},
	punch.ClockAhead:       {http.StatusUnprocessableEntity, "The device's clock is ahead"},
	punch.RateLimited:      {http.StatusTooManyRequests, "Too many requests"},
	punch.Overloaded:       {http.StatusServiceUnavailable, "The service is overloaded"},
	punch.Degraded:         {http.StatusServiceUnavailable, "The service takes punches only"},
	punch.Suspended:        {http.StatusServiceUnavailable, "The company is suspended"},
	punch.UnknownField:     {http.StatusServiceUnavailable, "This node does not know a field"},
	punch.Upgrading:        {http.StatusServiceUnavailable, "The upgrade is not final yet"},
	punch.AwaitsReview:     {http.StatusServiceUnavailable, "This access waits for an owner"},
	punch.Unavailable:      {http.StatusServiceUnavailable, "The service is unavailable"},
}

// wireProblem is the body of every refusal (RFC 9457). It never holds addresses of nodes, SQL or stack traces.
type wireProblem struct {
	Type       string     `json:"type"`
	Title      string     `json:"title"`
	Status     int        `json:"status"`
	Detail     string     `json:"detail"`
	Code       punch.Code `json:"code"`
	Final      bool       `json:"final"`
	Field      string     `json:"field,omitempty"`
	RetryAfter int64      `json:"retry_after,omitzero"` // seconds
	TraceID    string     `json:"trace_id,omitempty"`

	Fault  *table.Error      `json:"fault,omitzero"`  // what is wrong with an imported file
	Result *wireRosterResult `json:"result,omitzero"` // what an import did before it stopped part way

	Unanswered []payroll.Unanswered `json:"unanswered,omitempty"` // what the layout of a refused export lacks
}

// problemType is the prefix of a problem's type. It never changes.
const problemType = "urn:punchclock:problem:"

// newProblem returns the response body for an error that toProblem has returned.
func newProblem(e *punch.Error, traceID string) wireProblem {
	detail := e.Message
	if e.Field != "" { // people read only the detail
		detail = e.Field + ": " + detail
	}
	status := refusals[e.Code].status
	if errors.Is(e.Err, etag.ErrStale) {
		status = http.StatusPreconditionFailed
	}
	problem := wireProblem{
		Type: problemType + string(e.Code), Title: refusals[e.Code].title, Status: status,
		Detail: detail, Code: e.Code, Final: e.Code.Final(), Field: e.Field,
		RetryAfter: retryAfter(e), TraceID: traceID, Fault: fileFault(e.Err), Unanswered: payroll.UnansweredOf(e.Err),
	}
	if errors.Is(e.Err, errMisspelt) {
		problem.Status = http.StatusBadRequest
		problem.Final = true
		problem.RetryAfter = 0
	}
	return problem
}

// retryAfter returns the value of Retry-After in whole seconds, rounded up, for an error after which a retry with the
// same id may succeed. It returns 0 for errors that waiting does not fix, such as a wrong token, and when the client
// should try another node at once.
func retryAfter(e *punch.Error) int64 {
	if e.RetryAfter == elsewhere {
		return 0
	}
	switch refusals[e.Code].status {
	case http.StatusServiceUnavailable, http.StatusTooManyRequests, http.StatusUnprocessableEntity:
		return max(1, int64(math.Ceil(e.RetryAfter.Seconds())))
	default:
		return 0
	}
}

// refuse writes the problem into the call's buffer.
func (c *call) refuse(e *punch.Error) reply {
	problem := newProblem(e, tracing.TraceID(c.ctx))
	if problem.RetryAfter > 0 || e.RetryAfter == elsewhere {
		c.w.Header().Set("Retry-After", strconv.FormatInt(problem.RetryAfter, 10))
	}
	if problem.Status == http.StatusUnauthorized {
		challenge := `Bearer realm="punchclock"`
		if bearer(c.r) != "" {
			challenge += `, error="invalid_token"` // RFC 6750, section 3.1
		}
		c.w.Header().Set("WWW-Authenticate", challenge)
	}
	c.buf.Reset()
	c.buf.Write(appendProblem(c.buf.AvailableBuffer(), problem))
	return reply{status: problem.Status, contentType: "application/problem+json"}
}

func appendProblem(b []byte, problem wireProblem) []byte {
	// A message that quotes a caller's invalid UTF-8 must not fail the answer.
	text, err := json.Marshal(problem, jsontext.AllowInvalidUTF8(true))
	if err != nil { // cannot happen, because a problem holds only strings, numbers and bools
		panic(err)
	}
	return append(b, text...)
}

// readError turns an error without a code into Unavailable, with a message about reading. The default message for such an
// error would speak of recording a punch.
func readError(err error) error {
	if _, known := errors.AsType[*punch.Error](err); known {
		return err
	}
	return punch.Retryable(punch.Unavailable, time.Second, "the punches cannot be read right now; try again", err)
}

// changeError turns an error without a code into Unavailable. It asks for a retry, because every change is idempotent.
func changeError(err error) error {
	if e := punch.AsError(err); e.Err != err { //nolint:errorlint // AsError wraps an uncoded error as it is
		return err
	}
	return punch.Retryable(punch.Unavailable, time.Second, "the change could not be confirmed; send the same request again", err)
}
