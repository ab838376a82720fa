package bearer

import (
	"fmt"
	"strconv"
	"strings"
)

// MaxSubject is the length limit of a token's subject, in bytes.
const MaxSubject = 255

// Sponsored returns the subject of a manager whom a sponsor has enrolled, which names both of them. Only a manager's subject
// has this form: a key may have a name that looks the same.
func Sponsored(manager, sponsor string) string {
	if sponsor == "" || sponsor == manager {
		return manager
	}
	both := manager + " (via " + sponsor
	return strings.ToValidUTF8(both[:min(len(both), MaxSubject-1)], "") + ")"
}

// limitMark begins the teams in the subject that LateSender returns.
const limitMark = " (for "

// LateSender returns the subject to store when a manager sends someone else's punch long after its time. It says what the punch alone
// could not show later: to which teams the manager was limited, and which person she is. A limit to sites has no teams.
//
// The result ends like a sponsored subject, so that one rule recognises the person's own punches in both.
func LateSender(subject, person string, limited bool, teams []string) string {
	if !limited && (subject == person || strings.HasPrefix(subject, person+" ")) {
		return subject
	}
	const room = 88 // for the subject and for the teams, so that the person always fits
	clip := func(text string) string { return strings.ToValidUTF8(text[:min(len(text), room)], "") }
	subject = clip(subject)
	if limited {
		subject += limitMark + clip(fmt.Sprintf("%q", teams)) + ")"
	}
	return Sponsored(subject, person)
}

// CutLimit returns the subject of the credential behind a stored sender, and whether that could correct the people of a team. A user
// who imitates the mark in a name only makes her own punches look limited.
func CutLimit(sender, team string) (subject string, coversTeam bool) {
	subject, limit, limited := strings.Cut(sender, limitMark)
	teams, _, _ := strings.Cut(limit, "])")
	isListed := team != "" && strings.Contains(teams, strconv.Quote(team))
	return subject, !limited || (isListed && !strings.Contains(limit, limitMark))
}
