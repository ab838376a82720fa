package e2e_test

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/sample"
	"github.com/punchclock/punchclock/node/lab/tour"
	"github.com/punchclock/punchclock/node/lab/traceview"
)

// newCafe returns a shop with the lab's sample in it.
func newCafe(t *testing.T, open opener, people, weeks int) (*shop, *sample.Cafe) {
	t.Helper()
	s := open(t)
	return s, s.LoadCafe(people, weeks)
}

func TestTheSampleHasASealedRun(t *testing.T) {
	t.Parallel()
	s, cafe := newCafe(t, newShop, 2, 7)
	if err := cafe.CloseFirstRun(t.Context(), s.Env, s.company); err != nil {
		t.Fatal(err)
	}
	wait(t, "the seal", func() bool {
		return api[sealStatus](s, s.token, "GET /v1/periods/"+cafe.First.Format(time.DateOnly)+"/seal", nil, 200).State == "sealed"
	})
	phone := s.open("/", s.TokenOf("employee", sample.Employee))
	phone.hit("Hours")
	phone.sees("View statement")
}

func TestThePhoneAndTheKioskOfTheCafe(t *testing.T) {
	if !*screenshots {
		t.Skip("it takes the manual's pictures; run it with -screenshots")
	}
	t.Parallel()
	s := newShop(t)
	api[object](s, s.token, "PUT /v1/company", object{"name": "Corner Cafe"}, 200)
	s.Post("/v1/roster/employees", []object{
		{"employee": "anna", "name": "Anna Berg"}, {"employee": "ben", "name": "Ben Okafor"},
		{"employee": "carla", "name": "Carla Ruiz"}, {"employee": "dina", "name": "Dina Haddad"},
	})
	s.Post("/v1/roster/badges", object{"badge": "04A1B2C3", "employee": "ben"})
	api[object](s, s.token, "PUT /v1/source-names/door", object{"name": "Front door"}, 204)

	p := s.open("/", s.TokenOf("employee", "anna"))
	p.sees("Anna Berg")
	p.press("Clock in")
	p.shows("status", "Clocked in at ")
	p.phonePicture("clocked-in")
	p.offline(true)
	p.press("Clock out")
	p.shows("notes", "You're offline")
	p.phonePicture("offline")

	k := s.kiosk()
	k.awaitPeople()
	k.sees("Dina Haddad")
	k.picture("kiosk-idle")
	k.badge("04A1B2C3")
	k.shows("greeting", "Recorded")
	k.picture("kiosk-greeting")
}

func TestSampleExceptionsReachTheDays(t *testing.T) {
	t.Parallel()
	s, cafe := newCafe(t, newAPIShop, 6, 2)
	if err := cafe.Load(t.Context(), s.Env, s.company); err != nil {
		t.Fatalf("loading again: %v", err)
	}
	shown := map[sample.Kind]sample.Kind{sample.Sick: "leave", sample.Vacation: "leave", sample.Requested: "missing_out", sample.StayedLate: "present"}
	for _, e := range cafe.Exceptions {
		want, renamed := shown[e.Kind]
		if !renamed {
			want = e.Kind
		}
		wait(t, e.Employee+" to be "+string(want)+" on "+e.Date, func() bool {
			days := api[struct {
				Days []struct {
					Status sample.Kind
					Marks  []sample.Kind
				}
			}](s, s.token, "GET /v1/employees/"+e.Employee+"/days?fresh=1&from="+e.Date+"&to="+e.Date, nil, 200).Days
			return len(days) == 1 && (days[0].Status == want || slices.Contains(days[0].Marks, want))
		})
	}
}

// tracedShop returns a shop on nodes of its own, whose spans are kept as in `make up`.
func tracedShop(t *testing.T) *shop {
	mustWorld(t) // its nodes must not inherit the variable
	sink, err := traceview.Start("127.0.0.1:0", traceview.DefaultConfig())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = sink.Close(context.Background()) }) // the nodes have stopped
	t.Setenv("OTEL_EXPORTER_OTLP_ENDPOINT", sink.URL)
	w := ownWorld(t)
	w.TracesURL = sink.URL + "/traces"
	return newShopIn(t, w)
}

