package undo

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/sitesource"
	"github.com/punchclock/punchclock/node/punch"
)

// Stored is a recorded punch.
type Stored struct {
	ID     attendance.ID `json:"id"`
	Kind   punch.Kind    `json:"kind"`
	At     time.Time     `json:"at"`
	Source string        `json:"source,omitempty"`
	Job    string        `json:"job,omitempty"`
	// Corrected is the time at which the punch counts, if a manager has corrected its time or its kind. Only an Overlap has it.
	Corrected time.Time `json:"corrected_at,omitzero"`
}

// Shift is an imported shift.
type Shift struct {
	Employee string   `json:"employee"`
	Name     string   `json:"name,omitempty"` // for the caller to fill in
	Zone     string   `json:"zone"`
	Punches  []Stored `json:"punches"`
}

// In returns the shift with its times in a zone.
func (s Shift) In(zone *time.Location) Shift {
	s.Zone = zone.String()
	s.Punches = slices.Clone(s.Punches)
	for i := range s.Punches {
		s.Punches[i].At = s.Punches[i].At.In(zone)
	}
	return s
}

// Same reports whether sending p would replay s, given that they have the same id.
func (s Stored) Same(p *terminal.Punch) bool { return s.Kind == p.Kind && s.At.Equal(p.At) }

// ByID indexes the punches of one employee.
func ByID(list []Stored) map[punch.ID]Stored {
	index := make(map[punch.ID]Stored, len(list))
	for _, s := range list {
		index[punch.ID(s.ID)] = s
	}
	return index
}

// Mode says what is to be done with a file.
type Mode int

// The modes.
const (
	Add Mode = iota
	Replace
	Undo
)

// Overlap is a shift of the file that differs from what was imported for its time.
type Overlap struct {
	Line     int      `json:"line"`
	Employee string   `json:"employee"`
	Name     string   `json:"name,omitempty"` // for the caller to fill in
	Zone     string   `json:"zone"`
	Before   []Stored `json:"before"`
	After    []Stored `json:"after"` // empty if the row is not work
	// Beside says that the shifts only begin on the same date, so that both could be right.
	Beside bool `json:"beside,omitzero"`
	// MoreBefore counts the overlapped punches that Before leaves out.
	MoreBefore int `json:"more_before,omitzero"`
	// LosesCorrection says that replacing the shift voids a punch that a manager has corrected, and the correction with it.
	LosesCorrection bool `json:"loses_correction,omitzero"`
}

// Comparison says how the shifts of one employee in a timecard relate to her recorded punches.
type Comparison struct {
	Overlaps []Overlap
	// Stale lists the punches of the overlapped shifts that the file lacks, each with the line that replaces it.
	Stale []terminal.Punch
	// StaleBeside is the same for the Overlaps that are only Beside.
	StaleBeside []terminal.Punch
	// Unlabelled counts the shifts that were imported without the job or site that the file gives them. They are no
	// Overlaps unless the mode is Replace, because release 0.4 read neither, and its imports must stay repeatable.
	Unlabelled int
	// BesideLive lists the lines with new punches that overlap punches that no timecard has recorded, including those that a manager has
	// added. Those are never replaced.
	BesideLive []int
	// Untouched lists the imported shifts that the file neither repeats nor overlaps.
	Untouched []Shift
}

// comparison is a Comparison under way.
type comparison struct {
	Comparison
	*Voids
	mode     Mode
	stored   map[punch.ID]bool
	imported map[int64][]terminal.Punch // by instant, including void ones
	counts   map[punch.ID]bool          // the imported punches that are not void
	claimed  map[punch.ID]bool          // the stored punches that the file has too, or that are already stale
}

// Compare compares all of one employee's punches in a timecard, in the file's order, with those that are stored around
// their times. It gives each punch the id under which it is to be sent. dropped holds the ins and outs of her rows
// that are time off or left out. One of the two lists may be empty.
//
// A punch that is already stored gets that punch's id, so it is replayed. A stored punch cannot be altered, so a punch
// whose id is taken by one with another instant, job or site gets a substitute id. The result depends only on the file
// and on what is stored, so an interrupted import can be repeated.
func (v *Voids) Compare(punches, dropped []terminal.Punch, stored []Stored, mode Mode) (Comparison, error) {
	c := v.newComparison(mode)
	earlier, live := c.index(slices.Concat(punches, dropped)[0].Employee, stored)
	derived := slices.Clone(punches)
	for i := range punches {
		punches[i].ID = c.idFor(&punches[i])
		c.claimed[punches[i].ID] = true
	}
	if mode == Undo {
		return Comparison{}, nil
	}

	inFile := maps.Clone(c.claimed)
	for _, row := range shiftsOf(punches, startsRow) {
		near, err := v.near(earlier, row)
		if err != nil {
			return Comparison{}, err
		}
		var before shift
		for _, old := range near {
			// A shift that was read in the wrong zone has the row's ids, but may lie hours away.
			if old.overlaps(row) || slices.ContainsFunc(derived[:len(row)], old.has) {
				before = append(before, old...)
			}
		}
		derived = derived[len(row):]
		c.judge(row, before, inFile)

		if near, err = v.near(live, row); err != nil {
			return Comparison{}, err
		}
		if slices.ContainsFunc(near, row.overlaps) && slices.ContainsFunc(row, func(p terminal.Punch) bool { return !c.counts[p.ID] }) {
			c.BesideLive = append(c.BesideLive, row[0].Line)
		}
	}
	for _, row := range shiftsOf(dropped, startsRow) {
		near, err := v.near(earlier, row)
		if err != nil {
			return Comparison{}, err
		}
		c.judgeDropped(row, near)
	}
	c.judgeDates(shiftsOf(punches, startsRow), earlier)
	c.Untouched = c.unclaimed(earlier)
	return c.Comparison, nil
}

