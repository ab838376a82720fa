package attendance

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/internal/text/sitesource"
	"github.com/punchclock/punchclock/node/punch"
)

// maxAhead is how many seconds in the future a punch may lie and still count, because nodes accept punches from devices
// whose clocks are a little fast.
const maxAhead = 5 * 60

// event is a punch after the corrections have been applied to it.
type event struct {
	id       ID
	kind     punch.Kind
	source   string
	micro    int64 // Unix microseconds, used for ordering
	sec      int64 // Unix seconds, used for durations
	plan     int   // index in folding.plans of the date to which the punch belongs
	recorded int64 // the value of micro before corrections
	pressed  punch.Kind
	skip     skip
	fixed    bool   // a correction has touched it
	added    bool   // a correction has added it: no terminal recorded its time
	retimed  bool   // a correction states its time
	rekinded bool   // a correction states its kind
	paired   bool   // it is the in or the out of a session, or the end of a break
	stored   *Punch // nil if a correction added the punch

	job, pressedJob string
	place           punch.Place // the verdict under the site's rule; see checkPlaces
}

// skip says why an event does not count.
type skip uint8

const (
	counts skip = iota
	skipVoid
	skipReview
	skipFuture
	skipUnknown
	skipWrongKey
)

func (e *event) is(kinds ...punch.Kind) bool { return slices.Contains(kinds, e.kind) }

// stated reports whether a correction gives the time or the kind of this very punch.
func (e *event) stated() bool { return e.added || e.retimed || e.rekinded }

// collectEvents turns the punches and corrections into a sorted list of events, and assigns each event to a date. A punch
// that appears twice counts once.
func (f *folding) collectEvents() {
	f.events = make([]event, 0, len(f.in.Punches)+len(f.in.Corrections))
	for i := range f.in.Punches {
		p := &f.in.Punches[i]
		e := event{id: p.ID, kind: p.Kind, pressed: p.Kind, source: p.Source, micro: p.At.UnixMicro(), stored: p}
		e.recorded = e.micro
		e.job = p.Job
		e.pressedJob = p.Job
		if p.Review {
			e.skip = skipReview
		}
		f.events = append(f.events, e)
	}
	if len(f.in.Corrections) > 0 {
		// Duplicates are removed first, because a correction would reach only one of the copies.
		f.sortEvents()
		f.applyCorrections()
	}

	first := f.plans[0].date.Time().UnixMicro()
	last := f.plans[len(f.plans)-1].date.Time().UnixMicro()
	f.events = slices.DeleteFunc(f.events, func(e event) bool { return e.micro < first || e.micro >= last })
	f.sortEvents()

	limit := f.now.Unix() + maxAhead
	at := 0
	for i := range f.events {
		e := &f.events[i]
		e.sec = floorDiv(e.micro, 1e6)
		for at+1 < len(f.plans) && f.plans[at+1].start <= e.sec {
			at++
		}
		e.plan = at
		switch {
		case e.skip != counts:
		case f.plans[at].review:
			e.skip = skipUnknown
		case e.sec > limit:
			e.skip = skipFuture
			f.ahead = append(f.ahead, i)
		}
	}
}

// sortEvents sorts the events and removes duplicates.
func (f *folding) sortEvents() {
	slices.SortFunc(f.events, compareEvents)
	f.events = slices.CompactFunc(f.events, func(a, b event) bool { return a.id == b.id && a.micro == b.micro && a.kind == b.kind })
}

// rank orders the kinds of punches that have the same time. Kinds that end something come first, because someone who ends
// one activity and begins another at the same instant does so in that order.
func rank(k punch.Kind) int {
	switch k {
	case punch.BreakEnd:
		return 0
	case punch.Out:
		return 1
	case punch.Auto:
		return 2
	case punch.In:
		return 3
	default:
		return 4
	}
}

func compareEvents(a, b event) int {
	if c := cmp.Compare(a.micro, b.micro); c != 0 {
		return c
	}
	return cmp.Or(cmp.Compare(rank(a.kind), rank(b.kind)), bytes.Compare(a.id[:], b.id[:]))
}

// sortCorrections finds the corrections that count, and those that concern time outside the shifts.
func (f *folding) sortCorrections() {
	if len(f.in.Corrections) == 0 {
		return
	}
	f.active = activeCorrections(f.in.Corrections)
	f.requests = openRequests(f.in.Corrections)
	for _, c := range f.active {
		if c.DecidesTime() {
			f.decisions = append(f.decisions, c)
		}
	}
}

// applyCorrections applies the accepted corrections to the events. Time shifts of a source are applied first, so that a
// retime overrides them: a person who states a time means the true time, no matter when the device's clock was found to
// be wrong.
func (f *folding) applyCorrections() {
	index := make(map[ID]int, len(f.events))
	for i := range f.events {
		index[f.events[i].id] = i
	}
	for _, c := range f.active {
		switch c.Op {
		case OpShift:
			f.shiftSource(c)
		case OpAdd:
			if _, known := index[c.ID]; !known {
				index[c.ID] = len(f.events)
				micro := c.At.UnixMicro()
				e := event{id: c.ID, kind: c.Kind, pressed: c.Kind, source: c.Source, micro: micro, recorded: micro, fixed: true, added: true}
				e.job = c.Job
				e.pressedJob = c.Job
				f.events = append(f.events, e)
			}
		}
	}
	for _, c := range f.active {
		i, known := index[c.Target]
		if !known {
			continue
		}
		e := &f.events[i]
		switch c.Op {
		case OpVoid:
			e.skip = skipVoid
		case OpRetime:
			e.micro = c.At.UnixMicro()
			e.retimed = true
		case OpRekind:
			e.kind = c.Kind
			e.rekinded = true
			e.job = cmp.Or(c.Job, e.job)
		default:
			continue
		}
		e.touch()
	}
}

// touch records that a correction has changed the punch. Since a person has then reviewed it, the punch counts even if
// its device had a wrong clock.
func (e *event) touch() {
	e.fixed = true
	if e.skip == skipReview {
		e.skip = counts
	}
}

func (f *folding) shiftSource(c *Correction) {
	from := c.From.UnixMicro()
	until := c.Until.UnixMicro()
	for i := range f.events {
		e := &f.events[i]
		if sitesource.From(e.source, c.Source) && e.recorded >= from && e.recorded < until && !e.added {
			e.micro += c.BySeconds * 1e6
			e.touch()
		}
	}
}

// activeCorrections returns the accepted corrections that no later one cancels, oldest first. They are sorted by (MadeAt,
// ID), so the order in which they arrived does not matter.
func activeCorrections(all []Correction) []*Correction {
	list := make([]*Correction, 0, len(all))
	for i := range all {
		if all[i].Decision == Accepted {
			list = append(list, &all[i])
		}
	}
	slices.SortFunc(list, func(a, b *Correction) int {
		if c := a.MadeAt.Compare(b.MadeAt); c != 0 {
			return c
		}
		return bytes.Compare(a.ID[:], b.ID[:])
	})
	list = slices.CompactFunc(list, func(a, b *Correction) bool { return a.ID == b.ID })
	cancelled := make(map[ID]bool)
	for _, c := range slices.Backward(list) {
		if c.Op == OpVoid && !cancelled[c.ID] {
			cancelled[c.Target] = true
		}
	}
	return slices.DeleteFunc(list, func(c *Correction) bool { return cancelled[c.ID] })
}

// sameDevice reports whether two punches have the same source, apart from the site that a file names in its clock-ins.
func (e *event) sameDevice(other *event) bool {
	return sitesource.Device(e.source) == sitesource.Device(other.source)
}
