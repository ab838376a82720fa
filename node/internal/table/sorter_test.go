package table

import (
	"strings"
	"testing"
)

var payCodes = Sorter{Topic: "code", What: "what is work", Usual: "work", Headers: []string{"code"},
	Meanings: []Meaning{{Name: "work", Words: []string{"regular"}}, {Name: "skip"}}}

func sortCodes(t *testing.T, file string, opts Options) (*Reader, error) {
	opts.Ask = true
	r, err := Open(t.Context(), strings.NewReader(file), staff, opts)
	if err != nil {
		return nil, err
	}
	return r, r.Sort(t.Context(), payCodes)
}

func TestAQuestionPrintsAnOptionThatAShellLeavesAlone(t *testing.T) {
	_, err := sortCodes(t, "id,Code\n1,Regular\n2,regular\n3,King's $day\n", Options{})
	for _, want := range []string{`"Regular" (2) means work`, `--means 'Code:King'\''s $day=MEANING'`, "work, skip, ignore"} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestRepeatingValuesAloneAreNoDoubtUntilAnAnswerConfirmsThem(t *testing.T) {
	for meaning, stops := range map[string]bool{Ignore: false, "skip": true} {
		r, err := sortCodes(t, "id,Laji\n1,Työ\n2,Työ\n3,Loma\n", Options{Remembered: []Answer{{"code", "laji", "loma", meaning}}})
		if (err != nil) != stops || strings.Contains(r.Report().String(), "warning:") {
			t.Errorf("after the answer %s: %v, %s; want it to stop: %v", meaning, err, r.Report(), stops)
		}
	}
}

func TestAMistypedAnswerIsRefused(t *testing.T) {
	for _, option := range []string{"", "Code=skip", "Cdoe:X=skip", "Code:X=skpi", "Code:X=", "id:1=skip"} {
		if _, err := sortCodes(t, "id,Code\n1,X\n", Options{Means: []string{option}}); err == nil {
			t.Errorf("--means %q is accepted", option)
		}
	}
}

func FuzzEveryQuestionCanBeAnswered(f *testing.F) {
	f.Add("id,Code: pay,Code\n1,a=b,*\n2,c:d,\x1b\n3,," + strings.Repeat("é", 150))
	f.Add("id,Code,code\n1,A+,x\n2,A-,y\n")
	f.Fuzz(func(t *testing.T, file string) {
		r, err := sortCodes(t, file, Options{})
		if r == nil || err == nil {
			return
		}
		var opts Options
		for _, q := range r.Report().Questions {
			for _, v := range q.Values {
				opts.Means = append(opts.Means, q.Header+":"+v.Value+"=skip")
			}
		}
		if _, err := sortCodes(t, file, opts); err != nil && len(opts.Means) < maxQuestions {
			t.Errorf("%q with %q: %v", file, opts.Means, err)
		}
	})
}
