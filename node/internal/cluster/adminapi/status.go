package adminapi

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"
)

// Status is the cluster as one node sees it.
type Status struct {
	Node   string `json:"node"`
	Region string `json:"region"`
	// TimeZones is the release of the IANA time zone table in the node's binary, such as 2026a.
	TimeZones string    `json:"time_zones"`
	Regions   []Region  `json:"regions"`
	Nodes     []Member  `json:"nodes"`
	Homes     []Home    `json:"homes"`
	Admission Admission `json:"admission"`
	// RestoredAt is set after a restore. It is the time from which companies may be missing in the database, and is empty
	// if none are missing.
	RestoredAt string `json:"restored_at,omitempty"`
	// Unreviewed counts the companies that wait for their owners after a restore, and AskingToClose those that wait for an
	// operator to close them. Both are some seconds old.
	Unreviewed    int `json:"unreviewed_companies,omitzero"`
	AskingToClose int `json:"companies_asking_to_close,omitzero"`
	// Companies are the first companies that an operator has suspended or limited.
	Companies []Company `json:"companies,omitempty"`
	// CompaniesUnknown is a fixed message that is set if Companies, RestoredAt, Upgrade, Refold or the regions' Unused flags could not
	// be read from the database. Values that were read before the failure are kept.
	CompaniesUnknown string `json:"companies_unknown,omitempty"`
	// FoldFailures are the homes whose days the answering node cannot fold.
	FoldFailures []FoldFailure `json:"fold_failures,omitempty"`
	// Upgrade is nil if the deployment has the newest version, no older node runs, and every company has had its corrections.
	Upgrade *Upgrade `json:"upgrade,omitempty"`
	// Refold is nil if no day waits for a new fold version, or if the database did not answer. It is some seconds old.
	Refold *Refold `json:"refold,omitempty"`
	// Replication is a few seconds old. It is nil on CockroachDB, and while the database does not answer.
	Replication *Replication `json:"replication,omitempty"`
	// Upkeep is nil on CockroachDB.
	Upkeep *Upkeep `json:"upkeep,omitempty"`
}

// Company is a company that an operator has suspended or limited.
type Company struct {
	ID        string     `json:"id"`
	Suspended bool       `json:"suspended"`
	Until     *time.Time `json:"until,omitempty"`
	RateLimit int        `json:"rate_limit,omitempty"` // punches per second on each node
	By        string     `json:"by"`
}

// Admission is what the answering node lets in.
type Admission struct {
	Limit        float64 `json:"limit,omitzero"`  // requests a second; 0 when the node is not overloaded
	Wait         float64 `json:"wait"`            // seconds that requests wait for a processor
	Refused      float64 `json:"refused"`         // share of the requests of the last moments, 0 to 1
	Largest      string  `json:"largest_company"` // the company whose people punch most
	LargestShare float64 `json:"largest_share"`   // of all punches of people in the last second, 0 to 1
}

func (a *Admission) String() string {
	text := "everything is admitted"
	if a.Limit > 0 {
		text = fmt.Sprintf("overloaded: %.0f requests/s are admitted and %.0f%% are refused", a.Limit, 100*a.Refused)
	}
	if a.Largest != "" {
		text += fmt.Sprintf("; %s sends %.0f%%", a.Largest, 100*a.LargestShare)
	}
	return text
}

// Region is a region that the database has, or that has nodes.
type Region struct {
	Name      string     `json:"name"`
	Ready     int        `json:"ready"` // nodes
	Nodes     int        `json:"nodes"`
	Evacuated bool       `json:"evacuated"`
	Until     *time.Time `json:"until,omitempty"`
	Version   int64      `json:"version,omitempty"` // the version of its evacuation switch
	// Share is the percentage of traffic that a partial evacuation moves. Until is then its end.
	Share    uint8 `json:"share,omitzero"`
	Practice bool  `json:"practice,omitzero"` // `region practice` has set Share
	// Level is the level of degradation that an operator has set, and LevelUntil its end.
	Level      uint8      `json:"level"`
	LevelUntil *time.Time `json:"level_until,omitempty"`
	// Unused marks a region without companies in which the answering node has never seen a node, such as one being added.
	Unused bool `json:"unused,omitempty"`
}

// Member is a node.
type Member struct {
	Name         string `json:"name"`
	Region       string `json:"region"`
	State        string `json:"state"`
	InFlight     uint32 `json:"in_flight"`
	Capacity     uint32 `json:"capacity"`
	Weight       uint16 `json:"weight"`
	DatabaseAway bool   `json:"database_away"`
	CircuitOpen  bool   `json:"circuit_open"` // the answering node does not call this member
	Level        uint8  `json:"level"`        // degradation level: the operator's, or the node's own if higher
	PublicURL    string `json:"public_url,omitempty"`
	Release      string `json:"release,omitempty"` // the program's version; empty if gossip had no room for it
}

