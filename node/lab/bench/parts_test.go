package bench

import (
	"slices"
	"strings"
	"testing"
)

func mustChoose(t *testing.T, names ...string) (chosen []string) {
	t.Helper()
	list, err := (&Command{Parts: names}).chosen()
	if err != nil {
		t.Fatalf("parts %v: %v", names, err)
	}
	for _, p := range list {
		chosen = append(chosen, p.name)
	}
	return chosen
}

func TestAPartThatIsNamedTwiceRunsOnce(t *testing.T) {
	if got := mustChoose(t, "overload", "report", "overload"); !slices.Equal(got, []string{"overload"}) {
		t.Errorf("overload, report and overload run %v, want overload once", got)
	}
}

func TestUnknownPartIsAnError(t *testing.T) {
	c := Command{Parts: []string{"overflow"}}
	if _, err := c.chosen(); err == nil || !strings.Contains(err.Error(), "overflow") {
		t.Errorf("error %v, want one that names the part", err)
	}
}

func TestAPlainRunMeasuresTheReportAndNothingElse(t *testing.T) {
	reported := []string{"populations"}
	for _, row := range rowsOf(headlines) {
		reported = append(reported, row.part)
	}
	slices.Sort(reported)
	reported = slices.Compact(reported)
	if got := slices.Sorted(slices.Values(mustChoose(t))); !slices.Equal(got, reported) {
		t.Errorf("a plain run measures %v, and the report needs %v", got, reported)
	}
}

func TestEveryTargetBelongsToAPart(t *testing.T) {
	known := slices.Concat(mustChoose(t, "all"), mustChoose(t, "reminders"))
	keys := make(map[string]bool)
	for _, target := range allRows() {
		if !slices.Contains(known, target.part) {
			t.Errorf("target %s: there is no part %q", target.key, target.part)
		}
		if keys[target.key] {
			t.Errorf("target %s stands twice in the table", target.key)
		}
		keys[target.key] = true
	}
}
