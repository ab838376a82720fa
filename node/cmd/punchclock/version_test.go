package main

import (
	"runtime/debug"
	"testing"
)

func TestAnInstalledProgramKnowsItsVersion(t *testing.T) {
	for _, c := range []struct{ linked, module, want string }{
		{"dev", "v1.2.3", "v1.2.3"}, {"dev", "(devel)", "dev"}, {"v2.0.0", "v1.2.3", "v2.0.0"},
	} {
		if got := versionOf(c.linked, &debug.BuildInfo{Main: debug.Module{Version: c.module}}); got != c.want {
			t.Errorf("linked as %s in the module %s: got %s, want %s", c.linked, c.module, got, c.want)
		}
	}
}
