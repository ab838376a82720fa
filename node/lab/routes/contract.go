package routes

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// Contract knows the routes of an OpenAPI document. A route is a pattern such as "PUT /v1/employees/{employee}".
type Contract struct {
	// Writing lists the routes whose method is not GET, in order.
	Writing []string
	mux     *http.ServeMux
}

// ParseContract reads an OpenAPI document in YAML. A test of package api holds the product's document equal to its routes.
func ParseContract(text []byte) (*Contract, error) {
	var document struct{ Paths map[string]map[string]any }
	if err := yaml.Unmarshal(text, &document); err != nil {
		return nil, fmt.Errorf("the OpenAPI document: %w", err)
	}
	c := &Contract{mux: http.NewServeMux()}
	for path, operations := range document.Paths {
		for _, method := range []string{http.MethodGet, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete} {
			if operations[strings.ToLower(method)] == nil {
				continue
			}
			route := method + " " + path
			c.mux.Handle(route, http.NotFoundHandler())
			if method != http.MethodGet {
				c.Writing = append(c.Writing, route)
			}
		}
	}
	if len(c.Writing) == 0 {
		return nil, fmt.Errorf("the OpenAPI document has no writing route: %.100q", text)
	}
	slices.Sort(c.Writing)
	return c, nil
}

// RouteOf returns the route that serves a request, or "" if there is none. The request is a method and a path, which may have a query.
func (c *Contract) RouteOf(request string) string {
	method, target, _ := strings.Cut(request, " ")
	path, _, _ := strings.Cut(target, "?")
	_, route := c.mux.Handler(&http.Request{Method: method, URL: &url.URL{Path: path}})
	return route
}
