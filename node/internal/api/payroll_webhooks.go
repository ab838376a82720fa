package api

import (
	"net/http"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/upgrade"
)

func (a *API) listWebhooks(c *call) (reply, error) {
	if err := c.parameters().err; err != nil {
		return reply{}, err
	}
	var body struct {
		Webhooks []webhooks.Webhook `json:"webhooks"`
	}
	err := a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
		body.Webhooks, err = a.store.CompanyWebhooks(c.ctx, home, c.caller.Company)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(body, 0)
}

// editWebhook makes a request about a webhook of the caller's company, as the caller.
func (a *API) editWebhook(c *call, r *webhooks.Request) (webhooks.Webhook, error) {
	if err := c.parameters().err; err != nil {
		return webhooks.Webhook{}, err
	}
	if err := a.store.Deployed().Check(upgrade.PayLists); err != nil && slices.Contains(r.Target.Kinds, string(fold.ChangePay)) {
		return webhooks.Webhook{}, err
	}
	r.By = c.by().Person()
	r.At = c.at.UTC().Truncate(time.Microsecond)
	return a.store.EditWebhook(c.ctx, c.by(), c.caller.Company, r)
}

func (a *API) addWebhook(c *call) (reply, error) {
	var body struct {
		Name string `json:"webhook"`
		webhooks.Target
	}
	if err := decodeObject(c.buf.Bytes(), &body); err != nil {
		return reply{}, err
	}
	secret := feed.NewSecret()
	added, err := a.editWebhook(c, &webhooks.Request{Op: webhooks.Add, Name: body.Name, Target: body.Target, Secret: secret})
	if err != nil {
		return reply{}, err
	}
	return c.answerChange(struct {
		webhooks.Webhook
		Secret string `json:"secret"`
	}{added, secret}, false)
}

func (a *API) changeWebhook(c *call) (reply, error) {
	var target webhooks.Target
	if err := decodeObject(c.buf.Bytes(), &target); err != nil {
		return reply{}, err
	}
	_, err := a.editWebhook(c, &webhooks.Request{Op: webhooks.Change, Name: c.r.PathValue("webhook"), Target: target})
	return reply{status: http.StatusNoContent}, err
}

func (a *API) removeWebhook(c *call) (reply, error) {
	_, err := a.editWebhook(c, &webhooks.Request{Op: webhooks.Remove, Name: c.r.PathValue("webhook")})
	return reply{status: http.StatusNoContent}, err
}

// testWebhook only asks for the test. The node that delivers the company's changes sends it, so that it takes the same way
// through the network as they do, and so that no request waits for a receiver.
func (a *API) testWebhook(c *call) (reply, error) {
	if err := decodeObject(c.buf.Bytes(), &struct{}{}); err != nil {
		return reply{}, err
	}
	_, err := a.editWebhook(c, &webhooks.Request{Op: webhooks.Test, Name: c.r.PathValue("webhook")})
	return reply{status: http.StatusNoContent}, err
}
