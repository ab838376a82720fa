package bench

import "github.com/punchclock/punchclock/node/lab/visit"

// workerChecks returns the share of a week's morning visits in which a browser checks the service worker of the site's
// executable. It applies to the cost of a visit. Loads that a node must hold are sent with a check in every visit, as on a
// Monday, because capacity is needed for the busiest morning.
func (t *site) workerChecks() float64 {
	if t.cmd.Previous != "" && t.cmd.Binary == t.cmd.Previous {
		return visit.PreviousWorkerCheckShare
	}
	return visit.CurrentWorkerCheckShare
}
