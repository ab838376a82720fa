package attendance

import (
	"slices"

	"github.com/punchclock/punchclock/node/punch"
)

// session is the time from a clock-in to its clock-out.
type session struct {
	in, out int // indexes of events; out is -1 if there is no clock-out
	plan    int // the plan of the clock-in's date, or the next plan after an early start
	// latestOut is the latest time, in Unix seconds, at which a clock-out can still close the session. limit is the same without
	// approved overtime, and bounds all that is assumed about a session without a clock-out.
	latestOut, limit int64
	// start and end bound the time that counts. While the session is open, both are the time of the clock-in.
	start, end int64
	state      SessionState
	followed   bool  // another clock-in came before the session's clock-out
	next       int64 // the time of that clock-in, in microseconds
	date       Date
	duty       Date     // the date whose break rules apply; see the type duty
	counted    interval // without the time that an earlier session covers
	inShift    bool     // belongs to the shift of its plan
	attends    bool     // like inShift, for the part of the shift for which the employee must come
	callOut    bool     // began during standby, and does not reach into a shift
}

// maxOpen bounds the open sessions of one employee. Nobody works at more sites than this at once, and without the bound,
// a device that names a different source for each punch would make a fold slow.
const maxOpen = 16

// pairing holds the sessions that are open while the taps are paired one after another. All open sessions began on the
// same date, so an earlier date affects a later one only until that date's first session begins. The rules of each mode
// are in docs/reference/hours.md#pairing.
type pairing struct {
	f    *folding
	open []int // sessions that may get an out, in the order of their ins
	// firstOut is the current date's first tap that is not a clock-in, or nil.
	firstOut *tap
}

// pair turns the taps into sessions. The taps of each date are paired by the mode that is in force on that date.
func (f *folding) pair() {
	f.sessions = make([]session, 0, len(f.taps)/2+1)
	p := pairing{f: f}
	for start := 0; start < len(f.taps); {
		end := start + 1
		for end < len(f.taps) && f.taps[end].plan == f.taps[start].plan {
			end++
		}
		taps := f.taps[start:end]
		p.firstOut = nil
		if i := slices.IndexFunc(taps, func(t tap) bool { return t.kind != punch.In }); i >= 0 {
			p.firstOut = &taps[i]
		}
		switch f.pairingOn(taps[0].plan) {
		case Alternating:
			p.alternate(p.startDay(taps))
		case FirstLast:
			p.firstLast(p.startDay(taps))
		case FirstInLastOut:
			p.firstInLastOut(taps)
		default:
			for i := range taps {
				p.press(&taps[i])
			}
		}
		start = end
	}
}

// startDay gives up on the sessions that earlier dates have left open, and returns the taps that are left to pair. When
// keys are not trusted, only a punch of the same date can be a session's clock-out, unless a manager has declared the
// date's first tap to be one. That tap is used up even if it finds no session, because otherwise the pairing of a date
// would depend on all earlier dates.
func (p *pairing) startDay(taps []tap) []tap {
	first := &taps[0]
	if p.f.endsNight(first.first) || p.f.endsNight(first.last) {
		first.kind = punch.Out
		p.leave(first)
		taps = taps[1:]
	}
	p.open = p.open[:0]
	return taps
}

// endsNight reports whether a correction has made an event a clock-out that comes before any shift of its date.
func (f *folding) endsNight(event int) bool {
	e := &f.events[event]
	p := &f.plans[e.plan]
	return (e.added || e.rekinded) && e.is(punch.Out) && (!p.isOnDuty() || e.sec <= p.onDuty.start)
}

// alternate treats the taps of one date as clock-in and clock-out in turn. A tap that comes after the open session's
// limit starts a new session instead of closing that one.
func (p *pairing) alternate(taps []tap) {
	f := p.f
	for i := range taps {
		t := &taps[i]
		if p.switchesJob(t) {
			continue
		}
		if n := len(f.sessions); len(p.open) > 0 && f.inTime(&f.sessions[n-1], t) {
			f.close(n-1, t.last, ruleAlternate)
			p.open = p.open[:0]
			continue
		}
		p.open = append(p.open[:0], f.begin(t.first, ruleAlternate))
	}
}

func (p *pairing) firstLast(taps []tap) {
	if len(taps) == 0 {
		return
	}
	f := p.f
	s := f.begin(taps[0].first, ruleFirstLast)
	for len(taps) > 1 && f.events[taps[len(taps)-1].last].is(punch.In) && f.events[taps[len(taps)-1].last].job != "" {
		// A clock-in that names a job cannot be the day's clock-out.
		taps = taps[:len(taps)-1]
	}
	if len(taps) == 1 {
		p.open = append(p.open, s)
		return
	}
	f.close(s, taps[len(taps)-1].last, ruleFirstLast)
	for i := range taps[1 : len(taps)-1] {
		t := &taps[i+1]
		f.trace.add(ruleBetween, t.plan, entry{punch: f.events[t.first].id, from: f.events[t.first].micro})
	}
}

