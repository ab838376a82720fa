package web_test

import (
	"compress/gzip"
	"crypto/sha256"
	"encoding/base64"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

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

func get(t *testing.T, pages *web.Pages, path string, header http.Header) *http.Response {
	t.Helper()
	r := httptest.NewRequest(http.MethodGet, path, nil)
	r.Header = header
	w := httptest.NewRecorder()
	if status := pages.Serve(w, r); status != w.Code {
		t.Errorf("GET %s: Serve returns the status %d and answers %d", path, status, w.Code)
	}
	return w.Result()
}

func text(t *testing.T, resp *http.Response) string {
	t.Helper()
	b, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

var asset = regexp.MustCompile(`"(/assets/[^"]+)"`)

// inlineHash returns the hash of a page's inline script, as a Content-Security-Policy names it.
func inlineHash(page string) string {
	sum := sha256.Sum256([]byte(regexp.MustCompile(`<script>(.*)</script>`).FindStringSubmatch(page)[1]))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

func TestPageAndItsFilesAreServedForCachesAndStrictly(t *testing.T) {
	pages := newPages(t, web.Config{EmployeeClaim: `x"y`, Origins: []string{"https://eu.example"}})
	resp := get(t, pages, "/", http.Header{})
	page := text(t, resp)
	if !strings.Contains(page, `data-employee-claim="x&#34;y"`) {
		t.Errorf("the page does not name the claim x\"y of the employee:\n%s", page)
	}
	if strings.Count(page, "<script>") != 1 || regexp.MustCompile(`<style| style=| on[a-z]+=`).MatchString(page) {
		t.Errorf("the page has inline code, which the policy forbids:\n%s", page)
	}
	for name, want := range map[string]string{
		"Cache-Control": "no-cache", "X-Content-Type-Options": "nosniff", "Referrer-Policy": "no-referrer",
		"Content-Security-Policy": "default-src 'none'; script-src 'self' " + inlineHash(page) + "; style-src 'self'; img-src 'self'; manifest-src 'self'; " +
			"worker-src 'self'; connect-src 'self' https://eu.example; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
	} {
		if got := resp.Header.Get(name); got != want {
			t.Errorf("GET /: %s is %q, want %q", name, got, want)
		}
	}
	again := get(t, pages, "/", http.Header{"If-None-Match": {"W/" + resp.Header.Get("ETag")}})
	if again.StatusCode != http.StatusNotModified || text(t, again) != "" {
		t.Errorf("GET / with the ETag of the page: status %d, want 304 without a body", again.StatusCode)
	}
	assets := asset.FindAllStringSubmatch(page, -1)
	if len(assets) != 4 {
		t.Fatalf("the page names %d assets, want three scripts and a style:\n%s", len(assets), page)
	}
	for _, a := range assets {
		plain := get(t, pages, a[1], http.Header{})
		if got := plain.Header.Get("Cache-Control"); !strings.Contains(got, "immutable") {
			t.Errorf("GET %s: Cache-Control is %q, want immutable", a[1], got)
		}
		br := get(t, pages, a[1], http.Header{"Accept-Encoding": {"gzip, deflate, br, zstd"}})
		if got := br.Header.Get("Content-Encoding"); got != "br" {
			t.Errorf("GET %s by a browser: Content-Encoding is %q, want br", a[1], got)
		}
		zipped := get(t, pages, a[1], http.Header{"Accept-Encoding": {"gzip"}})
		reader, err := gzip.NewReader(zipped.Body)
		if err != nil {
			t.Fatal(err)
		}
		if unzipped, err := io.ReadAll(reader); err != nil || string(unzipped) != text(t, plain) {
			t.Errorf("GET %s: the compressed form differs from the plain one (%v)", a[1], err)
		}
	}
}

func TestPagesNameTheOriginOfTheirFiles(t *testing.T) {
	pages := newPages(t, web.Config{EmployeeClaim: "sub", AssetBaseURL: "https://cdn.example/clock"})
	inline := inlineHash(text(t, get(t, pages, "/", http.Header{})))
	for _, path := range []string{"/", "/board", "/kiosk", "/inspect", "/sw.js"} {
		resp := get(t, pages, path, http.Header{})
		if policy := resp.Header.Get("Content-Security-Policy"); !strings.Contains(policy, "; script-src https://cdn.example/clock/assets/ "+inline+"; style-src https://cdn.example/clock/assets/; ") {
			t.Errorf("GET %s: the policy is %q", path, policy)
		}
		if page := text(t, resp); strings.Contains(page, `"/assets/`) || !strings.Contains(page, `"https://cdn.example/clock/assets/`) {
			t.Errorf("GET %s names files without their origin:\n%s", path, page)
		}
	}
	name := asset.FindStringSubmatch(text(t, get(t, newPages(t, web.Config{EmployeeClaim: "sub"}), "/", http.Header{})))
	if origin := get(t, pages, name[1], http.Header{}).Header.Get("Access-Control-Allow-Origin"); origin != "*" {
		t.Errorf("GET %s: Access-Control-Allow-Origin is %q, and browsers then run no module of another origin", name[1], origin)
	}
}

func TestPageMayCallTheIssuerForTokensAlone(t *testing.T) {
	pages := newPages(t, web.Config{EmployeeClaim: "sub", Issuer: &web.Issuer{
		Name: "https://id.example", AuthorizeURL: "https://id.example/authorize", TokenURL: "https://id.example/token", ClientID: `a"b`, Scope: "openid",
	}})
	for _, path := range []string{"/", "/board"} {
		resp := get(t, pages, path, http.Header{})
		if policy := resp.Header.Get("Content-Security-Policy"); !strings.Contains(policy, "; connect-src 'self' https://id.example/token; ") {
			t.Errorf("GET %s: the policy is %q", path, policy)
		}
		if page := text(t, resp); !strings.Contains(page, `&#34;client&#34;:&#34;a\&#34;b&#34;`) {
			t.Errorf("GET %s: the page does not name the client:\n%s", path, page)
		}
	}
}

// TestAnotherDeploymentIsAnotherVersion: browsers keep page and policy, and replace them when the service worker changes.
func TestAnotherDeploymentIsAnotherVersion(t *testing.T) {
	one, two := newPages(t, web.Config{EmployeeClaim: "sub"}), newPages(t, web.Config{EmployeeClaim: "sub", Origins: []string{"https://eu.example"}})
	for _, path := range []string{"/", "/board", "/kiosk", "/inspect", "/sw.js"} {
		if a, b := get(t, one, path, http.Header{}), get(t, two, path, http.Header{}); a.Header.Get("ETag") == b.Header.Get("ETag") {
			t.Errorf("GET %s: two policies have the same ETag", path)
		}
	}
}

func TestOtherPathsAndMethodsAreLeftToTheAPI(t *testing.T) {
	pages := newPages(t, web.Config{EmployeeClaim: "sub"})
	for _, line := range []string{"GET /v1/regions", "GET /index.html", "GET /assets/", "GET /bundle/main.go", "POST /"} {
		method, path, _ := strings.Cut(line, " ")
		w := httptest.NewRecorder()
		if status := pages.Serve(w, httptest.NewRequest(method, path, nil)); status != 0 || len(w.Header()) > 0 {
			t.Errorf("%s: status %d and headers %v, want no answer", line, status, w.Header())
		}
	}
}

func TestOnlyBrowsersMayKeepTheWorker(t *testing.T) {
	resp := get(t, newPages(t, web.Config{EmployeeClaim: "sub"}), "/sw.js", http.Header{})
	if got, want := resp.Header.Get("Cache-Control"), "private, max-age=86400"; got != want {
		t.Errorf("GET /sw.js: Cache-Control is %q, want %q", got, want)
	}
}
