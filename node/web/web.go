// Package web serves the pages for people, which call the public API as every device does. It embeds what `go generate`
// has built from the sources. It knows no company, no token and no punch.
package web

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"html"
	"net/http"
	"path"
	"strconv"
	"strings"

	"github.com/punchclock/punchclock/node/internal/access/provider"
	"github.com/punchclock/punchclock/node/internal/plumbing/compression"
)

// Config is what the pages need to know of a deployment.
type Config struct {
	// Origins are the other origins of the deployment, such as https://eu-west.clock.example. A page may call these alone.
	Origins []string
	// AssetBaseURL is where the pages find /assets/, such as https://cdn.example. Empty means the node that served the page.
	AssetBaseURL string
	// EmployeeClaim is the claim with the employee in a token.
	EmployeeClaim string
	// Issuer is a provider that the pages call directly, or nil.
	Issuer *Issuer
	// Providers are further places to sign in. The pages reach them through the nodes.
	Providers []*provider.Provider
}

// Validate returns an error that names the wrong field.
func (c Config) Validate() error {
	if c.EmployeeClaim == "" {
		return errors.New("pages: EmployeeClaim is empty")
	}
	return nil
}

// Issuer is an OpenID provider, and this deployment as its public client.
type Issuer struct {
	Name         string `json:"issuer"`    // the iss claim of its tokens
	AuthorizeURL string `json:"authorize"` // the page on which people sign in
	TokenURL     string `json:"token"`     // must accept cross-origin requests from the pages
	ClientID     string `json:"client"`
	Scope        string `json:"scope"`
	// Audience is what the nodes expect in aud. If it is the client id, the page sends them ID tokens, and access tokens
	// otherwise.
	Audience string `json:"audience"`
}

// Pages serves the pages.
type Pages struct {
	files   map[string]*file // by path
	policy  string
	version string
	signIn  bool // whether there is an identity provider

	compressor compression.Compressor
}

// file is a file in each encoding.
type file struct {
	contentType, cache, etag string
	plain                    []byte
	compressed               []compression.Form // the smallest first
}

// types maps file extensions to content types. The operating system's table is not used, because it may differ.
var types = map[string]string{
	".html": "text/html; charset=utf-8", ".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8",
	".svg": "image/svg+xml", ".png": "image/png", ".webmanifest": "application/manifest+json",
}

// documents maps the HTML files of the public listener to the paths at which they are served.
var documents = map[string]string{"/index.html": "/", "/board.html": "/board", "/kiosk.html": "/kiosk", "/inspect.html": "/inspect"}

// assetsPath is the URL prefix of the files whose names contain a hash of their content.
const assetsPath = "/assets/"

// workerCache lets a browser keep the service worker's script for a day, after which it would bypass its cache anyway.
// Shared caches must not keep the script, because a page that knows of a new version has to get it.
const workerCache = "private, max-age=86400"

// New reads the embedded pages and completes them for the deployment.
func New(cfg Config) (*Pages, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	connect := append([]string{"'self'"}, cfg.Origins...)
	assets := "'self'"
	if cfg.AssetBaseURL != "" {
		assets = cfg.AssetBaseURL + assetsPath
		connect = append(connect, assets) // the service worker fetches them
	}
	if cfg.Issuer != nil {
		connect = append(connect, cfg.Issuer.TokenURL)
	}
	issuer, err := cfg.signInSettings()
	if err != nil {
		return nil, fmt.Errorf("pages: %w", err)
	}
	settings := strings.NewReplacer("EMPLOYEE_CLAIM", html.EscapeString(cfg.EmployeeClaim), "OPENID_ISSUER", html.EscapeString(issuer))
	content, err := read(func(name string) bool { return !ofConsole(name) })
	if err != nil {
		return nil, err
	}
	p := &Pages{files: make(map[string]*file), signIn: issuer != "", policy: strings.Join([]string{
		"default-src 'none'", "script-src " + assets + " " + inlineScript(content["/index.html"]), "style-src " + assets,
		"img-src 'self'", "manifest-src 'self'", "worker-src 'self'", "connect-src " + strings.Join(connect, " "),
		"base-uri 'none'", "form-action 'none'", "frame-ancestors 'none'",
	}, "; ")}
	for file, path := range documents {
		content[path] = []byte(settings.Replace(string(content[file])))
		delete(content, file)
	}
	helpPaths := moveHelp(content)
	for _, path := range append([]string{"/", "/board", "/kiosk", "/inspect", "/sw.js"}, helpPaths...) {
		content[path] = bytes.ReplaceAll(content[path], []byte(`"`+assetsPath), []byte(`"`+cfg.AssetBaseURL+assetsPath))
	}
	// A browser caches the Content-Security-Policy together with the page, so the page's version must change when the
	// policy does.
	p.version = hash(content["/"], content["/kiosk"], content["/sw.js"], []byte(p.policy))
	for _, path := range []string{"/", "/kiosk", "/sw.js"} {
		content[path] = bytes.ReplaceAll(content[path], []byte("VERSION"), []byte(p.version))
	}
	for name, text := range content {
		p.add(name, text)
	}
	p.files["/sw.js"].cache = workerCache
	for _, path := range documents {
		p.files[path].etag = `"` + hash(content[path], []byte(p.policy)) + `"`
	}
	return p, nil
}

