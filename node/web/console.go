package web

import (
	"net/http"
	"strings"
)

// NewConsole returns the page for operators and its files. Only the operations listener may serve them: the page calls
// the node that served it, and nothing else.
func NewConsole() (http.Handler, error) {
	content, err := read(func(name string) bool { return ofConsole(name) || name == "/icon.svg" })
	if err != nil {
		return nil, err
	}
	scripts := "script-src 'self' " + inlineScript(content["/console.html"])
	p := &Pages{files: make(map[string]*file), policy: "default-src 'none'; " + scripts + "; style-src 'self'; img-src 'self'; " +
		"connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"}
	content["/console"] = content["/console.html"]
	delete(content, "/console.html")
	for name, text := range content {
		p.add(name, text)
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if p.Serve(w, r) == 0 {
			http.NotFound(w, r)
		}
	}), nil
}

// ofConsole reports whether a file belongs to the console.
func ofConsole(name string) bool {
	return strings.HasPrefix(strings.TrimPrefix(name, "/assets"), "/console")
}
