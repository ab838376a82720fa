package httpapi

import (
	"net/http"
	"time"

	"github.com/go-json-experiment/json/jsontext"

	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/enrol"
	"github.com/punchclock/punchclock/node/internal/access"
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
	// created is a response body that signInRoute sends with the status 201.
	created map[string]any
)

// signInRoute makes a route that decodes the JSON body of a POST or PUT into a W and passes it to answer. If action is
// empty, the route needs no token. If answer returns a nil body, the status is 204.
func signInRoute[W any](a *API, pattern string, action auth.Action, answer func(*call, W) (any, error)) route {
	// Each route has its own rate limiter, so that a flood against one way of signing in leaves the others usable.
	limit := newCodeLimit()
	sizes := ofRecord
	if action == "" {
		sizes = ofStranger
	}
	return a.appRoute(pattern, action, sizes, func(c *call) (reply, error) {
		var w W
		if a.deps.SignIn == nil {
			return reply{}, noAttendance()
		}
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
	})
}

func (c *call) self() signin.Caller {
	token, _ := enrol.TokenDigest(bearer(c.r))
	return signin.Caller{Actor: c.by(), Token: token}
}

// wireArrival is the part of a proof by which a device asks for its session at once.
type wireArrival struct {
	Token string `json:"token"`
}

// arrive passes the device's token, if there is one, to the sign-in that uses the call's context.
func (w wireArrival) arrive(c *call) error {
	if w.Token == "" {
		return nil
	}
	token, ok := enrol.TokenDigest(w.Token)
	if !ok {
		return errTokenForm()
	}
	c.ctx = signin.WithArrival(c.ctx, signin.Arrival{Token: token, Platform: access.Platform(c.r.UserAgent())})
	return nil
}

// proofRoute makes a route at which a device proves who its person is, and gets tickets.
func proofRoute[W interface{ arrive(*call) error }](a *API, pattern string, answer func(*call, W) (any, error)) route {
	return signInRoute(a, pattern, "", func(c *call, w W) (any, error) {
		if err := w.arrive(c); err != nil {
			return nil, err
		}
		return answer(c, w)
	})
}

func oneTicket(o signin.Ticket, err error) (any, error) { return wireTickets{[]signin.Ticket{o}}, err }

func asJSON(text []byte, err error) (any, error) { return jsontext.Value(text), err }

func (a *API) signInRoutes() []route {
	s := a.deps.SignIn
	return []route{
		signInRoute(a, "GET /v1/sign-in", "", func(*call, struct{}) (any, error) { return s.Ways(), nil }),
		signInRoute(a, "POST /v1/sign-in/preview", "", func(c *call, w wireTyped) (any, error) { return s.PreviewCode(c.ctx, w.Code) }),
		signInRoute(a, "POST /v1/sign-in/mail", "", func(c *call, w wireMailRequest) (any, error) {
			return nil, s.AskByMail(c.ctx, w.Email, w.Request, w.Language)
		}),
		proofRoute(a, "POST /v1/sign-in/mail/code", func(c *call, w wireMailCode) (any, error) {
			tickets, err := s.ByMail(c.ctx, w.Request, w.Code)
			return wireTickets{tickets}, err
		}),
		proofRoute(a, "POST /v1/sign-in/recovery", func(c *call, w wireRecoveryCode) (any, error) { return oneTicket(s.ByRecoveryCode(c.ctx, w.Code)) }),
		signInRoute(a, "POST /v1/sign-in/passkey/options", "", func(c *call, _ struct{}) (any, error) { return asJSON(s.BeginPasskey(c.ctx)) }),
		proofRoute(a, "POST /v1/sign-in/passkey", func(c *call, w wireAssertion) (any, error) { return oneTicket(s.ByPasskey(c.ctx, w.Credential)) }),
	}
}

// ownRoutes returns the routes with which people manage their own sign-in. Most of them admit every token, because the
// store checks the caller's session itself.
func (a *API) ownRoutes() []route {
	s := a.deps.SignIn
	remove := func(c *call, _ struct{}) (any, error) { return nil, s.RemoveOwn(c.ctx, c.self(), c.r.PathValue("id")) }
	return []route{
		signInRoute(a, "GET /v1/me/sign-in", auth.ReadSession, func(c *call, _ struct{}) (any, error) { return s.OwnAccount(c.ctx, c.self()) }),
		signInRoute(a, "DELETE /v1/me/devices/{id}", auth.EndSession, remove),
		signInRoute(a, "DELETE /v1/me/passkeys/{id}", auth.EndSession, remove),
		signInRoute(a, "POST /v1/me/device-codes", auth.ReadSession, func(c *call, _ struct{}) (any, error) {
			code := enrol.NewCode()
			return created{"code": code, "code_ends_at": c.at.Add(signin.TicketValid).UTC()}, s.AddDeviceCode(c.ctx, c.self(), code)
		}),
		signInRoute(a, "POST /v1/me/passkeys/options", auth.ReadSession, func(c *call, _ struct{}) (any, error) {
			return asJSON(s.BeginRegistration(c.ctx, c.self()))
		}),
		signInRoute(a, "POST /v1/me/passkeys", auth.ReadSession, func(c *call, w wirePasskey) (any, error) {
			return nil, s.Register(c.ctx, c.self(), w.Credential, access.Platform(c.r.UserAgent()))
		}),
		signInRoute(a, "POST /v1/me/recovery-codes", auth.AssignRoles, func(c *call, _ struct{}) (any, error) {
			codes, err := s.NewRecoveryCodes(c.ctx, c.self())
			return created{"codes": codes}, err
		}),
		signInRoute(a, "PUT /v1/me/confirmed-email", auth.ReadSession, func(c *call, w wireAddress) (any, error) {
			return nil, s.ConfirmAddress(c.ctx, c.self(), w.Email)
		}),
		signInRoute(a, "PUT /v1/company/sign-in", auth.AssignRoles, func(c *call, w wirePolicy) (any, error) {
			if w.RequireProvider == nil {
				return nil, punch.InvalidField("require_provider", "must be true or false")
			}
			return nil, s.RequireProvider(c.ctx, c.self(), *w.RequireProvider)
		}),
	}
}
