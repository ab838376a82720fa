package api

import (
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/provider"
	"github.com/punchclock/punchclock/node/internal/access/signin"
	"github.com/punchclock/punchclock/node/punch"
)

func (a *API) atProvider(answer func(*call, *provider.Provider) (any, error)) handler {
	return func(c *call) (reply, error) {
		for _, p := range a.deps.Providers {
			if p.ID == c.r.PathValue("provider") && p.ClientID != "" {
				body, err := answer(c, p)
				if err != nil {
					return reply{}, err
				}
				return c.answerChange(body, true)
			}
		}
		return reply{}, punch.Errorf(punch.NotFound, "there is no identity provider with this id")
	}
}

func describeProvider(c *call, p *provider.Provider) (any, error) {
	location, err := p.AuthorizeURL(c.ctx)
	return map[string]string{"issuer": p.Issuer, "authorize_url": location}, err
}

func (a *API) exchangeGrant(c *call, p *provider.Provider) (any, error) {
	if err := c.readBody(); err != nil {
		return nil, err
	}
	var grant provider.Grant
	if err := decodeObject(c.buf.Bytes(), &grant); err != nil {
		return nil, err
	}
	if err := a.checkClock(); err != nil {
		return nil, err
	}
	tokens, err := p.Exchange(c.ctx, grant)
	if err != nil || grant.Code == "" {
		return tokens, err
	}
	// The code is spent, so the caller gets the tokens even if they cannot be checked right now.
	caller, err := a.deps.Auth.Verify(c.ctx, tokens.Token)
	if punch.CodeOf(err) == punch.Unauthenticated {
		a.deps.Log.InfoContext(c.ctx, "sign-in refused", "provider", p.ID, "error", err)
		return nil, access.RefuseAccount(err)
	}
	// Only a new sign-in comes here. A leaver's device goes on refreshing its token, so that it can deliver its punches.
	if err == nil && punch.CodeOf(a.deps.Leavers.Check(c.ctx, caller, c.at)) == punch.Forbidden {
		return nil, signin.ErrLeft
	}
	return tokens, nil
}