// firstInLastOut ignores the taps between the first clock-in of a date and its last clock-out, and pairs the others as
// pressed. A clock-out before that span can thus end the previous night's session, and a clock-in after it shows that the
// employee is back.
func (p *pairing) firstInLastOut(taps []tap) {
	for len(taps) > 0 && p.switchesJob(&taps[0]) { // these still belong to the night before
		taps = taps[1:]
	}
	first := slices.IndexFunc(taps, func(t tap) bool { return t.kind != punch.Out })
	last := len(taps) - 1
	for last >= 0 && taps[last].kind == punch.In {
		last--
	}
	for i := range taps {
		t := &taps[i]
		if first < 0 || i <= first || i == last || i == last+1 {
			p.press(t)
		} else {
			e := &p.f.events[t.first]
			p.f.trace.add(ruleFirstInLastOut, t.plan, entry{punch: e.id, from: e.micro})
		}
	}
}

// press pairs one tap by the key that was pressed. A clock-out closes the latest open session of the same source, or else
// the latest open session. A clock-in starts a session. After it, neither the open session of the same source nor those
// of earlier dates can get a clock-out any more.
func (p *pairing) press(t *tap) {
	f := p.f
	if t.kind == punch.Out || (t.kind == punch.Auto && p.candidate(t) >= 0) {
		p.leave(t)
		return
	}
	if p.switchesJob(t) {
		return
	}
	// If no session is open, a clock-in and a clock-out at the same instant make a session of zero length. The clock-out
	// sorts first, so it is already in f.lone.
	if n := len(f.lone); n > 0 && f.events[f.lone[n-1]].micro == f.events[t.first].micro {
		s := f.begin(t.first, ruleSameInstant)
		f.close(s, f.lone[n-1], ruleSameInstant)
		f.lone = f.lone[:n-1]
		return
	}
	p.endOthers(t)
	p.open = append(p.open, f.begin(t.first, rulePressed))
}

// endOthers records that a clock-in has followed the open sessions. A session of the same date at another source stays in
// the list and may still get its clock-out, because an employee can be at two sites. Until then its clock-out counts as
// missing.
func (p *pairing) endOthers(t *tap) {
	f := p.f
	in := &f.events[t.first]
	oldest := -1 // the session that is dropped when the list is full
	if len(p.open) >= maxOpen {
		oldest = p.open[0]
	}
	p.open = slices.DeleteFunc(p.open, func(s int) bool {
		old := &f.sessions[s]
		if !old.followed {
			old.followed = true
			old.next = in.micro
		}
		return old.plan != t.plan || f.events[old.in].sameDevice(in) || s == oldest
	})
}

func (p *pairing) leave(t *tap) {
	f := p.f
	if i := p.candidate(t); i >= 0 {
		f.close(p.open[i], t.last, rulePressed)
		p.open = slices.Delete(p.open, i, i+1)
		return
	}
	f.lone = append(f.lone, t.last)
}

// candidate returns the index in p.open of the session that a clock-out at t would close, or -1 if there is none. A punch
// without a kind closes only a session of its own date that no clock-in has followed. In any other case it is taken for
// an arrival.
func (p *pairing) candidate(t *tap) int {
	out := &p.f.events[t.last]
	auto := t.kind == punch.Auto
	found := -1
	for i, s := range slices.Backward(p.open) {
		old := &p.f.sessions[s]
		if !p.f.inTime(old, t) || (auto && (old.plan != t.plan || old.followed)) {
			continue
		}
		if p.f.events[old.in].sameDevice(out) {
			return i
		}
		if found < 0 {
			found = i
		}
	}
	return found
}

// inTime reports whether a tap comes early enough to end a session. The session's limit only guesses that a clock-out
// was forgotten, so a punch that a manager has stated may come later, as after a double shift. It must still come within
// a day, because a fold reads no further, and before the next date's shift, to which it would otherwise belong.
func (f *folding) inTime(s *session, t *tap) bool {
	out := &f.events[t.last]
	if out.sec <= s.latestOut {
		return true
	}
	stated := out.stated() || f.events[t.first].stated()
	later := &f.plans[out.plan]
	inLaterShift := out.plan > s.plan && later.isOnDuty() && out.sec > later.onDuty.start
	return stated && !out.is(punch.In) && !s.followed && !inLaterShift && out.sec <= s.start+secondsPerDay
}

// begin starts a session at the event with the index in, and returns the index of the session.
func (f *folding) begin(in int, rule Rule) int {
	e := &f.events[in]
	e.paired = true
	limit := f.plans[e.plan].limitFrom(e.sec)
	latestOut := f.plans[e.plan].latestOut(e.sec)
	if !f.plans[e.plan].settings.Pairing.trustsKeys() && e.plan+1 < len(f.plans) {
		next := &f.plans[e.plan+1]
		limit = min(limit, next.start, max(next.usualStart, e.sec))
		latestOut = min(latestOut, next.start)
	}
	f.sessions = append(f.sessions, session{
		in: in, out: -1, plan: e.plan, start: e.sec, end: e.sec, state: SessionOpen, limit: limit, latestOut: latestOut,
	})
	f.trace.add(rule, e.plan, entry{punch: e.id, from: e.micro, detail: "in"})
	return len(f.sessions) - 1
}

func (f *folding) close(s, out int, rule Rule) {
	e := &f.events[out]
	e.paired = true
	f.sessions[s].out = out
	f.sessions[s].end = e.sec
	f.sessions[s].state = SessionClosed
	f.trace.add(rule, f.sessions[s].plan, entry{punch: e.id, from: e.micro, detail: "out"})
}
