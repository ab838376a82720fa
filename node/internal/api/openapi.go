package api

import (
	_ "embed" // for the document
	"net/http"
)

//go:generate go run ./apispec

//go:embed openapi.yaml
var openapi []byte

// serveOpenAPI answers GET /openapi.yaml.
func serveOpenAPI(c *call) (reply, error) {
	c.buf.Write(openapi)
	return reply{status: http.StatusOK, contentType: "application/yaml"}, nil
}
