package e2e_test

import (
	"net/http"
	"slices"
	"testing"
	"time"
)

func (s *shop) kiosk(scripts ...string) *kiosk {
	s.t.Helper()
	k := &kiosk{s.open("/kiosk", s.TokenOf("kiosk", "door"), scripts...), person{s.world, s.company, ""}, time.Now()}
	k.shows("prompt", "scan your badge")
	return k
}

// addKiosk lets a kiosk report once, after which phones offer their code for it.
func (s *shop) addKiosk() {
	s.t.Helper()
	r, err := http.NewRequestWithContext(s.t.Context(), http.MethodPost, s.URL()+"/v1/sources/door/contact", http.NoBody)
	if err != nil {
		s.t.Fatal(err)
	}
	r.Header.Set("Authorization", "Bearer "+s.TokenOf("kiosk", "door"))
	r.Header.Set("Punchclock-Waiting", "0")
	got, err := http.DefaultClient.Do(r)
	if err != nil || got.Body.Close() != nil || got.StatusCode >= 300 {
		s.t.Fatalf("the kiosk's report: %v, %v", got, err)
	}
	wait(s.t, "the kiosk's report", func() bool {
		return len(api[struct{ Sources []any }](s, s.token, "GET /v1/sources?fresh=1", nil, 200).Sources) > 0
	})
}

func (k *kiosk) awaitPeople() {
	k.Helper()
	wait(k.T, "the list of people", func() bool { return js[int](k.tab, kept("lists", "count()")) == 1 })
}

// holds waits for the punch of the last id, and checks that the kiosk has made punches for exactly these ids.
func (k *kiosk) holds(ids ...string) {
	k.Helper()
	last := person{k.world, k.company, ids[len(ids)-1]}
	wait(k.T, "the punch of "+last.id, func() bool { return last.rows(k.T) != "" })
	if got := js[[]string](k.tab, kept("punches", "getAll()")+".then((all) => all.map((p) => p.employee))"); !slices.Equal(got, ids) {
		k.Errorf("the kiosk made punches for %q, want %q", got, ids)
	}
}

func TestKioskNeverRecordsAPINAsAPerson(t *testing.T) {
	t.Parallel()
	s := newShop(t, "e12")
	s.Post("/v1/roster/employees", object{"employee": "e12", "name": "Felix", "pin": "4716"})
	person{s.world, s.company, ""}.listed(t, "Felix")
	k := s.kiosk()
	k.awaitPeople()
	k.types("4716")
	if js[bool](k.tab, `document.querySelector("#prompt button") !== null || document.body.innerText.includes("4716")`) {
		t.Error("the kiosk shows a PIN that was typed in place of a number, or offers to record it")
	}
	k.shows("prompt", "Nothing was recorded")
	k.types("12")
	k.badge("4717") // a keypad may send its digits as fast as a reader
	k.shows("greeting", "Wrong PIN")
	k.badge("0499999999") // the next person does not wait
	k.holds("0499999999")
	k.badge("4716")
	k.holds("0499999999", "e12")
	k.badge("5555")
	k.holds("0499999999", "e12", "5555")
}

func TestKioskWithoutItsListRecordsOnlyBadges(t *testing.T) {
	t.Parallel()
	k := newShop(t, "e12").kiosk(`{
		const ask = fetch;
		window.fetch = (url, options) => (url.includes("/v1/people") ? Promise.reject(new TypeError()) : ask(url, options));
	}`)
	k.types("4716")
	k.badge("0499999999")
	k.holds("0499999999")
}

func TestKioskWithoutPINsRecordsAnUnknownNumberOnRequest(t *testing.T) {
	t.Parallel()
	k := newShop(t, "e12").kiosk()
	k.awaitPeople()
	k.types("1099")
	k.click("#prompt button")
	k.holds("1099")
}
