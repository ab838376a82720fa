// Package visitor takes a company through the routes of the API, one request after the other, and reports the requests that do
// not succeed. Together its tours use every route, also those that need a mailbox, an authenticator or an identity provider. It
// does not audit what was stored, as package workload does, and its caller chooses the node for each request.
package visitor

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

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/mailsink"
	"github.com/punchclock/punchclock/node/lab/routes"
	"github.com/punchclock/punchclock/node/punch"
)

// Config describes a company that does not exist yet, and the deployment that it uses. The nodes need NodeFlags.
type Config struct {
	Company, Home string
	// Stops returns the nodes that get a request such as "GET /v1/days?fresh=1", in their order. It is called once for each step,
	// however often the request is repeated.
	Stops func(request string) []Stop
	// Patience is how long a request is repeated. Many succeed only once background work has caught up, such as a seal or a
	// mail, or once a follower read sees the step before.
	Patience time.Duration
	// MostFailures ends the tour, because later steps depend on earlier ones.
	MostFailures int

	Environment *cluster.Environment // signs tokens
	// Operate runs the punchclock command with an operator's access to the database, and returns its output.
	Operate  func(ctx context.Context, args ...string) ([]byte, error)
	Database *pgx.ConnConfig
	Inbox    *mailsink.Inbox
	Client   *http.Client
}

// Stop is a node that gets a request.
type Stop struct {
	URL  string // the base URL of its public API
	Name string // what a failure calls the node
	// Withholds says that the node must refuse the request until an upgrade is final, instead of serving it.
	Withholds bool
}

// Visitor sends the requests of one company's people. It takes one tour, and is not safe for concurrent use.
type Visitor struct {
	cfg   Config
	today time.Time
	// values has the tokens of the callers by their names, and whatever else a placeholder may name.
	values   map[string]string
	failures []error
}

// Err returns the failures so far.
func (v *Visitor) Err() error { return errors.Join(v.failures...) }

func (v *Visitor) fill(text string) string {
	return routes.Fill(text, v.today, func(name string) string {
		if name == "mail" {
			return v.mailed("anna", unsubscribeKey)
		}
		return v.values[name]
	})
}

var unsubscribeKey = regexp.MustCompile(`[?&#]key=([\w-]+)`)

// mailed returns the first group of a pattern in a person's latest message that has it, or "".
func (v *Visitor) mailed(person string, pattern *regexp.Regexp) string {
	return v.cfg.Inbox.Find(person+"@"+v.cfg.Company+".example", pattern)
}

// Live takes some steps in their order. In a body, {new} is a new id at each use.
func (v *Visitor) Live(ctx context.Context, steps []routes.Step) {
	for _, step := range steps {
		v.do(ctx, step.Caller, step.Request, strings.ReplaceAll(step.Body, "{new}", punch.NewID().String()))
	}
}

// do repeats a request at each of its stops until it succeeds, and returns the last response. The caller is a name in values,
// with or without braces. A failure is noted, and returns "".
func (v *Visitor) do(ctx context.Context, caller, request, body string) (response string) {
	for _, stop := range v.cfg.Stops(v.fill(request)) {
		v.insist(ctx, request+" at "+stop.Name, func() (err error) {
			response, err = v.send(ctx, stop, caller, request, body)
			return err
		})
	}
	routes.Remember(response, v.values)
	return response
}

// read is do for a response that is needed as JSON.
func (v *Visitor) read(ctx context.Context, caller, request, body string, into any) {
	if response := v.do(ctx, caller, request, body); response != "" {
		if err := json.Unmarshal([]byte(response), into); err != nil {
			v.failures = append(v.failures, fmt.Errorf("%s: %w", request, err))
		}
	}
}

// insist repeats try until it succeeds or the patience has passed, and then notes its error.
func (v *Visitor) insist(ctx context.Context, what string, try func() error) {
	if len(v.failures) >= v.cfg.MostFailures {
		return
	}
	for deadline := time.Now().Add(v.cfg.Patience); ; {
		err := try()
		if err == nil {
			return
		}
		if time.Now().After(deadline) || !routine.Sleep(ctx, 300*time.Millisecond) {
			v.failures = append(v.failures, fmt.Errorf("%s: %s: %w", v.cfg.Company, what, err))
			return
		}
	}
}

// command runs an operator's command, and returns its output.
func (v *Visitor) command(ctx context.Context, args ...string) string {
	output, err := v.cfg.Operate(ctx, args...)
	if err != nil {
		v.failures = append(v.failures, fmt.Errorf("%w\n%s", err, output))
	}
	return string(output)
}

// send makes one attempt.
func (v *Visitor) send(ctx context.Context, stop Stop, caller, request, body string) (string, error) {
	method, path, _ := strings.Cut(v.fill(request), " ")
	r, err := http.NewRequestWithContext(ctx, method, stop.URL+path, strings.NewReader(v.fill(body)))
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
	got, err := v.cfg.Client.Do(r)
	if err != nil {
		return "", err
	}
	text, err := io.ReadAll(got.Body)
	if err := errors.Join(err, got.Body.Close()); err != nil {
		return "", err
	}
	return judge(stop, got.StatusCode, string(text))
}

// judge returns the body of a response that succeeded. An import that refuses a row counts as a failure, but a dry run may have doubts.
func judge(stop Stop, status int, body string) (string, error) {
	var result struct {
		Code    punch.Code
		Field   string
		Refused []any
		Held    int
		DryRun  bool `json:"dry_run"`
	}
	_ = json.Unmarshal([]byte(body), &result) // not every response is JSON
	onlyAsks := result.DryRun && result.Held == len(result.Refused)
	switch {
	case stop.Withholds && status == http.StatusServiceUnavailable && result.Code == punch.Upgrading:
		return "", nil
	case stop.Withholds && status == http.StatusForbidden && result.Field == "sealed_files": // the link that offers them was withheld
		return "", nil
	case stop.Withholds:
		return "", fmt.Errorf("%d %.300s; want 503 with the code %s", status, strings.TrimSpace(body), punch.Upgrading)
	case status >= http.StatusMultipleChoices || (len(result.Refused) > 0 && !onlyAsks):
		return "", fmt.Errorf("%d %.300s", status, strings.TrimSpace(body))
	default:
		return body, nil
	}
}
