package replay

import (
	"net/http"
	"strings"
	"testing"
)

func response(t *testing.T, status int, mediaType, body string) result {
	t.Helper()
	r, err := resultOfResponse(status, http.Header{"Content-Type": {mediaType}}, body)
	if err != nil {
		t.Fatalf("%q: %v", body, err)
	}
	return r
}

func TestMembersOfTheReleaseMustStay(t *testing.T) {
	const morning = `{"a":"2027-06-16T10:00:00Z"}`
	const secondLater = `{"a":"2027-06-16T10:00:01Z"}`
	for _, c := range []struct {
		name                      string
		release, current, control string // without a control, the release repeats itself
		varies                    string
		difference, unrepeated    string
	}{
		{name: "added members", release: `{"a":[{"b":1}]}`, current: `{"c":2,"a":[{"b":1,"d":3}]}`},
		{name: "a lost member", release: `{"a":{"b":null}}`, current: `{"a":{}}`, difference: "body.a.b was null and is gone"},
		{name: "another type", release: `{"a":1}`, current: `{"a":"1"}`, difference: `body.a was 1 and is "1"`},
		{name: "null for a list", release: `{"a":[]}`, current: `{"a":null}`, difference: "body.a was [] and is null"},
		{name: "another number", release: `[{"a":1}]`, current: `[{"a":1.0}]`, difference: "body[0].a was 1 and is 1.0"},
		{name: "another text", release: `{"a":"x"}`, current: `{"a":"y"}`, difference: `body.a was "x" and is "y"`},
		{name: "a longer list", release: `[1]`, current: `[1,2]`, difference: "body.length was 1 and is 2"},
		{name: "a lost line", release: "{}\n{}\n{}", current: "{}\n{}", difference: "body.length was 3 and is 2"},
		{
			name: "a stored time", release: morning, current: secondLater,
			difference: `body.a was "2027-06-16T10:00:00Z" and is "2027-06-16T10:00:01Z"`,
		},

		{name: "a secret", release: `{"a":"x"}`, current: `{"a":"y"}`, control: `{"a":"z"}`},
		{name: "an empty secret", release: `{"a":"x"}`, current: `{"a":""}`, control: `{"a":"z"}`, difference: `body.a was "x" and is ""`},
		{name: "a lost secret", release: `{"a":"x"}`, current: `{}`, control: `{"a":"z"}`, difference: `body.a was "x" and is gone`},
		{name: "the request's time", release: morning, current: `{"a":"2027-06-16T10:00:00.5Z"}`, control: secondLater},
		{
			name: "a later expiry", release: morning, current: `{"a":"2027-06-16T11:00:00Z"}`, control: secondLater,
			difference: `body.a was "2027-06-16T10:00:00Z" and is "2027-06-16T11:00:00Z"`,
		},
		{
			name: "a time in another format", release: morning, current: `{"a":"10:00"}`, control: secondLater,
			difference: `body.a was "2027-06-16T10:00:00Z" and is "10:00"`,
		},

		{name: "a race for a number", release: `{"a":1}`, current: `{"a":1}`, control: `{"a":2}`, unrepeated: "body.a was 1 and is 2"},
		{name: "a race for a row", release: `[1]`, current: `[1]`, control: `[]`, unrepeated: "body.length was 1 and is 0"},
		{name: "a race for a member", release: `{"a":1}`, current: `{}`, control: `{}`, unrepeated: "body.a was 1 and is gone"},
		{
			name: "a number that varies", release: `[{"a":1,"b":1}]`, current: `[{"a":2,"b":2}]`, varies: "*.a",
			difference: "body[0].b was 1 and is 2",
		},
		{name: "the type of what varies", release: `{"a":1}`, current: `{"a":true}`, varies: "body.a", difference: "body.a was 1 and is true"},
	} {
		if c.control == "" {
			c.control = c.release
		}
		decode := func(body string) result { return response(t, 200, "application/json", body) }
		got := compare(decode(c.release), decode(c.current), decode(c.control), strings.Fields(c.varies))
		if strings.Join(got.differences, "; ") != c.difference || strings.Join(got.unrepeated, "; ") != c.unrepeated {
			t.Errorf("%s: got the differences %q and the unrepeated %q, want %q and %q",
				c.name, got.differences, got.unrepeated, c.difference, c.unrepeated)
		}
	}
}

func TestColumnsMayOnlyBeAddedAtTheEnd(t *testing.T) {
	const release = "who,hours\nanna,8\n"
	for current, want := range map[string]string{
		"who,hours,site\nanna,8,soho\n": "",
		"who,hours\nanna,7\n":           `body[1].2:hours was "8" and is "7"`,
		"who,site,hours\nanna,soho,8\n": `body[1].2:hours was "8" and is gone`,
		"who,worked\nanna,8\n":          `body[1].2:hours was "8" and is gone`,
		"who,hours\n":                   "body.length was 2 and is 1",
	} {
		for _, mediaType := range []string{"text/csv", workbookType} {
			decode := func(table string) result {
				if mediaType == workbookType {
					book, err := workbookOf(table)
					if err != nil {
						t.Fatal(err)
					}
					table = string(book)
				}
				return response(t, 200, mediaType, table)
			}
			got := strings.Join(compare(decode(release), decode(current), decode(release), nil).differences, "; ")
			got = strings.ReplaceAll(got, ".Sheet1", "")
			if !strings.HasSuffix(got, want) || (got == "") != (want == "") {
				t.Errorf("%q as %s: got %q, want %q", current, mediaType, got, want)
			}
		}
	}
}

func TestStatusesHeadersAndExitCodesMustStay(t *testing.T) {
	ok := response(t, 200, "application/json", `{"a":1}`)
	for want, c := range map[string]struct{ release, current result }{
		"status was 200 and is 400": {ok, response(t, 400, "application/problem+json", `{"code":"invalid"}`)},
		"status was 0 and is 1":     {resultOfCommand(0, "", ""), resultOfCommand(1, "", "")},
		"body.a was 1 and is 2":     {resultOfCommand(0, `{"a":1}`, ""), resultOfCommand(0, `{"a":2}`, "")},
		"":                          {resultOfCommand(0, "2 lines read", ""), resultOfCommand(0, "read 2 lines", "a warning")},
		`header.Content-Type was "application/json" and is "text/json"`: {ok, response(t, 200, "text/json", `{"a":1}`)},
	} {
		if got := strings.Join(compare(c.release, c.current, c.release, nil).differences, "; "); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
