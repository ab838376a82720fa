package apitest

import (
	"regexp"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/testkit"
	"github.com/punchclock/punchclock/node/lab/mailbox"
)

var invitationLink = regexp.MustCompile(`#code=(\S+)`)

// invitingShop is a shop with mail. Olga owns it, and mia is a manager.
type invitingShop struct {
	*Shop
	box  *mailbox.Server
	olga string // her token
}

func (s invitingShop) enterAddress(by, employee, email string) {
	s.T.Helper()
	s.PostAs(by, "/v1/roster/employees", []object{{"employee": employee, "name": employee, "email": email}})
}

// invite mails an invitation, and returns the code that arrives at an address.
func (s invitingShop) invite(by, employee, email string) string {
	s.T.Helper()
	Call[object](s.Shop, by, "POST /v1/mail/invitations", object{"employees": []string{employee}}, 200)
	for deadline := time.Now().Add(2 * time.Minute); time.Now().Before(deadline); time.Sleep(100 * time.Millisecond) {
		for _, message := range s.box.Take() {
			link := invitationLink.FindStringSubmatch(message.Body)
			if link != nil && message.Get("X-RcptTo") == email {
				return link[1]
			}
		}
	}
	s.T.Fatalf("no invitation for %s arrived at %s", employee, email)
	return ""
}

func TestAMailedInvitationIsWorthNoMoreThanItsAddress(t *testing.T) {
	t.Parallel()
	box := mailbox.New(t, "none")
	own := testkit.Start(t, testkit.Config{Regions: []string{home}, Flags: []string{
		"--public-origins=" + passkeyOrigin,
		"--mail-server=" + box.Addr, "--mail-tls=none", "--mail-interval=1s", "--mail-from=clock@cafe.example",
	}})

	for name, test := range map[string]func(invitingShop){
		"a promotion does not reach a manager's mailbox":   promoteAfterAPlantedAddress,
		"replacing the address ends all that came from it": replaceAPlantedAddress,
		"no inviter gives roles to an unconfirmed address": inviteAnOwnerAtAPlantedAddress,
		"a pending invitation ends with its address":       replaceAnAddressBeforeItsInvitationIsUsed,
		"an address from an owner gets all roles":          inviteAtAConfirmedAddress,
	} {
		t.Run(name, func(t *testing.T) {
			shop := NewShop(t, own, "olga", "ben")
			test(invitingShop{Shop: shop, box: box, olga: shop.SessionOf(shop.OwnerCode("olga"))})
		})
	}
}

func promoteAfterAPlantedAddress(s invitingShop) {
	s.enterAddress(s.Token, "ben", "mia@home.example")
	planted := s.SessionOf(s.invite(s.olga, "ben", "mia@home.example"))
	Call[object](s.Shop, planted, "PUT /v1/me/confirmed-email", object{"email": "mia@home.example"}, 403)
	added := s.SessionOf(deviceCode(s.Shop, planted, 201))
	key := addPasskey(s.Shop, planted)
	ben := s.SessionOf(s.Invitation(s.olga, "ben"))

	s.Grant(s.olga, "ben", "owner", "", 200)
	s.Holds(ben, ownerRoles...) // now the node knows of the promotion
	s.Holds(planted, "employee")
	s.Holds(added, "employee")
	s.Holds(s.SessionOf(key.try(s.Shop, 200)), "employee")
}

func replaceAPlantedAddress(s invitingShop) {
	for employee, inviter := range map[string]string{"anna": s.olga, "carl": s.Token} {
		email := "mia-" + employee + "@home.example"
		s.enterAddress(s.Token, employee, email)
		planted := s.SessionOf(s.invite(inviter, employee, email))
		added := s.SessionOf(deviceCode(s.Shop, planted, 201))
		key := addPasskey(s.Shop, added)
		unused := deviceCode(s.Shop, added, 201)
		handedOver := s.SessionOf(s.Invitation(s.olga, employee))

		s.enterAddress(s.Token, employee, employee+"@cafe.example")
		key.try(s.Shop, 404)
		refusesCode(s.Shop, unused, 404)
		s.Holds(planted)
		s.Holds(added)
		deviceCode(s.Shop, handedOver, 201)
	}
}

func inviteAnOwnerAtAPlantedAddress(s invitingShop) {
	for _, employee := range []string{"anna", "carl", "dora"} {
		s.enterAddress(s.Token, employee, "mia-"+employee+"@home.example")
		s.Grant(s.olga, employee, "owner", "", 200)
	}
	inviters := map[string]string{
		"anna": s.olga,
		"carl": s.TokenOf("operator", "ops"),
		"dora": s.SessionOf(s.Invitation(s.olga, "dora")),
	}
	for employee, inviter := range inviters {
		email := "mia-" + employee + "@home.example"
		s.enterAddress(s.olga, employee, email) // saving a record as it is confirms nothing
		token := s.SessionOf(s.invite(inviter, employee, email))
		recoveryCodes(s.Shop, token, 403)
		s.Holds(token, "employee")
	}
}

func replaceAnAddressBeforeItsInvitationIsUsed(s invitingShop) {
	for employee, author := range map[string]string{"anna": s.Token, "carl": s.olga} {
		wrong := "not-" + employee + "@cafe.example"
		right := employee + "@cafe.example"
		s.enterAddress(author, employee, wrong)
		code := s.invite(s.olga, employee, wrong)

		s.enterAddress(author, employee, right)
		refusesCode(s.Shop, code, 404)
		s.Holds(s.SessionOf(s.invite(s.olga, employee, right)), "employee")
	}
}

func inviteAtAConfirmedAddress(s invitingShop) {
	s.enterAddress(s.olga, "ben", "ben@cafe.example")
	s.Grant(s.olga, "ben", "owner", "", 200)
	ben := s.SessionOf(s.invite(s.olga, "ben", "ben@cafe.example"))
	s.Holds(ben, ownerRoles...)

	s.enterAddress(s.olga, "ben", "benjamin@cafe.example")
	recoveryCodes(s.Shop, ben, 201)

	// An owner confirms a manager's entry by removing the address and entering it again.
	s.enterAddress(s.Token, "anna", "anna@cafe.example")
	s.enterAddress(s.olga, "anna", "")
	s.enterAddress(s.olga, "anna", "anna@cafe.example")
	anna := s.SessionOf(s.invite(s.olga, "anna", "anna@cafe.example"))
	s.Grant(s.olga, "anna", "owner", "", 200)
	s.Holds(anna, ownerRoles...)
}
