package bearer

import "strings"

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
