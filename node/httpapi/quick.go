package httpapi

import (
	"bytes"
	"context"
	"fmt"
	"math"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/admission"
	"github.com/punchclock/punchclock/node/punch"
)

const punchesPath = "/v1/punches"

// AtDoor asks the gate about a request before net/http reads it. The bytes must be all that has come on the connection
// since the last answer. Only a punch that is wholly there and of the usual form is judged here. Whatever is unusual
// passes. A punch that is admitted has waited for its turn. An answer overwrites the request.
//
// Under overload most requests are refused. net/http takes more than half of the time of a refusal: it parses, allocates,
// and follows the connection's state. So the answer is made before. It has no Date, which RFC 9110 leaves open for 503.
func (a *API) AtDoor(request []byte) (answer []byte, v admission.Verdict) {
	token, _, ok := plainPunch(request)
	if !ok || a.deps.Draining() || a.deps.ClockWrong() { // these add headers to an answer
		return nil, admission.Pass
	}
	start := time.Now()
	wait, ok := a.askHomeAndGate(a.deps.Auth.CompanyHint(token))
	if ok {
		return nil, admission.Admitted
	}
	a.punchDoor.recordKind(context.Background(), requestKind{
		requestCount{http.MethodPost, string(punch.Overloaded)}, http.StatusServiceUnavailable}, time.Since(start))
	raw := &a.fullRaw[min(len(a.fullRaw)-1, int(math.Ceil(wait.Seconds())))]
	answer = append(request[:0], raw.head...)
	if after := a.deps.Levels.UploadAfter(true); after > 0 {
		answer = strconv.AppendInt(append(answer, uploadAfter+": "...), int64(math.Ceil(after.Seconds())), 10)
		answer = append(answer, lineEnd...)
	}
	return append(answer, raw.body...), admission.Refused
}

// rawRefusal is an answer in HTTP/1.1. Further headers fit between head and body.
type rawRefusal struct{ head, body []byte }

func newRawRefusals(door *atDoor, node string) []rawRefusal {
	list := make([]rawRefusal, len(door.answers))
	for i := range list {
		a, r := &door.answers[i], &list[i]
		r.head = fmt.Appendf(nil, "HTTP/1.1 503 Service Unavailable\r\nPunchclock-Node: %s\r\nCache-Control: %s\r\n"+
			"X-Content-Type-Options: %s\r\nContent-Type: %s\r\nRetry-After: %s\r\nContent-Length: %s\r\n",
			node, noStore[0], noSniff[0], problemContent[0], a.retryAfter[0], a.length[0])
		r.body = append([]byte("\r\n"), a.body...)
	}
	return list
}

var (
	punchLine = []byte("POST " + punchesPath + " HTTP/1.1\r\n")
	lineEnd   = []byte("\r\n")
	headEnd   = []byte("\r\n\r\n")
)

// plainPunch returns token and body of a request. It is ok only if the bytes are exactly one request to record a
// punch, with one length and one token. The request must not end its connection.
func plainPunch(request []byte) (token string, body []byte, ok bool) {
	if !bytes.HasPrefix(request, punchLine) {
		return "", nil, false
	}
	end := bytes.Index(request, headEnd)
	if end < len(punchLine) {
		return "", nil, false
	}
	length := -1
	for head := request[len(punchLine) : end+len(lineEnd)]; len(head) > 0; {
		line, rest, _ := bytes.Cut(head, lineEnd)
		head = rest
		name, value, found := bytes.Cut(line, []byte(":"))
		if !found || !plainHeader(name, value) { // net/http decides what it means
			return "", nil, false
		}
		value = bytes.TrimSpace(value)
		switch {
		case is(name, "Content-Length"):
			n, good := decimal(value)
			if !good || length >= 0 {
				return "", nil, false
			}
			length = n
		case is(name, "Authorization"):
			scheme, credentials, _ := bytes.Cut(value, []byte(" "))
			if token != "" || !is(scheme, "Bearer") {
				return "", nil, false
			}
			token = string(bytes.TrimSpace(credentials))
		case is(name, "Origin"): // a browser needs further headers to read the answer
			return "", nil, false
		case is(name, "Connection") && !is(value, "keep-alive"), is(name, "Transfer-Encoding"), is(name, "Expect"), is(name, "Upgrade"):
			return "", nil, false
		}
	}
	body = request[end+len(headEnd):]
	return token, body, token != "" && length == len(body)
}

// plainHeader keeps whatever two readers might read differently away from this one.
func plainHeader(name, value []byte) bool {
	for _, c := range name {
		if c != '-' && (c < '0' || c > '9') && (c|0x20 < 'a' || c|0x20 > 'z') {
			return false
		}
	}
	for _, c := range value {
		if c < ' ' || c > '~' {
			return false
		}
	}
	return len(name) > 0
}

func is(name []byte, want string) bool {
	return len(name) == len(want) && strings.EqualFold(string(name), want)
}

// decimal reads a length of at most six digits: more than any buffer holds.
func decimal(digits []byte) (n int, ok bool) {
	if len(digits) == 0 || len(digits) > 6 {
		return 0, false
	}
	for _, d := range digits {
		if d < '0' || d > '9' {
			return 0, false
		}
		n = 10*n + int(d-'0')
	}
	return n, true
}
