package visitor

import (
	"context"
	"encoding/json/v2"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access/signin"
	"github.com/punchclock/punchclock/node/lab/issuer"
	"github.com/punchclock/punchclock/node/lab/mailsink"
	"github.com/punchclock/punchclock/node/lab/passkey"
)

// The nodes accept passkeys for this domain, which is never contacted.
const (
	passkeyDomain = "visitor.example"
	passkeyOrigin = "https://" + passkeyDomain
)

// NodeFlags returns the flags with which nodes accept a visitor's passkeys, and mail to the sink of Config.Inbox.
func NodeFlags(sink *mailsink.Sink) []string {
	return []string{
		"--public-origins=" + passkeyOrigin,
		"--mail-server=" + sink.Addr(), "--mail-tls=none", "--mail-interval=1s", "--mail-from=clock@" + passkeyDomain,
	}
}

var mailedCode = regexp.MustCompile(`\b(\d{4} ?\d{4})\b`)

// SignInEveryWay takes the ways in that need a mailbox or an authenticator. The owner must have an e-mail address.
func (v *Visitor) SignInEveryWay(ctx context.Context) {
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
	const enterCode = "POST /v1/sign-in/mail/code"
	for _, stop := range v.cfg.Stops(enterCode) {
		_, _ = v.send(ctx, stop, "", enterCode, `{"request":"{token}","code":"wrong"}`) // it is refused, and counted
	}
	v.do(ctx, "", enterCode, `{"request":"{token}","code":"{mailed}"}`)

	var account struct{ Passkeys [1]struct{ ID string } }
	v.read(ctx, "owner", "GET /v1/me/sign-in", "", &account)
	v.do(ctx, "owner", "DELETE /v1/me/passkeys/"+account.Passkeys[0].ID, "")
}

// findAddress fails until a person can ask for a code by e-mail. Nodes index new addresses in the background, from old reads,
// and on purpose no response tells whether an address is known. A request that comes too early gets no mail.
func (v *Visitor) findAddress(ctx context.Context, person string) error {
	conn, err := pgx.ConnectConfig(ctx, v.cfg.Database)
	if err != nil {
		return err
	}
	defer conn.Close(ctx) //nolint:errcheck // only read
	digest := signin.AddressDigest(person + "@" + v.cfg.Company + ".example")
	err = conn.QueryRow(ctx, `SELECT subject FROM credentials WHERE digest = $1`, digest).Scan(new(string))
	if errors.Is(err, pgx.ErrNoRows) {
		return errors.New("it lacks the address")
	}
	return err
}

// ProviderEntry returns the entry of --identity-providers that SignInAtProvider needs for a company. It identifies people by their
// ids, because nodes would learn of a new e-mail address only after a minute.
func ProviderEntry(provider *issuer.Issuer, company string) string {
	return fmt.Sprintf("%[1]s: {issuer: '%[2]s', client-id: %[1]s, company: %[1]s, employee-claim: sub}", company, provider.URL())
}

// SignInAtProvider signs anna in at the company's identity provider.
func (v *Visitor) SignInAtProvider(ctx context.Context) {
	var granted struct{ Token string }
	v.read(ctx, "", "POST /v1/providers/{company}/token", asJSON(map[string]any{
		"code": "anna", "code_verifier": strings.Repeat("v", 64), "nonce": issuer.Nonce,
		"redirect_uri": passkeyOrigin + "/sign-in/{company}",
	}), &granted)
	v.values["provided"] = granted.Token
	v.do(ctx, "provided", "GET /v1/session", "")
}

func asJSON(value map[string]any) string {
	text, _ := json.Marshal(value, json.Deterministic(true)) // the values are strings, booleans and maps of them
	return string(text)
}
