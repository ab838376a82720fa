package provider

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/go-jose/go-jose/v4/jwt"
	"golang.org/x/oauth2"

	"github.com/punchclock/punchclock/node/punch"
)

// Anyone can start a sign-in without a token, so each node limits the rate of its requests to each provider. The burst
// allows for a whole shift of people who sign in together.
const (
	requestsPerSecond = 50
	requestBurst      = 400
)

// Grant is either an authorization code with the values of its request, or a refresh token.
type Grant struct {
	Code     string `json:"code"`
	Verifier string `json:"code_verifier"`
	Redirect string `json:"redirect_uri"`
	Nonce    string `json:"nonce"`
	Refresh  string `json:"refresh_token"`
}

// Tokens is what a browser keeps. Token is the bearer token for the API.
type Tokens struct {
	Token   string `json:"token"`
	Refresh string `json:"refresh_token,omitempty"`
}

// AuthorizeURL returns the provider's sign-in page. The browser adds redirect_uri, state, nonce and the PKCE challenge.
func (p *Provider) AuthorizeURL(ctx context.Context) (string, error) {
	m, err := p.admit(ctx)
	if err != nil {
		return "", err
	}
	u, err := url.Parse(m.Authorize)
	if err != nil {
		return "", p.unavailable(err)
	}
	query := u.Query()
	for name, value := range p.Parameters {
		query.Set(name, value)
	}
	query.Set("client_id", p.ClientID)
	query.Set("scope", p.Scope)
	query.Set("response_type", "code")
	u.RawQuery = query.Encode()
	return u.String(), nil
}

// Exchange redeems a grant at the provider. Of the provider's errors only invalid_grant is final. The others can be
// retried, because a problem such as an expired client secret is not the caller's fault.
func (p *Provider) Exchange(ctx context.Context, g Grant) (Tokens, error) {
	if err := g.check(p.ID); err != nil {
		return Tokens{}, err
	}
	m, err := p.admit(ctx)
	if err != nil {
		return Tokens{}, err
	}
	got, err := p.redeem(ctx, m, g)
	if refusal, ok := errors.AsType[*oauth2.RetrieveError](err); ok {
		if refusal.ErrorCode == "invalid_grant" {
			return Tokens{}, punch.Errorf(punch.Invalid, "the identity provider refused the code or refresh token; sign in again")
		}
		// The rest of the response is not logged, because it may quote the request.
		err = fmt.Errorf("the token endpoint responded with status %d and error %.60q", refusal.Response.StatusCode, refusal.ErrorCode)
	}
	if err != nil {
		return Tokens{}, p.unavailable(err)
	}
	idToken, _ := got.Extra("id_token").(string)
	refresh, _ := got.Extra("refresh_token").(string) // got.RefreshToken repeats the old one if the provider sends none
	tokens := Tokens{Token: got.AccessToken, Refresh: refresh}
	if p.Audience == p.ClientID {
		tokens.Token = idToken
	}
	if c := Peek(tokens.Token); !p.Issued(c.Issuer, c.Audience) {
		return Tokens{}, p.unavailable(fmt.Errorf("the token endpoint sent no JWT of this issuer for the audience %q", p.Audience))
	}
	if g.Code != "" && Peek(idToken).Nonce != g.Nonce {
		return Tokens{}, punch.InvalidField("nonce", "does not match the ID token; sign in again")
	}
	return tokens, nil
}

func (g Grant) check(id string) error {
	switch {
	case (g.Code == "") == (g.Refresh == ""):
		return punch.InvalidField("code", "or refresh_token is required, but not both")
	case g.Refresh != "":
		return nil
	case len(g.Verifier) < 43 || len(g.Verifier) > 128:
		return punch.InvalidField("code_verifier", "must have 43 to 128 characters")
	case g.Nonce == "":
		return punch.InvalidField("nonce", "is required with a code")
	case !strings.HasSuffix(g.Redirect, "/sign-in/"+id):
		return punch.InvalidField("redirect_uri", "must end in /sign-in/%s", id)
	}
	return nil
}

// admit applies the rate limit and returns the provider's endpoints. It runs discovery if that has not succeeded yet.
func (p *Provider) admit(ctx context.Context) (*metadata, error) {
	if !p.limit.Allow() {
		return nil, punch.Retryable(punch.RateLimited, time.Second, "too many sign-ins at this node; try again", nil)
	}
	if p.known.Load() == nil {
		if err := p.discover(ctx); err != nil {
			return nil, p.unavailable(err)
		}
	}
	return p.known.Load(), nil
}

// redeem sends one request to the token endpoint. It names the style of authentication, because the library would otherwise try
// both, and so send a code twice.
func (p *Provider) redeem(ctx context.Context, m *metadata, g Grant) (*oauth2.Token, error) {
	secret, err := p.secret()
	if err != nil {
		return nil, err
	}
	endpoint := oauth2.Endpoint{TokenURL: m.Token, AuthStyle: oauth2.AuthStyleInParams}
	offered := len(m.Methods) == 0 || slices.Contains(m.Methods, "client_secret_basic")
	if secret != "" && (p.ClientAuth == "basic" || (p.ClientAuth == "" && offered)) {
		endpoint.AuthStyle = oauth2.AuthStyleInHeader
	}
	config := oauth2.Config{ClientID: p.ClientID, ClientSecret: secret, Endpoint: endpoint, RedirectURL: g.Redirect}
	ctx = oidc.ClientContext(ctx, p.client)
	if g.Refresh != "" {
		return config.TokenSource(ctx, &oauth2.Token{RefreshToken: g.Refresh}).Token()
	}
	return config.Exchange(ctx, g.Code, oauth2.VerifierOption(g.Verifier))
}

// secret reads the file for each request, so that replacing a secret needs no restart.
func (p *Provider) secret() (string, error) {
	if p.SecretFile == "" {
		return "", nil
	}
	raw, err := os.ReadFile(p.SecretFile)
	if err != nil {
		return "", fmt.Errorf("client-secret-file: %w", err)
	}
	secret := strings.TrimSpace(string(raw))
	if secret == "" || len(secret) > 4096 || strings.Contains(secret, "\n") {
		return "", errors.New("client-secret-file must hold only the secret: one line of at most 4096 bytes")
	}
	return secret, nil
}

func (p *Provider) unavailable(cause error) error {
	return punch.Retryable(punch.Unavailable, 5*time.Second, "the identity provider is unreachable or misconfigured; the node's log has the cause",
		fmt.Errorf("identity provider %s: %w", p.ID, cause))
}

// Unverified is what a JWT says about its origin.
type Unverified struct {
	Issuer   string       `json:"iss"`
	Audience jwt.Audience `json:"aud"`
	Nonce    string       `json:"nonce"`
}

// Peek reads a JWT without verifying it. A malformed one yields the zero value.
func Peek(token string) (c Unverified) {
	_, rest, _ := strings.Cut(token, ".")
	payload, _, _ := strings.Cut(rest, ".")
	raw, err := base64.RawURLEncoding.DecodeString(payload)
	if err != nil || json.Unmarshal(raw, &c) != nil {
		return Unverified{}
	}
	return c
}
