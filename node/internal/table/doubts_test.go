package table

import (
	"bytes"
	"os"
	"regexp"
	"testing"
)

func TestTheManualListsEveryDoubtWithItsAnswers(t *testing.T) {
	page, err := os.ReadFile("../../../docs/reference/import-doubts.md")
	if err != nil {
		t.Fatal(err)
	}
	for code, d := range doubts {
		row := regexp.MustCompile("(?m)^\\|[^|]*`" + string(code) + "`.*").Find(page)
		if row == nil {
			t.Errorf("the manual has no row for the doubt %s", code)
		}
		for _, a := range d.answers {
			if !bytes.Contains(row, []byte("`"+a.name+"`")) {
				t.Errorf("the manual lacks the answer %s to %s", a.name, code)
			}
		}
	}
}
