package e2e_test

import (
	"testing"
	"time"
)

// unfolded hides the days from the page, as when folding has fallen behind.
const unfolded = `{
	const ask = fetch;
	window.fetch = async (url, options) => {
		const response = await ask(url, options);
		return response.ok && url.includes("/v1/me") ? Response.json({ ...await response.json(), days: [] }) : response;
	};
}`

func TestPhoneFollowsBadgePunchesBeforeTheyAreFolded(t *testing.T) {
	t.Parallel()
	s := newShop(t, "felix", "ben")
	s.Post("/v1/roster/badges", []object{{"badge": "106", "employee": "felix"}, {"badge": "107", "employee": "ben"}})
	s.Punch(s.token, "106", "auto", s.At(7, 0))
	s.Punch(s.token, "106", "auto", s.At(7, 0).Add(10*time.Second)) // a double tap
	s.Punch(s.token, "107", "out", s.At(8, 30))
	p := s.open("/", s.TokenOf("employee", "felix"), unfolded)
	p.comesTo("#punch", "Clock out")
	s.Punch(s.token, "106", "break_start", s.At(8, 0))
	p.comesTo("#status", "Break started at 8:00 AM")
	p.press("End break")
	p.shows("status", "Break ended at")
	p.want(person{s.world, s.company, "felix"}, "break_end")
}

func TestPhoneFollowsCorrections(t *testing.T) {
	t.Parallel()
	s := newShop(t, "felix")
	s.Post("/v1/corrections", object{"id": idAt(time.Now()), "employee": "felix", "op": "add", "kind": "in", "at": s.At(7, 0), "reason": "forgot"})
	p := s.open("/", s.TokenOf("employee", "felix"))
	p.comesTo("#status", "Clocked in at 7:00 AM")
	p.press("Clock out")
	p.shows("status", "Clocked out at")
	out := js[[]string](p, kept("punches", "getAllKeys()"))[0]
	s.Post("/v1/corrections", object{
		"id": idAt(time.Now()), "employee": "felix", "op": "void", "target": out, "work_date": s.now.Format(time.DateOnly),
		"reason": "still here",
	})
	p.comesTo("#punch", "Clock out")
}

func TestPhoneClocksOutOfALongShift(t *testing.T) {
	t.Parallel()
	s := newShop(t, "felix")
	start := s.now.Add(-20 * time.Hour)
	s.colleague("POST /v1/shifts?rebuild=1", object{"changes": []object{
		{"employee": "felix", "date": s.DateIn(-1), "shift": object{"start": start.Format("15:04"), "end": s.now.Format("15:04")}},
		{"employee": "felix", "date": s.DateIn(0), "off": true},
	}}, 204)()
	s.Punch(s.token, "felix", "in", start)
	s.open("/", s.TokenOf("employee", "felix")).comesTo("#punch", "Clock out")
}
