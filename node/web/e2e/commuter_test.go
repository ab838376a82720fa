package e2e_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/punchclock/punchclock/node/lab/visit"
)

// commuter is a phone whose browser starts anew for each visit, on a clock that the test sets. It reaches its node through
// a proxy that counts the checks of the service worker.
type commuter struct {
	t                        *testing.T
	origin, profile, library string
	ahead                    atomic.Int64 // by how many seconds the phone's clock is ahead of the node's
	checks                   atomic.Int64 // since the browser started
}

// newCommuter returns a phone on which someone has signed in, and which has the service worker of the node in eu-west.
func newCommuter(t *testing.T, w *world) *commuter {
	t.Helper()
	libraries, _ := filepath.Glob("/usr/lib/*/datefudge/datefudge.so") // The pattern is well-formed.
	if len(libraries) == 0 {
		t.Skip("datefudge is not installed, so the browser's clock cannot be set: run scripts/setup clock")
	}
	c := &commuter{t: t, profile: filepath.Join(w.profiles, t.Name()), library: libraries[0]}
	proxy := httputil.NewSingleHostReverseProxy(mustURL(t, w.node("eu-west").PublicURL))
	proxy.ModifyResponse = func(r *http.Response) error {
		if r.Request.URL.Path == visit.WorkerCheck {
			// The browser would take a response that is dated days ago for a stale one.
			now := time.Now().Add(time.Duration(c.ahead.Load()) * time.Second)
			r.Header.Set("Date", now.UTC().Format(http.TimeFormat))
			c.checks.Add(1)
		}
		return nil
	}
	server := httptest.NewServer(proxy)
	t.Cleanup(server.Close)
	c.origin = server.URL

	p := c.start(0)
	p.open(strings.Replace(w.person("commuter").link(t, "eu-west"), w.node("eu-west").PublicURL, c.origin, 1))
	p.await("navigator.serviceWorker.controller && " + hasReadVisit)
	p.quit()
	return c
}

// hasReadVisit becomes true once the page has stored what the response to its visit said.
const hasReadVisit = `localStorage.getItem("punchclock.known")`

func (c *commuter) start(at time.Duration) *tab {
	c.t.Helper()
	c.ahead.Store(int64(at.Seconds()))
	c.checks.Store(0)
	behind, _ := strconv.ParseInt(os.Getenv("DATEFUDGE"), 10, 64) // It is not set if the tests run on the real date.
	clock := chromedp.Env("LD_PRELOAD="+c.library, fmt.Sprint("DATEFUDGE=", behind-c.ahead.Load()))
	browser, stop, err := newBrowser(c.profile, clock)
	c.t.Cleanup(stop)
	if err != nil {
		c.t.Fatal(err)
	}
	return newTab(browser, c.t)
}

// quit ends the browser in good order, so that it stores its caches. The next visit has to set hasReadVisit anew.
func (p *tab) quit() {
	p.Helper()
	js[bool](p, `localStorage.removeItem("punchclock.known"), true`)
	if err := chromedp.Cancel(p.ctx); err != nil {
		p.Fatal(err)
	}
}

// open begins a visit at a time after the sign-in.
func (c *commuter) open(at time.Duration) *tab {
	c.t.Helper()
	p := c.start(at)
	p.open(c.origin)
	p.await(hasReadVisit)
	return p
}

func (c *commuter) awaitCheck(at time.Duration) {
	c.t.Helper()
	wait(c.t, fmt.Sprint("the check of the worker after ", at), func() bool { return c.checks.Load() > 0 })
}

// finishChecks returns when a check of the worker has ended. No event tells that the cache has answered the browser's own
// check, so this calls update(), which runs the same algorithm in the same queue and can be awaited.
func (p *tab) finishChecks() {
	p.Helper()
	js[bool](p, `navigator.serviceWorker.ready.then((found) => found.update()).then(() => true)`)
}

// visit makes a visit of the current page, and compares the number of its checks.
func (c *commuter) visit(at time.Duration, checks int64) {
	c.t.Helper()
	p := c.open(at)
	if checks > 0 {
		c.awaitCheck(at)
	}
	p.finishChecks()
	p.quit()
	if got := c.checks.Load(); got != checks {
		c.t.Errorf("the visit after %v requested %s %d times, want %d", at, visit.WorkerCheck, got, checks)
	}
}

// visitUntilReplaced makes a visit in which the browser must install another worker without the test's help.
func (c *commuter) visitUntilReplaced(at time.Duration) {
	c.t.Helper()
	p := c.start(at)
	p.beforeEachPage(`navigator.serviceWorker.oncontrollerchange = () => { window.replaced = true; }`)
	p.open(c.origin)
	p.await(`window.replaced && navigator.serviceWorker.controller.state === "activated"`)
	p.quit()
}
