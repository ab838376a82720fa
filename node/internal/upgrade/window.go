package upgrade

import "time"

// Window is the count of the rollback window, which all nodes share through the database. It is one unbroken span of time in
// which, at every moment, some node of this release saw every region in use and no older node. All its times are on the database's
// clock.
type Window struct {
	// Since and Until bound the span. Since is zero while nothing is counted. Until is also the time of the latest report.
	Since time.Time `json:"since,omitzero"`
	Until time.Time `json:"until,omitzero"`
	// Older is a node of an older release that was seen at Until, and Unseen a region in use in which no node was.
	Older  string `json:"older,omitempty"`
	Unseen string `json:"unseen,omitempty"`
	// Seconds is the reporting node's --rollback-window, for commands that say when the version will rise.
	Seconds int64 `json:"seconds,omitzero"`
	// Held says that an operator keeps the version from rising by itself.
	Held bool `json:"held,omitzero"`
}

// Sighting is what one node sees of the cluster.
type Sighting struct {
	Older  string // a node of an older release
	Unseen string // a region in use that has no node
	// ClearFor is how long this node has seen neither, without a break.
	ClearFor time.Duration
}

// StaleAfter is the age at which a report no longer says anything about the present. Nodes renew it several times as often.
const StaleAfter = time.Minute

// Current reports whether some node has reported recently. A report from the future means that the clock was set back.
func (w Window) Current(now time.Time) bool {
	return !now.Before(w.Until) && now.Sub(w.Until) < StaleAfter
}

// With returns the window after a node's sighting.
//
// An older node ends the span at once, whoever sees it. A node extends the span only if its own clear view began before the span's
// end, so even a gap of a second starts the count again: the old package may have been running in it. A node that cannot vouch for
// the span, because it has just started or lacks a region, leaves a current one to the nodes that can.
func (w Window) With(s Sighting, now time.Time, length time.Duration) Window {
	next := Window{Until: now, Older: s.Older, Unseen: s.Unseen, Seconds: int64(length.Seconds()), Held: w.Held}
	current := w.Current(now)
	vouches := s.Unseen == "" && !now.Add(-s.ClearFor).After(w.Until)
	switch {
	case s.Older != "":
	case current && !w.Since.IsZero() && vouches:
		next.Since = w.Since
	case current && !w.Since.IsZero():
		return w
	case s.Unseen == "":
		next.Since = now
	case current:
		next.Older = w.Older // it may still be running in the unseen region
	}
	return next
}

// End returns when the version rises if the span is not broken. It is zero while nothing is counted.
func (w Window) End() time.Time {
	if w.Since.IsZero() {
		return time.Time{}
	}
	return w.Since.Add(time.Duration(w.Seconds) * time.Second)
}

// Passed reports whether the version is due to rise.
func (w Window) Passed() bool {
	return !w.Held && !w.Since.IsZero() && !w.Until.Before(w.End())
}

// Describe tells an operator when the version will rise, or what it waits for.
func (w Window) Describe(now time.Time) string {
	switch {
	case w.Held:
		return "an operator holds the version back until `punchclock upgrade resume` or `punchclock upgrade finalize`"
	case !w.Current(now):
		return "the count begins when nodes of this release run in every region, and no older node does"
	case w.Older != "":
		return "the count begins when no older node runs, such as " + w.Older
	case w.Unseen != "":
		return "the count begins when a node runs in the region " + w.Unseen
	case !w.End().After(now):
		return "the window has passed, so the version rises within seconds"
	}
	return "the version rises by itself at " + w.End().UTC().Format(time.RFC3339)
}
