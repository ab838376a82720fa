package api

import (
	"encoding/json/v2"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/etag"
)

// answerEditable is answerDerived for a resource whose changes accept If-Match.
func (c *call) answerEditable(body any, age time.Duration, version string) (reply, error) {
	r, err := c.answerDerived(body, age)
	r.version = version
	return r, err
}

func (c *call) ifMatch() etag.Condition {
	return etag.Condition(strings.Join(c.r.Header.Values("If-Match"), ","))
}

// answerSaved responds to a change with the resource and its new ETag.
func (c *call) answerSaved(body any, version string) (reply, error) {
	r, err := c.answerChange(body, true)
	c.w.Header().Set("ETag", etag.Of(version, c.buf.Bytes()))
	return r, err
}

// answerDerived encodes body as JSON, for a response that gets an ETag and an Age header.
func (c *call) answerDerived(body any, age time.Duration) (reply, error) {
	c.buf.Reset()
	if err := json.MarshalWrite(c.buf, body); err != nil {
		return reply{}, err
	}
	return reply{status: http.StatusOK, derived: true, age: age}, nil
}

// privateAnswer lets the client cache a response, but makes it revalidate before each use.
var privateAnswer = []string{"private, no-cache"}

// unchanged sets the caching headers of a derived response, and reports whether If-None-Match shows that the client
// already has the body. The ETag is computed from the encoded body, so a 304 saves the transfer but not the database
// read.
func (c *call) unchanged(age time.Duration, version string) bool {
	h := c.w.Header()
	tag := etag.Of(version, c.buf.Bytes())
	h["Etag"] = []string{tag}
	h["Age"] = []string{strconv.FormatInt(int64(age.Round(time.Second)/time.Second), 10)}
	h["Cache-Control"] = privateAnswer
	for given := range strings.SplitSeq(c.r.Header.Get("If-None-Match"), ",") {
		if given = strings.TrimPrefix(strings.TrimSpace(given), "W/"); given == tag || given == "*" {
			return true
		}
	}
	return false
}

// answerChange returns the response to a stored change. Its status is 201 if the change is new, and 200 if an earlier
// request has stored it.
func (c *call) answerChange(body any, replayed bool) (reply, error) {
	r, err := c.answerDerived(body, 0)
	r.derived = false
	if !replayed {
		r.status = http.StatusCreated
	}
	return r, err
}
