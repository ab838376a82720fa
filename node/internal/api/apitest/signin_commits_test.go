package apitest

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/access/signin"
	"github.com/punchclock/punchclock/node/internal/testkit"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/mailsink"
	"github.com/punchclock/punchclock/node/lab/passkey"
	"github.com/punchclock/punchclock/node/lab/sqlrelay"
)

func TestAProofWithATokenBeginsItsSessionAtOnce(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga")
	olga := s.SessionOf(s.OwnerCode("olga"))
	key, codes := addPasskey(s, olga), recoveryCodes(s, olga, 201)
	if !Call[struct {
		TakesToken bool `json:"takes_token"`
	}](s, "", "GET /v1/sign-in", nil, 200).TakesToken {
		t.Error("a lone node does not say that it takes a token")
	}

	token := enrol.NewToken()
	offered(s, "recovery", object{"code": codes[0], "token": "secret"}, 400)
	offered(s, "recovery", object{"code": codes[0], "token": olga}, 400)
	code := offered(s, "recovery", object{"code": codes[0], "token": token}, 200)
	s.Holds(token, ownerRoles...)
	if again := offered(s, "recovery", object{"code": codes[0], "token": token}, 200); again != code {
		t.Errorf("a repeated request got the code %s, want %s", again, code)
	}
	Call[object](s, "", "POST /v1/session", object{"code": code, "token": token}, 200)
	refusesCode(s, code, 404)
	offered(s, "recovery", object{"code": codes[0], "token": enrol.NewToken()}, 404)
	Call[object](s, token, "DELETE /v1/session", nil, 204)
	offered(s, "recovery", object{"code": codes[0], "token": token}, 404)

	signed := key.assertion(s)
	signed["token"] = enrol.NewToken()
	offered(s, "passkey", signed, 200)
	offered(s, "passkey", signed, 200) // its response was lost
	s.Holds(signed["token"].(string), ownerRoles...)
	signed["token"] = enrol.NewToken()
	offered(s, "passkey", signed, 404)
}

// globalShop is a shop on a node that takes its database for CockroachDB.
type globalShop struct {
	*Shop
	commits atomic.Int64 // to GLOBAL tables
	slow    atomic.Bool  // such a commit waits as on CockroachDB
	codes   sync.Map     // address to chan string
}

