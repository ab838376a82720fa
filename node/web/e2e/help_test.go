package e2e_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

func TestEveryScreenLinksToItsHelp(t *testing.T) {
	longtest.Keep(t, "the help in a browser")
	t.Parallel()
	s := newShop(t, "anna")
	p := s.board()
	const helpLink = `document.querySelector("a.help")`
	follow := func(screen string) string {
		p.await(helpLink + `?.textContent === "Help"`)
		address := js[string](p, helpLink+`.getAttribute("href")`)
		path, anchor, _ := strings.Cut(address, "#")
		_, page := s.fetch(s.URL() + path)
		if len(page) == 0 || (anchor != "" && !strings.Contains(string(page), ` id="`+anchor+`"`)) {
			t.Errorf("%s links to %s, which is empty or has no such heading", screen, address)
		}
		return address
	}

	// The screens are taken from the navigation, so that a new one cannot be forgotten.
	const linksIn = `[...document.querySelectorAll('%s a[href^="/board"]')].map((a) => a.getAttribute("href"))`
	p.await(`document.querySelector("#menu")`)
	screens := js[[]string](p, fmt.Sprintf(linksIn, "#menu"))
	p.open(s.URL() + "/board/settings")
	p.await(`document.querySelector(".settings .tabs")`)
	for _, tab := range js[[]string](p, fmt.Sprintf(linksIn, ".settings .tabs")) {
		p.open(s.URL() + tab)
		p.await(`document.querySelector(".settings .tabs")`)
		screens = append(append(screens, tab), js[[]string](p, fmt.Sprintf(linksIn, ".settings-sections"))...)
	}
	addresses := make(map[string]bool)
	for _, screen := range screens {
		p.open(s.URL() + screen)
		p.await(`document.querySelector("#menu")`)
		addresses[follow(screen)] = true
	}
	if len(addresses) < 10 {
		t.Errorf("%d screens lead to only %d help pages: %v", len(screens), len(addresses), addresses)
	}
	for _, screen := range []string{"/board/setup", "/", "/kiosk", "/inspect"} {
		p.open(s.URL() + screen)
		follow(screen)
	}

	p.open(s.URL() + "/help/why#correct-a-day")
	p.await(`[...document.querySelectorAll(".moved")].filter((note) => note.checkVisibility()).map((note) => note.id).join() === "correct-a-day"`)

	p.open(s.URL() + "/help/manager")
	p.await(`document.images.length > 1 && [...document.images].every((picture) => picture.naturalWidth > 0)`)
	p.sound()
}
