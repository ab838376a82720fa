package cluster

import (
	"context"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"
)

// callTimeout is a node's own limit for a read and for a change of attendance, and some more.
const callTimeout = 10 * time.Second

// Call sends a request to the public API and decodes the answer. It asks the nodes in turn until one of them does as it is
// asked. A request with a body must be one that may be repeated.
func (s *State) Call(ctx context.Context, token, method, path, body string, answer any) error {
	failed := errors.New("no node answered")
	for _, n := range s.Nodes {
		err := s.call(ctx, token, method, n.PublicURL+path, body, answer)
		if err == nil {
			return nil
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

func (s *State) call(ctx context.Context, token, method, url, body string, answer any) error {
	ctx, cancel := s.Tempo.WithTimeout(ctx, callTimeout)
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, method, url, strings.NewReader(body))
	if err != nil {
		return err
	}
	r.Header.Set("Authorization", "Bearer "+token)
	if body != "" {
		r.Header.Set("Content-Type", "application/json")
	}
	r.Close = true // a few requests need no idle connections
	res, err := http.DefaultClient.Do(r)
	if err != nil {
		return err
	}
	defer res.Body.Close() //nolint:errcheck // only read
	text, err := io.ReadAll(res.Body)
	if err == nil && res.StatusCode/100 != 2 {
		err = fmt.Errorf("%s %s: %s: %s", method, url, res.Status, text)
	}
	if err != nil || res.StatusCode == http.StatusNoContent {
		return err
	}
	return json.Unmarshal(text, answer)
}
