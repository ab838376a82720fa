package apitest

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/jackc/pgx/v5"
	standard "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
	"github.com/punchclock/punchclock/node/internal/testkit"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// hookShop is a shop whose owner is olga.
type hookShop struct {
	*Shop
	owner string
}

func newHookShop(t *testing.T, env *testkit.Deployment) hookShop {
	t.Helper()
	s := NewShop(t, env, "olga", "ana")
	return hookShop{s, s.SessionOf(s.OwnerCode("olga"))}
}

// addHook adds a webhook for pay periods, and returns its secret.
func (s hookShop) addHook(name, url string, want int) string {
	s.T.Helper()
	body := object{"webhook": name, "url": url, "kinds": []string{"period"}}
	return Call[struct{ Secret string }](s.Shop, s.owner, "POST /v1/webhooks", body, want).Secret
}

func (s hookShop) addOperatorsHook(name, url string) error {
	_, err := s.Env.Store.AddWebhook(s.T.Context(), access.Operator("test"), feed.Webhook{Company: s.Company, Name: name, URL: url, Secret: feed.NewSecret()})
	return err
}

func (s hookShop) hook(name string) webhooks.Webhook {
	s.T.Helper()
	all := Call[struct{ Webhooks []webhooks.Webhook }](s.Shop, s.owner, "GET /v1/webhooks", nil, 200).Webhooks
	i := slices.IndexFunc(all, func(w webhooks.Webhook) bool { return w.Name == name })
	if i < 0 {
		s.T.Fatalf("the webhooks are %+v, want %s among them", all, name)
	}
	return all[i]
}

// until polls until got returns want.
func (s hookShop) until(want string, got func() any) {
	s.T.Helper()
	for deadline := time.Now().Add(time.Minute); fmt.Sprint(got()) != want; time.Sleep(50 * time.Millisecond) {
		if time.Now().After(deadline) {
			s.T.Fatalf("got %v, want %s", got(), want)
		}
	}
}

// awaitResult waits until the newest result has a kind, outcome and status, such as "test delivered 200".
func (s hookShop) awaitResult(name, want string) {
	s.T.Helper()
	s.until(want, func() any {
		results := s.hook(name).Results
		if len(results) == 0 {
			return "no result"
		}
		return fmt.Sprintf("%s %s %d", results[0].Kind, results[0].Outcome, results[0].Status)
	})
}

func (s hookShop) addPeriod(daysAgo int) {
	s.T.Helper()
	body := object{"from": s.DateIn(-daysAgo), "to": s.DateIn(-daysAgo), "closed": false}
	if got := s.send(s.owner, fmt.Sprint("PUT /v1/periods/p", daysAgo), body, nil); got.status >= 300 {
		s.T.Fatalf("adding the period %v: got %d %s", body, got.status, got.body)
	}
}

