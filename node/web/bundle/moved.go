package main

import (
	_ "embed"
	"strings"
)

// Companies link to the help, and so do pages of an older release that a browser has kept. A browser does not send the anchor,
// and the help has no scripts, so a redirect cannot follow a section that has moved. Instead, its former page keeps an element
// with the old id, which links to the new place and is visible only while it is the target.

//go:embed moved.txt
var movedAddresses string

// movedSection is a released address that has a new one. Its ID is empty if it is that of a whole page.
type movedSection struct{ ID, To string }

// movedSections returns what has moved, by the address of its former page.
func movedSections() map[string][]movedSection {
	moved := make(map[string][]movedSection)
	for line := range strings.Lines(movedAddresses) {
		former, current, _ := strings.Cut(strings.TrimSpace(line), " ")
		if strings.HasPrefix(former, "/") {
			page, id, _ := strings.Cut(former, "#")
			moved[page] = append(moved[page], movedSection{ID: id, To: current})
		}
	}
	return moved
}

// addFormerPages adds a page in the place of each one that has moved as a whole.
func (b *helpBuilder) addFormerPages() error {
	for address, sections := range b.moved {
		for _, section := range sections {
			if section.ID != "" {
				continue
			}
			source := "# This page has moved\n\nIts beginning is now at [" + section.To + "](" + section.To + ").\n"
			if err := b.render(address, []byte(source), manualsFolder); err != nil {
				return err
			}
		}
	}
	return nil
}
