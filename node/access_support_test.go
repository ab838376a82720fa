package node_test

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// firm is a company of its own in the shared cluster, used through the API and the command.
type firm struct {
	t  *testing.T
	w  *world
	id string
}

func newFirm(t *testing.T) *firm {
	t.Helper()
	t.Parallel()
	w := mustWorld(t, mustEngines(t)[0])
	return &firm{t, w, w.company(t, "us-east")}
}

// link returns a signed token, which is what a link carries.
func (f *firm) link(role auth.Role, subject string) string {
	f.t.Helper()
	token, err := shared.key.Sign(auth.Claims{
		Company: f.id, Subject: subject, Role: role, Issuer: "punchclock", Audience: "punchclock", TTL: time.Hour,
	}, time.Now())
	if err != nil {
		f.t.Fatal(err)
	}
	return token
}

// call sends a request such as "GET /v1/me", and repeats it after a 503 as a device does.
func (f *firm) call(token, request string, in body, waiting ...string) (a answer) {
	f.t.Helper()
	method, path, _ := strings.Cut(request, " ")
	payload, err := json.Marshal(in)
	if err != nil {
		f.t.Fatal(err)
	}
	eventually(f.t, request+" is answered", func() bool {
		r, err := http.NewRequest(method, f.w.cluster.Nodes()[0].PublicURL+path, bytes.NewReader(payload))
		if err != nil {
			f.t.Fatal(err)
		}
		r.Header = http.Header{"Authorization": {"Bearer " + token}, "Content-Type": {"application/json"}, punch.WaitingHeader: waiting}
		res, err := http.DefaultClient.Do(r)
		if err != nil {
			f.t.Fatal(err)
		}
		defer res.Body.Close() //nolint:errcheck // only read
		a = answer{status: res.StatusCode}
		if err := json.NewDecoder(res.Body).Decode(&a.body); err != nil && err != io.EOF {
			f.t.Fatal(err)
		}
		return a.status != http.StatusServiceUnavailable
	})
	return a
}

func (f *firm) want(status int, token, request string, in body, waiting ...string) body {
	f.t.Helper()
	a := f.call(token, request, in, waiting...)
	if a.status != status {
		f.t.Fatalf("%s %v was answered %d %v, want %d", request, in, a.status, a.body, status)
	}
	return a.body
}

func (f *firm) awaitSignedOut(tokens ...string) {
	f.t.Helper()
	for _, token := range tokens {
		eventually(f.t, "the token is refused", func() bool { return f.call(token, "GET /v1/regions", nil).status == http.StatusUnauthorized })
	}
}

// enrol makes a code with the maker's token and redeems it.
func (f *firm) enrol(maker, role, subject string) (token string) {
	f.t.Helper()
	token = enrol.NewToken()
	made := f.want(201, maker, "POST /v1/codes", body{"role": role, "subject": subject})
	f.want(200, "", "POST /v1/session", body{"code": made["code"], "token": token})
	return token
}

// run runs a command with the operator's database account.
func (f *firm) run(args ...string) string {
	f.t.Helper()
	url := f.w.cluster.Database.URLAs(store.OperatorRole, cluster.DatabaseName, "us-east")
	out, err := exec.CommandContext(longtest.Context(f.t), shared.binary, append(args, "--database-url="+url)...).CombinedOutput()
	if err != nil {
		f.t.Fatalf("punchclock %v: %v\n%s", args, err, out)
	}
	return string(out)
}

func noteOn(employee string) body {
	return body{"id": punch.NewID().String(), "employee": employee, "op": "note", "work_date": "2026-03-02", "reason": "why"}
}

func clockIn(employee, source string, at time.Time) body {
	return body{"id": punch.IDAt(at).String(), "employee": employee, "kind": "in", "source": source}
}