func TestAnOwnersWebhookGetsTheChosenKindsSigned(t *testing.T) {
	longtest.Keep(t, "it is the main path of owners' webhooks")
	t.Parallel()
	s := newHookShop(t, shared.For(t))
	var status atomic.Int64
	status.Store(200)
	received := make(chan response, 100)
	url := s.Env.ReceiveWebhooks(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		received <- response{header: r.Header, body: body}
		http.Error(w, "confidential", int(status.Load()))
	})) + "/in?key=hush"
	secret := s.addHook("hr", url, 201)
	Call[object](s.Shop, s.owner, "POST /v1/webhooks/hr/test", object{}, 204)
	Call[object](s.Shop, s.owner, "POST /v1/webhooks/hr/test", object{}, 429)
	s.awaitResult("hr", "test delivered 200")

	status.Store(410)
	s.Post("/v1/corrections", object{"id": IDAt(time.Now()), "employee": "ana", "op": "note", "work_date": s.DateIn(-5), "reason": "unwanted"})
	s.addPeriod(9)
	s.awaitResult("hr", "period refused 410")
	Call[object](s.Shop, s.owner, "POST /v1/webhooks/hr/test", object{}, 409)
	status.Store(202)
	Call[object](s.Shop, s.owner, "PUT /v1/webhooks/hr", object{"url": url, "kinds": []string{"period", "erasure"}}, 204)
	s.awaitResult("hr", "period delivered 202")
	if got := s.hook("hr"); got.MadeBy != "olga" || got.MadeByName != "OLGA" || got.Disabled || got.Testing || got.Waiting > 0 || len(got.Results) != 3 {
		t.Errorf("got %+v, want an idle webhook of Olga with three results", got)
	}

	verifier, err := standard.NewWebhook(secret)
	s.must(err)
	doc, err := openapi3.NewLoader().LoadFromFile(contractFile())
	s.must(err)
	for _, kind := range []string{"test", "period", "period"} {
		got := <-received
		s.must(verifier.Verify(got.body, got.header))
		var body map[string]any
		s.must(json.Unmarshal(got.body, &body))
		s.must(doc.Components.Schemas["WebhookDelivery"].Value.VisitJSON(body))
		if body["kind"] != kind {
			t.Errorf("received %s, want the kind %s", got.body, kind)
		}
	}
	if list := string(s.send(s.owner, "GET /v1/webhooks", nil, nil).body); strings.Contains(list, secret) || strings.Contains(list, "confidential") {
		t.Errorf("the list has the secret or a response's body: %s", list)
	}

	Call[object](s.Shop, s.owner, "DELETE /v1/webhooks/hr", nil, 204)
	Call[object](s.Shop, s.owner, "DELETE /v1/webhooks/hr", nil, 404)
	history := fmt.Sprint(Call[object](s.Shop, s.owner, "GET /v1/history?kind=webhook&fresh=1", nil, 200))
	for _, want := range []string{"hr added", "hr tested", "hr changed", "hr removed", "OLGA"} {
		if !strings.Contains(history, want) || strings.Contains(history, "hush") {
			t.Errorf("the history should have %q and not the URL's query: %s", want, history)
		}
	}
}

func TestOwnersWebhooksNeverReachAPrivateAddress(t *testing.T) {
	t.Parallel()
	s := newHookShop(t, testkit.Start(t, testkit.Config{Regions: []string{home}, Flags: []string{"--webhook-private"}}))
	var reached atomic.Bool
	private := s.Env.ReceiveWebhooksAt(t, "10.0.0.1", http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/operator" {
			t.Errorf("the private server got a request for %s", r.URL)
		}
		reached.Store(true)
	}))
	s.must(s.addOperatorsHook("ops", private+"/operator"))
	s.addHook("redirected", s.Env.ReceiveWebhooks(t, http.RedirectHandler(private+"/redirected", http.StatusTemporaryRedirect)), 201)
	s.addPeriod(9)
	s.awaitResult("redirected", "period refused 307")
	s.until("true", func() any { return reached.Load() })

	// The node now has an idle connection to the private server, which must not be used for an owner.
	s.addHook("plain", strings.Replace(private, "https", "http", 1), 400)
	s.addHook("direct", private+"/owner", 201)
	Call[object](s.Shop, s.owner, "POST /v1/webhooks/direct/test", object{}, 204)
	s.awaitResult("direct", "test no_public_address 0")
	_, err := s.Env.Store.ReplayWebhook(t.Context(), access.Operator("test"), s.Company, "direct", 1)
	s.must(err)
	s.awaitResult("direct", "period no_public_address 0")
}

func TestASlowReceiverDelaysNoOtherCompany(t *testing.T) {
	t.Parallel()
	slow := newHookShop(t, shared.For(t))
	other := newHookShop(t, shared.For(t))
	var requests atomic.Int64
	slow.addHook("hr", slow.Env.ReceiveWebhooks(t, http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		requests.Add(1)
		<-t.Context().Done()
	})), 201)
	other.addHook("hr", other.Env.ReceiveWebhooks(t, http.HandlerFunc(func(http.ResponseWriter, *http.Request) {})), 201)
	slow.addPeriod(9)
	slow.until("1", func() any { return requests.Load() })
	other.addPeriod(9)
	other.awaitResult("hr", "period delivered 200")
	if got := slow.hook("hr").Results; len(got) > 0 || requests.Load() != 1 {
		t.Errorf("the slow receiver has %d requests and the results %v, want its first request still open", requests.Load(), got)
	}
}

