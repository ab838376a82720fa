package api

import (
	"net/http"

	"github.com/punchclock/punchclock/node/internal/notify"
	"github.com/punchclock/punchclock/node/internal/notify/webpush"
	"github.com/punchclock/punchclock/node/punch"
)

// readPush answers GET /v1/me/push.
func (a *API) readPush(c *call) (reply, error) {
	if p := c.parameters(); p.err != nil {
		return reply{}, p.err
	}
	secret, err := a.store.PushSecret(c.ctx)
	if err != nil {
		return reply{}, err
	}
	signer, err := webpush.NewSigner(secret, "")
	if err != nil {
		return reply{}, err
	}
	var choice notify.Choice
	err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
		choice, err = a.store.PushChoice(c.ctx, home, c.caller.Company, c.caller.Employee)
		return err
	})
	if err != nil {
		return reply{}, err
	}
	devices := []string{}
	for i := range choice.Devices {
		devices = append(devices, choice.Devices[i].ID())
	}
	return c.answerChange(map[string]any{"key": signer.PublicKey, "devices": devices, "mail": choice.Mail, "mail_offered": a.cfg.Mail}, true)
}

// addPushDevice answers POST /v1/me/push/devices.
func (a *API) addPushDevice(c *call) (reply, error) {
	var body struct {
		webpush.Subscription
		Language string `json:"language"`
	}
	if err := decodeObject(c.buf.Bytes(), &body); err != nil {
		return reply{}, err
	}
	device := notify.Device{Subscription: body.Subscription, Language: body.Language, MadeAt: c.at.UTC()}
	if err := device.Check(); err != nil {
		return reply{}, err
	}
	return a.editPush(c, func(choice *notify.Choice, session string) {
		device.Session = session
		choice.Add(device)
	})
}

// removePushDevice answers DELETE /v1/me/push/devices/{id}.
func (a *API) removePushDevice(c *call) (reply, error) {
	return a.editPush(c, func(choice *notify.Choice, _ string) { choice.Remove(c.r.PathValue("id")) })
}

// chooseMailedReminders answers PUT /v1/me/push.
func (a *API) chooseMailedReminders(c *call) (reply, error) {
	var body struct {
		Mail *bool `json:"mail"`
	}
	if err := decodeObject(c.buf.Bytes(), &body); err != nil {
		return reply{}, err
	}
	if body.Mail == nil {
		return reply{}, punch.InvalidField("mail", "is required: true asks for reminders by e-mail")
	}
	return a.editPush(c, func(choice *notify.Choice, _ string) { choice.Mail = *body.Mail })
}

func (a *API) editPush(c *call, edit func(*notify.Choice, string)) (reply, error) {
	c.buf.Reset()
	return reply{status: http.StatusNoContent}, a.store.EditPushChoice(c.ctx, c.by(), c.caller.Company, c.caller.Employee, edit)
}
