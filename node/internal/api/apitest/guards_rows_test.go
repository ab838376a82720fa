package apitest

import (
	"os"
	"regexp"
	"slices"
	"testing"

	changes "github.com/punchclock/punchclock/node/internal/change"
)

func TestEveryGuardAndOverrideIsTriedAndDocumented(t *testing.T) {
	manual, err := os.ReadFile("../../../../docs/reference/guards.md")
	if err != nil {
		t.Fatal(err)
	}
	for guard, overrides := range changes.Guards {
		if overrides == nil {
			overrides = []changes.Override{""}
		}
		for _, override := range overrides {
			isTried := slices.ContainsFunc(guardedChanges, func(g guarded) bool { return g.guard == string(guard) && g.override == string(override) })
			if !isTried {
				t.Errorf("guardedChanges has no row for the guard %s with the override %q", guard, override)
			}
			if !regexp.MustCompile("(?m)^\\|[^|]*`" + string(guard) + "`.*" + string(override)).Match(manual) {
				t.Errorf("the manual has no row for the guard %s with the override %q", guard, override)
			}
		}
	}
}
