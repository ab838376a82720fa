package workload

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"sync"
	"testing"

	"github.com/punchclock/punchclock/node/lab/routes"
)

const (
	onlyReads    = "it stores nothing"
	needsMail    = "the drill's nodes have no mail server; package visitor covers it"
	needsPasskey = "the drill's nodes have no domain for passkeys; package visitor covers it"
	needsPush    = "the drill's nodes have no push service; package visitor covers it"
	oneSet       = "new recovery codes end the old ones, so two journeys of the only owner would refuse each other; package visitor covers it"
)

// leftOut has the routes that may write, and that no journey uses, each with its reason.
var leftOut = map[string]string{
	"POST /v1/people/{employee}/pin":              onlyReads,
	"POST /v1/imports/impact":                     onlyReads,
	"POST /v1/sign-in/preview":                    onlyReads,
	"POST /v1/providers/{provider}/token":         "it only relays a request to an identity provider",
	"PUT /v1/company/sign-in":                     "it needs an identity provider, and would lock the owner out",
	"PUT /v1/restore/review":                      "it stores nothing without a restore, after which Recover uses it",
	"PUT /v1/me/statements/{period}/confirmation": "it needs a seal, for which no journey can wait during a fault; package visitor covers it",
	"PUT /v1/me/punches/{id}/place":               "it needs a site that checks places, whose marks change no hours; package visitor covers it",
	"POST /v1/waiting-time/decisions":             "it stores the rows of POST /v1/corrections",
	"POST /v1/pay-runs/misplaced-punches":         "it stores the rows of POST /v1/corrections",
	"POST /v1/imports/parts":                      "it stores the rows of POST /v1/corrections",
	"PUT /v1/company/self-approval":               "its list of people changes with other journeys' roles; package visitor covers it",
	"PUT /v1/company/closing-request":             "the drill closes companies without a request",
	"PUT /v1/me/push":                             needsPush,
	"POST /v1/me/push/devices":                    needsPush,
	"DELETE /v1/me/push/devices/{id}":             needsPush,
	"POST /v1/me/recovery-codes":                  oneSet,
	"POST /v1/sign-in/recovery":                   oneSet,
	"POST /v1/sign-in/mail":                       needsMail,
	"POST /v1/sign-in/mail/code":                  needsMail,
	"PUT /v1/me/confirmed-email":                  needsMail,
	"POST /v1/mail/invitations":                   needsMail,
	"POST /v1/mail/subscription":                  needsMail,
	"POST /v1/sign-in/passkey/options":            needsPasskey,
	"POST /v1/sign-in/passkey":                    needsPasskey,
	"POST /v1/me/passkeys/options":                needsPasskey,
	"POST /v1/me/passkeys":                        needsPasskey,
	"DELETE /v1/me/passkeys/{id}":                 needsPasskey,
}

func mustContract(t *testing.T) *routes.Contract {
	t.Helper()
	text, err := os.ReadFile("../../internal/api/openapi.yaml")
	if err != nil {
		t.Fatal(err)
	}
	contract, err := routes.ParseContract(text)
	if err != nil {
		t.Fatal(err)
	}
	return contract
}

// recordRoutes starts a proxy in front of a node, which notes the routes that have succeeded.
func recordRoutes(t *testing.T, node string) (proxyURL string, used *sync.Map) {
	target, err := url.Parse(node)
	if err != nil {
		t.Fatal(err)
	}
	contract := mustContract(t)
	used = new(sync.Map)
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.ModifyResponse = func(r *http.Response) error {
		if r.StatusCode/100 == 2 {
			used.Store(contract.RouteOf(r.Request.Method+" "+r.Request.URL.Path), true)
		}
		return nil
	}
	server := httptest.NewServer(proxy)
	t.Cleanup(server.Close)
	return server.URL, used
}

func wantEveryRoute(t *testing.T, used *sync.Map) {
	listed := 0
	all := mustContract(t).Writing
	for _, route := range all {
		_, isUsed := used.Load(route)
		switch {
		case isUsed && leftOut[route] != "":
			t.Errorf("the workload uses %s: take it out of leftOut", route)
		case leftOut[route] != "":
			listed++
		case !isUsed:
			t.Errorf("no journey has succeeded with %s: add a step to errands.go, or give the reason in leftOut", route)
		}
	}
	if listed != len(leftOut) {
		t.Errorf("only %d of the %d entries of leftOut are unused routes", listed, len(leftOut))
	}
	t.Logf("the workload uses %d of %d writing routes", len(all)-listed, len(all))
}
