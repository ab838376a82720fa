package store

import (
	"encoding/json/jsontext"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/enrol"
)

func TestAnEmployeeExportHasDevicesAndNoSecrets(t *testing.T) {
	inMailroom(t, func(t *testing.T, m *mailroom) {
		m.inviteByMail("ana")
		ends := time.Now().Add(time.Hour)
		secret, err := m.MailSecret(m.ctx, m.id, "ana")
		for role, device := range map[string]string{"manager": "iPhone", "kiosk": "iPad"} { // a kiosk is not a person
			digest := "digest" + role + m.id
			added := m.AddCode(m.ctx, anOperator, digest, enrol.Session{Company: m.id, Role: role, Subject: "ana", CodeEnds: ends, Ends: ends})
			_, begun := m.BeginSession(m.ctx, digest, digest, device)
			err = errors.Join(err, added, begun)
		}
		var file strings.Builder
		if err := errors.Join(err, m.SetCalendarLink(m.ctx, anOperator, m.id, "ana", "calendar-hash"),
			m.ExportEmployee(m.ctx, anOperator, m.id, "ana", func(_ string, row jsontext.Value) error { _, err := file.Write(row); return err })); err != nil {
			t.Fatal(err)
		}
		for text, want := range map[string]bool{"iPhone": true, "iPad": false, secret: false, "calendar-hash": false, `"code"`: false, "digestmanager": false} {
			if got := strings.Contains(file.String(), text); got != want {
				t.Errorf("the export contains %s: %t, want %t", text, got, want)
			}
		}
	})
}
