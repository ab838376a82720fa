package api

import (
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"io"
	"mime"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// trustedLength is the most bytes that are allocated on the strength of Content-Length alone. Without a limit, thousands
// of callers could exhaust memory by announcing the largest body and sending nothing.
const trustedLength = 16 << 10

// readBody reads the request's body into the call's buffer, up to the route's limit. The Content-Type must be JSON or one
// of the types in others.
func (c *call) readBody(others ...string) error {
	limit := c.maxBody()
	if err := checkMedia(c.r.Header, others...); err != nil {
		return err
	}
	if c.r.ContentLength > limit {
		return tooLarge(limit)
	}
	if c.r.ContentLength > 0 {
		// ReadFrom would grow the buffer again unless it has MinRead spare bytes after the body.
		c.buf.Grow(int(min(c.r.ContentLength, trustedLength)) + bytes.MinRead)
	}
	_, err := c.buf.ReadFrom(http.MaxBytesReader(c.w, c.r.Body, limit))
	var exceeded *http.MaxBytesError
	switch {
	case errors.As(err, &exceeded):
		return tooLarge(limit)
	case err != nil:
		return punch.Retryable(punch.Unavailable, time.Second, "the body arrived incomplete; send it again with the same ids", err)
	default:
		return nil
	}
}

func tooLarge(limit int64) error {
	return punch.Errorf(punch.TooLarge, "the body must be at most %d bytes", limit)
}

func checkMedia(h http.Header, others ...string) error {
	if encoding := h.Get("Content-Encoding"); encoding != "" && !strings.EqualFold(encoding, "identity") {
		return punch.Errorf(punch.UnsupportedMedia, "the body must not be compressed")
	}
	contentType := h.Get("Content-Type")
	if contentType == "application/json" { // fast path for what nearly every caller sends
		return nil
	}
	types := append([]string{"application/json"}, others...)
	if mediaType, _, err := mime.ParseMediaType(contentType); err != nil || !slices.Contains(types, mediaType) {
		return punch.Errorf(punch.UnsupportedMedia, "the body's Content-Type must be %s", strings.Join(types, " or "))
	}
	return nil
}

// wirePunch is a punch as a caller sends it. The optional members are pointers, because an empty text differs from an
// absent one. A null counts as absent: many JSON libraries write it for a field that is not set.
type wirePunch struct {
	ID       string  `json:"id"`
	Employee string  `json:"employee"`
	Kind     string  `json:"kind"`
	At       *string `json:"at"`
	Source   *string `json:"source"`
	Note     *string `json:"note"`

	Job   string       `json:"job"`
	Place *punch.Place `json:"place"`
}

var strict = json.RejectUnknownMembers(true)

// decodePunch reads and validates one punch. Its errors are Invalid or UnknownField, and name the field.
func decodePunch(raw []byte, company string) (punch.Request, error) {
	var w wirePunch
	if jsontext.Value(raw).Kind() == jsontext.KindNull { // Unmarshal would leave w unchanged
		return punch.Request{}, punch.Errorf(punch.Invalid, "the punch must be a JSON object")
	}
	if err := json.Unmarshal(raw, &w, strict); err != nil {
		return punch.Request{}, decodeError(err)
	}
	request, err := w.toRequest(company)
	if err != nil {
		return punch.Request{}, err
	}
	return request, request.Validate()
}

func (w *wirePunch) toRequest(company string) (punch.Request, error) {
	c := punch.Request{Company: company, Employee: w.Employee, Kind: punch.Kind(w.Kind), Job: w.Job}
	var err error
	if c.ID, err = punch.ParseID(w.ID); err != nil {
		return punch.Request{}, punch.InvalidField("id", "%s", punch.ErrNotUUIDv7)
	}
	if w.At != nil {
		if c.At, err = parseInstant(*w.At); err != nil {
			return punch.Request{}, punch.InvalidField("at", "must be an RFC 3339 time such as 2026-03-01T08:59:30.125+01:00")
		}
	}
	if w.Source != nil {
		if *w.Source == "" { // so that a device that has lost its name finds out
			return punch.Request{}, punch.InvalidField("source", "must not be empty; leave it out instead")
		}
		c.Source = *w.Source
	}
	if w.Note != nil { // an empty note is the same as none
		c.Note = *w.Note
	}
	if w.Place != nil {
		c.Place = *w.Place
		// The place is validated here because Request.Validate would take an empty place for an absent one.
		return c, c.Place.Validate()
	}
	return c, nil
}

var errInstant = errors.New("not an RFC 3339 time")

// parseInstant reads an RFC 3339 time and truncates it to microseconds. It refuses three deviations that time.Parse
// accepts: hours of one digit, a comma before the fraction, and offsets that no zone has (go.dev/issue/54580).
func parseInstant(s string) (time.Time, error) {
	t, err := time.Parse(time.RFC3339, s)
	if err != nil || s[len("2006-01-02T1")] == ':' || s[len("2006-01-02T15:04:05")] == ',' {
		return time.Time{}, errInstant
	}
	if zone := s[len(s)-len("07:00"):]; s[len(s)-1] != 'Z' && (zone[:2] > "23" || zone[3:] > "59") {
		return time.Time{}, errInstant
	}
	return punch.Microseconds(t), nil
}

// decodeObject decodes the body of any request other than a punch. Its errors are Invalid or UnknownField, and name the
// field.
func decodeObject(raw []byte, into any) error {
	if jsontext.Value(raw).Kind() == jsontext.KindNull { // Unmarshal would leave it unchanged
		return punch.Errorf(punch.Invalid, "the body must be a JSON object")
	}
	if err := json.Unmarshal(raw, into, strict); err != nil {
		return decodeErrorOf(err, "body")
	}
	return nil
}

func decodeError(err error) *punch.Error { return decodeErrorOf(err, "punch") }

// decodeErrorOf replaces the messages of the JSON package, which change between releases and quote the input.
func decodeErrorOf(err error, what string) *punch.Error {
	if syntactic, ok := errors.AsType[*jsontext.SyntacticError](err); ok {
		field := fieldOf(syntactic.JSONPointer)
		switch {
		case errors.Is(syntactic, jsontext.ErrDuplicateName):
			return punch.InvalidField(field, "must appear only once")
		case errors.Is(syntactic.Err, io.ErrUnexpectedEOF):
			return endsEarly(field)
		}
		return punch.InvalidField(field, "is not valid JSON in UTF-8, at byte %d", syntactic.ByteOffset)
	}
	if semantic, ok := errors.AsType[*json.SemanticError](err); ok {
		field := fieldOf(semantic.JSONPointer)
		switch {
		case errors.Is(semantic.Err, json.ErrUnknownName):
			return unknownField(field, what)
		case field == "":
			return punch.Errorf(punch.Invalid, "the %s must be a JSON object", what)
		case what == "punch" && field != "place" && field != "distance_meters":
			return punch.InvalidField(field, "must be a string")
		default:
			return punch.InvalidField(field, "has a type or value that openapi.yaml does not allow")
		}
	}
	if errors.Is(err, io.EOF) {
		return endsEarly("")
	}
	return punch.Errorf(punch.Invalid, "the body is not valid JSON")
}

// unknownWait is the Retry-After for an unknown field. After this time a client tries another node, which may run a newer
// release. The wait must not be short, because a program with a misspelt field retries for as long as it runs.
const unknownWait = 10 * time.Second

// unknownField returns a retryable error for an unknown field. During an upgrade or after a rollback, a node of a newer
// release may know the field. Ignoring the field instead would silently lose its value.
func unknownField(field, what string) *punch.Error {
	return &punch.Error{Code: punch.UnknownField, Field: field, RetryAfter: unknownWait,
		Message: "is not a field of a " + what + " in this node's release; correct its name, or send it again when all nodes are upgraded"}
}

func endsEarly(field string) *punch.Error {
	return punch.InvalidField(field, "the JSON is empty or ends too early")
}

// fieldOf returns the name of the JSON member at p. The name is the caller's input, so it is truncated to punch.MaxName.
func fieldOf(p jsontext.Pointer) string {
	name := p.LastToken()
	return strings.ToValidUTF8(name[:min(len(name), punch.MaxName)], "")
}
