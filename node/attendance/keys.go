package attendance

import (
	"slices"

	"github.com/punchclock/punchclock/node/punch"
)

func (p Pairing) trustsKeys() bool { return p == AsPressed || p == FirstInLastOut }

// dropWrongKeys handles employees who press a wrong key and then the right one. A burst is a run of punches at one
// source, each within WrongKeySeconds of the previous one. If a burst has different kinds and its last kind makes sense
// after the punch before the burst, only that last punch counts. Otherwise all of them count, because a clock-out and a
// clock-in that are seconds apart can be a change of job.
func (f *folding) dropWrongKeys() {
	var before *event
	burst := make([]*event, 0, 4)
	for i := range f.events {
		e := &f.events[i]
		if e.skip != counts {
			continue
		}
		if n := len(burst); n > 0 && !f.inOneBurst(burst[n-1], e) {
			f.settleBurst(before, burst)
			before = burst[n-1]
			burst = burst[:0]
		}
		burst = append(burst, e)
	}
	f.settleBurst(before, burst)
}

func (f *folding) inOneBurst(a, b *event) bool {
	s := f.plans[b.plan].settings
	return s.WrongKeySeconds > 0 && s.Pairing.trustsKeys() && a.plan == b.plan && a.sameDevice(b) &&
		b.micro-a.micro <= int64(s.WrongKeySeconds)*1e6 && a.keyed() && b.keyed()
}

// keyed reports whether the kind and the time are those of a key press. What a correction states is not second-guessed.
func (e *event) keyed() bool {
	return e.kind != punch.Auto && e.kind == e.pressed && !e.added && !e.retimed
}

func (f *folding) settleBurst(before *event, burst []*event) {
	if !slices.ContainsFunc(burst, func(e *event) bool { return e.kind != burst[0].kind }) {
		return
	}
	last := burst[len(burst)-1]
	if !f.canFollow(before, last) {
		return
	}
	for _, e := range burst[:len(burst)-1] {
		e.skip = skipWrongKey
		f.trace.add(ruleWrongKey, e.plan, entry{punch: e.id, from: e.micro, until: last.micro, detail: string(e.kind)})
	}
}

// canFollow reports whether the kind of e is plausible after the previous punch, before, which may be nil.
func (f *folding) canFollow(before, e *event) bool {
	switch {
	case !f.withinLongestSession(before, e), before.is(punch.Out):
		return e.is(punch.In)
	case before.is(punch.BreakStart):
		return e.is(punch.BreakEnd) || (e.is(punch.In) && f.plans[e.plan].settings.InEndsBreak)
	default:
		return !before.is(punch.Auto) && e.is(punch.Out, punch.BreakStart)
	}
}

func (f *folding) withinLongestSession(first, e *event) bool {
	return first != nil && e.sec <= f.plans[first.plan].latestOut(first.sec)
}

// endBreaksByIn treats a clock-in as the end of a break if the employee is clocked in and on a break.
func (f *folding) endBreaksByIn() {
	var before, lastIn *event
	for i := range f.events {
		e := &f.events[i]
		if e.skip != counts {
			continue
		}
		switch e.kind {
		case punch.In:
			if f.withinLongestSession(lastIn, e) && f.endsBreak(before, e) {
				e.kind = punch.BreakEnd
				f.trace.add(ruleInEndsBreak, e.plan, entry{punch: e.id, from: e.micro})
			}
			lastIn = e
		case punch.Out, punch.Auto:
			lastIn = nil
		}
		before = e
	}
}

func (f *folding) endsBreak(before, in *event) bool {
	s := f.plans[in.plan].settings
	switch {
	case !s.InEndsBreak || !s.Pairing.trustsKeys():
		return false
	case before.is(punch.BreakStart):
		// Someone who went home by pressing the break key must start a new session the next morning, so a break from an
		// earlier date ends only within shiftMargin.
		return before.plan == in.plan || in.sec-before.sec <= shiftMargin
	default: // a double tap
		return before.is(punch.BreakEnd) && before.plan == in.plan && in.micro-before.micro <= int64(s.DoubleTapSeconds)*1e6
	}
}