// Imported returns the imported shifts that count among the stored punches of an employee.
func (v *Voids) Imported(employee string, stored []Stored) []Shift {
	c := v.newComparison(Add)
	earlier, _ := c.index(employee, stored)
	return c.unclaimed(earlier)
}

func (v *Voids) newComparison(mode Mode) *comparison {
	return &comparison{Voids: v, mode: mode, stored: make(map[punch.ID]bool), imported: make(map[int64][]terminal.Punch),
		counts: make(map[punch.ID]bool), claimed: make(map[punch.ID]bool)}
}

func (c *comparison) unclaimed(earlier shifts) (list []Shift) {
	for _, s := range earlier {
		if !slices.ContainsFunc(s, func(p terminal.Punch) bool { return c.claimed[p.ID] }) {
			list = append(list, Shift{Employee: s[0].Employee, Punches: s.in(time.UTC)})
		}
	}
	return list
}

// maxBefore is how many of the overlapped punches an Overlap lists, so that a response grows only with the file.
const maxBefore = 16

// overlap describes how a row, which may be empty, would replace some punches.
func (c *comparison) overlap(line int, before, after shift, zone *time.Location) Overlap {
	listed := before[:min(len(before), maxBefore)]
	o := Overlap{Line: line, Employee: slices.Concat(listed, after)[0].Employee, Zone: zone.String(), Before: listed.in(zone), After: after.in(zone)}
	o.MoreBefore = len(before) - len(listed)
	for i := range before {
		at, corrected := c.correctedAt(&before[i])
		o.LosesCorrection = o.LosesCorrection || (corrected && !after.has(before[i]))
		if corrected && i < len(listed) {
			o.Before[i].Corrected = at.In(zone)
		}
	}
	return o
}

// index sorts the stored punches that count into imported shifts and others.
func (c *comparison) index(employee string, stored []Stored) (earlier, live shifts) {
	var imported, others []terminal.Punch
	for _, s := range stored {
		id := punch.ID(s.ID)
		if c.stored[id] {
			continue
		}
		c.stored[id] = true
		p := terminal.Punch{Employee: employee, ID: id, Kind: s.Kind, At: s.At, Source: s.Source, Job: s.Job}
		fromFile := c.isImported(&p)
		if fromFile {
			c.imported[p.At.UnixMicro()] = append(c.imported[p.At.UnixMicro()], p)
		}
		switch {
		case c.Voided(&p), fromFile && p.Kind == punch.Auto:
		case fromFile:
			c.counts[p.ID] = true
			imported = append(imported, p)
		default:
			others = append(others, p)
		}
	}
	return storedShifts(imported), storedShifts(append(others, c.addedTo(employee)...))
}

// event returns the event from which a source would have derived the id of a timecard's punch.
func (c *comparison) event(p *terminal.Punch, source string) terminal.Event {
	// An id holds the time that the file showed, but only to the millisecond.
	shown := p.ID.Time().UTC().Add(time.Duration(p.At.Nanosecond()) % time.Millisecond)
	_, user, _ := terminal.UserOf(p.Employee)
	return terminal.Event{Company: c.cfg.Company, Source: source, User: cmp.Or(user, p.Employee), Time: shown, State: string(p.Kind)}
}

// substitute derives an id from all that a punch says. Like every derived id, its rule must never change.
func (c *comparison) substitute(p *terminal.Punch, source string) punch.ID {
	e := c.event(p, source)
	content := fmt.Appendln(nil, p.At.UnixMicro(), p.Source, p.Job)
	e.Counter = 1<<30 | int(crc32.ChecksumIEEE(content)>>2) // no file has that many equal lines
	return e.ID()
}

func (c *comparison) isImported(p *terminal.Punch) bool {
	return c.derivedFrom(p, c.cfg.Source) || c.derivedFrom(p, table.TimecardSource)
}

// derivedFrom reports whether a file of a source has recorded a stored punch. The id proves it: phones and kiosks make
// random ids, and the gateway derives its ids from numeric states.
func (c *comparison) derivedFrom(p *terminal.Punch, source string) bool {
	const mostRepeats = 8
	if !sitesource.From(p.Source, source) {
		return false
	}
	e := c.event(p, source)
	for e.Counter = range mostRepeats {
		for _, e.UTC = range []bool{false, true} {
			if e.ID() == p.ID {
				return true
			}
		}
	}
	return c.substitute(p, source) == p.ID
}

