package apitest

import (
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
)

// TokenOf returns a development token that carries its own role.
func (s *Shop) TokenOf(role, subject string) string { return s.sign(role, subject, "") }

// TeamManager returns the token of a manager who is limited to a team.
func (s *Shop) TeamManager(subject, team string) string { return s.sign("manager", subject, team) }

func (s *Shop) sign(role, subject, team string) string {
	s.T.Helper()
	token, err := s.Env.Sign(auth.Claims{Company: s.Company, Subject: subject, Role: auth.Role(role), Team: team})
	s.must(err)
	return token
}

// OwnerCode makes an employee an owner, and returns a sign-in code.
func (s *Shop) OwnerCode(employee string) string {
	s.T.Helper()
	code, err := s.Env.OwnerCode(s.T.Context(), s.Company, employee)
	s.must(err)
	return code
}

// Invitation returns an employee's sign-in code.
func (s *Shop) Invitation(by, employee string) string {
	s.T.Helper()
	made := Call[struct{ Invitations []access.Invitation }](s, by, "POST /v1/invitations", object{"employees": []string{employee}}, 201)
	return made.Invitations[0].Code
}

// SessionOf redeems a code, and returns the token.
func (s *Shop) SessionOf(code string) string {
	s.T.Helper()
	token := enrol.NewToken()
	Call[object](s, "", "POST /v1/session", object{"code": code, "token": token}, 200)
	return token
}

// Grant gives an employee a role, and expects a status.
func (s *Shop) Grant(by, employee, role, team string, want int) {
	s.T.Helper()
	Call[object](s, by, "PUT /v1/employees/"+employee+"/roles", object{"roles": []string{role}, "team": team}, want)
}

// Holds waits until a token has exactly these roles. Without roles it waits until the token is refused.
func (s *Shop) Holds(token string, roles ...string) {
	s.T.Helper()
	state := s.Env.State()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(200 * time.Millisecond) {
		var got struct {
			Roles []string `json:"roles"`
		}
		err := state.Call(s.T.Context(), token, "GET", "/v1/session", "", &got)
		if slices.Equal(got.Roles, roles) && (err == nil || strings.Contains(err.Error(), "sign in again")) {
			return
		}
		if time.Now().After(deadline) {
			s.T.Fatalf("the token has the roles %v (%v), want %v", got.Roles, err, roles)
		}
	}
}
