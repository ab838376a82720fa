// Package rights is the one table of what each role and each scope of an API key may do and see. The table is in table.go.
//
// The package knows neither tokens nor people, so that package auth can import it. Package access applies the table to a
// caller and an employee, and has the rules that depend on stored facts, such as those about the last owner.
package rights

import "slices"

// Reach says for whom a role has a right. Its values are those of auth.Reach.
type Reach int

// The reaches. Each one includes the reach before it.
const (
	None    Reach = iota
	Own           // the caller herself
	Team          // the people of the teams and sites that she manages
	Company       // everyone in the company
)

// Roles has the reach of each role.
type Roles struct{ Employee, Kiosk, TeamManager, Manager, Payroll, Owner, Operator Reach }

// Scopes are the scopes of API keys, of which a key needs any one.
type Scopes []string

// Operations maps operations of the API, such as "GET /v1/totals", to the scopes that open them.
type Operations map[string]Scopes

// Right is a row of the table.
type Right struct {
	Roles Roles
	// Operations need the right. A key has the right for the whole company if it may call one of them.
	Operations Operations
	// Keys are the scopes that have a right without operations.
	Keys Scopes
	// AfterLeaving says that the right outlasts the employment, so that a phone can deliver its last punches and sign out.
	AfterLeaving bool
}

// scopesOf has the scopes that have each right. It is computed once, because every punch that a key sends asks for it.
var scopesOf = func() map[string]Scopes {
	all := make(map[string]Scopes)
	for action, right := range Table {
		scopes := slices.Clone(right.Keys)
		for _, opening := range right.Operations {
			scopes = append(scopes, opening...)
		}
		slices.Sort(scopes)
		all[action] = slices.Compact(scopes)
	}
	return all
}()

// ScopesOf returns the scopes that have a right. The caller must not change the result.
func ScopesOf(action string) Scopes { return scopesOf[action] }

// ActionOf returns the right that an operation needs. listed is false if the table does not have the operation.
func ActionOf(operation string) (action string, listed bool) {
	for action, right := range Table {
		if _, listed := right.Operations[operation]; listed {
			return action, true
		}
	}
	return "", false
}