// The ways in which a stored punch can stand for a punch of the file, from the worst to the best.
const (
	noFit = iota
	restorable
	voidedByPerson // an import must not bring it back under another id
	compatible
	identical
)

func (c *comparison) fit(p, old *terminal.Punch) int {
	agree := func(a, b string) bool { return a == b || a == "" || b == "" }
	same := p.Job == old.Job && sitesource.Site(p.Source) == sitesource.Site(old.Source)
	switch {
	case p.Kind != old.Kind:
		return noFit
	case c.counts[old.ID] && same:
		return identical
	case c.counts[old.ID] && c.mode != Replace && agree(p.Job, old.Job) && agree(sitesource.Site(p.Source), sitesource.Site(old.Source)):
		return compatible
	case slices.ContainsFunc(c.voidsOf(old), byPerson):
		return voidedByPerson
	case same:
		return restorable
	}
	return noFit
}

func (c *comparison) idFor(p *terminal.Punch) punch.ID {
	best := noFit
	var match terminal.Punch
	for _, old := range c.imported[p.At.UnixMicro()] {
		if fit := c.fit(p, &old); fit > best || (fit == best && c.claimed[match.ID]) {
			best = fit
			match = old
		}
	}
	if best == compatible && ((p.Job != "" && match.Job == "") || (sitesource.Site(p.Source) != "" && sitesource.Site(match.Source) == "")) {
		c.Unlabelled++
	}
	switch {
	case best != noFit:
		return match.ID
	case c.stored[p.ID] && c.mode != Undo:
		return c.substitute(p, c.cfg.Source)
	}
	return p.ID
}

// judge notes an Overlap if a row contradicts the imported punches that it overlaps, or adds a break to a finished shift.
// A row that only completes a shift, such as one that was still open in the last export, needs no replacement.
func (c *comparison) judge(row, before shift, inFile map[punch.ID]bool) {
	zone := c.local(&row[0]).Location()
	differs := false
	for _, old := range before {
		differs = differs || !inFile[old.ID]
		if !c.claimed[old.ID] {
			c.markStale(old, row[0].Line, zone)
		}
	}
	ends := 0
	adds := false
	for i := range row {
		switch p := &row[i]; {
		case !c.counts[p.ID]:
			adds = adds || !slices.ContainsFunc(c.voidsOf(p), byPerson)
		case p.Kind == punch.In || p.Kind == punch.Out:
			ends++
		}
	}
	if differs || (adds && ends == 2) {
		c.Overlaps = append(c.Overlaps, c.overlap(row[0].Line, before, row, zone))
	}
}

// judgeDates notes the imported shifts that the file lacks, but that begin on a date which it lists for the person. A corrected file may
// have moved such a shift to other hours, and then both would be paid.
func (c *comparison) judgeDates(rows, earlier shifts) {
	var zones []*time.Location
	listed := make(map[attendance.Date]shift)
	for _, row := range slices.Backward(rows) {
		start := c.local(&row[0])
		listed[attendance.DateOf(start)] = row
		if !slices.Contains(zones, start.Location()) {
			zones = append(zones, start.Location())
		}
	}
	overlapped := c.Stale
	c.Stale = nil
	for _, old := range earlier {
		for _, zone := range zones {
			row := listed[attendance.DateOf(old[0].At.In(zone))]
			if row == nil || c.local(&row[0]).Location() != zone || slices.ContainsFunc(old, func(p terminal.Punch) bool { return c.claimed[p.ID] }) {
				continue
			}
			for _, p := range old {
				c.markStale(p, row[0].Line, zone)
			}
			o := c.overlap(row[0].Line, old, row, zone)
			o.Beside = true
			c.Overlaps = append(c.Overlaps, o)
		}
	}
	c.StaleBeside = c.Stale
	c.Stale = overlapped
}

// judgeDropped notes an Overlap if a row that is not work overlaps imported shifts. It spares those that another row has
// accounted for, because programs export a deleted entry beside the one that took its place.
func (c *comparison) judgeDropped(row shift, near shifts) {
	var before shift
	for _, old := range near {
		if old.overlaps(row) && !slices.ContainsFunc(old, func(p terminal.Punch) bool { return c.claimed[p.ID] }) {
			before = append(before, old...)
		}
	}
	if len(before) == 0 {
		return
	}
	zone := c.local(&row[0]).Location()
	for _, old := range before {
		c.markStale(old, row[0].Line, zone)
	}
	c.Overlaps = append(c.Overlaps, c.overlap(row[0].Line, before, nil, zone))
}

func (c *comparison) markStale(old terminal.Punch, line int, zone *time.Location) {
	c.claimed[old.ID] = true
	old.Line = line
	old.At = old.At.In(zone)
	c.Stale = append(c.Stale, old)
}
