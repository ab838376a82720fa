package seal

import (
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/text/sitesource"
	"github.com/punchclock/punchclock/node/punch"
)

// Finding is a difference between a seal and the database.
type Finding struct {
	Company  string `json:"company"`
	Period   string `json:"period,omitempty"`
	Employee string `json:"employee,omitempty"`
	What     string `json:"what"`
	// Fault is true for a difference that Punchclock itself never causes. Other findings look like ordinary activity after
	// a closing, such as a late punch.
	Fault bool `json:"fault"`
	// Moved is set if a badge that has changed hands would explain the fault.
	Moved *Moved `json:"-"`
}

// Moved is a punch that has appeared in or disappeared from a person's records since the seal.
type Moved struct {
	attendance.Punch
	StoredAs string
	Gained   bool
}

// Fate is what the database says about a Moved punch.
type Fate struct {
	Stored   bool // the punch still exists as it was sealed
	Erased   bool // the punch was stored under the badge of an erased person, and erased with them
	Rebadged bool // the punch's badge has changed hands since the seal
}

// Excuse turns the fault into a note if the punch's fate explains it.
func (f *Finding) Excuse(fate Fate) {
	switch m := f.Moved; {
	case m.Gained && fate.Rebadged:
		f.Fault = false
		f.What = describe(&m.Punch) + " came with a badge that changed hands after the seal"
	case m.Gained:
	case fate.Stored:
		f.Fault = false
		f.What = describe(&m.Punch) + " counts for another id now, because a badge changed hands"
	case fate.Erased:
		f.Fault = false
		f.What = describe(&m.Punch) + " was erased with the holder of its badge"
	}
}

// inFlight is an upper bound on the time between a punch's arrival and its commit. A punch that arrived less than this
// before a seal may legitimately be missing from it.
const inFlight = time.Minute

type comparison struct {
	*LogEntry
	live     *Evidence
	findings []Finding
}

func (c *comparison) add(fault bool, moved *Moved, format string, args ...any) {
	c.findings = append(c.findings, Finding{c.Company, c.Period, c.Statement.Employee, fmt.Sprintf(format, args...), fault, moved})
}

func (c *comparison) inPeriod(at time.Time) bool {
	// A day's margin on each side covers every time zone.
	return !at.Before((c.From - 1).Time()) && at.Before((c.To + 2).Time())
}

func (c *comparison) backdated(at time.Time) bool { return at.Before(c.SealedAt.Add(-inFlight)) }

// Compare returns the differences between a sealed statement and the person's current rows. The entry must have all
// its disclosures, as Row.Open ensures.
func (v *Evidence) Compare(e *LogEntry, t *attendance.Timeline) []Finding {
	c := comparison{LogEntry: e, live: v}
	c.punches(t.Punches)
	c.corrections(t.Corrections)
	plan := planOf(t, e.From, e.To)
	sealed := e.revealedPlan()
	c.parts(sealed.named(e.From), plan.named(e.From), func(string) bool { return false })
	// Both sides are narrowed to the sites of the sealed statement, because the person may have gained a site since, and
	// because a statement of release 0.4 has all sites.
	own := e.Statement.ownSites()
	sealedRules := e.Statement.Rules.withSites(own)
	rules := v.rulesOf(plan.Assignments, e.From, e.To)
	rules = rules.withSites(own)
	rules.hideListedKinds(e.kindReferences())
	// Saving a rule updates its timestamp. A rule that differs without having a newer timestamp was therefore changed
	// directly in the database.
	c.parts(sealedRules.named(), rules.named(), func(name string) bool {
		return !v.RulesChanged[name].IsZero() && !v.RulesChanged[name].After(e.Statement.Rules.ChangedAt)
	})
	return c.findings
}

// Unsealed checks a person who has no statement in a closing. It returns a finding if the person would get a statement were
// the period closed now.
func (v *Evidence) Unsealed(closing *LogEntry, t *attendance.Timeline) []Finding {
	c := comparison{LogEntry: &LogEntry{Company: closing.Company, Period: closing.Period, From: closing.From, To: closing.To}, live: v}
	if active, err := v.Statement(c.LogEntry, t); err != nil || !active {
		return nil
	}
	c.SealedAt = closing.ClosedAt
	from, until := c.core(t.Punches)
	totals := &c.Statement.Totals
	atWork := totals.Worked+totals.Unapproved+totals.Declined > 0
	for i := range t.Punches {
		if p := &t.Punches[i]; p.At.After(from) && p.At.Before(until) && c.backdated(p.ReceivedAt) && atWork {
			c.add(true, c.gained(p), "has no statement, although punches had arrived before the closing")
			return c.findings
		}
	}
	c.add(false, nil, "has no statement")
	return c.findings
}

