package undo

import (
	"bytes"
	"maps"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/internal/text/sitesource"
	"github.com/punchclock/punchclock/node/punch"
)

// Undoing decides what the undo of an import does to the punches under one id.
//
// It replays the other imports that still count, in the order in which they were made: each takes away the punches that it has
// replaced, and adds its own. A punch must count after the undo if it counts after that replay. Records say only what an import was
// about to do, so the stored punches and the accepted corrections decide which imports count.
type Undoing struct {
	*Voids
	own       *Record // nil if the import has no record, because an earlier release or a kiosk's token made it
	idle      bool
	all       []*Record
	remaining []*Record // the latest first
	stored    map[punch.ID]terminal.Punch
}

// History is what is stored under one id around the dates of a file.
type History struct {
	Employee string
	Punches  []Stored
	Own      *Record
	// Ended is an import that the undo takes back too, or nil.
	Ended *Record
	// Others leaves out the imports that were confirmed but never sent.
	Others []*Record
	// Idle says that the import changed nothing for anyone. It then repeated an earlier import, and stands for that one unless that
	// has a record of its own.
	Idle bool
}

// Undoing returns the rules for an undo. v may be nil if no punch is stored.
func (v *Voids) Undoing(h History) *Undoing {
	u := &Undoing{Voids: v, own: h.Own, idle: h.Idle, all: slices.Clone(h.Others), stored: make(map[punch.ID]terminal.Punch)}
	if len(h.Punches) == 0 {
		return u
	}
	for _, s := range h.Punches {
		id := punch.ID(s.ID)
		u.stored[id] = terminal.Punch{Employee: h.Employee, ID: id, Kind: s.Kind, At: s.At, Source: s.Source, Job: s.Job}
	}
	latestFirst := func(a, b *Record) int { return b.MadeAt.Compare(a.MadeAt) }
	slices.SortStableFunc(u.all, latestFirst)
	var doubtful []*Record
	for _, r := range u.all {
		switch accepted, unaccepted := u.undoOf(r); {
		case accepted:
		case unaccepted || !r.Undone:
			u.remaining = append(u.remaining, r)
		default:
			doubtful = append(doubtful, r)
		}
	}
	for _, r := range doubtful {
		if u.leftBehind(r) {
			u.remaining = append(u.remaining, r)
		}
	}
	slices.SortStableFunc(u.remaining, latestFirst)
	u.all = slices.DeleteFunc(append(u.all, h.Own, h.Ended), func(r *Record) bool { return r == nil })
	return u
}

// undoOf reports whether an undo of an import has made corrections that were accepted, and others that were refused or still wait.
func (u *Undoing) undoOf(r *Record) (accepted, unaccepted bool) {
	var made []correction.Entry
	for _, id := range r.Punches {
		made = append(made, u.voids[attendance.ID(id)]...)
	}
	for _, id := range r.Replaced {
		for _, void := range u.voids[attendance.ID(id)] {
			made = append(made, u.voids[void.ID]...)
		}
	}
	tag := tagOf(r.Import)
	for i := range made {
		if c := &made[i]; bytes.HasSuffix(c.ID[:], tag) && c.MadeAt.After(r.MadeAt) {
			accepted = accepted || c.Decision == attendance.Accepted
			unaccepted = unaccepted || c.Decision != attendance.Accepted
		}
	}
	return accepted, unaccepted
}

func (u *Undoing) counts(id punch.ID) bool {
	p, stored := u.stored[id]
	return stored && !u.Voided(&p)
}

// leftBehind reports whether an import that is marked as undone still has a punch that only it accounts for. The corrections of its
// undo were then never sent, or release 0.6 made them and nobody has accepted them.
func (u *Undoing) leftBehind(r *Record) bool {
	return slices.ContainsFunc(r.Added(), func(id punch.ID) bool {
		has := func(other *Record) bool { return other.Punches.Has(id) }
		held := (u.own != nil && has(u.own)) || slices.ContainsFunc(u.remaining, has)
		return !held && u.counts(id)
	})
}

// replayed returns whether a punch counts after the remaining imports, and whether any of them decides that.
func (u *Undoing) replayed(id punch.ID) (counts, decided bool) {
	for _, r := range u.remaining {
		switch {
		case r.Punches.Has(id):
			return true, true
		case r.Replaced.Has(id) && u.replacedEver(id):
			return false, true
		}
	}
	return false, false
}

func (u *Undoing) replacedEver(id punch.ID) bool {
	return slices.ContainsFunc(u.voids[attendance.ID(id)], func(void correction.Entry) bool {
		return void.Reason == reasonReplace && void.Decision == attendance.Accepted
	})
}

