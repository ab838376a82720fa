package replay

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// step is one request or command of the script. README.md describes how it is written.
type step struct {
	place   string // the file and line
	section string
	line    string // the request or command as it is written, without the expected result

	caller, method, target string
	command                []string // the arguments, if the step is a command
	file                   string   // the name of the file that is the request's body
	body                   string
	headers                []string

	want   int      // the release's status or exit code
	until  string   // a read is repeated until its response contains this text
	has    []string // texts that the release's output must contain
	keeps  []keep
	varies []string // patterns of members that even the release does not repeat
}

// keep takes a value out of a result, for later steps.
type keep struct {
	name, path string
	pattern    *regexp.Regexp // its group is the value
}

// name identifies the step in failures and in the table of accepted differences.
func (s *step) name() string { return s.section + ": " + s.line }

var (
	stepLine    = regexp.MustCompile(`^(\S.*?) +=> (\d+)$`)
	requestLine = regexp.MustCompile(`^(\S+) (GET|POST|PUT|PATCH|DELETE) (/\S*)(?: < (\S+))?$`)
	wholeText   = regexp.MustCompile(`(?s)(.+)`)
	argument    = regexp.MustCompile(`'[^']*'|\S+`)
)

// readScript returns the steps of all files that match a pattern, in the order of the files' names.
func readScript(t *testing.T, pattern string) (steps []*step) {
	t.Helper()
	files, err := filepath.Glob(pattern)
	if err != nil || len(files) == 0 {
		t.Fatalf("no script matches %s (%v)", pattern, err)
	}
	for _, file := range files {
		more, err := parseScript(file, mustRead(t, file))
		if err != nil {
			t.Fatal(err)
		}
		steps = append(steps, more...)
	}
	return steps
}

func parseScript(file, text string) (steps []*step, err error) {
	var section string
	for i, line := range strings.Split(text, "\n") {
		place := fmt.Sprintf("%s:%d", file, i+1)
		content := strings.TrimSpace(line)
		switch {
		case content == "" || strings.HasPrefix(content, "#"):
		case strings.HasPrefix(line, "== "):
			section = strings.TrimPrefix(content, "== ")
		case line[0] == '\t' && len(steps) > 0:
			err = steps[len(steps)-1].addDetail(content)
		default:
			next := &step{place: place, section: section}
			err = next.parse(content)
			steps = append(steps, next)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", place, err)
		}
	}
	return steps, nil
}

func (s *step) parse(line string) (err error) {
	parts := stepLine.FindStringSubmatch(line)
	if parts == nil {
		return fmt.Errorf("%q must end with the release's status or exit code, as in => 200", line)
	}
	s.line = parts[1]
	if s.want, err = strconv.Atoi(parts[2]); err != nil {
		return err
	}

	if arguments, isCommand := strings.CutPrefix(s.line, "punchclock "); isCommand {
		for _, word := range argument.FindAllString(arguments, -1) {
			s.command = append(s.command, strings.Trim(word, "'"))
		}
		return nil
	}
	request := requestLine.FindStringSubmatch(s.line)
	if request == nil {
		return fmt.Errorf("%q is neither a command of punchclock nor CALLER METHOD PATH", s.line)
	}
	s.caller = request[1]
	s.method = request[2]
	s.target = request[3]
	s.file = request[4]
	return nil
}

// addDetail reads one of the indented lines below a step.
func (s *step) addDetail(line string) error {
	word, rest, _ := strings.Cut(line, " ")
	switch {
	case word == "header":
		s.headers = append(s.headers, rest)
	case word == "has":
		s.has = append(s.has, rest)
	case word == "until" && s.method == http.MethodGet:
		s.until = rest
	case word == "varies":
		s.varies = append(s.varies, strings.Fields(rest)...)
	case word == "keep":
		return s.addKeep(rest)
	case strings.ContainsAny(line[:1], `{}[]"`):
		s.body += line
	default:
		return fmt.Errorf("%q is not JSON, and does not begin with header, has, keep, varies or (below a GET) until", line)
	}
	return nil
}

func (s *step) addKeep(text string) (err error) {
	words := strings.SplitN(text, " ", 3)
	if len(words) < 2 {
		return fmt.Errorf("keep %s: write keep NAME MEMBER, and optionally a regular expression", text)
	}
	kept := keep{name: words[0], path: words[1], pattern: wholeText}
	if len(words) == 3 {
		if kept.pattern, err = regexp.Compile(words[2]); err != nil {
			return err
		}
		if kept.pattern.NumSubexp() != 1 {
			return fmt.Errorf("keep %s: the regular expression needs exactly one group", text)
		}
	}
	s.keeps = append(s.keeps, kept)
	return nil
}

func mustRead(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// Two steps with one name could not be told apart in the table of accepted differences.
func TestEachStepHasItsOwnName(t *testing.T) {
	places := map[string]string{}
	for _, s := range readScript(t, scriptFiles) {
		if other, taken := places[s.name()]; taken {
			t.Errorf("%s and %s are both named %q: begin a new section between them", other, s.place, s.name())
		}
		places[s.name()] = s.place
	}
}

func TestEachFileIsUsed(t *testing.T) {
	steps := slices.Concat(readScript(t, preparationFile), readScript(t, scriptFiles))
	files, err := os.ReadDir(filesFolder)
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		uses := func(s *step) bool { return s.file == file.Name() || slices.Contains(s.command, file.Name()) }
		if !slices.ContainsFunc(steps, uses) {
			t.Errorf("no step uses %s: import it or delete it", file.Name())
		}
	}
}

// A line that was silently skipped would leave a step without its body or its check.
func TestAMistypedLineIsRefused(t *testing.T) {
	for _, text := range []string{
		"mia GET /v1/company",
		"GET /v1/company => 200",
		"mia GET /v1/company => 200\n\thass Cafe",
		"mia GET /v1/company => 200\n has Cafe",
		"mia PUT /v1/company => 200\n\tuntil Cafe",
		"mia GET /v1/company => 200\n\tkeep name",
		"mia GET /v1/company => 200\n\tkeep name body.name Cafe",
	} {
		if _, err := parseScript("script", text); err == nil {
			t.Errorf("%q was accepted, want an error", text)
		}
	}
}
