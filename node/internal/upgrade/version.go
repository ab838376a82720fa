// Package upgrade has the rules that keep an upgrade safe: the deployment's version, the table of what only the newest version
// allows, the count of the rollback window, and the record of what upgrades have done to a company. It does no I/O. DESIGN.md
// gives the reasons.
package upgrade

// Version is the one stored version of a deployment. It says which release's data the database may hold. It only rises, and a
// release does not start on a database whose version it does not know.
type Version int

const (
	// Previous allows only what PreviousRelease reads, so that its nodes can run beside ours and a rollback needs no repair.
	Previous Version = 1
	// Newest also allows everything in Table.
	Newest Version = 2

	// PreviousRelease is the only release that runs beside this one, and so the only target of a rollback.
	PreviousRelease = "0.7"
	// PreviousSchema is the newest migration of PreviousRelease. A database with an older schema may have older nodes.
	PreviousSchema = 39
)

// Each stored document has a rules version, and a release withholds from itself every document with a higher one than it knows.
const (
	// PreviousRules is the highest rules version that PreviousRelease reads.
	PreviousRules = 5
	// NewestRules is the highest rules version that this release reads.
	NewestRules = 6
)

// Raised reports whether the deployment has left the previous release behind.
func (v Version) Raised() bool { return v >= Newest }
