package node

import (
	"context"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/provider"
	"github.com/punchclock/punchclock/node/internal/intake/dispatch"
)

func (n *Node) openProviders(context.Context) (err error) {
	n.providers, err = provider.Open(n.cfg.IdentityProviders, n.cfg.Development)
	return err
}

// accounts reads the people of a company by e-mail address, at its home.
func (n *Node) accounts(ctx context.Context, company string) (byEmail map[string]auth.Account, err error) {
	err = dispatch.Reads{Directory: n.directory, Store: n.db}.AtHome(ctx, company, func(home string) error {
		list, err := n.db.Accounts(ctx, home, company)
		byEmail = make(map[string]auth.Account, len(list))
		for _, a := range list {
			byEmail[a.Email] = auth.Account{Employee: a.Employee, Roles: a.Roles, Team: a.Team}
		}
		return err
	})
	return byEmail, err
}
