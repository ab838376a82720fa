package main

import (
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/alecthomas/kong"

	"github.com/punchclock/punchclock/node/internal/cluster/forecast"
	"github.com/punchclock/punchclock/node/internal/config"
)

const root = "../../.."

// TestDocumentsNameCommandsThatExist walks all documents. At night no one should learn that a command or a flag of the
// runbook does not exist.
func TestDocumentsNameCommandsThatExist(t *testing.T) {
	parser, err := kong.New(&commands{}, append(config.Options(), kong.Vars(moveDefaults()), kong.Vars(forecastDefaults()))...)
	if err != nil {
		t.Fatal(err)
	}
	found := 0
	eachDocument(t, func(name, text string) {
		for _, c := range commandsIn(text) {
			found++
			if err := check(parser.Model.Node, c.words); err != nil {
				t.Errorf("%s:%d: punchclock %s: %v", name, c.line, strings.Join(c.words, " "), err)
			}
		}
	})
	if found == 0 {
		t.Error("found no command in the documents")
	}
}

// TestTheShellCanReadAllBlocks gives the blocks of commands to bash, which only reads them. A quote that is missing would
// leave an engineer at night with a shell that waits for more.
func TestTheShellCanReadAllBlocks(t *testing.T) {
	found := 0
	eachDocument(t, func(name, text string) {
		for _, at := range shellBlock.FindAllStringSubmatchIndex(text, -1) {
			found++
			bash := exec.CommandContext(t.Context(), "bash", "-n")
			bash.Stdin = strings.NewReader(text[at[2]:at[3]])
			if out, err := bash.CombinedOutput(); err != nil {
				t.Errorf("%s: the block after line %d: %v\n%s", name, strings.Count(text[:at[2]], "\n"), err, out)
			}
		}
	})
	if found == 0 {
		t.Error("found no shell block in the documents")
	}
}

var shellBlock = regexp.MustCompile("(?ms)^ *```sh\n(.*?)^ *```")

// eachDocument reads every document of the repository.
func eachDocument(t *testing.T, read func(name, text string)) {
	t.Helper()
	err := filepath.WalkDir(root, func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if hidden := strings.HasPrefix(entry.Name(), ".") && name != root; entry.IsDir() && (hidden || entry.Name() == "testdata" || entry.Name() == "node_modules") {
			return fs.SkipDir
		}
		if filepath.Ext(name) != ".md" {
			return nil
		}
		text, err := os.ReadFile(name)
		if err == nil {
			read(name, string(text))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

type documented struct {
	line  int
	words []string // after punchclock
}

var (
	// code is a code span. A span may go on in the next line.
	code = regexp.MustCompile("`([^`]+)`")
	// command is a call of punchclock, up to the end of the command in the shell.
	command = regexp.MustCompile(`(?:^|[|;&(]|\bdo )\s*(?:\$ )?(?:[A-Z_]+=\S+ )*(?:[\w/.]*/)?punchclock ([a-z][^|;&()#<>]*)`)
)

func commandsIn(text string) (list []documented) {
	add := func(line int, shell string) {
		for _, found := range command.FindAllStringSubmatch(shell, -1) {
			list = append(list, documented{line, strings.Fields(found[1])})
		}
	}
	lines, prose, fence := strings.Split(text, "\n"), "", false
	for i := 0; i < len(lines); i++ {
		if strings.HasPrefix(strings.TrimSpace(lines[i]), "```") {
			fence = !fence
			prose += "\n"
			continue
		}
		if !fence {
			prose += lines[i] + "\n"
			continue
		}
		begin, whole := i, lines[i]
		for strings.HasSuffix(whole, `\`) && i+1 < len(lines) {
			i++
			whole = strings.TrimSuffix(whole, `\`) + lines[i]
		}
		prose += strings.Repeat("\n", i-begin+1)
		add(begin+1, whole)
	}
	for _, at := range code.FindAllStringSubmatchIndex(prose, -1) {
		add(strings.Count(prose[:at[0]], "\n")+1, strings.ReplaceAll(prose[at[2]:at[3]], "\n", " "))
	}
	return list
}

// check finds the command and its flags. It does not look at values.
func check(node *kong.Node, words []string) error {
	flags := slices.Clone(node.Flags)
	for _, word := range words {
		word = strings.Trim(word, `'"[],.`)
		if name, isFlag := strings.CutPrefix(word, "--"); isFlag {
			name, _, _ = strings.Cut(name, "=")
			if !slices.ContainsFunc(flags, func(f *kong.Flag) bool { return f.Name == name }) {
				return fmt.Errorf("there is no flag --%s", name)
			}
			continue
		}
		if len(node.Children) == 0 {
			continue // an argument or a value
		}
		i := slices.IndexFunc(node.Children, func(n *kong.Node) bool { return n.Name == word })
		if i < 0 {
			return fmt.Errorf("there is no command %q", word)
		}
		node = node.Children[i]
		flags = append(flags, node.Flags...)
	}
	return nil
}

// TestCapacityPageIsRight computes the table of connections again.
func TestCapacityPageIsRight(t *testing.T) {
	text, err := os.ReadFile(root + "/docs/operations/capacity.md")
	if err != nil {
		t.Fatal(err)
	}
	parser, err := kong.New(&commands{}, append(config.Options(), kong.Vars(moveDefaults()), kong.Vars(forecastDefaults()))...)
	if err != nil {
		t.Fatal(err)
	}
	perHome := 0
	for _, n := range parser.Model.Children {
		for _, f := range n.Flags {
			if n.Name == "node" && f.Name == "database-connections-per-home" {
				_, _ = fmt.Sscan(f.Default, &perHome) // 0 fails below
			}
		}
	}
	const perProcessor = 4 // active connections that CockroachDB works best with
	rows := 0
	for line := range strings.Lines(string(text)) {
		var regions, nodes, processors, good, ordinary, worst int
		if n, _ := fmt.Sscanf(line, "| %d | %d | %d | %d | %d | %d |", &regions, &nodes, &processors, &good, &ordinary, &worst); n != 6 {
			continue
		}
		rows++
		if good != processors*perProcessor || ordinary != nodes*perHome || worst != nodes*regions*perHome {
			t.Errorf("%q: want %d, %d and %d", line, processors*perProcessor, nodes*perHome, nodes*regions*perHome)
		}
	}
	if rows == 0 {
		t.Error("found no table of connections in capacity.md")
	}
}

func TestTheForecastPageHasTheDefaultRates(t *testing.T) {
	text, err := os.ReadFile(root + "/docs/operations/capacity.md")
	if err != nil {
		t.Fatal(err)
	}
	cfg := forecast.DefaultConfig()
	// The benchmark writes the default of --node-rate into both places.
	for flag, rate := range map[string]float64{"--headroom": cfg.Headroom, "--server-rate": cfg.ServerRate} {
		if !regexp.MustCompile(fmt.Sprintf(`%s.*\b%.0f\b`, flag, rate)).Match(text) {
			t.Errorf("capacity.md does not give %.0f for %s", rate, flag)
		}
	}
}
