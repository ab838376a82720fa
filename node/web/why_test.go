package web_test

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"testing"
)

func TestEveryRuleHasASentence(t *testing.T) {
	read := func(name string) []byte {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
	rules := regexp.MustCompile(`Rule = "(\w+)"`).FindAllStringSubmatch(string(read("../attendance/explain.go")), -1)
	if len(rules) == 0 {
		t.Fatal("attendance/explain.go declares no rules")
	}
	words := slices.Concat(read("app/day/rules.ts"), read("app/day/wording.ts"))
	for _, rule := range rules {
		if !regexp.MustCompile(fmt.Sprintf(`(?m)^  "?%[1]s:|shownElsewhere = .*"%[1]s"`, rule[1])).Match(words) {
			t.Errorf("app/day/rules.ts has no sentence for %s", rule[1])
		}
	}
}