// core returns the time in which a punch counts for the period whatever the rules and the plan say. Work across the
// period's first or last midnight may have counted for its neighbour at the closing, and have changed sides with a later
// rule, shift or correction. So the core keeps some hours from those midnights, and a day from any punch beyond them.
func (c *comparison) core(punches []attendance.Punch) (from, until time.Time) {
	const early, longShift = 4 * time.Hour, 24 * time.Hour
	offset := 0
	for i := range c.Statement.Days {
		for _, s := range c.Statement.Days[i].Sessions {
			_, offset = s.Start.Zone()
		}
	}
	first := c.From.Time().Add(-time.Duration(offset) * time.Second)
	end := first.AddDate(0, 0, int(c.To-c.From)+1)
	from = first.Add(early)
	until = end.Add(-early)
	for i := range punches {
		switch at := punches[i].At; {
		case at.Before(first) && at.Add(longShift).After(from):
			from = at.Add(longShift)
		case !at.Before(end) && at.Add(-longShift).Before(until):
			until = at.Add(-longShift)
		}
	}
	return from, until
}

func (c *comparison) gained(p *attendance.Punch) *Moved {
	return &Moved{*p, cmp.Or(c.live.punch(c.Statement.Employee, *p).Badge, c.Statement.Employee), true}
}

func describe(p *attendance.Punch) string {
	return fmt.Sprintf("punch %s (%s at %s)", p.ID, p.Kind, p.At.UTC().Format(time.RFC3339))
}

func (c *comparison) punches(list []attendance.Punch) {
	s := c.Statement
	live := make(map[attendance.ID]Punch, len(list))
	for _, p := range list {
		live[p.ID] = c.live.punch(s.Employee, p)
	}
	for _, was := range s.Punches {
		is, there := live[was.ID]
		delete(live, was.ID)
		was.SenderSubject, _ = c.Reveal(was.SenderSubject)
		was.Badge, _ = c.Reveal(was.Badge)
		switch {
		case !there && attendance.DateOf(punch.ID(was.ID).Day()) >= c.live.KeptFrom-InputsKept:
			c.add(true, &Moved{was.Punch, cmp.Or(was.Badge, s.Employee), false}, "%s was removed", describe(&was.Punch))
		case there && was != is && !same(was, is):
			c.add(true, nil, "%s was altered: %s", describe(&was.Punch), changes(was, is))
		}
	}
	for i := range list {
		p := &list[i]
		switch _, added := live[p.ID]; {
		case !added || p.At.Before(s.Since) || !p.At.Before(s.Until):
		case c.backdated(p.ReceivedAt):
			c.add(true, c.gained(p), "%s was added with a time of arrival before the seal", describe(p))
		case c.inPeriod(p.At) && p.At.Before(c.SealedAt):
			c.add(false, nil, "%s arrived after the seal", describe(p))
		}
	}
}

// revealedPlan returns the statement's plan with its kinds of absence, which are empty where they are withheld.
func (e *LogEntry) revealedPlan() Plan {
	plan := e.Statement.Plan
	plan.Absences = slices.Clone(plan.Absences)
	for i := range plan.Absences {
		plan.Absences[i].Kind, _ = e.Reveal(plan.Absences[i].Kind)
	}
	return plan
}

// ShouldHave reports whether a stored correction to the period claims to be older than the entry. A correction of a whole
// source or of a badge may concern the person only since a later change.
func (e *LogEntry) ShouldHave(stored *Correction) bool {
	own := stored.Op != attendance.OpShift && !stored.Inherited
	return own && e.From <= stored.WorkDate && stored.WorkDate <= e.To && stored.MadeAt.Before(e.SealedAt.Add(-inFlight))
}

// revealed returns a sealed correction with its hidden values, which are empty where they are withheld.
func (e *LogEntry) revealed(sealed *Correction) Correction {
	c := *sealed
	c.Author, _ = e.Reveal(c.Author)
	c.Reason, _ = e.Reveal(c.Reason)
	c.DecidedBy, _ = e.Reveal(c.DecidedBy)
	c.DecisionReason, _ = e.Reveal(c.DecisionReason)
	return c
}

// adoptDecision copies the decision about a request that was still open, and reports whether there is one.
func (c *Correction) adoptDecision(later *Correction) bool {
	if c.Decision != attendance.Requested || later.DecidedBy == "" {
		return false
	}
	c.Decision = later.Decision
	c.MadeAt = later.MadeAt
	c.DecidedBy = later.DecidedBy
	c.DecisionReason = later.DecisionReason
	return true
}

