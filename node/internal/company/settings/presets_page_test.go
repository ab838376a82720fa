package settings

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
)

//go:generate go test -run ThePresetsInTheManual . -write
var write = flag.Bool("write", false, "write the manual's table of presets instead of comparing it")

func TestThePresetsInTheManual(t *testing.T) {
	const path = "../../../../docs/using/rules.md"
	table := "| Preset | What it follows | What it leaves out |\n|---|---|---|\n"
	sentences := func(list []string) string {
		var cell []string
		for _, text := range list {
			cell = append(cell, strings.ToUpper(text[:1])+text[1:]+".")
		}
		return strings.Join(cell, " ")
	}
	for _, p := range Presets() {
		table += fmt.Sprintf("| %s | %s | %s |\n", p.Title, sentences(p.Follows), sentences(p.LeavesOut))
	}
	page, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if *write {
		page = regexp.MustCompile(`(?m)^\| Preset \|.*\n(\|.*\n)+`).ReplaceAllLiteral(page, []byte(table))
		if err := os.WriteFile(path, page, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if !strings.Contains(string(page), table) {
		t.Errorf("the table of presets in %s is out of date: run make generate", path)
	}
}

// The pages find a translation by the English text, so a text that changes here would appear in English there.
func TestThePagesTranslateWhatEachPresetLeavesOut(t *testing.T) {
	source, err := os.ReadFile("../../../web/app/settings/preset-gaps.tsx")
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range Presets() {
		for _, gap := range p.LeavesOut {
			if !strings.Contains(string(source), `"`+gap+`"`) {
				t.Errorf("preset-gaps.tsx lacks %q of the preset %s", gap, p.Name)
			}
		}
	}
}
