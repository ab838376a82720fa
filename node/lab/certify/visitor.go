package certify

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/routes"
)

const (
	// patience is how long a request is repeated. Many succeed only once background work has caught up, such as a seal or a
	// mail, or once a follower read sees the step before.
	patience = 30 * time.Second
	// mostFailures ends a visitor's requests, because later steps depend on earlier ones.
	mostFailures = 3
)

// visitor sends the requests of one company's people to one node, one after the other.
type visitor struct {
	*run
	client     *http.Client
	node, home string
	today      time.Time
	// values has the tokens of the callers by their names, and whatever else a placeholder may name.
	values   map[string]string
	failures []error
}

func (v *visitor) fill(text string) string {
	return routes.Fill(text, v.today, func(name string) string {
		if name == "mail" {
			return v.mailed("anna", unsubscribeKey)
		}
		return v.values[name]
	})
}

var unsubscribeKey = regexp.MustCompile(`[?&#]key=([\w-]+)`)

// mailed returns the first group of a pattern in a person's latest message that has it, or "".
func (v *visitor) mailed(person string, pattern *regexp.Regexp) string {
	return v.inbox.Find(person+"@"+v.values["company"]+".example", pattern)
}

// do repeats a request until it succeeds, and returns the response. The caller is a name in values, with or without
// braces. A failure is noted, and returns "".
func (v *visitor) do(ctx context.Context, caller, request, body string) (response string) {
	v.insist(ctx, request, func() (err error) {
		response, err = v.send(ctx, caller, request, body)
		return err
	})
	routes.Remember(response, v.values)
	return response
}

// read is do for a response that is needed as JSON.
func (v *visitor) read(ctx context.Context, caller, request, body string, into any) {
	if response := v.do(ctx, caller, request, body); response != "" {
		if err := json.Unmarshal([]byte(response), into); err != nil {
			v.failures = append(v.failures, fmt.Errorf("%s: %w", request, err))
		}
	}
}

// insist repeats try until it succeeds or patience has passed, and then notes its error.
func (v *visitor) insist(ctx context.Context, what string, try func() error) {
	if len(v.failures) >= mostFailures {
		return
	}
	for deadline := time.Now().Add(v.slowed(patience)); ; {
		err := try()
		if err == nil {
			return
		}
		if time.Now().After(deadline) || !routine.Sleep(ctx, 300*time.Millisecond) {
			v.failures = append(v.failures, fmt.Errorf("%s: %s: %w", v.values["company"], what, err))
			return
		}
	}
}

// command runs an operator's command, and returns its output.
func (v *visitor) command(ctx context.Context, args ...string) string {
	output, err := v.operate(ctx, v.home, args...)
	if err != nil {
		v.failures = append(v.failures, err)
	}
	return string(output)
}

// send makes one attempt. An import that refuses a row counts as a failure.
func (v *visitor) send(ctx context.Context, caller, request, body string) (string, error) {
	method, path, _ := strings.Cut(v.fill(request), " ")
	r, err := http.NewRequestWithContext(ctx, method, v.node+path, strings.NewReader(v.fill(body)))
	if err != nil {
		return "", err
	}
	r.Header.Set("Content-Type", "application/json")
	if body != "" && body[0] != '{' && body[0] != '[' {
		r.Header.Set("Content-Type", "text/csv")
	}
	if caller != "" {
		r.Header.Set("Authorization", "Bearer "+v.values[strings.Trim(caller, "{}")])
	}
	got, err := v.client.Do(r)
	if err != nil {
		return "", err
	}
	text, err := io.ReadAll(got.Body)
	if err := errors.Join(err, got.Body.Close()); err != nil {
		return "", err
	}
	var result struct{ Refused []any }
	_ = json.Unmarshal(text, &result) // not every response is JSON
	if got.StatusCode >= http.StatusMultipleChoices || len(result.Refused) > 0 {
		return "", fmt.Errorf("%s %.300s", got.Status, strings.TrimSpace(string(text)))
	}
	return string(text), nil
}
