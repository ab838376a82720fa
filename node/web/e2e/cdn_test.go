package e2e_test

import (
	"bytes"
	"fmt"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/punchclock/punchclock/node/web"
)

func newPages(t *testing.T, cfg web.Config) *web.Pages {
	t.Helper()
	pages, err := web.New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return pages
}

func mustURL(t *testing.T, text string) *url.URL {
	t.Helper()
	u, err := url.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return u
}

// nginxConfig caches only what the origin's headers allow, as a CDN does by default.
const nginxConfig = `daemon off; master_process off; pid nginx.pid; error_log stderr;
events {}
http {
	access_log off;
	client_body_temp_path temp; proxy_temp_path temp; fastcgi_temp_path temp; uwsgi_temp_path temp; scgi_temp_path temp;
	proxy_cache_path cache keys_zone=assets:1m;
	server { listen %s; location /assets/ { proxy_pass %s; proxy_cache assets; } }
}`

// startCache starts nginx in front of an origin, and returns its URL and the function that ends it.
func startCache(t *testing.T, origin string) (string, func()) {
	t.Helper()
	nginx, err := exec.LookPath("nginx")
	if err != nil {
		nginx, err = exec.LookPath("/usr/sbin/nginx")
	}
	if err != nil {
		t.Skip("nginx is not installed: run scripts/setup cache")
	}
	// No other test uses this address, so the port stays free until nginx takes it.
	listener, err := net.Listen("tcp", "127.0.9.1:0")
	if err != nil {
		t.Fatal(err)
	}
	_ = listener.Close() // nothing has connected
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "nginx.conf"), fmt.Appendf(nil, nginxConfig, listener.Addr(), origin), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), nginx, "-p", dir, "-c", "nginx.conf")
	cmd.Stderr = t.Output()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	stop := sync.OnceFunc(func() {
		_ = cmd.Process.Kill() // it may have ended with the test's context
		_ = cmd.Wait()         // which reports the kill
	})
	t.Cleanup(stop)
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(10 * time.Millisecond) {
		if _, err := os.Stat(filepath.Join(dir, "nginx.pid")); err == nil { // which nginx writes once it listens
			break
		}
		if time.Now().After(deadline) {
			t.Fatal("nginx has not started")
		}
	}
	return "http://" + listener.Addr().String(), stop
}

// pageServer stands for a node. It passes the API on to a real one, and serves the pages of one of two releases. The earlier
// release has today's files under other names, so that it knows none of today's assets.
type pageServer struct {
	*httptest.Server
	pages          atomic.Pointer[web.Pages]
	upgraded       atomic.Bool
	assets, packed atomic.Int64 // requests for assets, and the responses to them that were compressed
}

func newPageServer(t *testing.T, node string) *pageServer {
	s := new(pageServer)
	api := httputil.NewSingleHostReverseProxy(mustURL(t, node))
	s.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asset := strings.HasPrefix(r.URL.Path, "/assets/")
		if asset {
			s.assets.Add(1)
		}
		if asset && s.upgraded.Load() == strings.HasPrefix(r.URL.Path, "/assets/old-") {
			r.URL.Path = "/assets/unknown.js" // so that the real node refuses it
		}
		if s.serve(w, r, asset) == 0 {
			api.ServeHTTP(w, r)
		}
		if asset && w.Header().Get("Content-Encoding") != "" {
			s.packed.Add(1)
		}
	}))
	t.Cleanup(s.Close)
	return s
}

func (s *pageServer) serve(w http.ResponseWriter, r *http.Request, asset bool) (status int) {
	if s.upgraded.Load() || asset {
		r.URL.Path = strings.Replace(r.URL.Path, "/assets/old-", "/assets/", 1)
		return s.pages.Load().Serve(w, r)
	}
	today := httptest.NewRecorder()
	if status = s.pages.Load().Serve(today, httptest.NewRequestWithContext(r.Context(), r.Method, r.URL.Path, nil)); status != 0 {
		maps.Copy(w.Header(), today.Header())
		w.Header().Del("ETag")
		w.Header().Del("Content-Length")
		text := bytes.ReplaceAll(today.Body.Bytes(), []byte("/assets/"), []byte("/assets/old-"))
		text = bytes.ReplaceAll(text, []byte(s.pages.Load().Version()), []byte("old"))
		_, _ = w.Write(text) // the browser may have left
	}
	return status
}

// assetsOf says whether the page has loaded the assets of the release "old", of the release "new", or of both.
const assetsOf = `[...new Set(performance.getEntriesByType("resource").filter(({ name }) => name.includes("/assets/"))
	.map(({ name }) => name.includes("/assets/old-") ? "old" : "new"))].join()`

// mayPressAgain becomes true once a further press no longer counts as a repetition of the last one.
const mayPressAgain = `document.getElementById("punch").getAttribute("aria-disabled") === "false"`

func TestPagesComeFromARealCache(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	node := w.node("eu-west").PublicURL
	site, origin := newPageServer(t, node), newPageServer(t, node) // phones reach the first, and the cache reaches the second
	cache, stopCache := startCache(t, origin.URL)
	pages := newPages(t, web.Config{EmployeeClaim: "sub", AssetBaseURL: cache})
	site.pages.Store(pages)
	origin.pages.Store(pages)
	newPhone := func(p person) *tab {
		phone := w.tab(t)
		phone.open(strings.Replace(p.link(t, "eu-west"), node, site.URL, 1))
		phone.press("Clock in")
		phone.shows("status", "Clocked in at ")
		phone.await("navigator.serviceWorker.controller && " + mayPressAgain)
		return phone
	}
	pressAgain := func(phone *tab, action, release string) {
		t.Helper()
		phone.do(chromedp.Reload())
		phone.press("Clock " + action)
		phone.shows("status", "Clocked "+action+" at ")
		phone.await(mayPressAgain)
		if loaded := js[string](phone, assetsOf); loaded != release {
			t.Errorf("the page has the assets of %q, want only those of %q", loaded, release)
		}
	}

	nora, otto := w.person("nora"), w.person("otto")
	phone := newPhone(nora)
	filled := origin.assets.Load()
	newPhone(otto).want(otto, "in")
	if site.assets.Load() > 0 || origin.assets.Load() > filled || origin.packed.Load() == 0 {
		t.Errorf("phones took %d assets from a node, the second phone cost the origin %d, and %d were compressed; want 0, 0 and some",
			site.assets.Load(), origin.assets.Load()-filled, origin.packed.Load())
	}

	// In the middle of an upgrade the phone reaches a new node, while the cache still reaches an old one.
	site.upgraded.Store(true)
	phone.fetchPage()
	pressAgain(phone, "out", "old")

	origin.upgraded.Store(true)
	phone.fetchPage()
	pressAgain(phone, "in", "new")

	stopCache()
	pressAgain(phone, "out", "new")
	phone.want(nora, "in out in out")
}
