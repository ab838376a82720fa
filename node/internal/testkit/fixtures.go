package testkit

import (
	"context"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/install/firstrun"
	"github.com/punchclock/punchclock/node/internal/store"
)

// The files of the development key have the names that cluster.Environment gives them, so that Attach finds its key.
const (
	tokenKeyFile   = "development-key.json"
	publicKeysFile = "jwks.json"
)

// operator is the actor of the fixtures.
var operator = access.Operator("testkit")

// CreateCompany does what `punchclock company create` does.
func (d *Deployment) CreateCompany(ctx context.Context, company store.Company) error {
	outcomes, err := d.Store.CreateCompanies(ctx, operator, []store.Company{company})
	if err != nil {
		return err
	}
	return outcomes[0]
}

// OwnerCode does what `punchclock enrol owner` does: it makes an employee an owner, and returns a sign-in code.
func (d *Deployment) OwnerCode(ctx context.Context, company, employee string) (string, error) {
	stored, err := d.Store.Company(ctx, company)
	if err != nil {
		return "", err
	}
	if _, err := firstrun.MakeOwner(ctx, d.Store, operator, &stored, firstrun.Owner{ID: employee}); err != nil {
		return "", err
	}
	return firstrun.Invite(ctx, d.Store, operator, company, employee, enrol.DefaultValid)
}

// Token returns a development token of a person or a device.
func (d *Deployment) Token(_ context.Context, company, role, subject string) (string, error) {
	return d.Sign(auth.Claims{Company: company, Role: auth.Role(role), Subject: subject})
}

// Sign does what `punchclock token` does, and fills in the same issuer, audience and lifetime.
func (d *Deployment) Sign(claims auth.Claims) (string, error) { return d.SignOld(claims, 0) }

// SignOld is like Sign, for a token that was issued some time ago.
func (d *Deployment) SignOld(claims auth.Claims, age time.Duration) (string, error) {
	claims.Issuer = "punchclock"
	claims.Audience = "punchclock"
	claims.TTL = age + 12*time.Hour
	var token strings.Builder
	err := auth.WriteToken(&token, auth.TokenOptions{Claims: claims, KeyFile: d.Path(tokenKeyFile)}, time.Now().Add(-age))
	return strings.TrimSpace(token.String()), err
}

// OpenAsNode opens the store with the rights of a node, which differ from an operator's. The caller must close it.
func (d *Deployment) OpenAsNode(ctx context.Context, region string) (*store.DB, error) {
	return open(ctx, d.Database.URLAs(store.NodeRole, d.Database.Name, region))
}

// OpenAsSuperuser opens the store with all rights, for erasures and retention. The caller must close it.
func (d *Deployment) OpenAsSuperuser(ctx context.Context, region string) (*store.DB, error) {
	return open(ctx, d.DatabaseURL(region))
}

// JWKSFile returns the file of the public key that verifies the tokens of Sign.
func (d *Deployment) JWKSFile() string { return d.Path(publicKeysFile) }
