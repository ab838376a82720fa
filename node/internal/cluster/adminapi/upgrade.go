package adminapi

import "time"

// Upgrade says what is left of an upgrade: the raise of the deployment's version, and after it the companies' one-time corrections.
type Upgrade struct {
	Version int `json:"version"`
	Newest  int `json:"newest"` // the version that the answering node's release raises it to
	// RisesAt is absent while the rollback window is not being counted, or an operator holds the version back.
	RisesAt     time.Time `json:"rises_at,omitzero"`
	Held        bool      `json:"held,omitzero"`
	Uncorrected int       `json:"uncorrected_companies,omitzero"`
	Summary     string    `json:"summary"` // the same for a person
}
