package main

import (
	"fmt"
	"strings"
	"testing"

	"github.com/alecthomas/kong"

	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/internal/testkit/manual"
)

//go:generate go test -run ReferencePages . -write

func TestTheReferencePagesAreCurrent(t *testing.T) {
	options := append(config.Options(), kong.Name("punchclock"), groups, kong.Vars(moveDefaults()),
		kong.Vars(forecastDefaults()), kong.Vars{"hostname": "the host name"})
	parser, err := kong.New(&commands{}, options...)
	if err != nil {
		t.Fatal(err)
	}
	manual.Section(t, root+"/docs/reference/commands.md", "commands", commandsPage(parser.Model))
	manual.Section(t, root+"/docs/reference/settings.md", "settings", settingsPage(parser.Model))
}

// cell escapes the characters of a help text that mean something in a Markdown table.
var cell = strings.NewReplacer("|", `\|`, "<", `\<`, "*", `\*`, "\n", " ").Replace

func commandsPage(app *kong.Application) string {
	var page strings.Builder
	group := ""
	for _, command := range app.Leaves(true) {
		if title := strings.TrimSuffix(command.ClosestGroup().Title, ":"); title != group {
			group = title
			fmt.Fprintf(&page, "\n## %s\n\n| Command | What it does |\n|---|---|\n", group)
		}
		words := strings.TrimPrefix(command.FullPath(), "punchclock ")
		for _, argument := range command.Positional {
			words += " " + argument.Summary()
		}
		fmt.Fprintf(&page, "| `%s` | %s |\n", words, cell(command.Help))
	}
	return page.String()
}

func settingsPage(app *kong.Application) string {
	var page strings.Builder
	page.WriteString("| Setting | Default | Meaning |\n|---|---|---|\n")
	for _, command := range app.Children {
		for _, setting := range command.Flags {
			if command.Name == "node" && !setting.Hidden {
				fmt.Fprintf(&page, "| `%s` | %s | %s |\n", setting.Name, cell(setting.Default), cell(setting.Help))
			}
		}
	}
	return page.String()
}
