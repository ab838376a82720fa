package e2e_test

import (
	"testing"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// heldReads keeps the responses to the page's reads of its people back until release is called, and counts those reads.
const heldReads = `{
	const ask = fetch;
	const held = [];
	window.reads = 0;
	window.holding = false;
	window.release = () => held.shift()();
	window.isHeld = () => held.length > 0;
	window.fetch = async (url, options) => {
		if (!holding || !url.includes("/v1/employees?")) return ask(url, options);
		reads++;
		const response = await ask(url, options);
		await new Promise((done) => held.push(done));
		return response;
	};
}`

func TestAScreenShowsAResponseThatRefreshesHaveFollowed(t *testing.T) {
	longtest.Land(t, "it is the journey of a refresh, on which all other journeys rely")
	t.Parallel()
	s := newShop(t, "anna")
	p := s.open("/board/people", s.token, heldReads)
	p.sees("anna")
	s.Post("/v1/roster/employees", object{"employee": "ben", "name": "Ben Ott"})

	const refresh = `dispatchEvent(new Event("refresh"))`
	js[bool](p, `holding = true, `+refresh)
	p.await(`isHeld()`)
	for range 3 {
		js[bool](p, refresh)
	}
	if reads := js[int](p, `reads`); reads != 1 {
		t.Fatalf("the page has begun %d reads while its first had no response, want 1", reads)
	}
	js[bool](p, `release(), true`)
	p.sees("Ben Ott")
	p.await(`isHeld()`)
	if reads := js[int](p, `reads`); reads != 2 {
		t.Errorf("three refreshes during a read have led to %d reads in all, want 2", reads)
	}
}
