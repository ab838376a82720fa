// Package etag implements If-Match. The ETag of an editable resource has the form "version.digest". The digest covers the
// whole response body, and the version only what an edit can overwrite. If-Match compares only the version, so that a
// form does not go stale because some other part of the body, such as the date, has changed.
package etag

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"strings"

	"github.com/punchclock/punchclock/node/punch"
)

// ErrStale is the cause of a failed Condition, to which the API responds with 412.
var ErrStale = errors.New("stale version")

// Version returns a digest that is equal for values with the same JSON form.
func Version(values ...any) string {
	text, err := json.Marshal(values, json.Deterministic(true), jsontext.AllowInvalidUTF8(true))
	if err != nil { // impossible: the values are stored or sent as JSON
		panic(err)
	}
	return digest(text)
}

// Of returns the ETag of a response. version is empty for a resource that takes no If-Match.
func Of(version string, body []byte) string {
	if version != "" {
		version += "."
	}
	return `"` + version + digest(body) + `"`
}

func digest(b []byte) string {
	sum := sha256.Sum256(b)
	return base64.RawURLEncoding.EncodeToString(sum[:12])
}

// Condition is an If-Match header. An empty one always holds.
type Condition string

// Check compares the condition with the stored version, which is empty if the resource does not exist. It accepts weak
// tags, because a proxy that compresses a response weakens its ETag.
//
// Callers skip the check when their change is already in place, so that a retry succeeds (RFC 9110, section 13.1.1).
func (c Condition) Check(version string) error {
	if c == "" {
		return nil
	}
	for tag := range strings.SplitSeq(string(c), ",") {
		tag = strings.TrimPrefix(strings.TrimSpace(tag), "W/")
		if version != "" && (tag == "*" || strings.HasPrefix(tag, `"`+version+".")) {
			return nil
		}
	}
	return &punch.Error{Code: punch.Conflict, Field: "If-Match", Err: ErrStale,
		Message: "is not the current ETag, so nothing was changed; read the resource again and repeat your edit"}
}
