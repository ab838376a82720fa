package history

import (
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"slices"
	"strings"
	"time"
	"uuid"

	"github.com/punchclock/punchclock/node/attendance"
)

// WagesKind is the kind of the entries about rates and the options of costs. They are no Records, because release 0.7 would show
// and search those for the managers of a company without an owner. Of other entries, it shows only the members that it knows.
const WagesKind = "wages"

var (
	// ProfileKinds are the kinds of entries that a person's managers and payroll staff may read. Other routes of the API
	// already show them the same information.
	ProfileKinds = []string{
		"employees", "badges", "assignments", "absences", "shifts", "leave_requests", "leave_allowances", "balance_entries",
		"shift_offers", "shift_claims", "work_limits",
		"correction", "decision", "roles", "sign_offs", OwnPayKind,
	}
	// Kinds are all kinds of entries.
	Kinds = append(slices.Clone(ProfileKinds),
		"holidays", "schedules", "settings", "profile", "zone", "period", "rebuild", "export", "export_layouts", "employee export",
		"sign-in code", "sign-in", "sign-out", "revocation", "calendar", "mail", "source_names", "source assigned", "source retired",
		"import_answers", "held_rows", "held_rows_dismissed", "restore_review", "restore", "restore_wait", "closing_request", "company closing",
		"webhook", "company", "move", "limit", "suspension", "erasure", "retention", "shift_drafts", "inspection", "api_key", "self_approval",
		PunchesKind, WagesKind)
)

// Origin says who made an entry, and when.
type Origin struct {
	At    time.Time `json:"at"`
	Actor string    `json:"actor"`
	Role  string    `json:"role"`
	// Author is the id that the actor would have in the roster.
	Author     string `json:"author,omitempty"`
	AuthorName string `json:"author_name,omitempty"`
}

// AuditEntry is an audit entry as people read it.
type AuditEntry struct {
	ID uuid.UUID `json:"id"`
	Origin
	Record
	Name string `json:"name,omitempty"`
	Zone string `json:"zone,omitempty"` // the employee's own, or that of the employee's site
	// Subject is the subject text as the audit log stores it. It is set for entries about the company that are not a
	// Record.
	Subject string `json:"subject,omitempty"`
	Details *Bulk  `json:"details,omitzero"`
}

// shown is an allowlist, by kind, of the members that the history shows from documents that are not a Record. A member that
// is added to such a document stays hidden until it is listed here, so that no secret leaks by default.
var shown = map[string][]string{
	"correction":       {"op", "kind", "at", "source", "from", "until", "by_seconds", "decision", "reason"},
	"decision":         {"decision", "reason", "op", "source"},
	"roles":            {"roles", "team", "teams", "sites"},
	"sign-in code":     {"role", "team", "credential"},
	"assignments":      {"schedule"},
	"leave_allowances": {"allowances"},
	"profile":          {"name", "country", "pay_period"},
	"zone":             {"zone"},
	"erasure":          {"reason"},
	"retention":        {"months", "before"},
	"api_key":          {"key_state", "scopes"},
	"inspection":       {"label", "what", "from", "to"},

	"held_rows":           {"held", "released"},
	"held_rows_dismissed": {"dismissed"},
}

// Describe fills in e from the subject and document of an audit row that is not a Record. e.Kind and e.Employee must
// already be set. Such rows include everything written by release 0.3 and earlier, which stored no old values.
func (e *AuditEntry) Describe(subject, document string) {
	if e.Employee == "" && subject != e.Kind {
		e.Subject = subject
	}
	if period, found := strings.CutPrefix(e.Kind, "confirmed:"); found { // the document is named after its period
		e.Kind = "confirmation"
		e.Subject = period
	}
	var counts Counts
	if _, err := fmt.Sscanf(strings.TrimPrefix(subject, e.Kind), ": %d created, %d changed", &counts.Created, &counts.Changed); err == nil {
		e.Subject = ""
		e.Counts = &counts
		return
	}
	values := member[Values](jsontext.Value(document))
	date := member[attendance.Date](values["work_date"])
	d := Difference{From: date, To: date}
	switch e.Kind {
	case "shifts":
		e.Changes = plannedShifts(values["changes"])
	case WagesKind:
		e.Subject = ""
		e.Changes = member[[]Difference](values["changes"])
	case "assignments":
		d.From = member[attendance.Date](values["from"])
	case "sign-in code":
		// The role of an invitation is always employee, so show the roles that it grants instead.
		if roles := strings.Fields(member[string](values["roles"])); len(roles) > 0 {
			values["role"], _ = json.Marshal(roles) // valid text cannot fail
		}
	case "decision":
		decided := member[Values](values["decided"])
		// The outcome of a dispute is worded differently, so readers need to know that the decision was about a dispute.
		if decided != nil && member[string](values["source"]) == "dispute" {
			decided["op"] = values["op"]
			decided["source"] = values["source"]
		}
		values = decided
	case "leave_requests":
		if words := strings.Fields(subject); len(words) == 3 {
			state, _ := jsontext.AppendQuote(nil, words[2]) // invalid UTF-8 is replaced
			e.Changes = []Difference{{Key: words[1], New: Values{"state": state}}}
		}
	}
	d.Old = member[Values](values["old"]).only(shown[e.Kind])
	d.New = values.only(shown[e.Kind])
	if d.New != nil {
		e.Changes = []Difference{d}
	}
}

// member decodes a JSON value. It ignores errors, because one unreadable entry must not hide the rest of the history.
func member[T any](text jsontext.Value) (value T) {
	_ = json.Unmarshal(text, &value)
	return value
}

func (v Values) only(names []string) Values {
	picked := Values{}
	for _, name := range names {
		if value := v[name]; value != nil && string(value) != `""` {
			picked[name] = value
		}
	}
	if len(picked) == 0 {
		return nil
	}
	return picked
}

func plannedShifts(changes jsontext.Value) (list []Difference) {
	for _, c := range member[[]Values](changes) {
		date := member[attendance.Date](c["date"])
		d := Difference{From: date, To: date, New: member[Values](c["shift"])}
		if member[bool](c["off"]) {
			d.New = Values{"off": c["off"]}
		}
		list = append(list, d)
	}
	return list
}

// Authorship says who entered an absence, a shift or a work pattern.
type Authorship struct {
	Kind   string `json:"kind"`
	Detail string `json:"detail,omitempty"` // the kind of absence, or the work pattern
	Origin
}

// Authors returns who entered the absences, shifts and work pattern that apply on a date. entries is one person's history
// of absences, shifts and assignments, the newest first.
func Authors(entries []AuditEntry, date attendance.Date) (list []Authorship) {
	type thing struct {
		kind, key string
		from      attendance.Date
	}
	seen := map[thing]bool{}
	var pattern Authorship
	var since attendance.Date
	for _, e := range entries {
		for _, d := range slices.Backward(e.Changes) {
			it := thing{kind: e.Kind, key: d.Key}
			if e.Kind == "assignments" {
				it.from = d.From
				d.To = date
			}
			if date < d.From || d.To < date || seen[it] {
				continue
			}
			seen[it] = true
			absenceKind := member[string](d.New["kind"])
			schedule := member[string](d.New["schedule"])
			a := Authorship{e.Kind, cmp.Or(absenceKind, schedule), e.Origin}
			switch {
			case d.New == nil:
			case e.Kind != "assignments":
				list = append(list, a)
			case pattern.Kind == "" || d.From > since:
				pattern = a
				since = d.From
			}
		}
	}
	if pattern.Detail != "" {
		list = append(list, pattern)
	}
	return list
}
