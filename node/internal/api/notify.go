package api

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/notify"
	"github.com/punchclock/punchclock/node/punch"
)

func (a *API) describeMail(c *call) (reply, error) {
	return c.answerChange(map[string]bool{"enabled": a.cfg.Mail}, true)
}

func (a *API) inviteByMail(c *call) (reply, error) {
	in, err := c.readInvite()
	if err != nil {
		return reply{}, err
	}
	if !a.cfg.Mail {
		return reply{}, punch.Retryable(punch.Unavailable, time.Minute, "this node sends no e-mail; its operator must set --mail-server", nil)
	}
	var result notify.Invited
	err = a.deps.Homes.AtHome(c.ctx, in.Company, func(home string) (err error) {
		result, err = a.store.InviteByMail(c.ctx, c.by(), home, in, c.at)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	return c.answerChange(result, true)
}

// subscription serves the page behind the subscription link in an e-mail. Only a POST changes anything, because mail
// scanners open links.
func (a *API) subscription(c *call) (reply, error) {
	q := c.r.URL.Query()
	company := q.Get("company")
	employee := q.Get("employee")
	if !punch.ValidCompany(company) || !punch.ValidEmployee(employee) {
		return c.answerMailPage(http.StatusNotFound, notify.UnknownLinkPage()), nil
	}
	var page string
	err := a.deps.Homes.AtHome(c.ctx, company, func(home string) error {
		person, err := a.store.Subscriber(c.ctx, home, company, employee, q.Get("key"))
		if err == nil && c.r.Method == http.MethodPost {
			err = a.chooseMail(c.ctx, company, person, q.Get("choice"))
		}
		if err != nil {
			return err
		}
		about, _, err := a.store.Profile(c.ctx, home, company, board.Look{})
		page = notify.SubscriptionPage(company, about, person)
		return err
	})
	switch code := punch.CodeOf(err); {
	case err == nil:
		return c.answerMailPage(http.StatusOK, page), nil
	case code == punch.NotFound || code == punch.UnknownCompany:
		return c.answerMailPage(http.StatusNotFound, notify.UnknownLinkPage()), nil
	}
	return reply{}, changeError(err)
}

func (a *API) chooseMail(ctx context.Context, company string, p *notify.Contact, choice string) error {
	switch {
	case choice == "" || choice == "unsubscribe" || choice == "subscribe":
		p.Off = choice != "subscribe"
	case slices.Contains(notify.Languages, choice):
		p.Language = choice
	default:
		return punch.InvalidField("choice", "must be subscribe, unsubscribe or one of %v", notify.Languages)
	}
	return a.store.SetMailPreference(ctx, access.Named(p.ID, "employee"), company, p.ID, p.Preference)
}

func (c *call) answerMailPage(status int, page string) reply {
	c.w.Header().Set("Content-Security-Policy", notify.PagePolicy())
	c.buf.WriteString(page)
	return reply{status: status, contentType: "text/html; charset=utf-8"}
}
