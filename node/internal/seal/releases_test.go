package seal

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"slices"
	"testing"
	"time"
)

// releasedFiles must verify in every later release, with their hours recomputed. Never edit one or make it again: if a new
// fold, format or zone table fails here, the verifier must keep the old one as well.
//
// Each release's own executable has sealed those in its folder of testdata, during the tests of `make compat`. For release
// 0.7, whose commit is c695069, the commands were:
//
//	export PUNCHCLOCK_LAB_RELEASES=$PWD/.cache/releases
//	go test ./node/internal/compat -run 'TestReleasesData/^c695069$' -seal-fixtures=$PWD/node/internal/seal/testdata/0.7
//	go test ./node/web/e2e -run 'TestReleases/^c695069$' -seal-fixtures=$PWD/node/internal/seal/testdata/0.7
//
// The first test writes period.json as the release's node has served it, and since 0.5 also rules.json, a period with
// approved time, standby and unpaid leave. Since 0.6 it writes office.json too, a period with the rules of version 4, and
// since 0.7 banked.json, with those of version 5. The second writes phone.json, the copy that the release's page has kept in a
// browser, as that page offers it for download. Each has its public key beside it.
var releasedFiles = []struct {
	name    string
	entries []string
}{
	{"0.4/period", slices.Concat(closingOf04, []string{"reopening by mia"}, closingOf04, []string{"amendment of Erik Ström: 6h0m0s"})},
	{"0.4/phone", []string{"statement of Cléo Marsh: 8h0m0s"}},
	{"0.5/period", slices.Concat(closingOf05, []string{"reopening by mia"}, closingOf05, []string{"amendment of Erik Ström: 6h0m0s"})},
	{"0.5/phone", []string{"statement of Cléo Marsh: 8h0m0s"}},
	{"0.5/rules", rulesOf05},
	{"0.6/period", slices.Concat(closingOf05, []string{"reopening by mia"}, closingOf05, []string{"amendment of Erik Ström: 6h0m0s"})},
	{"0.6/phone", []string{"statement of Cléo Marsh: 8h0m0s"}},
	{"0.6/rules", rulesOf05},
	// Wei has worked four hours in a start window, six on a trip, six less the usual lunch, and one on a holiday.
	{"0.6/office", []string{"statement of Li Na: 2h0m0s", "statement of Wei Zhang: 16h0m0s", "closing by mia"}},
	{"0.7/period", slices.Concat(closingOf05, []string{"reopening by mia"}, closingOf05, []string{"amendment of Erik Ström: 6h0m0s"})},
	{"0.7/phone", []string{"statement of Cléo Marsh: 8h0m0s"}},
	{"0.7/rules", rulesOf05},
	{"0.7/office", []string{"statement of Li Na: 2h0m0s", "statement of Wei Zhang: 16h0m0s", "closing by mia"}},
	// Bo has worked a shift of six hours, and one of four with two more hours, of which only one was requested.
	{"0.7/banked", []string{"statement of Bo Lind: 11h0m0s, unapproved 1h0m0s", "closing by mia"}},
}

var rulesOf05 = []string{
	"statement of Anna Berg: 0s",
	"statement of Ben O’Connor: 0s",
	"statement of كارلا: 0s",
	"statement of Erik Ström: 0s",
	"statement of Frida Holm: 0s",
	"statement of Greta Nyström: 7h0m0s, unapproved 3h0m0s, declined 2h0m0s, standby 10h0m0s, unpaid 6h0m0s",
	"closing by mia",
}

var closingOf04 = []string{
	"statement of Anna Berg: 0s",
	"statement of Ben O’Connor: 0s",
	"statement of كارلا: 0s",
	"statement of Erik Ström: 5h0m0s",
	"statement of Frida Holm: 0s",
	"closing by mia",
}

var closingOf05 = []string{
	"statement of Anna Berg: 0s",
	"statement of Ben O’Connor: 0s",
	"statement of كارلا: 0s",
	"statement of Erik Ström: 5h0m0s",
	"statement of Frida Holm: 0s",
	"statement of Greta Nyström: 0s",
	"closing by mia",
}

func readReleased(t *testing.T, name string) (file []byte, keys *Keys) {
	t.Helper()
	file, err := os.ReadFile("testdata/" + name + ".json")
	if err != nil {
		t.Fatal(err)
	}
	public, err := os.ReadFile("testdata/" + name + ".pub")
	if err != nil {
		t.Fatal(err)
	}
	keys, err = ParseKeys(string(public))
	if err != nil {
		t.Fatal(err)
	}
	return file, keys
}

// describeFile names an entry with values that it hides, so that their disclosures are read too.
func describeFile(e *LogEntry) string {
	if e.Statement == nil {
		by, _ := e.Reveal(e.By)
		return fmt.Sprintf("%s by %s", e.Kind, by)
	}
	name, _ := e.Reveal(e.Statement.Name)
	totals := e.Statement.Totals
	text := fmt.Sprintf("%s of %s: %v", e.Kind, name, time.Duration(totals.Worked)*time.Second)
	add := func(figure string, seconds int64) {
		if seconds != 0 {
			text += fmt.Sprintf(", %s %v", figure, time.Duration(seconds)*time.Second)
		}
	}
	add("unapproved", totals.Unapproved)
	add("declined", totals.Declined)
	add("standby", totals.Standby)
	for _, absence := range totals.Absences {
		add("unpaid", absence.UnpaidSeconds)
	}
	return text
}

func TestTheFilesOfEachReleaseVerify(t *testing.T) {
	for _, released := range releasedFiles {
		t.Run(released.name, func(t *testing.T) {
			file, keys := readReleased(t, released.name)
			var entries []string
			_, _, err := Verify(bytes.NewReader(file), keys, func(r Result) {
				if r.Err != nil || r.Entry == nil {
					t.Errorf("entry %d has the error %v and is absent as %q, want it verified", r.Index, r.Err, r.Absent)
					return
				}
				entries = append(entries, describeFile(r.Entry))
			})
			if err != nil {
				t.Errorf("the file is refused: %v", err)
			}
			if !slices.Equal(entries, released.entries) {
				t.Errorf("the file has the entries\n%q, want\n%q", entries, released.entries)
			}
		})
	}
}

// A verifier that let old files pass unchecked would satisfy the test above.
func TestAnAlteredFileOfAReleaseIsRefused(t *testing.T) {
	for _, released := range releasedFiles {
		file, keys := readReleased(t, released.name)
		for _, c := range []struct{ what, from, to string }{
			{"hours", `\"worked\":`, `\"worked\":1`},
			{"hidden value", `"value":"`, `"value":"x`},
			{"checkpoint", `"checkpoint":"punchclock/`, `"checkpoint":"punchclock/x`},
		} {
			altered := bytes.Replace(file, []byte(c.from), []byte(c.to), 1)
			refused := false
			_, _, err := Verify(bytes.NewReader(altered), keys, func(r Result) {
				if r.Err != nil && !errors.Is(r.Err, ErrNotRecomputed) {
					refused = true
				}
			})
			if err == nil && !refused {
				t.Errorf("%s verifies with altered %s (%s became %s), want it refused", released.name, c.what, c.from, c.to)
			}
		}
	}
}
