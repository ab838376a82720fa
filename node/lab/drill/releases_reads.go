package drill

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/enrol"
)

// phone is a signed-in employee, and the status that its requests must get.
type phone struct {
	token  string
	status int
}

// enrolPhones signs in two phones with the running release, and revokes one of them.
func (r *upgradeRun) enrolPhones(ctx context.Context, release string) error {
	company := r.state.Companies[0].ID
	for name, status := range map[string]int{"kept-" + release: http.StatusOK, "lost-" + release: http.StatusUnauthorized} {
		text, err := r.operate(ctx, "enrol", "create", company, name)
		if err != nil {
			return fmt.Errorf("enrol create: %w\n%s", err, text)
		}
		_, rest, _ := strings.Cut(string(text), name+"\t")
		code, _, _ := strings.Cut(rest, "\n")
		p := phone{enrol.NewToken(), status}
		body := fmt.Sprintf(`{"code":%q,"token":%q}`, code, p.token)
		if err := r.state.Call(ctx, "", http.MethodPost, "/v1/session", body, new(struct{})); err != nil {
			return err
		}
		r.phones = append(r.phones, p)
	}
	return r.run(ctx, "enrol", "revoke", company, "lost-"+release)
}

// checkReads asks each node for what a rollback can break while punches still succeed.
func (r *upgradeRun) checkReads(ctx context.Context, when string) {
	today := time.Now().UTC().Format(time.DateOnly)
	failures := make(map[string]error)
	const (
		boards  = "boards load"
		exports = "exports are whole"
		phones  = "only revoked phones are refused"
	)
	for i, n := range r.state.Nodes {
		ask := func(what, token, path string, status int, part string) {
			if failures[what] == nil {
				_, failures[what] = awaitResponse(ctx, token, n.PublicURL+path, status, part)
			}
		}
		c := r.state.Companies[i%len(r.state.Companies)]
		ask(boards, c.Token, "/v1/days", http.StatusOK, `"counts"`)
		ask(exports, c.Token, "/v1/export/totals?from="+today+"&to="+today, http.StatusOK, endOfExport)
		for _, p := range r.phones {
			ask(phones, p.token, "/v1/session", p.status, "")
		}
	}
	for _, what := range []string{boards, exports, phones} {
		r.checkThat(when+", "+what, failures[what])
	}
}
