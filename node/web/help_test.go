package web_test

import (
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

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
