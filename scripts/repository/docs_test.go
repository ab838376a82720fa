package repository_test

import (
	"flag"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

//go:generate go test -run MetricsPage . -write

var writePages = flag.Bool("write", false, "write generated pages instead of comparing them")

// checkGenerated compares a generated page with its text, or writes the page if the flag asks for that.
func checkGenerated(t *testing.T, page, text string) {
	t.Helper()
	if *writePages {
		if err := os.WriteFile(page, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := os.ReadFile(page); err != nil || string(got) != text {
		t.Errorf("%s differs from what the code gives (%v). Run make generate.", page, err)
	}
}

// documents returns the text of every Markdown file by its path.
func documents(t *testing.T) map[string]string {
	t.Helper()
	found := make(map[string]string)
	err := filepath.WalkDir(".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && isForeign(name) {
			return fs.SkipDir
		}
		if filepath.Ext(name) == ".md" {
			text, err := os.ReadFile(name)
			found[filepath.ToSlash(name)] = string(text)
			return err
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}

var (
	codeBlock   = regexp.MustCompile("(?ms)^ *```.*?^ *```")
	link        = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	heading     = regexp.MustCompile(`(?m)^#+ (.*)$`)
	punctuation = regexp.MustCompile(`[^\pL\pN _-]`)
)

// hasAnchor reports whether a document has a heading to which GitHub gives the anchor.
func hasAnchor(text, anchor string) bool {
	for _, match := range heading.FindAllStringSubmatch(codeBlock.ReplaceAllString(text, ""), -1) {
		words := punctuation.ReplaceAllString(strings.ToLower(match[1]), "")
		if strings.ReplaceAll(words, " ", "-") == anchor {
			return true
		}
	}
	return false
}

func TestEveryLinkLeadsSomewhere(t *testing.T) {
	enterRoot(t)
	all := documents(t)
	for name, text := range all {
		for _, match := range link.FindAllStringSubmatch(codeBlock.ReplaceAllString(text, ""), -1) {
			target, anchor, _ := strings.Cut(match[1], "#")
			if strings.Contains(target, "://") {
				continue
			}
			file := name
			if target != "" {
				file = path.Join(path.Dir(name), target)
			}
			if _, err := os.Stat(file); err != nil {
				t.Errorf("%s links to %s, which does not exist", name, match[1])
			} else if anchor != "" && !hasAnchor(all[file], anchor) {
				t.Errorf("%s links to %s, but that page has no such heading", name, match[1])
			}
		}
	}
}

// Messages and comments send their readers to pages too.
func TestThePagesThatTheCodeNamesExist(t *testing.T) {
	enterRoot(t)
	all := documents(t)
	named := regexp.MustCompile(`\b(docs/[a-z/-]+|RUNBOOK|CHANGELOG)\.md(#[a-z0-9-]+)?`)
	for _, f := range sources(t) {
		source, err := os.ReadFile(f.path)
		if err != nil {
			t.Fatal(err)
		}
		for _, address := range named.FindAllString(string(source), -1) {
			page, anchor, _ := strings.Cut(address, "#")
			if all[page] == "" || (anchor != "" && !hasAnchor(all[page], anchor)) {
				t.Errorf("%s names %s, which does not exist", f.path, address)
			}
		}
	}
}

// The manuals are served at /help to people who use only the browser.
func TestTheManualsNeedNoTerminal(t *testing.T) {
	enterRoot(t)
	technical := regexp.MustCompile("```(sh|json|yaml|sql)|`(sudo )?punchclock |`--[a-z]|/v1/|`\\{")
	for name, text := range documents(t) {
		if found := technical.FindString(text); found != "" && path.Dir(name) == "docs/using" {
			t.Errorf("%s contains %q. Move commands, routes and JSON to docs/integrating.", name, found)
		}
	}
}

var (
	generatedText = regexp.MustCompile(`(?s)<!-- generated: .*?<!-- end of generated text -->`)
	picture       = regexp.MustCompile(`!\[.*\)`)
	sentenceEnd   = regexp.MustCompile(`[.:?]\**\s|\n\n|\|`)
	word          = regexp.MustCompile(`[\pL\pN]+`)
)

// A copied sentence is the one kind of repeated fact that a program can find.
func TestNoSentenceStandsOnTwoPages(t *testing.T) {
	enterRoot(t)
	const shortest = 12 // words; shorter sentences can be equal by chance
	all := documents(t)
	delete(all, "node/lab/bench/further.md") // it is the source of a generated page
	delete(all, "docs/benchmarks/README.md") // it names its machine in the same words as BENCHMARKS.md
	pageOf := make(map[string]string)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		text := all[name]
		for _, ignored := range []*regexp.Regexp{codeBlock, generatedText, picture, link} {
			text = ignored.ReplaceAllString(text, "")
		}
		for _, sentence := range sentenceEnd.Split(strings.ToLower(text), -1) {
			words := word.FindAllString(sentence, -1)
			plain := strings.Join(words, " ")
			if other := pageOf[plain]; len(words) >= shortest && other != "" && other != name {
				t.Errorf("%s and %s both say %q. Keep it on one page, and link to it.", other, name, plain)
			}
			pageOf[plain] = name
		}
	}
}

func TestTheContentsListEveryPage(t *testing.T) {
	enterRoot(t)
	all := documents(t)
	listed := map[string]bool{"docs/README.md": true}
	for _, contents := range []string{"docs/README.md", "docs/using/README.md"} {
		for _, match := range link.FindAllStringSubmatch(all[contents], -1) {
			listed[path.Join(path.Dir(contents), match[1])] = true
		}
	}
	for name := range all {
		if (strings.HasPrefix(name, "docs/") || path.Base(name) == "DESIGN.md") && !listed[name] {
			t.Errorf("neither docs/README.md nor docs/using/README.md links to %s", name)
		}
	}
}

func TestEachReleaseBeginsWithWhatAnOperatorMustKnow(t *testing.T) {
	enterRoot(t)
	releases := strings.Split(codeBlock.ReplaceAllString(documents(t)["CHANGELOG.md"], ""), "\n## ")[1:]
	if len(releases) == 0 {
		t.Fatal("CHANGELOG.md has no release")
	}
	want := []string{"### What you must do", "### Security"}
	for _, release := range releases {
		name, _, _ := strings.Cut(release, "\n")
		if got := regexp.MustCompile(`(?m)^### .*`).FindAllString(release, 2); !slices.Equal(got, want) {
			t.Errorf("the release %s begins with %q, want %q", name, got, want)
		}
	}
}
