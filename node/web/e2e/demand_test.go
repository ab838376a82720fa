package e2e_test

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/punchclock/punchclock/node/web"
)

// The files come from a second origin, which lacks the rare screens at first, as a node of another release would.
func TestRareScreensThatFailedToLoadOfferAReload(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ann")
	node := httputil.NewSingleHostReverseProxy(mustURL(t, s.URL()))
	var asked, available atomic.Bool
	files := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/assets/rare-") && !available.Load() {
			asked.Store(true)
			http.NotFound(w, r)
			return
		}
		node.ServeHTTP(w, r)
	}))
	t.Cleanup(files.Close)
	pages := newPages(t, web.Config{EmployeeClaim: "sub", AssetBaseURL: files.URL})
	site := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if pages.Serve(w, r) == 0 {
			node.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(site.Close)

	p := s.tab(t)
	p.open(site.URL + "/board#token=" + s.token)
	p.await(`document.querySelector("#people th")`)
	wait(t, "the request for the rare screens", asked.Load)
	p.hit("More")
	p.hit("Settings")
	p.sees("Page could not be loaded")
	p.sound()
	available.Store(true)
	p.hit("Try again")
	p.hit("Kiosks, sites and jobs")
	p.hit("Jobs")
	p.sees("Add job")
}
