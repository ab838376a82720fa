package api

import "github.com/punchclock/punchclock/node/internal/upgrade"

// upgradeNotices answers GET /v1/company/upgrades.
func (a *API) upgradeNotices(c *call) (reply, error) {
	if p := c.parameters(); p.err != nil {
		return reply{}, p.err
	}
	var body struct {
		Notices []upgrade.Notice `json:"notices"`
	}
	err := a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
		body.Notices, err = a.store.UpgradeNotices(c.ctx, home, c.caller.Company)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(body, 0)
}