// Home is a home region whose punches the node has forwarded or written.
type Home struct {
	Region      string `json:"region"`
	Way         string `json:"way"` // database or peer
	Waiting     int    `json:"waiting"`
	CircuitOpen bool   `json:"circuit_open"` // the node rejects punches of this home at once
}

// WriteTable writes the status for a person.
func (s *Status) WriteTable(out io.Writer) error {
	w := tabwriter.NewWriter(out, 0, 4, 2, ' ', 0)
	line := func(columns ...any) {
		text := make([]string, len(columns))
		for i, c := range columns {
			text[i] = fmt.Sprint(c)
		}
		_, _ = fmt.Fprintln(w, strings.Join(text, "\t")) // Flush returns the error
	}
	line("as seen by", s.Node)
	line("time zones", s.TimeZones)
	line("admission", s.Admission.String())
	if s.Replication != nil {
		line("replication", s.Replication.State)
	}
	s.Upkeep.Each(func(subject, text, _ string) { line(subject, text) })
	if s.Upgrade != nil {
		line("upgrade", s.Upgrade.Summary)
	}
	if s.Refold != nil {
		line("refold", s.Refold.String())
	}
	if s.RestoredAt != "" {
		line("RESTORED", s.RestoredAt+": webhooks wait, and devices of unknown companies keep their punches until `punchclock company complete`")
	}
	if s.Unreviewed > 0 {
		line("unreviewed", fmt.Sprintf("%d companies wait for their owners since a restore; see `punchclock company reviews`", s.Unreviewed))
	}
	if s.AskingToClose > 0 {
		line("leaving", fmt.Sprintf("%d companies ask to be closed; see `punchclock company leaving`", s.AskingToClose))
	}
	line()
	line("REGION", "READY", "EVACUATED", "LEVEL")
	for _, r := range s.Regions {
		level := fmt.Sprint(r.Level)
		if r.LevelUntil != nil {
			level += " until " + r.LevelUntil.UTC().Format(time.RFC3339)
		}
		line(r.Name, fmt.Sprintf("%d/%d", r.Ready, r.Nodes), r.evacuation(), level)
	}
	line()
	line("NODE", "REGION", "STATE", "LOAD", "WEIGHT", "CIRCUIT", "DATABASE", "LEVEL", "RELEASE")
	for _, m := range s.Nodes {
		line(m.Name, m.Region, m.State, fmt.Sprintf("%d/%d", m.InFlight, m.Capacity), m.Weight,
			openOr(m.CircuitOpen, "closed"), awayOr(m.DatabaseAway), m.Level, cmp.Or(m.Release, "unknown"))
	}
	line()
	line("HOME", "WAY", "WAITING", "CIRCUIT")
	for _, h := range s.Homes {
		line(h.Region, h.Way, h.Waiting, openOr(h.CircuitOpen, "closed"))
	}
	if s.CompaniesUnknown != "" {
		line()
		line("COMPANIES", "unknown: "+s.CompaniesUnknown)
	}
	if len(s.Companies) > 0 {
		line()
		line("COMPANY", "SUSPENDED", "LIMIT", "BY")
		for _, c := range s.Companies {
			line(c.ID, yesUntil(c.Suspended, c.Until), limitOf(c.RateLimit), c.By)
		}
	}
	// Warnings come last, so that they do not scroll out of the terminal.
	for i, text := range s.warnings() {
		if i == 0 {
			line()
		}
		line("WARNING: " + text)
	}
	return w.Flush()
}

func (r *Region) evacuation() string {
	switch {
	case r.Share == 0:
		return yesUntil(r.Evacuated, r.Until)
	case r.Until == nil:
		return fmt.Sprintf("%d%%", r.Share)
	case r.Practice:
		return fmt.Sprintf("%d%% %s (practice)", r.Share, yesUntil(true, r.Until))
	default:
		return fmt.Sprintf("%d%% %s", r.Share, yesUntil(true, r.Until))
	}
}

func yesUntil(yes bool, until *time.Time) string {
	switch {
	case !yes:
		return "no"
	case until == nil:
		return "yes"
	default:
		return "until " + until.UTC().Format(time.RFC3339)
	}
}

func limitOf(perSecond int) string {
	if perSecond == 0 {
		return "none"
	}
	return fmt.Sprintf("%d/s for each node", perSecond)
}

func openOr(open bool, otherwise string) string {
	if open {
		return "open"
	}
	return otherwise
}

func awayOr(away bool) string {
	if away {
		return "away"
	}
	return "answers"
}
