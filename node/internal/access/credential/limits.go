package credential

import (
	"slices"

	"github.com/punchclock/punchclock/node/punch"
)

// MaxSessions bounds a person's devices of one class (see Surplus), and her unused codes from one sponsor.
const MaxSessions = 50

// Surplus returns the oldest devices of a person, which must make room for a new one. Refusing the new device instead would
// lock out someone who has lost the old ones. Full sessions and the sessions of each single role are counted apart, because a
// manager can begin single-role sessions in an owner's name, and must not push the owner's own out.
func Surplus(all []Credential, newest *Credential) []Credential {
	rivals := slices.DeleteFunc(slices.Clone(all), func(c Credential) bool {
		return c.Kind != Device || c.Role != newest.Role || (c.Roles == "") != (newest.Roles == "")
	})
	excess := max(0, len(rivals)-MaxSessions)
	rivals = slices.DeleteFunc(rivals, func(c Credential) bool { return c.Digest == newest.Digest || c.Digest == newest.Root })
	slices.SortFunc(rivals, func(a, b Credential) int { return a.MadeAt.Compare(b.MadeAt) })
	return rivals[:excess]
}

// CheckRoomForCodes refuses a further code for each of the subjects, if one of them already has too many unused codes from the
// sponsor. Each sponsor's codes are counted apart, so that a manager cannot keep an owner from inviting someone.
func CheckRoomForCodes(stored []Credential, sponsor string, subjects []string) error {
	unused := make(map[string]int)
	for i := range stored {
		if c := &stored[i]; c.Kind == Invitation && c.Sponsor == sponsor && !c.Proof.own() {
			unused[c.Subject]++
		}
	}
	for _, subject := range subjects {
		if unused[subject] >= MaxSessions {
			return punch.Errorf(punch.Conflict, "%s already has %d unused codes from you; use one, or wait until some have expired", subject, unused[subject])
		}
	}
	return nil
}
