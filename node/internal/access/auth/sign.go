package auth

import (
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"fmt"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"

	"github.com/punchclock/punchclock/node/punch"
)

// Claims are the claims of a token that this program signs. The subject of an employee's token is the employee.
type Claims struct {
	Company, Subject string
	Role             Role
	Team             string // of a manager; empty for the whole company
	Issuer, Audience string
	TTL              time.Duration // how long the token is valid, more than 0
}

func (c *Claims) validate() error {
	switch {
	case !punch.ValidCompany(c.Company):
		return fmt.Errorf("company: %s", punch.NameRule)
	case !validSubject(c.Subject):
		return fmt.Errorf("subject: must be 1 to %d bytes of UTF-8 without control characters", maxSubject)
	case !validRole(c.Role):
		return errors.New("role: " + rolesRule)
	case c.Team != "" && (c.Role != Manager || !validTeam(c.Team)):
		return fmt.Errorf("team: applies only to the role manager, and must be 1 to %d bytes of UTF-8 without control characters", maxTeam)
	case c.Role == Employee && !punch.ValidEmployee(c.Subject):
		return fmt.Errorf("subject: of an employee's token %s", punch.EmployeeRule)
	case c.TTL <= 0:
		return errors.New("ttl: must be more than 0")
	default:
		return nil
	}
}

// newKey makes a private Ed25519 key.
func newKey(id string) (jose.JSONWebKey, error) {
	_, private, err := ed25519.GenerateKey(rand.Reader)
	return jose.JSONWebKey{Key: private, KeyID: id, Algorithm: string(jose.EdDSA), Use: "sig"}, err
}

// sign makes a token that is valid from now on.
func sign(key jose.JSONWebKey, c Claims, now time.Time) (string, error) {
	if err := c.validate(); err != nil {
		return "", err
	}
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.EdDSA, Key: key}, (&jose.SignerOptions{}).WithType("JWT"))
	if err != nil {
		return "", err
	}
	builder := jwt.Signed(signer).Claims(payload{
		Issuer: c.Issuer, Subject: c.Subject, Audience: jwt.Audience{c.Audience},
		IssuedAt: jwt.NewNumericDate(now), Expiry: jwt.NewNumericDate(now.Add(c.TTL)),
		Company: c.Company, Role: c.Role, IssuedMicros: now.UnixMicro(),
	})
	if c.Team != "" {
		builder = builder.Claims(map[string]any{teamClaim: c.Team})
	}
	return builder.Serialize()
}
