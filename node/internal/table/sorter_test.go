package table

import (
	"strings"
	"testing"
)

var payCodes = Sorter{Topic: "code", What: "what is work", Usual: "work", Headers: []string{"code"},
	Meanings: []Meaning{{Name: "work", Words: []string{"regular"}}, {Name: "skip"}}}

func TestAQuestionPrintsAnOptionThatAShellLeavesAlone(t *testing.T) {
	got, _ := asked(t, "id,Code\n1,Regular\n2,regular\n3,King's $day\n", Options{})
	for _, want := range []string{`"Regular" (2) means work`, `--means 'Code:King'\''s $day=MEANING'`, "work, skip, ignore"} {
		if !strings.Contains(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestANewValueIsADoubtOnlyInAColumnThatMatters(t *testing.T) {
	for meaning, want := range map[string]bool{Ignore: false, "skip": true} {
		got, _ := asked(t, "id,Laji\n1,Työ\n2,Työ\n3,Loma\n", Options{Remembered: []Answer{{"code", "laji", "loma", meaning}}})
		if strings.Contains(got, "Laji:Työ=MEANING") != want {
			t.Errorf("after the answer %s the doubts are %q; want one: %v", meaning, got, want)
		}
	}
}

func TestAMistypedAnswerIsRefused(t *testing.T) {
	for _, option := range []string{"", "Code=skip", "Cdoe:X=skip", "Code:X=skpi", "Code:X=", "id:1=skip"} {
		if _, report := asked(t, "id,Code\n1,X\n", Options{Means: []string{option}}); report != nil && report.Doubts() == nil {
			t.Errorf("--means %q is accepted", option)
		}
	}
}

func FuzzEveryQuestionCanBeAnswered(f *testing.F) {
	f.Add("id,Code: pay,Code\n1,a=b,*\n2,c:d,\x1b\n3,," + strings.Repeat("é", 150))
	f.Add("id,Code,code\n1,A+,x\n2,A-,y\n")
	f.Fuzz(func(t *testing.T, file string) {
		_, report := asked(t, file, Options{})
		if report == nil {
			return
		}
		var opts Options
		for _, q := range report.Questions {
			for _, v := range q.Values {
				opts.Means = append(opts.Means, q.Header+":"+v.Value+"=skip")
			}
		}
		if got, report := asked(t, file, opts); len(opts.Means) < maxWide && (report == nil || strings.Contains(got, "doubt unexplained")) {
			t.Errorf("%q with %q: %s", file, opts.Means, got)
		}
	})
}
