package auth

import (
	"context"
	"fmt"
	"slices"

	"github.com/punchclock/punchclock/node/punch"
)

// claimSet is all claims of a verified token.
type claimSet map[string]any

// get finds a claim by its name, or else by a dotted path. Names may contain dots themselves, as Auth0's URLs do.
func (c claimSet) get(name string) any {
	if value, ok := c[name]; ok {
		return value
	}
	for i := range len(name) {
		if name[i] != '.' {
			continue
		}
		if inner, ok := c[name[:i]].(map[string]any); ok {
			if value := claimSet(inner).get(name[i+1:]); value != nil {
				return value
			}
		}
	}
	return nil
}

func (c claimSet) text(name string) string {
	s, _ := c.get(name).(string)
	return s
}

// texts returns the values of a claim that is a scalar or a list of scalars.
func (c claimSet) texts(name string) (texts []string) {
	list, ok := c.get(name).([]any)
	if !ok {
		list = []any{c.get(name)}
	}
	for _, value := range list {
		switch value.(type) {
		case string, bool, float64:
			texts = append(texts, fmt.Sprint(value))
		}
	}
	return texts
}

// identity builds the Identity from the claims of a token of --token-issuer.
func (v *Verifier) identity(c *payload, all claimSet) (Identity, error) {
	var roles []Role
	for _, name := range (claimSet{"role": c.Role}).texts("role") {
		if validRole(Role(name)) {
			roles = append(roles, Role(name))
		}
	}
	switch {
	case !punch.ValidCompany(c.Company):
		return Identity{}, refuse("the token names no valid company (company)")
	case !validSubject(c.Subject):
		return Identity{}, refuse("the token names no valid subject (sub)")
	case len(roles) == 0:
		return Identity{}, refuse("the token's role " + rolesRule + " (role)")
	}
	employee, err := v.employeeOf(all)
	if err != nil && slices.Contains(roles, Employee) {
		return Identity{}, err
	}
	return complete(Identity{Company: c.Company, Subject: c.Subject}, roles, employee, all[teamClaim])
}

func (p *trustedProvider) identity(ctx context.Context, all claimSet) (Identity, error) {
	for name, want := range p.Require {
		if !slices.Contains(all.texts(name), want) {
			return Identity{}, refuse("the token lacks a value that this provider's settings require (" + name + ")")
		}
	}
	id := Identity{Company: p.Company, Subject: all.text(p.SubjectClaim)}
	if p.Company == "" {
		id.Company = all.text(p.CompanyClaim)
	}
	switch {
	case !punch.ValidCompany(id.Company):
		return Identity{}, refuse("the token names no valid company (" + p.CompanyClaim + ")")
	case !validSubject(id.Subject):
		return Identity{}, refuse("the token names no valid subject (" + p.SubjectClaim + ")")
	}
	roles := p.roles(all)
	if len(roles) == 0 && p.RolesClaim != "" && p.emails == nil {
		return Identity{}, refuse("the token has no role that this provider can grant (" + p.RolesClaim + ")")
	}
	// A manager must be in the roster too, or nothing would keep her from approving her own days.
	needed := len(roles) == 0 || slices.Contains(roles, Employee) || slices.Contains(roles, Manager)
	account, err := p.account(ctx, all, needed)
	if err != nil {
		return Identity{}, err
	}
	if account.Employee != "" && (p.emails != nil || p.RolesClaim == "") {
		roles = append(roles, Employee)
	}
	team := all.get(p.TeamClaim)
	if account.Team != "" {
		team = rosterTeam(account.Team)
	}
	return complete(id, append(roles, account.Roles...), account.Employee, team)
}

// roles skips unknown values, because providers also list the roles and groups of other applications.
func (p *trustedProvider) roles(all claimSet) (roles []Role) {
	if p.RolesClaim == "" {
		return nil
	}
	for _, name := range all.texts(p.RolesClaim) {
		if len(p.Roles) > 0 {
			name = p.Roles[name]
		}
		if slices.Contains(p.Grantable(), name) {
			roles = append(roles, Role(name))
		}
	}
	return roles
}

// account returns the caller's entry in the roster. If there is none, that is an error only when one is needed.
func (p *trustedProvider) account(ctx context.Context, all claimSet, needed bool) (Account, error) {
	if p.emails == nil {
		switch employee := all.text(p.EmployeeClaim); {
		case punch.ValidEmployee(employee):
			return Account{Employee: employee}, nil
		case needed:
			return Account{}, refuse("the token names no valid employee id (" + p.EmployeeClaim + ")")
		}
		return Account{}, nil
	}
	address := all.text(p.EmailClaim)
	proof := all.get(p.VerifiedClaim)
	if address == "" {
		return Account{}, refuse("the token has no e-mail address (" + p.EmailClaim + ")")
	}
	// Entra may write xms_edov as "1".
	if proven := proof == true || proof == "true" || proof == "1" || proof == 1.0 || (proof == nil && p.TrustEmail); !proven {
		return Account{}, refuse("the token's e-mail address is not verified (" + p.VerifiedClaim + ")")
	}
	account, err := p.emails.find(ctx, address)
	if err == nil && account.Employee == "" && needed {
		err = refuse("the token's e-mail address does not belong to exactly one person in the roster")
	}
	return account, err
}

// complete adds roles to an identity, with the employee id and the team where a role uses them.
func complete(id Identity, roles []Role, employee string, team any) (_ Identity, err error) {
	if slices.Contains(roles, Employee) {
		id.Employee = employee
	}
	if slices.Contains(roles, Manager) {
		if id.Team, err = teamOf(team); err != nil {
			return Identity{}, err
		}
	}
	clerk := slices.Contains(roles, Payroll) && id.Employee == "" && !slices.Contains(roles, Operator)
	if (clerk || slices.Contains(roles, Manager)) && employee != id.Subject {
		id.OwnID = employee
	}
	return id.WithRoles(roles...), nil
}
