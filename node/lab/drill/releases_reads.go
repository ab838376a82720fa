package drill

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// readPatience covers a refusal under load, an export that first folds for 20 s, and the 5 s in which a revocation spreads.
const readPatience = 45 * time.Second

// phone is a signed-in employee, and the status that its requests must get.
type phone struct {
	token  string
	status int
}

// enrolPhones signs in two phones with the running release, and revokes one of them.
func (s *target) enrolPhones(ctx context.Context, release string) error {
	company := s.state.Companies[0].ID
	for name, status := range map[string]int{"kept-" + release: http.StatusOK, "lost-" + release: http.StatusUnauthorized} {
		text, err := s.operate(ctx, "enrol", "create", company, name)
		if err != nil {
			return fmt.Errorf("enrol create: %w\n%s", err, text)
		}
		_, rest, _ := strings.Cut(string(text), name+"\t")
		code, _, _ := strings.Cut(rest, "\n")
		p := phone{enrol.NewToken(), status}
		body := fmt.Sprintf(`{"code":%q,"token":%q}`, code, p.token)
		if err := s.state.Call(ctx, "", http.MethodPost, "/v1/session", body, new(struct{})); err != nil {
			return err
		}
		s.releases.phones = append(s.releases.phones, p)
	}
	if text, err := s.operate(ctx, "enrol", "revoke", company, "lost-"+release); err != nil {
		return fmt.Errorf("enrol revoke: %w\n%s", err, text)
	}
	return nil
}

// checkReads asks each node for what a rollback can break while punches still succeed.
func (s *target) checkReads(ctx context.Context, when string) {
	today := time.Now().UTC().Format(time.DateOnly)
	failures := make(map[string]error)
	const (
		boards  = "boards load"
		exports = "exports are whole"
		phones  = "only revoked phones are refused"
	)
	for i, n := range s.state.Nodes {
		ask := func(what, token, path string, status int, part string) {
			if failures[what] == nil {
				failures[what] = awaitResponse(ctx, token, n.PublicURL+path, status, part)
			}
		}
		c := s.state.Companies[i%len(s.state.Companies)]
		ask(boards, c.Token, "/v1/days", http.StatusOK, `"counts"`)
		ask(exports, c.Token, "/v1/export/totals?from="+today+"&to="+today, http.StatusOK, "\n#end")
		for _, p := range s.releases.phones {
			ask(phones, p.token, "/v1/session", p.status, "")
		}
	}
	for _, what := range []string{boards, exports, phones} {
		s.checkThat(when+", "+what, failures[what])
	}
}

func (s *target) checkThat(what string, failure error) {
	c := Check{What: what, Limit: "yes", Measured: "yes", OK: failure == nil}
	if failure != nil {
		c.Measured = "no"
		s.notes = append(s.notes, what+": "+failure.Error())
	}
	s.checks = append(s.checks, c)
}

// awaitResponse repeats a GET until the response has the status and contains part.
func awaitResponse(ctx context.Context, token, url string, status int, part string) error {
	ctx, cancel := context.WithTimeout(ctx, readPatience)
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	r.Header.Set("Authorization", "Bearer "+token)
	r.Close = true
	for last := "no response"; ; {
		if res, err := http.DefaultClient.Do(r); err == nil {
			text, err := io.ReadAll(res.Body)
			_ = res.Body.Close() // only read
			if err == nil && res.StatusCode == status && strings.Contains(string(text), part) {
				return nil
			}
			last = fmt.Sprintf("%s: %.300s", res.Status, text)
		}
		if !routine.Sleep(ctx, time.Second) {
			return fmt.Errorf("GET %s: %s; want status %d with %q", url, last, status, part)
		}
	}
}
