package attendance

import "github.com/punchclock/punchclock/node/punch"

// A tap without a key never ends a session of the date before, because one forgotten clock-out would otherwise reverse all
// later days. So if someone does stay past the day boundary, her last tap begins a session, and reverses the next day instead.
// The fold cannot know which of the two has happened. It marks both days, and a manager decides.

// lateTap is a tap that began a session, but may be the missing clock-out of the session before it.
type lateTap struct {
	before int // the index of that earlier session
	event  int
}

// findLateTaps finds each date's first tap if it has no key, comes in time to end the previous date's last session, and is too
// early to be the arrival for the shift or the overtime of its own date.
func (f *folding) findLateTaps() {
	for i := 1; i < len(f.sessions); i++ {
		before := &f.sessions[i-1]
		s := &f.sessions[i]
		if before.out >= 0 || before.plan+1 != s.plan {
			continue
		}
		tap := &f.events[s.in]
		own := &f.plans[s.plan]
		keyless := tap.is(punch.Auto) || !own.settings.Pairing.trustsKeys()
		inTime := tap.sec <= f.plans[before.plan].latestOut(before.start)
		if keyless && !tap.added && !tap.rekinded && inTime && !own.expectsArrivalAt(tap.sec) {
			f.lateTaps = append(f.lateTaps, lateTap{i - 1, s.in})
		}
	}
}

// lateTaps marks the day if it has either of the two sessions. The explanation names the tap, so that a page can offer to make
// it a clock-out.
func (w *dayWork) lateTaps() {
	for _, t := range w.f.lateTaps {
		before := &w.f.sessions[t.before]
		if before.date != w.own.date && w.f.sessions[t.before+1].date != w.own.date {
			continue
		}
		tap := &w.f.events[t.event]
		w.mark(MarkMayEndShift)
		w.f.trace.addOnly(ruleMayEndShift, w.own.date, entry{punch: tap.id, from: w.f.events[before.in].micro, until: tap.micro})
	}
}