func newGlobalShop(t *testing.T, people ...string) *globalShop {
	longtest.SkipUnlessKept(t)
	if cluster.TestEngines()[0].Name != cluster.Postgres {
		t.Skip("the relay needs PostgreSQL")
	}
	g := new(globalShop)
	mailedCode := regexp.MustCompile(`(?s)\nTo: <(.*?)>.*\n\n.*\b(\d{4} ?\d{4})\b`)
	sink, err := mailsink.Start(func(message []byte) {
		if found := mailedCode.FindSubmatch(message); found != nil {
			g.mailbox(string(found[1])) <- string(found[2])
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(sink.Close)
	relay := sqlrelay.Config{Cockroach: true, OnGlobalCommit: func() {
		g.commits.Add(1)
		if g.slow.Load() {
			time.Sleep(sqlrelay.GlobalCommitWait)
		}
	}}
	own := testkit.Start(t, testkit.Config{Relay: &relay, Regions: []string{home}, Flags: []string{
		"--public-origins=" + passkeyOrigin, "--mail-server=" + sink.Addr(), "--mail-tls=none", "--mail-interval=1s", "--mail-from=clock@cafe.example",
	}})
	g.Shop = NewShop(t, own, people...)
	return g
}

func (g *globalShop) mailbox(address string) chan string {
	box, _ := g.codes.LoadOrStore(address, make(chan string, signin.MailsPerDay))
	return box.(chan string)
}

func (g *globalShop) connect() *pgx.Conn {
	conn, err := pgx.Connect(g.T.Context(), g.Env.DatabaseURL(home))
	g.must(err)
	g.T.Cleanup(func() { _ = conn.Close(context.Background()) })
	return conn
}

// giveAddresses returns when the people can sign in as ID@cafe.example.
func (g *globalShop) giveAddresses(people ...string) {
	var rows []object
	for _, id := range people {
		rows = append(rows, object{"employee": id, "name": id, "email": id + "@cafe.example"})
	}
	g.PostAs(g.TokenOf("operator", "root"), "/v1/roster/employees", rows)
	for conn, indexed := g.connect(), 0; indexed < len(people); time.Sleep(100 * time.Millisecond) {
		g.must(conn.QueryRow(g.T.Context(), `SELECT count(*) FROM credentials WHERE kind = 'address'`).Scan(&indexed))
	}
}

// post repeats a request that the node is too busy for, as a person would.
func post[T any](g *globalShop, path string, body object) T {
	for {
		got := g.send("", "POST "+path, body, nil)
		if got.status < 300 {
			return decode[T](g.Shop, "POST "+path, got)
		}
		if got.status != http.StatusServiceUnavailable && got.status != http.StatusTooManyRequests {
			g.T.Fatalf("POST %s: %d %s", path, got.status, got.body)
		}
		time.Sleep(time.Second)
	}
}

// prove signs in with a proof as the page does, and returns the token.
func (g *globalShop) prove(way string, proof object) string {
	token := enrol.NewToken()
	proof["token"] = token
	code := post[struct{ Offers []signin.Ticket }](g, "/v1/sign-in/"+way, proof).Offers[0].Code
	post[object](g, "/v1/session", object{"code": code, "token": token})
	return token
}

func (g *globalShop) byPasskey(key authenticator) string {
	return g.prove("passkey", object{"credential": key.Assert(post[passkey.Options](g, "/v1/sign-in/passkey/options", object{}))})
}

func (g *globalShop) byMail(id string) string {
	request := enrol.NewToken()
	post[object](g, "/v1/sign-in/mail", object{"email": id + "@cafe.example", "request": request})
	select {
	case code := <-g.mailbox(id + "@cafe.example"):
		return g.prove("mail/code", object{"request": request, "code": code})
	case <-time.After(time.Minute):
		g.T.Errorf("%s got no code", id)
		return ""
	}
}

func TestASignInCommitsToGlobalTablesOnceAndWaitsForNoLock(t *testing.T) {
	g := newGlobalShop(t, "olga")
	olga := g.SessionOf(g.OwnerCode("olga"))
	key, codes, invitation := addPasskey(g.Shop, olga), recoveryCodes(g.Shop, olga, 201), g.Invitation(olga, "olga")
	g.giveAddresses("olga")
	key.try(g.Shop, 200) // the first challenge creates the key
	_, err := g.connect().Exec(t.Context(), `BEGIN; SELECT 1 FROM timesheets FOR UPDATE`)
	g.must(err)

	for _, way := range []struct {
		name    string
		commits int64
		signIn  func() string
	}{
		{"a passkey", 1, func() string { return g.byPasskey(key) }},
		{"a recovery code", 1, func() string { return g.prove("recovery", object{"code": codes[0]}) }},
		{"an invitation", 1, func() string { return g.SessionOf(invitation) }},
		{"a mailed code", 2, func() string { return g.byMail("olga") }},
	} {
		g.commits.Store(0)
		Call[object](g.Shop, way.signIn(), "GET /v1/session", nil, 200)
		if got := g.commits.Load(); got != way.commits {
			t.Errorf("a sign-in with %s committed to GLOBAL tables %d times, want %d", way.name, got, way.commits)
		}
	}
}

func TestNoSignInOutlivesAConcurrentRevocation(t *testing.T) {
	g := newGlobalShop(t, "olga", "anna")
	olga := g.SessionOf(g.OwnerCode("olga"))
	for range 20 {
		key := addPasskey(g.Shop, g.SessionOf(g.Invitation(olga, "anna")))
		var racers sync.WaitGroup
		for range 4 {
			proof := key.assertion(g.Shop)
			proof["token"] = enrol.NewToken()
			racers.Go(func() { g.send("", "POST /v1/sign-in/passkey", proof, nil) })
		}
		Call[object](g.Shop, olga, "DELETE /v1/employees/anna/devices", nil, 200)
		racers.Wait()
		if left, err := g.Env.Store.Devices(t.Context(), g.Company, "anna", ""); err != nil || len(left) > 0 {
			t.Fatalf("after a revocation there are the devices %+v (%v)", left, err)
		}
	}
}

// With -v the test logs how long the shift took.
func TestAShiftSignsInWhilePunchesGoOn(t *testing.T) {
	var people []string
	for n := range 200 {
		people = append(people, fmt.Sprintf("p%03d", n))
	}
	g := newGlobalShop(t, people...)
	withKeys, withMail := people[:100], people[100:]
	keys := make(map[string]authenticator)
	for _, invited := range Call[struct{ Invitations []access.Invitation }](g.Shop, g.Token, "POST /v1/invitations", object{"employees": withKeys}, 201).Invitations {
		keys[invited.Employee] = addPasskey(g.Shop, g.SessionOf(invited.Code))
	}
	g.giveAddresses(withMail...)
	g.slow.Store(true)

	began := time.Now()
	var shift sync.WaitGroup
	tokens := make([]string, len(people))
	for i, id := range people {
		shift.Go(func() {
			if key, has := keys[id]; has {
				tokens[i] = g.byPasskey(key)
			} else {
				tokens[i] = g.byMail(id)
			}
		})
	}
	signedIn := make(chan struct{})
	go func() {
		shift.Wait()
		close(signedIn)
	}()
	punches := 0
	for waiting := true; waiting; punches++ {
		Call[object](g.Shop, g.Token, "POST /v1/punches", object{"id": IDAt(time.Now()), "employee": people[punches%len(people)], "kind": "in"}, 201)
		select {
		case <-signedIn:
			waiting = false
		case <-time.After(200 * time.Millisecond):
		}
	}
	t.Logf("%d people signed in within %s, during which %d punches were recorded", len(people), time.Since(began).Round(time.Second), punches)
	for i, token := range tokens {
		if got := Call[struct{ Subject string }](g.Shop, token, "GET /v1/session", nil, 200).Subject; got != people[i] {
			t.Errorf("%s is signed in as %q", people[i], got)
		}
	}
}
