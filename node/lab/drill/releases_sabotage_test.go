package drill

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// unsafeUpgrade gives a release the faults that brokenVariable lists. One build has them all, because each would compile most of
// the product again.
var unsafeUpgrade = sabotage(
	// unlisted: presets store a new member of the settings, which the upgrade's table does not list.
	edit{"node/attendance/settings.go", "type Settings struct {", "type Settings struct {\nPlanted bool `json:\"planted,omitzero\"`"},
	edit{"node/internal/company/settings/presets.go", `	"cmp"`, `	"cmp"
	"os"`},
	edit{"node/internal/company/settings/presets.go", `	s.Limits = p.Limits`, `	s.Planted = strings.Contains(os.Getenv("LAB_BROKEN"), "unlisted")
	s.Limits = p.Limits`},

	// corrected: the newest rules add a minute to each day with work.
	edit{"node/attendance/count.go", `import "slices"`, `import ("os"; "slices"; "strings")

var corrected = strings.Contains(os.Getenv("LAB_BROKEN"), "corrected")`},
	edit{"node/attendance/count.go", `	w.day.Totals.Worked = total(w.work)`, `	w.day.Totals.Worked = total(w.work)
	if corrected && w.day.Totals.Worked > 0 && w.f.rules.VersionOn(w.own.date) >= 6 {
		w.day.Totals.Worked += 60
	}`},

	// unfenced: a company's record moves to the column changed_by, and its row shows the older release harmless settings.
	edit{"node/internal/store/company_upgrades.go", `	"strconv"`, `	"os"
	"strconv"
	"strings"`},
	edit{"node/internal/store/company_upgrades.go", "var settingsColumns = isRecord + `, ` + ruleText(\"s\")", "var settingsColumns = isRecord + `, ` + " +
		`unfenced(ruleText("s"), "s.document", "CASE WHEN "+isRecord+" THEN s.changed_by ELSE s.document END")

func unfenced(sql, old, replacement string) string {
	if !strings.Contains(os.Getenv("LAB_BROKEN"), "unfenced") {
		return sql
	}
	if !strings.Contains(sql, old) {
		panic("the planted fault needs " + old + " in " + sql)
	}
	return strings.Replace(sql, old, replacement, 1)
}`},
	edit{"node/internal/store/company_upgrades.go", `tx, putRecordsSQL,`, `tx, unfenced(putRecordsSQL, "$3::text, $4::int8, statement_timestamp(), ''",
		"(SELECT json_build_object('effective_from', '1970-01-02', 'zone', time_zone)::text FROM companies WHERE company_id = u.company_id), "+
			"least($4::int8, 5), statement_timestamp(), $3::text"),`},
	edit{"node/internal/store/company_upgrades.go", `ctx, uncorrectedSQL,`, `ctx, unfenced(uncorrectedSQL, "s.document", "s.changed_by"),`},
)

func TestCatchesAnUnsafeUpgrade(t *testing.T) {
	longtest.Skip(t, "it builds a broken program and the release before this one")
	longtest.SkipUnlessKept(t)
	binary := mustSabotage(t, cluster.Build, unsafeUpgrade...)
	play := func(t *testing.T, faults string) Outcome {
		t.Helper()
		t.Setenv(brokenVariable, faults) // for nodes and commands
		return mixReleasesWith(t, binary)
	}

	t.Run("a member that skips the table fails", func(t *testing.T) {
		o := play(t, "unlisted")
		wantFailure(t, &o, bothServe, "at the older node: 503")
	})
	t.Run("a corrected calculation passes", func(t *testing.T) {
		o := play(t, "corrected")
		if err := o.Verdict(); err != nil {
			t.Errorf("%v\n%s", err, &o)
		}
		if want := fmt.Sprintf(sessionNote, sessionLength, sessionLength.Seconds()+60); !slices.Contains(o.Notes, want) {
			t.Errorf("the planted difference did not apply: the notes are %q, want one that says %q", o.Notes, want)
		}
	})
	t.Run("a corrected calculation without the fence fails", func(t *testing.T) {
		o := play(t, "corrected unfenced")
		wantFailure(t, &o, noWrongDay, lateWorker)
	})
}

// wantFailure wants a drill to have failed for one check, whose note has the evidence.
func wantFailure(t *testing.T, o *Outcome, check, evidence string) {
	t.Helper()
	note := slices.IndexFunc(o.Notes, func(note string) bool { return strings.HasPrefix(note, check+": ") && strings.Contains(note, evidence) })
	if o.Verdict() == nil || note < 0 {
		t.Fatalf("the drill returned %v, want the check %q to fail with %q:\n%s", o.Verdict(), check, evidence, o)
	}
	t.Log(o.Notes[note])
}