// remains reports whether a punch must count after the undo. One that no recorded import has added was there before all of them.
func (u *Undoing) remains(id punch.ID) bool {
	if counts, decided := u.replayed(id); decided {
		return counts
	}
	return !slices.ContainsFunc(u.all, func(r *Record) bool { return r.added(id) })
}

// AddHolders adds the other imports that count and have a punch too.
func (u *Undoing) AddHolders(imports map[string]bool, id punch.ID) {
	for _, r := range u.remaining {
		if r.Punches.Has(id) {
			imports[r.Import] = true
		}
	}
}

// Spares reports whether a punch of the import must stay.
func (u *Undoing) Spares(id punch.ID) bool {
	if u.own == nil || u.idle {
		shared, _ := u.replayed(id)
		return shared
	}
	return u.remains(id)
}

// Reinstates reports whether a punch that the import has replaced must count again.
func (u *Undoing) Reinstates(id punch.ID) bool {
	return u.own != nil && u.own.Replaced.Has(id) && !u.own.Punches.Has(id) && u.remains(id)
}

// Clashes reports whether the undo of a replacement would bring back a shift that overlaps another, or only a part of a shift. Such a
// part can also be a punch that the replacement has shared with that shift. takenBack has the punches that the undo voids.
func (u *Undoing) Clashes(takenBack map[punch.ID]bool) (bool, error) {
	if u.own == nil || len(u.own.Replaced) == 0 {
		return false, nil
	}
	voidedByPerson := func(p terminal.Punch) bool { return slices.ContainsFunc(u.voidsOf(&p), byPerson) }
	comesBack := func(p terminal.Punch) bool { return u.Reinstates(p.ID) && !u.counts(p.ID) && !voidedByPerson(p) }
	willCount := func(p terminal.Punch) bool { return comesBack(p) || (u.counts(p.ID) && !takenBack[p.ID]) }
	isMissed := func(p terminal.Punch) bool { return !willCount(p) && !voidedByPerson(p) }
	isConcerned := func(p terminal.Punch) bool { return comesBack(p) || (u.own.Punches.Has(p.ID) && willCount(p)) }
	isForeign := func(p terminal.Punch) bool { return !u.own.Punches.Has(p.ID) }

	// A shift must not come back under a later import that overlaps it, even if that one has been replaced in its turn.
	var later shifts
	for _, own := range u.remainingShifts(willCount) {
		for _, s := range own {
			if !slices.ContainsFunc(s, comesBack) {
				continue
			}
			near, err := u.near(later, s)
			isSame := func(other shift) bool { return s.overlaps(other) && !s.contradicts(other) }
			if err != nil || (slices.ContainsFunc(near, s.contradicts) && !slices.ContainsFunc(near, isSame)) {
				return true, err
			}
		}
		later = append(later, own...)
		slices.SortStableFunc(later, func(a, b shift) int { return a[0].At.Compare(b[0].At) })
	}

	whole := slices.DeleteFunc(later, func(s shift) bool { return slices.ContainsFunc(s, isMissed) })
	loose := maps.Clone(u.stored)
	maps.DeleteFunc(loose, func(_ punch.ID, p terminal.Punch) bool { return !isConcerned(p) })
	for _, s := range whole {
		for _, p := range s {
			delete(loose, p.ID)
		}
		if !slices.ContainsFunc(s, isConcerned) || !slices.ContainsFunc(s, isForeign) {
			continue
		}
		near, err := u.near(whole, s)
		if err != nil || slices.ContainsFunc(near, s.contradicts) {
			return true, err
		}
	}
	return len(loose) > 0, nil
}

// remainingShifts returns the shifts of each remaining import, the latest import first, and then those that no record accounts for.
// Each import is taken alone, because two versions of a shift can share a punch.
func (u *Undoing) remainingShifts(willCount func(terminal.Punch) bool) (all []shifts) {
	unrecorded := maps.Clone(u.stored)
	for _, r := range u.remaining {
		var own []terminal.Punch
		for _, id := range r.Punches {
			if p, stored := u.stored[id]; stored {
				own = append(own, p)
			}
			delete(unrecorded, id)
		}
		all = append(all, storedShifts(own))
	}
	c := u.newComparison(Undo)
	var rest []terminal.Punch
	for _, p := range unrecorded {
		if willCount(p) && (c.derivedFrom(&p, sitesource.Device(p.Source)) || u.own.Replaced.Has(p.ID)) {
			rest = append(rest, p)
		}
	}
	return append(all, storedShifts(rest))
}

// Arrived reports whether a stored punch has counted at any time since an import that was to add it.
func (v *Voids) Arrived(r *Record, p *terminal.Punch) bool {
	return !slices.ContainsFunc(v.voidsOf(p), func(void correction.Entry) bool { return void.MadeAt.Before(r.MadeAt) && !byPerson(void) })
}
