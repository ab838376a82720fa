package main

import (
	_ "embed"
	"encoding/json/v2"
	"fmt"
	"io"
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/punchclock/punchclock/node"
	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/store"
)

// release is the number of the release that this source is, or is about to become.
//
//go:embed RELEASE
var release string

// versionOf prefers the version that the linker has set, and then the tag that `go install` has recorded for the module. Any
// other build has the release's number, marked so that it sorts before the release itself.
func versionOf(linked string, info *debug.BuildInfo) string {
	switch recorded := info.Main.Version; {
	case linked != "dev":
		return linked
	case strings.HasPrefix(recorded, "v") && !strings.HasPrefix(recorded, "v0.0.0-"):
		return recorded
	}
	return "v" + strings.TrimSpace(release) + "-dev"
}

// commitOf is like versionOf for the commit.
func commitOf(linked string, info *debug.BuildInfo) string {
	for _, setting := range info.Settings {
		if setting.Key == "vcs.revision" && linked == "unknown" {
			return setting.Value
		}
	}
	return linked
}

// versionCommand is `punchclock version`.
type versionCommand struct {
	JSON bool `name:"json" help:"Print JSON."`
}

// Run implements the command.
func (c *versionCommand) Run(out io.Writer) error {
	schema, err := store.SchemaVersion(store.CockroachDB) // PostgreSQL has the same numbers
	if err != nil {
		return err
	}
	v := struct {
		Version     string `json:"version"`
		Commit      string `json:"commit"`
		Go          string `json:"go"`
		Platform    string `json:"platform"`
		Schema      int64  `json:"schema"`       // of the database, as `punchclock migrate` makes it
		FoldVersion int    `json:"fold_version"` // raising it makes nodes fold all days again
	}{node.Version, node.Commit, runtime.Version(), runtime.GOOS + "/" + runtime.GOARCH, schema, attendance.FoldVersion}
	if c.JSON {
		if err := json.MarshalWrite(out, v); err != nil {
			return err
		}
		_, err = fmt.Fprintln(out)
		return err
	}
	_, err = fmt.Fprintf(out, "punchclock    %s\ncommit        %s\nbuilt with    %s for %s\nschema        %d\nfold version  %d\n",
		v.Version, v.Commit, v.Go, v.Platform, v.Schema, v.FoldVersion)
	return err
}
