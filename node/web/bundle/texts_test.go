package main

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const quoted = `"((?:[^"\\\n]|\\.)*)"`

var (
	// A table holds either a text's translations side by side, or one language's texts by key.
	sideBySide  = regexp.MustCompile(`[\[{]\s*` + strings.Repeat(quoted+`,\s*`, 3) + quoted + `(?:,\s*` + quoted + `)?,?\s*[\]}]`)
	keyedText   = regexp.MustCompile(`(\w+):\s*` + quoted)
	placeholder = regexp.MustCompile(`\{\w+\}|%[sd]`)
	arabic      = regexp.MustCompile(`\p{Arabic}`)
)

// The compilers miss a mistyped placeholder, and in Go and JavaScript also a missing language.
func TestTranslationsAreCompleteAndAgreeOnPlaceholders(t *testing.T) {
	for _, pattern := range []string{"../app/*/*.ts*", "../src/*.ts", "../../internal/notify/texts.go", "../../internal/payroll/*labels.go"} {
		found := 0
		for _, match := range sideBySide.FindAllStringSubmatch(sources(t, pattern), -1) {
			// Other lists of strings have neither Arabic nor a placeholder.
			if arabic.MatchString(match[4]) || placeholder.MatchString(match[1]) {
				checkTranslations(t, match[1:])
				found++
			}
		}
		if found == 0 {
			t.Errorf("found no texts in %s", pattern)
		}
	}
	for _, pattern := range []string{"../src/texts/??.ts", "../src/consoletexts/??.ts", "../src/kioskmessages.js"} {
		byKey := make(map[string][]string)
		for _, match := range keyedText.FindAllStringSubmatch(sources(t, pattern), -1) {
			byKey[match[1]] = append(byKey[match[1]], match[2])
		}
		if len(byKey) == 0 {
			t.Errorf("found no texts in %s", pattern)
		}
		for _, translations := range byKey {
			checkTranslations(t, translations)
		}
	}
}

func checkTranslations(t *testing.T, translations []string) {
	t.Helper()
	if len(translations) != 5 || (translations[0] != "" && slices.Contains(translations, "")) {
		t.Errorf("%q is not in five languages", translations)
	}
	checkPluralForms(t, translations)
	want := placeholders(translations[0])
	for _, text := range translations[1:] {
		if got := placeholders(text); !slices.Equal(got, want) {
			t.Errorf("%q has the placeholders %v, but %q has %v", text, got, translations[0], want)
		}
	}
}

// checkPluralForms fails for forms that app/lib/text.ts would never choose.
func checkPluralForms(t *testing.T, translations []string) {
	t.Helper()
	allowed := [][]int{{1, 2}, {1, 2}, {1, 2}, {1, 2, 6}, {1}} // in English, German, Spanish, Arabic and Chinese
	for i, text := range translations[:min(len(translations), len(allowed))] {
		if forms := strings.Count(text, "|") + 1; !slices.Contains(allowed[i], forms) {
			t.Errorf("%q has %d plural forms, want one of %v", text, forms, allowed[i])
		}
	}
}

// placeholders ignores the order and repeats of named placeholders, but not those of Go's verbs.
func placeholders(text string) []string {
	found := placeholder.FindAllString(text, -1)
	if !strings.Contains(text, "{") {
		return found
	}
	slices.Sort(found)
	return slices.Compact(found)
}

func sources(t *testing.T, pattern string) string {
	t.Helper()
	names, err := filepath.Glob(pattern)
	if err != nil {
		t.Fatal(err)
	}
	var all []byte
	for _, name := range names {
		content, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, content...)
	}
	return string(all)
}
