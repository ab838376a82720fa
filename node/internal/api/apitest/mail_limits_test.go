package apitest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/access/signin"
	"github.com/punchclock/punchclock/node/internal/testkit"
	"github.com/punchclock/punchclock/node/lab/mailbox"
)

// startWithMailbox starts a node that sends mail, for one test.
func startWithMailbox(t *testing.T, flags ...string) (*testkit.Deployment, *mailbox.Server) {
	t.Helper()
	box := mailbox.New(t, "none")
	flags = append(flags, "--mail-server="+box.Addr, "--mail-tls=none", "--mail-interval=1s", "--mail-from=clock@cafe.example")
	own := testkit.Start(t, testkit.Config{Regions: []string{home}, Flags: flags})
	return own, box
}

func TestCodesCountForTheCompanyWithoutShowingIt(t *testing.T) {
	t.Parallel()
	own, box := startWithMailbox(t, "--mail-company-limit=2")
	s := NewShop(t, own, "ana")
	await := func(what string, done func() bool) {
		t.Helper()
		for deadline := time.Now().Add(time.Minute); !done(); time.Sleep(50 * time.Millisecond) {
			if time.Now().After(deadline) {
				t.Fatal("no " + what)
			}
		}
	}
	for i := range 3 {
		email := fmt.Sprintf("one+%d@cafe.example", i)
		s.Post("/v1/roster/employees", object{"employee": fmt.Sprint("p", i), "name": "P", "email": email})
		await("index of "+email, func() bool {
			holders, err := own.Store.HoldersOf(t.Context(), signin.AddressDigest(email))
			s.must(err)
			return len(holders) > 0
		})
		for range signin.MailsAtOnce {
			Call[object](s, "", "POST /v1/sign-in/mail", object{"email": email, "request": enrol.NewToken()}, 204)
		}
	}

	s.Post("/v1/roster/employees", object{"employee": "ana", "name": "Ana", "email": "ana@cafe.example"})
	s.Post("/v1/mail/invitations", object{"employees": []string{"ana"}})
	var codes, invitations int
	await("invitation beside the codes", func() bool {
		for _, m := range box.Take() {
			if strings.Contains(m.Get("To"), "ana@") {
				invitations++
			} else {
				codes++
			}
		}
		return invitations > 0 && codes >= 2
	})
	if codes != 2 {
		t.Errorf("nine requests sent %d codes, want the company's limit of 2", codes)
	}
}
