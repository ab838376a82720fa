package e2e_test

import (
	"net/http"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/mailbox"
)

func TestMailIsOffWithoutAServer(t *testing.T) {
	t.Parallel()
	s := newAPIShop(t, "ben")
	if got := api[object](s, s.token, "GET /v1/mail", nil, 200); got["enabled"] != false {
		t.Errorf("got %v, want mail off", got)
	}
	ben := object{"employees": []string{"ben"}}
	api[object](s, s.token, "POST /v1/mail/invitations", ben, 503)
	api[object](s, s.TokenOf("employee", "ben"), "POST /v1/mail/invitations", ben, 403)
}

// mailShop returns a shop on nodes of its own, which send to the SMTP server.
func mailShop(t *testing.T, box *mailbox.Server) *shop {
	password := t.TempDir() + "/password"
	if err := os.WriteFile(password, []byte("secret\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	return newShopIn(t, ownWorld(t, "--mail-server="+box.Addr, "--mail-ca-file="+box.CAFile, "--mail-interval=1s",
		"--mail-from=clock@cafe.example", "--mail-user=clock", "--mail-password-file="+password), "ana")
}

// ownWorld starts a cluster and a browser for one test.
func ownWorld(t *testing.T, flags ...string) *world {
	mustWorld(t) // skips without a browser
	w := new(world)
	t.Cleanup(func() {
		for _, stop := range slices.Backward(w.close) {
			if err := stop(); err != nil {
				t.Error(err)
			}
		}
	})
	if err := w.start(flags...); err != nil {
		t.Fatal(err)
	}
	return w
}

func TestMailFromInvitationToUnsubscribing(t *testing.T) {
	t.Parallel()
	box := mailbox.New(t, "starttls")
	s := mailShop(t, box)
	receive := func(to, text string) mailbox.Mail {
		t.Helper()
		for deadline := time.Now().Add(patience); time.Now().Before(deadline); time.Sleep(50 * time.Millisecond) {
			for _, m := range box.Take() {
				if m.Get("X-RcptTo") == to+"@cafe.example" && strings.Contains(m.Body, text) {
					return m
				}
			}
		}
		t.Fatalf("%s got no message with %q", to, text)
		return mailbox.Mail{}
	}
	api[object](s, s.token, "PUT /v1/company", object{"name": "Café <img src=x>"}, 200)
	s.Post("/v1/roster/employees", []object{
		{"employee": "ben", "name": "Ben", "email": "ben@cafe.example"}, {"employee": "mia", "name": "Mia", "email": "mia@cafe.example"},
	})
	api[object](s, s.TokenOf("operator", "olga"), "PUT /v1/employees/mia/roles", object{"roles": []string{"manager"}}, 200)
	api[object](s, s.token, "POST /v1/mail/invitations", object{"employees": []string{"ben", "nobody"}}, 404)
	p := s.open("/board/people", s.token)
	p.hit("Invite everyone")
	p.hit("Send by email")
	p.sees("The invitation is on its way. 1 person has no email address.")
	p.sound()
	invitation := receive("ben", "Hello Ben")
	api[object](s, s.token, "POST /v1/mail/invitations", object{"employees": []string{"ben"}}, 200)
	phone := s.tab(t)
	phone.accept(regexp.MustCompile(`\S+#code=\S+`).FindString(invitation.Body))
	phone.sees("Ben")

	link := strings.Trim(invitation.Get("List-Unsubscribe"), "<>")
	phone.open(link)
	phone.sees("notifications are on")
	phone.sound()
	for target, want := range map[string]int{link: 200, link + "0": 404, strings.Replace(link, "=ben", "=mia", 1): 404, strings.Replace(link, "=shop", "=gone", 1): 404, link + "&choice=x": 400} {
		response, err := http.PostForm(target, url.Values{"List-Unsubscribe": {"One-Click"}})
		if err != nil || response.Body.Close() != nil || response.StatusCode != want {
			t.Fatalf("POST %s: %v, %v; want %d", target, response, err, want)
		}
	}
	phone.open(link)
	phone.hit("Subscribe again")
	phone.sees("notifications are on")
	phone.hit("Deutsch")
	phone.sees("sind aktiviert")

	// As if mail had been on before this morning's shift, which Ben missed.
	if _, err := s.db.Exec(t.Context(), `UPDATE company_documents SET document = '{"since":"2020-01-01T00:00:00Z"}' WHERE name = 'mail'`); err != nil {
		t.Fatal(err)
	}
	today := s.now.Format(time.DateOnly)
	s.Post("/v1/roster/assignments?rebuild=1", []object{{"employee": "ben", "schedule": "early", "from": today}})
	api[object](s, s.token, "GET /v1/totals?from="+today+"&to="+today, nil, 200) // folds the day without waiting for the sweep
	receive("mia", "Ben: "+s.now.Format("Mon 2 Jan 2006")+", 01:00–02:00")

	id, day := idAt(time.Now()), s.now.AddDate(0, 0, 7).Format(time.DateOnly)
	s.PostAs(s.TokenOf("employee", "ben"), "/v1/leave-requests", object{"id": id, "employee": "ben", "kind": "leave", "from": day, "to": day})
	receive("mia", "Time off requested")
	s.Post("/v1/employees/ben/leave-requests/"+id+"/decision", object{"state": "approved"})
	receive("ben", "Abwesenheit genehmigt")
	s.Post("/v1/employees/ben/leave-requests/"+id+"/decision", object{"state": "cancelled"})
	receive("ben", "Abwesenheit storniert")
}
