package api

import (
	"encoding/json/jsontext"
	"net/http"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/access/signin"
	"github.com/punchclock/punchclock/node/punch"
)

type (
	wireTyped struct {
		Code string `json:"code"`
	}
	wireAddress struct {
		Email string `json:"email"`
	}
	wireMailRequest struct {
		Email    string `json:"email"`
		Request  string `json:"request"`
		Language string `json:"language"`
	}
	wireRecoveryCode struct {
		wireArrival
		Code string `json:"code"`
	}
	wireAssertion struct {
		wireArrival
		wirePasskey
	}
	wireMailCode struct {
		wireArrival
		Request string `json:"request"`
		Code    string `json:"code"`
	}
	wirePasskey struct {
		Credential jsontext.Value `json:"credential"`
	}
	wirePolicy struct {
		RequireProvider *bool `json:"require_provider"`
	}
	wireTickets struct {
		Tickets []signin.Ticket `json:"offers"`
	}
	// created is a response body that signingIn sends with the status 201.
	created map[string]any
)

// signingIn returns a handler that decodes the JSON body of a POST or PUT into a W and passes it to answer. If answer returns
// a nil body, the status is 204.
func signingIn[W any](answer func(*call, W) (any, error)) handler {
	// Each route has its own rate limiter, so that a flood against one way of signing in leaves the others usable.
	limit := newCodeLimit()
	return func(c *call) (reply, error) {
		var w W
		if c.r.Method == http.MethodPost || c.r.Method == http.MethodPut {
			if err := decodeObject(c.buf.Bytes(), &w); err != nil {
				return reply{}, err
			}
			if !limit.Allow() {
				return reply{}, c.noSlot(punch.RateLimited, time.Second, "too many sign-ins are tried at this node; try again")
			}
		}
		body, err := answer(c, w)
		if err != nil || body == nil {
			return reply{status: http.StatusNoContent}, err
		}
		_, isNew := body.(created)
		return c.answerChange(body, !isNew)
	}
}

func (c *call) self() signin.Caller {
	token, _ := enrol.TokenDigest(bearer(c.r))
	return signin.Caller{Actor: c.by(), Token: token}
}

// wireArrival is the part of a proof by which a device asks for its session at once.
type wireArrival struct {
	Token string `json:"token"`
}

// arrival returns the zero value if the device has sent no token.
func (w wireArrival) arrival(c *call) (signin.Arrival, error) {
	if w.Token == "" {
		return signin.Arrival{}, nil
	}
	token, ok := enrol.TokenDigest(w.Token)
	if !ok {
		return signin.Arrival{}, errTokenForm()
	}
	return signin.Arrival{Token: token, Platform: access.Platform(c.r.UserAgent())}, nil
}

// wireProof is a request body that embeds wireArrival.
type wireProof interface {
	arrival(*call) (signin.Arrival, error)
}

// proving is signingIn for a route at which a device proves who its person is, and gets tickets.
func proving[W wireProof](answer func(*call, W, signin.Arrival) (any, error)) handler {
	return signingIn(func(c *call, w W) (any, error) {
		arrival, err := w.arrival(c)
		if err != nil {
			return nil, err
		}
		return answer(c, w, arrival)
	})
}

func oneTicket(o signin.Ticket, err error) (any, error) { return wireTickets{[]signin.Ticket{o}}, err }

func asJSON(text []byte, err error) (any, error) { return jsontext.Value(text), err }

func (a *API) removeOwn(c *call, _ struct{}) (any, error) {
	return nil, a.deps.SignIn.RemoveOwn(c.ctx, c.self(), c.r.PathValue("id"))
}

func (a *API) signInWays(*call, struct{}) (any, error) {
	return a.deps.SignIn.Ways(), nil
}

func (a *API) previewCode(c *call, w wireTyped) (any, error) {
	return a.deps.SignIn.PreviewCode(c.ctx, w.Code, signin.Arrival{})
}

func (a *API) askByMail(c *call, w wireMailRequest) (any, error) {
	return nil, a.deps.SignIn.AskByMail(c.ctx, w.Email, w.Request, w.Language)
}

func (a *API) signInByMail(c *call, w wireMailCode, arrival signin.Arrival) (any, error) {
	tickets, err := a.deps.SignIn.ByMail(c.ctx, w.Request, w.Code, arrival)
	return wireTickets{tickets}, err
}

func (a *API) signInByRecoveryCode(c *call, w wireRecoveryCode, arrival signin.Arrival) (any, error) {
	return oneTicket(a.deps.SignIn.ByRecoveryCode(c.ctx, w.Code, arrival))
}

func (a *API) beginPasskey(c *call, _ struct{}) (any, error) {
	return asJSON(a.deps.SignIn.BeginPasskey(c.ctx))
}

func (a *API) signInByPasskey(c *call, w wireAssertion, arrival signin.Arrival) (any, error) {
	return oneTicket(a.deps.SignIn.ByPasskey(c.ctx, w.Credential, arrival))
}

func (a *API) ownAccount(c *call, _ struct{}) (any, error) {
	return a.deps.SignIn.OwnAccount(c.ctx, c.self())
}

func (a *API) addDeviceCode(c *call, _ struct{}) (any, error) {
	code := enrol.NewCode()
	return created{"code": code, "code_ends_at": c.at.Add(signin.TicketValid).UTC()}, a.deps.SignIn.AddDeviceCode(c.ctx, c.self(), code)
}

func (a *API) beginRegistration(c *call, _ struct{}) (any, error) {
	return asJSON(a.deps.SignIn.BeginRegistration(c.ctx, c.self()))
}

func (a *API) registerPasskey(c *call, w wirePasskey) (any, error) {
	return nil, a.deps.SignIn.Register(c.ctx, c.self(), w.Credential, access.Platform(c.r.UserAgent()))
}

func (a *API) newRecoveryCodes(c *call, _ struct{}) (any, error) {
	codes, err := a.deps.SignIn.NewRecoveryCodes(c.ctx, c.self())
	return created{"codes": codes}, err
}

func (a *API) confirmAddress(c *call, w wireAddress) (any, error) {
	return nil, a.deps.SignIn.ConfirmAddress(c.ctx, c.self(), w.Email)
}

func (a *API) requireProvider(c *call, w wirePolicy) (any, error) {
	if w.RequireProvider == nil {
		return nil, punch.InvalidField("require_provider", "must be true or false")
	}
	return nil, a.deps.SignIn.RequireProvider(c.ctx, c.self(), *w.RequireProvider)
}
