package e2e_test

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/visit"
	"github.com/punchclock/punchclock/node/web"
)

// workingWeek returns the times of five days' visits, counted from a sign-in before the weekend. It has each case of
// the rule: a check after the weekend, and a visit just before and just after 24 hours, in the morning and the evening.
func workingWeek() []time.Duration {
	const weekend = 48 * time.Hour
	var visits []time.Duration
	for day, times := range [][]string{{"8h", "17h"}, {"8h20m", "17h"}, {"8h", "17h"}, {"8h", "16h40m"}, {"8h", "17h"}} {
		for _, text := range times {
			at, _ := time.ParseDuration(text) // The texts are well-formed.
			visits = append(visits, weekend+time.Duration(day)*24*time.Hour+at)
		}
	}
	return visits
}

func TestAPhoneChecksItsWorkerOnceIn24Hours(t *testing.T) {
	t.Parallel()
	phone := newCommuter(t, mustWorld(t))
	var checked time.Duration
	for _, at := range workingWeek() {
		if at-checked > visit.WorkerFreshFor {
			checked = at
			phone.visit(at, 1)
		} else {
			phone.visit(at, 0)
		}
	}
}

// TestReleaseChecksItsWorkerOnEveryVisitAndIsReplaced starts with the last release whose page is checked on every visit.
func TestReleaseChecksItsWorkerOnEveryVisitAndIsReplaced(t *testing.T) {
	longtest.SkipLanding(t, "it runs an earlier release than the last")
	const previous = "8b0c2b5" // release 0.5
	release := filepath.Join(releaseFolder(t, previous), "bin", "punchclock")
	t.Parallel()
	w := releaseWorld(t, release)
	phone := newCommuter(t, w)
	var at time.Duration
	for _, at = range workingWeek() {
		p := phone.open(at)
		phone.awaitCheck(at)
		p.quit()
	}
	phone.followUpgrade(w, at)
}

// TestReleaseReplacesTheWorkerAfterARollback upgrades and rolls back within a day, in which the browser's own rule would not make
// the current page check. Only the last release can run on today's database.
func TestReleaseReplacesTheWorkerAfterARollback(t *testing.T) {
	longtest.SkipLanding(t, "it starts a browser for each visit")
	last, err := cluster.LastRelease(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	folder := releaseFolder(t, last)
	release := filepath.Join(folder, "bin", "punchclock")
	t.Parallel()
	w := releaseWorld(t, release)
	phone := newCommuter(t, w)
	phone.followUpgrade(w, 0)

	w.replaceNode(t, release)
	phone.visitUntilReplaced(4 * time.Hour)
	phone.open(5 * time.Hour).runsPageOf(filepath.Join(folder, "src", "node", "web"))
}

func releaseFolder(t *testing.T, commit string) string {
	t.Helper()
	root := os.Getenv("PUNCHCLOCK_LAB_RELEASES")
	if root == "" {
		t.Skip("PUNCHCLOCK_LAB_RELEASES is not set: run make compat")
	}
	return filepath.Join(root, commit)
}

// followUpgrade upgrades the node, and visits it for three hours from a time on. The last visit makes no check.
func (c *commuter) followUpgrade(w *world, at time.Duration) {
	c.t.Helper()
	today, err := cluster.Build(c.t.Context(), c.t.TempDir())
	if err != nil {
		c.t.Fatal(err)
	}
	w.upgrade(c.t, today)
	c.visitUntilReplaced(at + time.Hour)
	p := c.open(at + 2*time.Hour)
	p.runsPageOf("..")
	p.finishChecks()
	p.quit()
	c.visit(at+3*time.Hour, 0)
}

// deployments stands for a balancer whose nodes serve different versions of the pages. It passes the API on to a real
// node, and names the version of the worker's node in the response.
type deployments struct {
	*httptest.Server
	worker, page atomic.Pointer[web.Pages] // which node serves /sw.js, and which the other files
}

func newDeployments(t *testing.T, node string, pages *web.Pages) *deployments {
	d := new(deployments)
	d.worker.Store(pages)
	d.page.Store(pages)
	api := httputil.NewSingleHostReverseProxy(mustURL(t, node))
	api.ModifyResponse = func(r *http.Response) error {
		r.Header.Set("Punchclock-Pages", d.worker.Load().Version())
		return nil
	}
	d.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		pages := d.page.Load()
		if r.URL.Path == visit.WorkerCheck {
			pages = d.worker.Load()
		}
		if pages.Serve(w, r) == 0 {
			api.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(d.Close)
	return d
}

// TestAPhoneGetsANewVersionThroughAMixedBalancer lets the phone fetch the new worker together with the old page. If the
// worker kept that page, no later check would find a difference, and the phone would stay on the old page.
func TestAPhoneGetsANewVersionThroughAMixedBalancer(t *testing.T) {
	t.Parallel()
	s := newShop(t, "felix")
	old := newPages(t, web.Config{EmployeeClaim: "sub"})
	next := newPages(t, web.Config{EmployeeClaim: "sub", Origins: []string{"https://eu.example"}})
	site := newDeployments(t, s.URL(), old)
	p := s.tab(t)
	p.beforeEachPage(`navigator.serviceWorker.ready.then((found) => {
		const follow = ({ installing: worker }) => worker?.addEventListener("statechange", () => { window.outcome = worker.state; });
		follow(found);
		found.onupdatefound = () => follow(found);
	})`)
	p.accept(site.URL + "/#code=" + s.Invitation(s.token, "felix"))
	p.await("navigator.serviceWorker.controller && " + hasReadVisit)

	site.worker.Store(next)
	p.do(chromedp.Reload())
	p.await(`["redundant", "activated"].includes(window.outcome)`)
	if outcome := js[string](p, "outcome"); outcome != "redundant" {
		t.Fatalf("a worker that got the page of another version is %s, want it to be redundant", outcome)
	}

	site.page.Store(next)
	p.do(chromedp.Reload())
	wait(t, "the new worker to delete the old one's files", func() bool {
		return js[string](p, "caches.keys().then(String)") == "/ "+next.Version()
	})
	p.do(chromedp.Reload())
	if got := js[string](p, "document.documentElement.dataset.version"); got != next.Version() {
		t.Errorf("the phone has the version %s, want %s", got, next.Version())
	}
}

func TestAVisitNamesTheVersionOfItsEntryNodesPages(t *testing.T) {
	longtest.Land(t, "it tests the API, on the nodes of two regions that only the browser's fixture has")
	t.Parallel()
	s := newShop(t, "felix")
	for _, region := range regions { // One of the nodes may forward the visit to the other.
		origin := s.node(region).PublicURL
		_, page := s.fetch(origin + "/")
		header, _ := s.fetch(origin + visitPath)
		named := header.Values("Punchclock-Pages")
		if len(named) != 1 || !bytes.Contains(page, []byte(`data-version="`+named[0]+`"`)) {
			t.Errorf("a visit in %s names the versions %q, want only that of the node's page", region, named)
		}
	}
}

// fetch returns the headers and the body of the response to felix's request.
func (s *shop) fetch(url string) (http.Header, []byte) {
	s.t.Helper()
	r, err := http.NewRequestWithContext(s.t.Context(), http.MethodGet, url, nil)
	if err != nil {
		s.t.Fatal(err)
	}
	r.Header.Set("Authorization", "Bearer "+s.TokenOf("employee", "felix"))
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		s.t.Fatal(err)
	}
	defer response.Body.Close() //nolint:errcheck // it is only read
	body, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusOK {
		s.t.Fatalf("GET %s: status %d (%v), want 200", url, response.StatusCode, err)
	}
	return response.Header, body
}
