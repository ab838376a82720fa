package e2e_test

import (
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"

	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/visit"
)

// watchedPhone is felix's phone behind a proxy, which also sees what the browser and the service worker send.
type watchedPhone struct {
	*tab
	origin string

	mu      sync.Mutex // guards the fields below
	seen    []string
	read    string // the latest visit, with its query
	status  int    // unless zero, the response to visits
	problem string
}

const visitPath = "/v1/me/visit"

func (s *shop) watchedPhone() *watchedPhone {
	node, err := url.Parse(s.URL())
	if err != nil {
		s.t.Fatal(err)
	}
	p, proxy := &watchedPhone{tab: s.tab(s.t)}, httputil.NewSingleHostReverseProxy(node)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p.mu.Lock()
		defer p.mu.Unlock()
		if r.URL.Path != visit.WorkerCheck { // the browser chooses when
			p.seen = append(p.seen, r.Method+" "+r.URL.Path)
		}
		if r.URL.Path == visitPath {
			if p.read = r.URL.RequestURI(); p.status != 0 {
				w.Header().Set("Retry-After", "600")
				http.Error(w, p.problem, p.status)
				return
			}
		}
		proxy.ServeHTTP(w, r)
	}))
	s.t.Cleanup(server.Close)
	p.origin = server.URL
	p.accept(p.origin + "/#code=" + s.Invitation(s.token, "felix"))
	p.await(`document.querySelector("#shifts bdi")`) // the shifts have arrived
	p.await("navigator.serviceWorker.controller")
	return p
}

func (p *watchedPhone) reopen(status int, problem string) {
	p.open("about:blank")
	p.mu.Lock()
	p.seen, p.status, p.problem = nil, status, problem
	p.mu.Unlock()
	p.open(p.origin)
}

// sentAVisit waits out the pause after a press, in which a read that follows it would come, and returns the one read.
func (p *watchedPhone) sentAVisit() string {
	p.Helper()
	p.await(`document.getElementById("punch").ariaDisabled === "false"`)
	p.mu.Lock()
	defer p.mu.Unlock()
	if want := []string{"GET " + visitPath, "POST " + visit.Press}; !slices.Equal(p.seen, want) {
		p.Fatalf("the browser sent %q, want %q", p.seen, want)
	}
	return p.read
}

func TestAReturningVisitIsWhatTheLabSends(t *testing.T) {
	t.Parallel()
	s := newShop(t, "felix")
	settle := func() {
		wait(t, "the days", func() bool { return api[object](s, s.token, "GET /v1/totals?fresh=1", nil, 200)["unchecked"] == nil })
	}
	s.WorkedHours("felix", 4, 8) // the page takes these punches from their day
	settle()
	p := s.watchedPhone()
	for _, hour := range []int{1 - 24, 1} { // overnight, yesterday and today change
		s.Punch(s.token, "felix", "in", s.At(hour, 0))
		s.Punch(s.token, "felix", "out", s.At(hour+1, 0))
	}
	settle()
	p.reopen(0, "")
	p.sees("Today 1:00")
	p.press("Clock in")
	p.shows("status", "Clocked in at")

	parts := func(path string) []string {
		got := api[object](s, s.TokenOf("employee", "felix"), "GET "+path, nil, 200)
		for _, day := range got["days"].([]any) {
			got[day.(object)["date"].(string)] = day
		}
		for _, punch := range got["latest_punches"].([]any) {
			got[punch.(object)["id"].(string)] = punch
		}
		return slices.Sorted(maps.Keys(got))
	}
	if page, lab := parts(p.sentAVisit()), parts(visit.Read(0, s.now)); !slices.Equal(page, lab) {
		t.Errorf("the page's read gets %q, and the lab's %q", page, lab)
	}
	p.seesShifts("Tomorrow") // last, because that tab reads the switch for reminders
}

// The phone still has its receipt of the removed punch, and a visit no longer lists a punch of that age.
func TestAPhoneForgetsAnOlderPunchThatWasRemoved(t *testing.T) {
	t.Parallel()
	s := newShop(t, "felix")
	p := s.watchedPhone()
	p.press("Clock in")
	p.shows("status", "Clocked in at")
	visited := api[struct {
		Latest []struct{ ID string } `json:"latest_punches"`
	}](s, s.TokenOf("employee", "felix"), "GET "+visitPath, nil, 200)
	s.Post("/v1/corrections", object{
		"id": idAt(time.Now()), "employee": "felix", "work_date": s.DateIn(0), "op": "void", "target": visited.Latest[0].ID, "reason": "a test",
	})
	wait(t, "the day without the punch", func() bool {
		days := api[struct{ Days []object }](s, s.TokenOf("employee", "felix"), "GET "+visitPath, nil, 200).Days
		return len(days) > 0 && !strings.Contains(fmt.Sprint(days[len(days)-1]["sessions"]), visited.Latest[0].ID)
	})
	call(p.tab, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: `{
		const json = Response.prototype.json;
		Response.prototype.json = async function () {
			const body = await json.call(this);
			return body.latest_punches ? { ...body, latest_punches: [] } : body;
		};
	}`})
	p.reopen(0, "")
	p.shows("punch", "Clock in")
	p.await(`localStorage.getItem("punchclock.known")?.includes("voided")`)
}

func TestPhoneClocksOutWhileItsReadIsRefused(t *testing.T) {
	t.Parallel()
	s := newShop(t, "felix")
	s.Punch(s.token, "felix", "in", s.At(7, 0))
	p := s.watchedPhone()
	p.reopen(http.StatusServiceUnavailable, `{"code":"overloaded"}`)
	p.press("Clock out")
	p.shows("status", "Clocked out at")
	js[bool](p.tab, `dispatchEvent(new Event("online")), document.dispatchEvent(new Event("visibilitychange"))`)
	p.sentAVisit()
	p.seesShifts("Tomorrow")
}

func TestPhoneFollowsTheRota(t *testing.T) {
	longtest.Land(t, "it is the journey of the phone's shifts")
	t.Parallel()
	s := newShop(t, "felix")
	p := s.watchedPhone()
	for _, start := range []string{"5:00", "6:00", "5:00"} { // the last has the version of the first
		s.colleague("POST /v1/shifts", object{"changes": []object{
			{"employee": "felix", "date": s.DateIn(1), "shift": object{"start": "0" + start, "end": "09:00"}},
		}}, 204)()
		p.reopen(0, "")
		p.seesShifts("Tomorrow " + start)
	}
}