// BearsOut reveals one of the entry's corrections, and reports whether the stored one equals it, apart from a later decision.
func (e *LogEntry) BearsOut(sealed, stored *Correction) (Correction, bool) {
	was := e.revealed(sealed)
	was.adoptDecision(stored)
	return was, same(&was, stored)
}

func (c *comparison) corrections(list []attendance.Correction) {
	live := make(map[attendance.ID]Correction, len(list))
	for i := range list {
		live[list[i].ID] = c.live.Correction(c.Statement.Employee, &list[i])
	}
	name := func(x *Correction) string { return fmt.Sprintf("correction %s (%s on %s)", x.ID, x.Op, x.WorkDate) }
	for _, was := range c.Statement.Corrections {
		is, there := live[was.ID]
		delete(live, was.ID)
		was = c.revealed(&was)
		if there && !c.backdated(is.MadeAt) && was.adoptDecision(&is) {
			c.add(false, nil, "%s was %s after the seal", name(&was), is.Decision)
		}
		switch {
		case !there && was.WorkDate >= c.live.KeptFrom-InputsKept:
			c.add(!was.Inherited, nil, "%s was removed", name(&was))
		case there && !same(was, is):
			c.add(true, nil, "%s was altered: %s", name(&was), changes(was, is))
		}
	}
	for i := range list {
		switch x, added := live[list[i].ID]; {
		case !added || x.WorkDate < c.From || x.WorkDate > c.To:
		case x.Op == attendance.OpShift && !slices.ContainsFunc(c.Statement.Punches, func(p Punch) bool { return sitesource.From(p.Source, x.Source) }):
		case c.backdated(x.MadeAt):
			c.add(!x.Inherited, nil, "%s was added with a time before the seal", name(&x))
		default:
			c.add(false, nil, "%s was made after the seal", name(&x))
		}
	}
}

// parts compares the sealed and the current rules, or parts of a plan, matching them by name. A difference is a fault if
// unsaved reports that the rule has not been saved since the seal. Any other difference is reported only if it takes effect
// by the period's last date.
func (c *comparison) parts(sealed, live []named, unsaved func(name string) bool) {
	find := func(list []named, name string) int {
		return slices.IndexFunc(list, func(n named) bool { return n.name == name })
	}
	for _, was := range sealed {
		i := find(live, was.name)
		switch differs := i < 0 || !same(was.value, live[i].value); {
		case differs && i >= 0 && unsaved(was.name):
			c.add(true, nil, "a rule was altered, %s: %s", was.name, changes(was.value, live[i].value))
		case differs && was.date <= c.To:
			c.add(false, nil, "%s changed after the seal", was.name)
		}
	}
	for _, is := range live {
		if is.date <= c.To && find(sealed, is.name) < 0 {
			c.add(false, nil, "%s changed after the seal", is.name)
		}
	}
}

// named lists the parts of a plan for comparison, without the shifts and absences before from. The names appear in
// findings, so they never include the kind of an absence.
func (p *Plan) named(from attendance.Date) []named {
	list := []named{{"the time zone", from, p.Zone}}
	for _, e := range p.Employments {
		list = append(list, named{"the employment from " + e.From.UTC().Format(time.DateOnly), attendance.DateOf(e.From), e.To.UTC()})
	}
	for _, a := range p.Assignments {
		list = append(list, named{fmt.Sprintf("the assignment to %q from %s", a.Schedule, a.From), a.From, a})
	}
	for _, x := range p.Postings {
		list = append(list, named{"the site or job from " + x.From.String(), x.From, x})
	}
	for _, s := range p.Shifts {
		if s.Date >= from {
			list = append(list, named{"the shift on " + s.Date.String(), s.Date, s})
		}
	}
	for i, a := range p.Absences {
		if a.Date >= from && (i == 0 || p.Absences[i-1].Date != a.Date) {
			list = append(list, named{"an absence on " + a.Date.String(), a.Date, slices.DeleteFunc(slices.Clone(p.Absences), func(b Absence) bool { return b.Date != a.Date })})
		}
	}
	return list
}

// changes lists the members in which two objects differ.
func changes(was, is any) string {
	members := func(v any) (m map[string]jsontext.Value) {
		text, _ := json.Marshal(v) // cannot fail, because the caller has already encoded v in same
		_ = json.Unmarshal(text, &m)
		return m
	}
	before := members(was)
	after := members(is)
	var list []string
	for name := range after {
		if before[name] == nil {
			before[name] = jsontext.Value("null")
		}
	}
	for name, value := range before {
		if string(value) != string(after[name]) {
			list = append(list, fmt.Sprintf("%s was %.80s and is %.80s", name, value.String(), after[name].String()))
		}
	}
	slices.Sort(list)
	return strings.Join(list, "; ")
}
