package apitest

import (
	"bytes"
	"cmp"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"os"
	"strings"
	"sync"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/getkin/kin-openapi/openapi3filter"
	"github.com/getkin/kin-openapi/routers"
	"github.com/getkin/kin-openapi/routers/legacy"
)

// contractFile finds the OpenAPI document from the folder of any package under node.
func contractFile() string {
	folder, _ := os.Getwd() // loading the document reports a failure
	return folder[:max(0, strings.LastIndex(folder, "/node/"))] + "/node/internal/api/openapi.yaml"
}

var contract = sync.OnceValues(func() (routers.Router, error) {
	doc, err := openapi3.NewLoader().LoadFromFile(contractFile())
	if err != nil {
		return nil, err
	}
	return legacy.NewRouter(doc)
})

// URL returns the address of the node that takes the shop's requests.
func (s *Shop) URL() string { return s.Env.URL(cmp.Or(s.Entry, home)) }

func (s *Shop) must(err error) {
	s.T.Helper()
	if err != nil {
		s.T.Fatal(err)
	}
}

type response struct {
	status int
	header http.Header
	body   []byte
}

// send sends a request such as "GET /v1/company". A []byte body is sent as a file, and any other body as JSON.
func (s *Shop) send(token, line string, body any, header http.Header) response {
	s.T.Helper()
	var sent bytes.Buffer
	media := "application/json"
	if file, ok := body.([]byte); ok {
		media = "application/octet-stream"
		sent.Write(file)
	} else if body != nil {
		s.must(json.NewEncoder(&sent).Encode(body))
	}
	method, path, _ := strings.Cut(line, " ")
	r, err := http.NewRequestWithContext(s.T.Context(), method, s.URL()+path, &sent)
	s.must(err)
	r.Header.Set("Content-Type", media)
	if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	maps.Copy(r.Header, header)
	got, err := http.DefaultClient.Do(r)
	s.must(err)
	content, err := io.ReadAll(got.Body)
	closeErr := got.Body.Close()
	s.must(err)
	s.must(closeErr)
	return response{got.StatusCode, got.Header, content}
}

// decode fails unless the response to a request matches the OpenAPI document.
func decode[T any](s *Shop, line string, got response) (result T) {
	s.T.Helper()
	router, err := contract()
	s.must(err)
	method, path, _ := strings.Cut(line, " ")
	r, err := http.NewRequestWithContext(s.T.Context(), method, path, nil)
	s.must(err)
	route, _, err := router.FindRoute(r)
	if err == nil {
		err = openapi3filter.ValidateResponse(r.Context(), (&openapi3filter.ResponseValidationInput{
			RequestValidationInput: &openapi3filter.RequestValidationInput{Request: r, Route: route},
			Status:                 got.status, Header: got.header, Options: &openapi3filter.Options{IncludeResponseStatus: true},
		}).SetBodyBytes(got.body))
	}
	if err == nil && len(got.body) > 0 {
		err = json.Unmarshal(got.body, &result)
	}
	if err != nil {
		s.T.Fatalf("%s: got %d %.300s: %v", line, got.status, got.body, err)
	}
	return result
}

// Call sends a request such as "GET /v1/company". It fails unless the response has the wanted status and matches the
// OpenAPI document.
func Call[T any](s *Shop, token, line string, body any, want int) T {
	s.T.Helper()
	got := s.send(token, line, body, nil)
	if got.status != want {
		s.T.Fatalf("%s %v: got %d %s, want %d", line, body, got.status, got.body, want)
	}
	return decode[T](s, line, got)
}

// Calendar reads a feed as a calendar app does, without a token.
func (s *Shop) Calendar(path string, want int) string {
	s.T.Helper()
	got := s.send("", "GET "+path, nil, nil)
	if got.status != want {
		s.T.Fatalf("GET %s: got %d %.200s, want %d", path, got.status, got.body, want)
	}
	return string(got.body)
}

// Post is PostAs by the shop's manager.
func (s *Shop) Post(path string, body any) {
	s.T.Helper()
	s.PostAs(s.Token, path, body)
}

// PostAs posts to the first node that answers, and fails if anything is refused.
func (s *Shop) PostAs(token, path string, body any) {
	s.T.Helper()
	text, err := json.Marshal(body)
	if err != nil {
		s.T.Fatal(err)
	}
	var answer struct {
		Refused []any `json:"refused"`
	}
	state := s.Env.State()
	if err := state.Call(s.T.Context(), token, "POST", path, string(text), &answer); err != nil || len(answer.Refused) > 0 {
		s.T.Fatalf("POST %s %s: %v, refused %v", path, text, err, answer.Refused)
	}
}

// Stored returns the first page of a table of the roster.
func Stored[T any](s *Shop, kind string) []T {
	s.T.Helper()
	return Call[struct{ Entries []T }](s, s.Token, "GET /v1/roster/"+kind+"?fresh=1", nil, 200).Entries
}
