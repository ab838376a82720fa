package main

import (
	"os"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"github.com/punchclock/punchclock/node/internal/install/firstrun"
)

// howToStart is what the program prints without arguments.
const howToStart = `To start Punchclock, use one of these:

  punchclock init --trial DIR              try it without root, with a private PostgreSQL in DIR
  sudo punchclock init clock.example.com   set it up on this server, with HTTPS and backups
  docker compose up                        run it in containers, from a clone of the source
  punchclock node --settings FILE          run a node that is set up already

Punchclock is a time and attendance service. "punchclock --help" lists all commands,
and "punchclock COMMAND --help" explains one, with an example.
`

// otherProgramsCommands are what people try first. None is a command here.
var otherProgramsCommands = []string{"serve", "server", "start", "run"}

// arrangeHelp gives each command its example, and moves the flags that many commands share below the command's own.
func arrangeHelp(parser *kong.Kong) error {
	shared := &kong.Group{Key: "shared", Title: "Flags of all commands:"}
	connection := &kong.Group{Key: "database", Title: "Database (by default, as in the settings that init wrote):"}
	for _, flag := range parser.Model.Flags {
		flag.Group = shared
	}
	for _, command := range parser.Model.Leaves(true) {
		command.Detail = "Example:\n\n    punchclock " + command.Path() + strings.TrimRight(" "+examples[command.Path()], " ")
		for _, flag := range command.Flags {
			if strings.HasPrefix(flag.Name, "database-") || flag.Name == "insecure" {
				flag.Group = connection
			}
		}
	}
	return nil
}

// workWithoutDatabase are the commands that have a --database-url, and do something else without it.
var workWithoutDatabase = []string{"init", "link create", "link revoke", "backup restore"}

// withSavedSettings adds the settings that init wrote to a command line that would otherwise fail for lack of a database.
func withSavedSettings(parser *kong.Kong, args []string) []string {
	traced, err := kong.Trace(parser, args)
	if err != nil || traced.Error != nil || traced.Selected() == nil || slices.Contains(workWithoutDatabase, traced.Selected().Path()) {
		return args
	}
	needed := false
	for _, flag := range traced.Flags() {
		needed = needed || flag.Name == "database-url"
		if !slices.Contains([]string{"database-url", "database-url-file", "settings", "libpq-database", "collect-from"}, flag.Name) {
			continue
		}
		inArguments := slices.ContainsFunc(traced.Path, func(p *kong.Path) bool { return p.Flag == flag })
		if inArguments || slices.ContainsFunc(flag.Envs, func(name string) bool { return os.Getenv(name) != "" }) {
			return args
		}
	}
	if file := firstrun.SavedSettings(); needed && file != "" {
		return append([]string{"--settings=" + file}, args...)
	}
	return args
}
