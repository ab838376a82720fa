// Command apispec joins the parts of the OpenAPI document, one file for each area of the API, into the single file that
// nodes serve. `go generate` runs it in node/internal/api, whose tests validate the result.
package main

import (
	"bytes"
	"embed"
	"fmt"
	"io/fs"
	"os"
	"slices"
)

//go:embed *.yaml
var parts embed.FS

const (
	base    = "base.yaml" // has everything but paths, and the schemas that several areas use
	paths   = "\npaths:\n"
	schemas = "\n  schemas:\n"
)

func main() {
	document, err := join()
	if err == nil {
		err = os.WriteFile("openapi.yaml", document, 0o644)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// join works on text, which keeps the order and layout of the parts.
func join() ([]byte, error) {
	document, err := parts.ReadFile(base)
	if err != nil {
		return nil, err
	}
	names, err := fs.Glob(parts, "*.yaml")
	if err != nil {
		return nil, err
	}
	for _, name := range slices.Backward(names) {
		if name == base {
			continue
		}
		part, err := parts.ReadFile(name)
		if err != nil {
			return nil, err
		}
		part, ok := bytes.CutPrefix(part, []byte(paths[1:]))
		ownPaths, ownSchemas, found := bytes.Cut(part, []byte("components:"+schemas))
		if !ok || !found {
			return nil, fmt.Errorf("%s must have paths, then components with only schemas", name)
		}
		document = bytes.Replace(document, []byte(paths), append([]byte(paths), ownPaths...), 1)
		document = bytes.Replace(document, []byte(schemas), append([]byte(schemas), ownSchemas...), 1)
	}
	return append([]byte("# Generated from node/internal/api/apispec by make generate. Do not edit.\n"), document...), nil
}
