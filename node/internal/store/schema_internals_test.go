package store

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// internals matches a table or function of crdb_internal, and a table of the database system.
var internals = regexp.MustCompile(`\bcrdb_internal\.\w+|\b(FROM|JOIN|INTO|UPDATE|TABLE) system\.\w+`)

// TestInternalsAreAllowedWhereTheyAreUsed reads code, scripts and documents. CockroachDB refuses its internals by
// default since 26.1, and tests on PostgreSQL never reach such statements.
func TestInternalsAreAllowedWhereTheyAreUsed(t *testing.T) {
	const root = "../../.."
	found := 0
	err := filepath.WalkDir(root, func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		base := entry.Name()
		if entry.IsDir() && name != root && (base[0] == '.' || slices.Contains([]string{"bin", "dist", "node_modules"}, base)) {
			return fs.SkipDir
		}
		if !entry.Type().IsRegular() {
			return nil
		}
		text, err := os.ReadFile(name)
		if !strings.Contains(string(text), "crdb_internal.") && !strings.Contains(string(text), " system.") {
			return err // the expression is slow under the race detector
		}
		if use := internals.Find(text); use != nil {
			found++
			if !strings.Contains(string(text), "allow_unsafe_internals") {
				t.Errorf("%s uses %s: take a documented statement, or set allow_unsafe_internals in that session", name, use)
			}
		}
		return err
	})
	if err != nil || found == 0 {
		t.Errorf("%d files use internals, %v", found, err)
	}
}

func TestServersAreFoundWhileInternalsAreOff(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if s.Engine != CockroachDB {
			t.Skip("NOT CHECKED, only CockroachDB has servers")
		}
		url := s.server.URL("us-east") + "&allow_unsafe_internals=off"
		host := mustParse(t, url).Host
		if ids, err := s.mustOpenWith(testConfig(url), testDeps()).ServerIDs(s.ctx, host); err != nil || len(ids) == 0 {
			t.Errorf("the servers on %s are %v, %v, want at least one", host, ids, err)
		}
	})
}