// drawsLastPunch waits for the waterfall of the newest punch, and returns the colour of its commit in the region.
func (p *tab) drawsLastPunch(s *shop, region string) string {
	p.Helper()
	var id string
	if err := s.db.QueryRow(p.Context(), `SELECT trace_id FROM punches WHERE company_id = $1 ORDER BY recorded_at DESC LIMIT 1`, s.company).Scan(&id); err != nil {
		p.Fatal(err)
	}
	p.shows("traced", "Your last punch, "+id)
	p.await(`document.querySelector("#trace td")?.textContent.startsWith("POST /v1/punches")`)
	bar := `[...document.querySelectorAll("#trace tr")].find((row) => row.textContent.startsWith("punch.commit` + region + `"))?.querySelector("div")`
	p.await(bar + `?.offsetWidth > 0`)
	return js[string](p, `getComputedStyle(`+bar+`).backgroundColor`)
}

func TestStartPageKillsARegionAndBringsItBack(t *testing.T) {
	s := tracedShop(t)
	s.LoadCafe(12, 1)
	page, err := tour.Start(t.Context(), tour.Config{Company: s.company, Home: "eu-west"}, s.Environment)
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := page.Close(); err != nil {
			t.Error(err)
		}
	}()
	for want, change := range map[int]func(*http.Request){
		http.StatusForbidden:          func(r *http.Request) { r.Header.Set("Sec-Fetch-Site", "cross-site") },
		http.StatusMisdirectedRequest: func(r *http.Request) { r.Host = "other.example" },
		http.StatusNotFound:           func(r *http.Request) { r.URL.Path = "/kill" },
	} {
		r, _ := http.NewRequest(http.MethodPost, page.URL+"kill", nil)
		r.Close = true
		change(r)
		if got, err := http.DefaultClient.Do(r); err != nil || got.Body.Close() != nil || got.StatusCode != want {
			t.Fatalf("got %v, %v; want status %d", got, err, want)
		}
	}

	p := s.tab(t)
	p.open(page.URL)
	p.sees("Kill eu-west")
	views := js[[]string](p, `[...document.querySelectorAll("iframe")].map((frame) => frame.src)`)
	phone := s.tab(t)
	phone.open(views[0])
	phone.press("Clock in")
	phone.shows("status", "Clocked in at ")
	atHome := p.drawsLastPunch(s, "eu-west")
	p.hit("Kill eu-west")
	p.sees("Every node in eu-west is down")
	if s.node("eu-west").Running() {
		t.Error("eu-west still runs")
	}
	// In this tab only the frames have seen the tokens, so these views open only if each frame has kept its session.
	p.await(`performance.getEntriesByType("resource").filter((entry) => entry.initiatorType === "iframe").length >= 4`)
	p.sound()
	for i, text := range []string{"Anna Berg", "Carla Ruiz", "Tap your name"} {
		address, _, _ := strings.Cut(views[i], "#")
		p.open(address)
		p.sees(text)
	}
	for _, key := range slices.Concat([]string{"Clock out", "Anna Berg"}, strings.Split(sample.PIN, ""), []string{"Done"}) {
		p.hit(key)
	}
	p.shows("greeting", "Clocked out, ")
	p.open(page.URL)
	if p.drawsLastPunch(s, "us-east") == atHome {
		t.Errorf("both regions have the colour %s", atHome)
	}
	p.hit("Bring eu-west back")
	p.sees("Kill eu-west")
	api[object](s, s.token, "GET /v1/company", nil, 200)

	js[bool](p, `document.forms[0].target = "", true`) // the test can follow only this tab
	p.hit("Inspect the seals as the owner")
	p.hit("Sign in as Olga Lind")
	p.sees("No active links.")
}
