package e2e_test

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"path"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/punchclock/punchclock/node/web"
)

// losingScripts passes requests on to a handler, but breaks off those for scripts with a prefix until the page is
// requested for the second time.
func losingScripts(t *testing.T, prefix string, next http.Handler) (origin string) {
	var openings atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Sec-Fetch-Dest") == "document" {
			openings.Add(1)
		}
		if openings.Load() < 2 && path.Ext(r.URL.Path) == ".js" && strings.HasPrefix(r.URL.Path, "/assets/"+prefix) {
			panic(http.ErrAbortHandler)
		}
		next.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	return server.URL
}

func TestAPageWhoseScriptIsLostLoadsAgain(t *testing.T) {
	t.Parallel()
	s := newShop(t, "felix", "olga")
	node := httputil.NewSingleHostReverseProxy(mustURL(t, s.URL()))
	console, err := web.NewConsole()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		script, address, started string
		server                   http.Handler
	}{
		// The dialog with #agree shows that the code in the address has survived.
		{"chunk", "/board#code=" + s.OwnerCode("olga"), "#agree", node},
		{"app", "/#code=" + s.Invitation(s.token, "felix"), "#agree", node},
		{"kiosk", "/kiosk", "#enrol:not([hidden])", node},
		{"inspect", "/inspect", "#app > *", node},
		{"console", "/console", "#sign-in:not([hidden])", console},
	} {
		t.Run(c.script, func(t *testing.T) {
			origin := losingScripts(t, c.script, c.server)
			p := s.tab(t)
			p.open(origin + c.address)
			p.await(`document.querySelector("` + c.started + `")`)
		})
	}
}
