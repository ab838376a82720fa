package web_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/web"
)

// checkHelpLink fails unless the address leads to a file and, if it has an anchor, to a heading in that file.
func checkHelpLink(t *testing.T, pages *web.Pages, from, address string) (content string) {
	t.Helper()
	path, anchor, _ := strings.Cut(address, "#")
	if path == "" {
		path = from
	}
	resp := get(t, pages, path, http.Header{})
	content = text(t, resp)
	if resp.StatusCode != http.StatusOK || content == "" {
		t.Errorf("%s links to %s, which is not served", from, address)
	} else if anchor != "" && !strings.Contains(content, ` id="`+anchor+`"`) {
		t.Errorf("%s links to %s, but that page has no such heading", from, address)
	}
	return content
}

func TestEveryLinkAndPictureOfTheHelpIsServed(t *testing.T) {
	pages := newPages(t, web.Config{EmployeeClaim: "sub"})
	reference := regexp.MustCompile(`(?:href|src)="([^":]+)"`) // without a scheme
	unread := []string{"/help"}
	found := map[string]bool{"/help": true}
	for ; len(unread) > 0; unread = unread[1:] {
		page := checkHelpLink(t, pages, "/help", unread[0])
		for _, match := range reference.FindAllStringSubmatch(page, -1) {
			checkHelpLink(t, pages, unread[0], match[1])
			path, _, _ := strings.Cut(match[1], "#")
			if path != "" && !strings.Contains(path, ".") && !found[path] {
				found[path] = true
				unread = append(unread, path)
			}
		}
	}
	for _, manual := range []string{"employee", "manager", "payroll", "owner", "rules", "reference/limits", "reference/hours"} {
		if !found["/help/"+manual] {
			t.Errorf("no link leads from /help to /help/%s", manual)
		}
	}
}

func TestReleasedAddressesOfTheHelpKeepWorking(t *testing.T) {
	releases := os.Getenv("PUNCHCLOCK_LAB_RELEASES")
	if releases == "" {
		t.Skip("it needs the releases: run make compat")
	}
	pages := newPages(t, web.Config{EmployeeClaim: "sub"})
	ids := regexp.MustCompile(` id="([^"]+)"`)
	moves := regexp.MustCompile(`at <a href="(/help[^"]*)"`)
	for _, pattern := range []string{"help.html", "help/*.html", "help/*/*.html"} {
		files, err := filepath.Glob(releases + "/*/src/node/web/dist/" + pattern)
		if len(files) == 0 {
			t.Fatalf("no release has %s (%v)", pattern, err)
		}
		for _, file := range files {
			released, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			_, address, _ := strings.Cut(strings.TrimSuffix(file, ".html"), "/node/web/dist")
			current := checkHelpLink(t, pages, "a release", address)
			for _, id := range ids.FindAllStringSubmatch(string(released), -1) {
				if !strings.Contains(current, id[0]) {
					t.Errorf("%s#%s is gone: give its new address in bundle/moved.txt", address, id[1])
				}
			}
			for _, move := range moves.FindAllStringSubmatch(current, -1) {
				checkHelpLink(t, pages, address, move[1])
			}
		}
	}
}

func TestEveryScreenLinksToItsHelp(t *testing.T) {
	longtest.Keep(t, "the help in a browser")
	t.Parallel()
	s := newShop(t, "anna")
	pages := newPages(t, web.Config{EmployeeClaim: "sub"})
	p := s.board()
	const helpLink = `document.querySelector("a.help")`
	follow := func(screen string) string {
		p.await(helpLink + `?.textContent === "Help"`)
		address := js[string](p, helpLink+`.getAttribute("href")`)
		checkHelpLink(t, pages, screen, address)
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
