package apitest

import (
	"encoding/json/jsontext"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/access/signin"
	"github.com/punchclock/punchclock/node/internal/testkit"
	"github.com/punchclock/punchclock/node/lab/mailbox"
)

func TestCodesByMailAreNoWayIn(t *testing.T) {
	t.Parallel()
	box := mailbox.New(t, "none")
	regions := []string{home, "us-east"}
	own := testkit.Start(t, testkit.Config{
		Regions: regions,
		Flags:   []string{"--mail-server=" + box.Addr, "--mail-tls=none", "--mail-interval=1s", "--mail-from=clock@cafe.example"},
	})
	s, other := NewShop(t, own, "olga", "anna"), NewShop(t, own, "books")
	await := func(what string, done func() bool) {
		t.Helper()
		for deadline := time.Now().Add(2 * time.Minute); !done(); time.Sleep(200 * time.Millisecond) {
			if time.Now().After(deadline) {
				t.Fatal("no " + what)
			}
		}
	}
	address := func(s *Shop, by, id, email string) {
		t.Helper()
		s.PostAs(by, "/v1/roster/employees", []object{{"employee": id, "name": id, "email": email}})
		await("index of "+email, func() bool {
			indexed := false
			s.must(own.Store.ExportEmployee(t.Context(), access.Operator("test"), s.Company, id, func(_ string, row jsontext.Value) error {
				indexed = indexed || strings.Contains(string(row), `"address"`)
				return nil
			}))
			return indexed
		})
	}
	ask := func(email string, want int) object {
		t.Helper()
		request := enrol.NewToken()
		Call[object](s, "", "POST /v1/sign-in/mail", object{"email": email, "request": request}, want)
		return object{"request": request}
	}
	mailed := func(email string) object {
		t.Helper()
		body := ask(email, 204)
		await("code for "+email, func() bool {
			for _, m := range box.Take() {
				if code := regexp.MustCompile(`\b\d{4} ?\d{4}\b`).FindString(m.Body); code != "" {
					if body["code"] = code; !strings.Contains(m.Get("To"), strings.ToLower(email)) {
						t.Fatalf("a code went to %s", m.Get("To"))
					}
				}
			}
			return body["code"] != nil
		})
		return body
	}
	olga := s.SessionOf(s.OwnerCode("olga"))
	address(s, olga, "olga", "olga@cafe.example")
	address(other, other.Token, "books", "olga@cafe.example")
	address(s, s.Token, "anna", "mia@cafe.example")
	s.Grant(olga, "anna", "owner", "", 200)

	// An unknown address has the same responses and limits, at any node.
	for i, want := range []int{204, 204, 204, 429} {
		s.Entry = regions[i%2]
		ask("nobody@cafe.example", want)
	}

	right := mailed("Olga@cafe.example")
	offered(s, "mail/code", object{"request": enrol.NewToken(), "code": right["code"]}, 404)
	for range 5 { // lost responses cost no try
		offered(s, "mail/code", right, 200)
	}
	offers := Call[struct{ Offers []signin.Ticket }](s, "", "POST /v1/sign-in/mail/code", right, 200).Offers
	if len(offers) != 2 {
		t.Fatalf("got %+v, want both companies", offers)
	}
	for _, o := range offers {
		s.Holds(s.SessionOf(o.Code), map[string][]string{"olga": ownerRoles, "books": {"employee"}}[o.Subject]...)
	}
	offered(s, "mail/code", right, 404)

	right = mailed("olga@cafe.example")
	for i := range 5 {
		s.Entry = regions[i%2]
		offered(s, "mail/code", object{"request": right["request"], "code": "1"}, 404)
	}
	offered(s, "mail/code", right, 404)

	// The address that a manager entered before the promotion has no roles until its person confirms it.
	planted := s.SessionOf(offered(s, "mail/code", mailed("mia@cafe.example"), 200))
	s.Holds(planted, "employee")
	confirm := object{"email": "mia@cafe.example"}
	Call[object](s, planted, "PUT /v1/me/confirmed-email", confirm, 403)
	Call[object](s, s.SessionOf(s.Invitation(olga, "anna")), "PUT /v1/me/confirmed-email", confirm, 204)
	s.Holds(s.SessionOf(offered(s, "mail/code", mailed("mia@cafe.example"), 200)), ownerRoles...)

	right = mailed("mia@cafe.example")
	address(s, olga, "anna", "anna@cafe.example")
	offered(s, "mail/code", right, 404)
	deviceCode(s, planted, 401)

	// A leaver is told why she cannot sign in, once she has proved her address.
	address(other, other.Token, "lena", "lena@cafe.example")
	Call[object](other, other.Token, "PUT /v1/employees/lena?rebuild=1", object{"employment": []object{{"last_day": s.DateIn(-2)}}}, 204)
	if got := Call[object](s, "", "POST /v1/sign-in/mail/code", mailed("lena@cafe.example"), 403); got["field"] != "active_to" {
		t.Errorf("the leaver's code gives %v, want a refusal for active_to", got)
	}
}