// Version identifies the service worker with the pages that it keeps. The clock-in page compares it with its own version.
func (p *Pages) Version() string { return p.version }

// inlineScript returns the source expression by which a Content-Security-Policy allows a page's inline script and no
// other. All pages have the same one, src/reload.ts.
func inlineScript(page []byte) string {
	_, rest, _ := bytes.Cut(page, []byte("<script>"))
	script, _, _ := bytes.Cut(rest, []byte("</script>"))
	sum := sha256.Sum256(script)
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

// moveHelp takes the extension off the paths of the help pages, and returns the new paths. The pages are built from the
// manuals, the reference and the OpenAPI document, and are the same for every deployment.
func moveHelp(content map[string][]byte) (paths []string) {
	for file, text := range content {
		path, isPage := strings.CutSuffix(file, ".html")
		if isPage && strings.HasPrefix(path, "/help") {
			content[path] = text
			delete(content, file)
			paths = append(paths, path)
		}
	}
	return paths
}

// add registers a file.
func (p *Pages) add(name string, text []byte) {
	extension := cmp.Or(path.Ext(name), ".html")
	f := &file{contentType: types[extension], cache: "no-cache", etag: `"` + hash(text) + `"`, plain: text}
	switch {
	case strings.HasPrefix(name, assetsPath): // named by its content
		f.cache = "public, max-age=31536000, immutable"
		f.compressed = p.compressor.Smallest(text)
	case path.Ext(name) != ".png":
		f.compressed = compression.Quick(text)
	}
	p.files[name] = f
}

func hash(parts ...[]byte) string {
	sum := sha256.Sum256(bytes.Join(parts, []byte{0}))
	return base64.RawURLEncoding.EncodeToString(sum[:12])
}

// Serve responds to a request for a page or one of its files, and returns the status. It returns 0 and writes nothing if
// there is no such file, or if the method is neither GET nor HEAD.
//
// Assets have a hash in their names and may be cached for a year, and the service worker for a day. All other files are
// revalidated with an ETag on every use.
func (p *Pages) Serve(w http.ResponseWriter, r *http.Request) (status int) {
	if p.returnFromProvider(w, r) {
		return http.StatusSeeOther
	}
	f := p.files[r.URL.Path]
	if strings.HasPrefix(r.URL.Path, "/board/") { // the application routes these itself
		f = p.files["/board"]
	}
	if r.URL.Path == "/help/" {
		f = p.files["/help"]
	}
	if f == nil || (r.Method != http.MethodGet && r.Method != http.MethodHead) {
		return 0
	}
	h := w.Header()
	h.Set("Content-Type", f.contentType)
	h.Set("Cache-Control", f.cache)
	h.Set("ETag", f.etag)
	h.Set("Vary", "Accept-Encoding")
	if strings.HasPrefix(r.URL.Path, assetsPath) {
		h.Set("Access-Control-Allow-Origin", "*") // browsers run a module of another origin only with this permission
	}
	h.Set("Content-Security-Policy", p.policy)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "no-referrer")
	// A balancer that compresses makes the ETag a weak one.
	if strings.TrimPrefix(r.Header.Get("If-None-Match"), "W/") == f.etag {
		w.WriteHeader(http.StatusNotModified)
		return http.StatusNotModified
	}
	body := f.plain
	for _, form := range f.compressed {
		if accepts(r, form.Encoding) {
			h.Set("Content-Encoding", form.Encoding)
			body = form.Bytes()
			break
		}
	}
	h.Set("Content-Length", strconv.Itoa(len(body)))
	w.WriteHeader(http.StatusOK)
	if r.Method == http.MethodGet {
		_, _ = w.Write(body) // an error means that the caller has left
	}
	return http.StatusOK
}

// accepts reports whether the request's Accept-Encoding lists an encoding. An entry with a weight (;q=) is rare and does
// not match, so such a client gets the uncompressed file.
func accepts(r *http.Request, encoding string) bool {
	for name := range strings.SplitSeq(r.Header.Get("Accept-Encoding"), ",") {
		if strings.TrimSpace(name) == encoding {
			return true
		}
	}
	return false
}