func TestOnlyOwnersManageWebhooksAndOnlyTheirOwn(t *testing.T) {
	t.Parallel()
	s := newHookShop(t, shared.For(t))
	stranger := newHookShop(t, shared.For(t))
	url := s.Env.ReceiveWebhooks(t, http.HandlerFunc(func(http.ResponseWriter, *http.Request) {})) + "/"
	s.must(s.addOperatorsHook("ops", url))
	s.addHook("ops", url, 409)
	for i := range webhooks.MaxPerCompany {
		s.addHook(fmt.Sprint("hr", i), url+strings.Repeat("a", webhooks.MaxURL-len(url)), 201)
	}
	s.addHook("more", url, 409)
	if err := s.addOperatorsHook("hr0", url); err == nil || s.hook("hr0").Operator {
		t.Errorf("the operator adding an owner's name: got %v, want a refusal", err)
	}
	if got := s.hook("ops"); !got.Operator || got.URL != "" {
		t.Errorf("got %+v, want the operator's webhook without its URL", got)
	}
	refused := func(token, name string, want int) {
		Call[object](s.Shop, token, "PUT /v1/webhooks/"+name, object{"url": url, "kinds": webhooks.Kinds}, want)
		Call[object](s.Shop, token, "POST /v1/webhooks/"+name+"/test", object{}, want)
		Call[object](s.Shop, token, "DELETE /v1/webhooks/"+name, nil, want)
	}
	refused(s.owner, "ops", 403)
	refused(stranger.owner, "hr0", 404)
	for _, role := range []string{"manager", "payroll", "employee"} {
		token := s.TokenOf(role, "ana")
		refused(token, "hr0", 403)
		Call[object](s.Shop, token, "GET /v1/webhooks", nil, 403)
		hookShop{s.Shop, token}.addHook("mine", url, 403)
	}
}

func TestAnErasureRemovesTheMakerOfAWebhook(t *testing.T) {
	t.Parallel()
	s := newHookShop(t, shared.For(t))
	hookShop{s.Shop, s.SessionOf(s.OwnerCode("ana"))}.addHook("hr", s.Env.ReceiveWebhooks(t, http.NotFoundHandler()), 201)
	s.Grant(s.owner, "ana", "manager", "", 200)
	s.PostAs(s.owner, "/v1/roster/employees?rebuild=1", object{"employee": "ana", "name": "ANA", "active_to": s.DateIn(-2)})
	s.Run("employee", "erase", s.Company, "ana", "--reason=request", "--confirm-owed", "--database-url="+s.Env.DatabaseURL(home))
	if got := s.hook("hr"); got.MadeBy != "" || got.MadeByName != "" {
		t.Errorf("got %+v, want no maker", got)
	}
}

func TestOwnersWebhooksKeepTheirStoredForm(t *testing.T) {
	t.Parallel()
	s := newHookShop(t, testkit.Start(t, testkit.Config{Regions: []string{home}}))
	url := s.Env.ReceiveWebhooks(t, http.NotFoundHandler())
	s.addHook("hr", url, 201)

	db, err := pgx.Connect(t.Context(), s.Env.DatabaseURL(home))
	s.must(err)
	defer func() { s.must(db.Close(t.Context())) }()
	var served bool
	s.must(db.QueryRow(t.Context(), `SELECT state = 'active' OR url <> '' FROM webhooks WHERE webhook = 'hr'`).Scan(&served))
	if served {
		t.Error("the row has the state or the address of an operator's webhook")
	}
}

func TestAnOwnersWebhookMovesWithItsCompany(t *testing.T) {
	longtest.Skip(t, "it starts two nodes and moves a company")
	t.Parallel()
	s := newHookShop(t, testkit.Start(t, testkit.Config{Regions: []string{home, "ap-south"}}))
	s.Entry = "ap-south"
	s.addHook("hr", s.Env.ReceiveWebhooks(t, http.HandlerFunc(func(http.ResponseWriter, *http.Request) {})), 201)
	s.Run("company", "move", s.Company, "--to=ap-south", "--database-url="+s.Env.DatabaseURL(home))
	s.Entry = home
	s.addPeriod(9)
	s.awaitResult("hr", "period delivered 200")
}
