package certify

import (
	"context"
	"encoding/json/v2"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/access/signin"
	"github.com/punchclock/punchclock/node/lab/passkey"
	"github.com/punchclock/punchclock/node/lab/routes"
	"github.com/punchclock/punchclock/node/punch"
)

// The nodes accept passkeys for this domain, which is never contacted.
const (
	passkeyDomain = "certify.example"
	passkeyOrigin = "https://" + passkeyDomain
)

// useRoutes takes three companies through the routes that the workload does not use. Their homes are the first and the last
// region, and each is served by the other region's node. The cafe lives the life of package routes. The chain has sites and
// teams, whose lists have many statements, and moves to the other home in the end. The office banks overtime.
func (r *run) useRoutes(ctx context.Context) error {
	client := &http.Client{Transport: new(http.Transport), Timeout: r.slowed(patience)}
	defer client.CloseIdleConnections()
	nodes := r.env.Nodes()
	first := nodes[0]
	last := nodes[len(nodes)-1]
	cafe := &visitor{run: r, client: client, home: first.Region, node: last.PublicURL}
	chain := &visitor{run: r, client: client, home: last.Region, node: first.PublicURL}
	office := &visitor{run: r, client: client, home: first.Region, node: last.PublicURL}

	var tours sync.WaitGroup
	tours.Go(func() {
		cafe.found(ctx, "cafe")
		cafe.live(ctx, routes.Life)
	})
	tours.Go(func() {
		chain.found(ctx, "chain")
		chain.runChain(ctx)
		chain.signInEveryWay(ctx)
		chain.moveTo(ctx, first.Region)
	})
	tours.Go(func() {
		office.found(ctx, "office")
		office.live(ctx, officeLife)
	})
	tours.Wait()
	r.tap.refuseUnfinished()
	return errors.Join(slices.Concat(cafe.failures, chain.failures, office.failures)...)
}

var oneTimeCode = regexp.MustCompile(`\b[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{4}\b`)

// found creates a company with the callers, the values and the punches that routes.Life expects.
func (v *visitor) found(ctx context.Context, company string) {
	v.today = time.Now().UTC()
	v.values = map[string]string{
		"company": company, "punch": punch.NewID().String(), "id": punch.NewID().String(), "other": punch.NewID().String(),
		"owner": enrol.NewToken(), "token": enrol.NewToken(), "phone": enrol.NewToken(), "calendar": strings.Repeat("c", 64),
		"old": punch.IDAt(v.today.Truncate(24*time.Hour).AddDate(0, 0, -15).Add(8 * time.Hour)).String(),
	}
	v.command(ctx, "company", "create", company, "--name="+company, "--home-region="+v.home, "--time-zone=UTC")
	v.values["code"] = oneTimeCode.FindString(v.command(ctx, "enrol", "owner", company, "mia", "--owner-name=Mia"))
	v.do(ctx, "", "POST /v1/session", `{"code":"{code}","token":"{owner}"}`)
	v.sign(ctx, "lead", "--role=manager", "--subject=lea", "--team=Floor")
	v.sign(ctx, "anna", "--role=employee", "--subject=anna")
	v.sign(ctx, "door", "--role=kiosk", "--subject=door")
	v.sign(ctx, "operator", "--role=operator", "--subject=certify")

	v.do(ctx, "anna", "POST /v1/punches", `{"id":"{punch}","employee":"anna","kind":"in"}`)
	v.do(ctx, "owner", "POST /v1/punches", `{"id":"{old}","employee":"anna","kind":"in"}`)
	v.do(ctx, "door", "POST /v1/sources/door/contact", `{"waiting":0}`)
}

// sign gives a caller a development token.
func (v *visitor) sign(ctx context.Context, caller string, claims ...string) {
	args := []string{"token", "--key-file=" + v.env.Path("development-key.json"), "--company=" + v.values["company"]}
	token, err := v.env.Run(ctx, append(args, claims...)...)
	if err != nil {
		v.failures = append(v.failures, err)
	}
	v.values[caller] = token
}

// live takes some steps in their order. In a body, {new} is a new id at each use.
func (v *visitor) live(ctx context.Context, steps []routes.Step) {
	for _, step := range steps {
		v.do(ctx, step.Caller, step.Request, strings.ReplaceAll(step.Body, "{new}", punch.NewID().String()))
	}
}

var mailedCode = regexp.MustCompile(`\b(\d{4} ?\d{4})\b`)

// signInEveryWay takes the ways in that need a mailbox or an authenticator. The owner must have an e-mail address.
func (v *visitor) signInEveryWay(ctx context.Context) {
	var options passkey.Options
	v.read(ctx, "owner", "POST /v1/me/passkeys/options", `{}`, &options)
	key, credential := passkey.New(passkeyDomain, passkeyOrigin, options)
	v.do(ctx, "owner", "POST /v1/me/passkeys", asJSON(map[string]any{"credential": credential}))
	v.read(ctx, "", "POST /v1/sign-in/passkey/options", `{}`, &options)
	v.do(ctx, "", "POST /v1/sign-in/passkey", asJSON(map[string]any{"credential": key.Assert(options), "token": v.values["phone"]}))
	v.do(ctx, "", "POST /v1/session", `{"code":"{code}","token":"{phone}"}`)

	v.insist(ctx, "the index of e-mail addresses", func() error { return v.findAddress(ctx, "mia") })
	v.do(ctx, "", "POST /v1/sign-in/mail", `{"email":"mia@{company}.example","request":"{token}"}`)
	v.insist(ctx, "a code by e-mail", func() error {
		if v.values["mailed"] = v.mailed("mia", mailedCode); v.values["mailed"] == "" {
			return errors.New("none has arrived")
		}
		return nil
	})
	_, _ = v.send(ctx, "", "POST /v1/sign-in/mail/code", `{"request":"{token}","code":"wrong"}`) // it is refused, and counted
	v.do(ctx, "", "POST /v1/sign-in/mail/code", `{"request":"{token}","code":"{mailed}"}`)

	var account struct{ Passkeys [1]struct{ ID string } }
	v.read(ctx, "owner", "GET /v1/me/sign-in", "", &account)
	v.do(ctx, "owner", "DELETE /v1/me/passkeys/"+account.Passkeys[0].ID, "")
}

// findAddress fails until a person can ask for a code by e-mail. Nodes index new addresses in the background, from old reads,
// and on purpose no response tells whether an address is known. A request that comes too early gets no mail.
func (v *visitor) findAddress(ctx context.Context, person string) error {
	return withConnection(ctx, v.scratch.config(), func(conn *pgx.Conn) error {
		found, err := column(ctx, conn, `SELECT subject FROM credentials WHERE digest = $1`,
			signin.AddressDigest(person+"@"+v.values["company"]+".example"))
		if err == nil && len(found) == 0 {
			return errors.New("it lacks the address")
		}
		return err
	})
}

// moveTo gives the company another home. A move needs more privileges than the operators' role has.
func (v *visitor) moveTo(ctx context.Context, home string) {
	if home == v.home {
		return
	}
	_, err := v.env.Run(ctx, "company", "move", v.values["company"], "--to="+home, "--database-url="+v.tap.url(migratorRole, v.home))
	if err != nil {
		v.failures = append(v.failures, fmt.Errorf("moving a company: %w", err))
	}
	v.do(ctx, "anna", "GET /v1/me/visit", "")
}

func asJSON(value map[string]any) string {
	text, _ := json.Marshal(value, json.Deterministic(true)) // the values are strings and maps of strings
	return string(text)
}
