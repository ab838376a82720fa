package bearer

import "strings"

// MaxSubject is the length limit of a token's subject, in bytes.
const MaxSubject = 255

// Sponsored returns the subject of a manager whom a sponsor has enrolled, which names both of them. It is for people to read
// and for comparing as a whole. Nothing may be parsed out of a subject, because users choose some of them.
func Sponsored(manager, sponsor string) string {
	if sponsor == "" || sponsor == manager {
		return manager
	}
	both := manager + " (via " + sponsor
	return strings.ToValidUTF8(both[:min(len(both), MaxSubject-1)], "") + ")"
}
