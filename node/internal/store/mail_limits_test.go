package store

import (
	"context"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/notify"
)

// wantSent runs a pass of a new sender at a later time.
func (m *mailroom) wantSent(ahead time.Duration, companyLimit, want int) {
	m.tb.Helper()
	m.ahead = ahead
	sender := notify.New(notify.Config{CompanyLimit: companyLimit}, m.deps)
	m.must(sender.Pass(m.ctx, string(foldHome), m.id))
	if got := len(m.box.Take()); got != want {
		m.tb.Fatalf("after %s: %d messages, want %d", ahead, got, want)
	}
}

func TestMailToOneAddressIsLimitedAcrossNodes(t *testing.T) {
	inMailroom(t, func(_ *testing.T, m *mailroom) {
		m.exec(`UPDATE employees SET email = 'all@cafe.example' WHERE company_id = $1`, m.id)
		m.inviteByMail("ana", "ben")
		send := m.deps.Send
		m.deps.Send = func(ctx context.Context, message notify.Message) error { // another node, with this message in flight
			m.deps.Send = send
			m.inviteByMail("mia")
			m.wantSent(0, 0, 0)
			return send(ctx, message)
		}
		m.wantSent(0, 0, 1)
		m.wantSent(6*time.Minute, 0, 0)
		m.wantSent(12*time.Minute, 0, 1)
	})
}

func TestMailToOneMailboxIsLimitedWhateverItsTags(t *testing.T) {
	inMailroom(t, func(_ *testing.T, m *mailroom) {
		logged := new(logs)
		m.deps.Log = logged.deps().Log
		for _, id := range "abcdefghijk" {
			m.hire(string(id), "", "employee")
			m.exec(`UPDATE employees SET email = 'all+' || email WHERE company_id = $1 AND employee_id = $2`, m.id, string(id))
			m.inviteByMail(string(id))
		}
		m.wantSent(0, 0, 10)
		m.reads(logged.String(), "", "stuck")
		m.wantSent(2*time.Hour, 0, 0)
		m.reads(logged.String(), "e-mail is stuck.*cause=limit", "@cafe")
		m.wantSent(25*time.Hour, 0, 1)
	})
}

func TestMailOfACompanyIsLimitedAndSuspended(t *testing.T) {
	inMailroom(t, func(_ *testing.T, m *mailroom) {
		m.inviteByMail("ana", "ben", "mia")
		m.wantSent(0, 2, 2)
		m.request("ben")
		m.wantSent(30*time.Minute, 2, 1) // the request, which invitations do not hold up
		_, err := m.Suspend(m.ctx, anOperator, m.id, Suspension{Until: time.Now().Add(3 * time.Hour), Reason: "spam"})
		m.must(err)
		m.wantSent(2*time.Hour, 2, 0)
		m.wantSent(4*time.Hour, 2, 1)
	})
}

func TestMailIsRetriedSoonAfterThrottling(t *testing.T) {
	inMailroom(t, func(_ *testing.T, m *mailroom) {
		m.hire("busy", "", "employee")
		m.inviteByMail("busy")
		m.wantSent(0, 0, 0)
		m.wantSent(30*time.Second, 0, 1)
	})
}

func TestMailAboutANewDeviceIgnoresTheOptOut(t *testing.T) {
	inMailroom(t, func(_ *testing.T, m *mailroom) {
		signIn := func(device string) {
			m.must(m.withCompanyLock(m.ctx, controlLane, m.id, func(_ context.Context, v *companyView, _ sheetLock) error {
				v.noticeNewDevice("ana", device)
				v.noticeNewDevice("stranger", device)
				return nil
			}))
		}
		signIn("before mail was on")
		m.expect()
		m.must(m.SetMailPreference(m.ctx, anOperator, m.id, "ana", notify.Preference{Off: true}))
		m.exec(`UPDATE employees SET zone = 'Asia/Tokyo' WHERE company_id = $1`, m.id)
		signIn("Safari\non iPhone")
		m.reads(m.expect("ana")["ana"], `new device.*\(Asia/Tokyo\) Safari on iPhone`, "Unsubscribe")
		m.wantDue("afterwards", time.Now().Add(time.Hour), 0)
	})
}
