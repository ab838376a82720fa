package board

// Actor is who changes something, for the audit log.
type Actor struct {
	Name string // the subject of a token, or the operator of a command
	Role string
}

// Audited is one entry of the audit log.
type Audited struct {
	At      string // RFC 3339 in UTC
	ID      string
	Actor   Actor
	Action  string // such as correction or period
	Subject string // what was changed
	// Document is the change as JSON.
	Document string
}
