package config

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/alecthomas/kong"
	"go.yaml.in/yaml/v4"

	"github.com/punchclock/punchclock/node/internal/plumbing/yamltext"
)

// EnvPrefix begins the name of every environment variable that is a setting.
const EnvPrefix = "PUNCHCLOCK"

// labPrefix begins the variables of punchclock-lab, which checks them itself.
// A drill passes them on to the commands of this program that it runs.
const labPrefix = EnvPrefix + "_LAB_"

// Options make a kong parser read flags first, then the environment, the settings file and the defaults. An unknown key
// in any of them is an error.
func Options() []kong.Option {
	host, err := os.Hostname()
	if err != nil || host == "" {
		host = "node" // a node's name is unique even without the host name
	}
	return []kong.Option{
		kong.DefaultEnvars(EnvPrefix),
		kong.Configuration(loadYAML),
		kong.Vars{"hostname": strings.ToLower(strings.SplitN(host, ".", 2)[0])},
		kong.UsageOnError(),
	}
}

// CheckEnvironment returns an error that names the variables with the prefix that no command reads. They are probably
// misspelt.
func CheckEnvironment(app *kong.Application, environ []string) error {
	var known []string
	eachFlag(app.Node, func(f *kong.Flag) { known = append(known, f.Envs...) })
	var errs []error
	for _, entry := range environ {
		name, _, _ := strings.Cut(entry, "=")
		setting, ours := strings.CutPrefix(name, EnvPrefix+"_")
		if ours && !strings.HasPrefix(name, labPrefix) && !slices.Contains(known, name) {
			flag := strings.ToLower(strings.ReplaceAll(setting, "_", "-"))
			errs = append(errs, fmt.Errorf("environment: %w", notASetting(name, flag)))
		}
	}
	return errors.Join(errs...)
}

// flagNames returns the flags of all commands.
func flagNames(app *kong.Application) map[string]bool {
	names := make(map[string]bool)
	eachFlag(app.Node, func(flag *kong.Flag) { names[flag.Name] = true })
	return names
}

func eachFlag(n *kong.Node, do func(*kong.Flag)) {
	for _, f := range n.Flags {
		do(f)
	}
	for _, child := range n.Children {
		eachFlag(child, do)
	}
}

// file is a parsed settings file. Its keys are the names of the flags, without nesting, although a few flags take a YAML
// mapping as their value.
type file map[string]yaml.Node

// loadYAML reads a settings file for kong.
func loadYAML(r io.Reader) (kong.Resolver, error) {
	text, err := io.ReadAll(r)
	if err != nil {
		return nil, fmt.Errorf("settings file: %w", err)
	}
	settings, err := yamltext.Map[yaml.Node](text)
	if err != nil {
		return nil, fmt.Errorf("settings file: %w", err)
	}
	return file(settings), nil
}

// Validate implements kong.Resolver: every key must be a flag of some command.
func (f file) Validate(app *kong.Application) error {
	known := flagNames(app)
	var errs []error
	for key := range f {
		if !known[key] {
			errs = append(errs, fmt.Errorf("settings file: %w", notASetting(key, key)))
		}
	}
	return errors.Join(errs...)
}

// Resolve implements kong.Resolver. It returns nil for a setting that is in the environment, because kong would otherwise
// let the file override a variable that was set for one run.
func (f file) Resolve(_ *kong.Context, _ *kong.Path, flag *kong.Flag) (any, error) {
	node, ok := f[flag.Name]
	if !ok || slices.ContainsFunc(flag.Envs, inEnvironment) {
		return nil, nil
	}
	if node.Kind == yaml.MappingNode {
		// The mapping is passed on as text without decoding it, so that a key such as 0316 keeps its spelling.
		text, err := yaml.Marshal(&node)
		return string(text), err
	}
	var value any
	if err := node.Decode(&value); err != nil {
		return nil, fmt.Errorf("settings file: %s: %w", flag.Name, err)
	}
	if list, isList := value.([]any); isList {
		parts := make([]string, len(list))
		for i, v := range list {
			parts[i] = fmt.Sprint(v)
		}
		return strings.Join(parts, ","), nil
	}
	return fmt.Sprint(value), nil
}

func inEnvironment(name string) bool {
	_, set := os.LookupEnv(name)
	return set
}
