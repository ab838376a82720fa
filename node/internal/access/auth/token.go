package auth

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"

	"github.com/punchclock/punchclock/node/internal/access/apikey"
	"github.com/punchclock/punchclock/node/internal/access/bearer"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// maxToken bounds a token in bytes. An RSA signature and a few dozen claims take 2 kB.
	maxToken = 8 << 10
	// maxSubject bounds a subject in bytes. It is the bound of OpenID Connect Core, section 2.
	maxSubject = bearer.MaxSubject
	// leeway is how far the issuer's clock may differ from the clock of this node. Both are servers that keep time.
	leeway = 30 * time.Second
)

// payload is what a token must contain, besides the claim that names the employee.
type payload struct {
	jwt.Claims
	Company string `json:"company"`
	Role    any    `json:"role"` // a role or a list of them
	// IssuedMicros is iat in microseconds, in the tokens that this program signs. Whole seconds are too coarse, because a
	// script may revoke a link and create its replacement within one second.
	IssuedMicros int64 `json:"iat_us,omitempty"`
}

// issued returns when the token was signed, or the zero time if it does not say.
func (c *payload) issued() time.Time {
	if c.IssuedMicros != 0 {
		return time.UnixMicro(c.IssuedMicros)
	}
	return c.IssuedAt.Time()
}

func refuse(message string) *punch.Error {
	return &punch.Error{Code: punch.Unauthenticated, Message: message}
}

func checkLength(token string) error {
	switch {
	case token == "":
		return refuse("a bearer token is required")
	case len(token) > maxToken:
		return refuse("the token is too long")
	default:
		return nil
	}
}

// check looks a session up, or verifies the signature of a token and then its claims, in this order.
func (v *Verifier) check(ctx context.Context, token string) (verified, error) {
	if digest, ok := enrol.TokenDigest(token); ok && v.sessions != nil {
		return v.sessions.find(ctx, digest)
	}
	if digest, ok := apikey.Digest(token); ok && v.sessions != nil {
		got, err := v.sessions.find(ctx, digest)
		if punch.CodeOf(err) == punch.Unauthenticated {
			v.sessions.refused.log(ctx, v.sessions.log, &got)
			err = refuse("the API key has ended or is not known; ask an owner for a new one")
		}
		return got, err
	}
	if p := v.providers.of(token); p != nil {
		return p.check(ctx, token, v.clock)
	}
	if v.cfg.JWKS == "" {
		return verified{}, refuse("the token is from no known identity provider (iss, aud)")
	}
	var (
		c   payload
		all claimSet
	)
	set, err := v.keys.verify(ctx, token, &c, &all)
	if err != nil {
		return verified{}, err
	}
	if err := checkRegistered(&c.Claims, jwt.Expected{Issuer: v.cfg.Issuer, AnyAudience: jwt.Audience{v.cfg.Audience}, Time: v.clock()}); err != nil {
		return verified{}, err
	}
	id, err := v.identity(&c, all)
	if err != nil {
		return verified{}, err
	}
	return verified{
		identity: id, expires: c.Expiry.Time().Add(leeway), keys: v.keys, generation: set.generation,
		issued: c.issued(), person: enrol.SubjectDigest(id.Company, id.Person()),
	}, nil
}

// verify checks the signature of a token and decodes its claims. It returns the key set that it used.
func (k *keyCache) verify(ctx context.Context, token string, claims ...any) (*keySet, error) {
	parsed, err := jwt.ParseSigned(token, algorithms)
	if err != nil || len(parsed.Headers) != 1 {
		return nil, refuse("the token is not a JWT signed with one of EdDSA, ES256, RS256 and PS256")
	}
	header := parsed.Headers[0]
	if header.KeyID == "" {
		return nil, refuse("the token does not name its key (kid)")
	}
	key, set, ok := k.find(ctx, header.KeyID)
	if !ok {
		return nil, refuse("the token is signed with an unknown key")
	}
	if !slices.Contains(key.algorithms, jose.SignatureAlgorithm(header.Algorithm)) {
		return nil, refuse("the token's algorithm does not fit its key")
	}
	if err := parsed.Claims(key.public, claims...); errors.Is(err, jose.ErrCryptoFailure) {
		return nil, refuse("the token's signature is not valid")
	} else if err != nil {
		return nil, refuse("the token's claims cannot be read")
	}
	return set, nil
}

func checkRegistered(c *jwt.Claims, expected jwt.Expected) error {
	if c.Expiry == nil {
		return refuse("the token has no expiry (exp)")
	}
	err := c.ValidateWithLeeway(expected, leeway)
	switch {
	case errors.Is(err, jwt.ErrInvalidIssuer):
		return refuse("the token is from another issuer (iss)")
	case errors.Is(err, jwt.ErrInvalidAudience):
		return refuse("the token is for another audience (aud)")
	case errors.Is(err, jwt.ErrExpired):
		return refuse("the token has expired (exp)")
	case errors.Is(err, jwt.ErrNotValidYet), errors.Is(err, jwt.ErrIssuedInTheFuture):
		return refuse("the token is not valid yet (nbf, iat)")
	case err != nil:
		return refuse("the token's claims are not valid")
	default:
		return nil
	}
}

// validSubject reports whether s can be a subject. Control characters are refused because subjects go into logs.
func validSubject(s string) bool {
	return s != "" && len(s) <= maxSubject && utf8.ValidString(s) && !strings.ContainsFunc(s, unicode.IsControl)
}

// maxTeam bounds the name of a team in bytes, as the roster does.
const maxTeam = 200

func validTeam(s string) bool { return len(s) <= maxTeam && validSubject(s) }

// teamClaim names the team of a manager.
const teamClaim = "team"

// rosterTeam is a limit that the roster sets. It can stand for several teams or sites, in a form that a claim may not have.
type rosterTeam string

// teamOf returns the team of a manager's token, empty without the claim. A claim that cannot be a team is refused: its
// issuer meant a limit, and the caller must not get the whole company instead.
func teamOf(claim any) (string, error) {
	if claim == nil {
		return "", nil
	}
	if team, ok := claim.(rosterTeam); ok {
		return string(team), nil
	}
	team, _ := claim.(string)
	if !validTeam(team) {
		return "", refuse(fmt.Sprintf("the token's team must be a string of 1 to %d bytes without control characters (team)", maxTeam))
	}
	return team, nil
}

// employeeOf returns the employee that the token of an employee names. A token without a valid employee id is refused
// as a whole: the caller could neither punch nor read.
func (v *Verifier) employeeOf(all map[string]any) (string, error) {
	employee, _ := all[v.cfg.EmployeeClaim].(string)
	if !punch.ValidEmployee(employee) {
		return "", refuse("the token is an employee's, and its claim " + v.cfg.EmployeeClaim + " is no employee id: " + punch.EmployeeRule +
			" (the setting --token-employee-claim chooses the claim)")
	}
	return employee, nil
}
