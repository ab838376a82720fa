package store

import (
	"context"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/notify"
	"github.com/punchclock/punchclock/node/internal/rota"
)

func TestMailTellsPeopleWhatWasPublishedAndClaimed(t *testing.T) {
	inMailroom(t, func(t *testing.T, m *mailroom) {
		apply := func(c change.Change) {
			t.Helper()
			_, err := m.DB.Apply(m.ctx, &change.Request{Company: m.id, By: anOperator}, c)
			m.must(err)
		}
		date := attendance.DateOf(time.Now()) + 3
		publish := func(start attendance.Clock) {
			shift := &attendance.Shift{Start: start * 60, End: 17 * 60}
			apply(change.Drafts{Edit: &rota.DateChanges{List: []rota.DateChange{{Employee: "ana", Date: date, Shift: shift}, {Employee: "ben", Date: date, Shift: shift}}}})
			apply(change.Publication{Week: &rota.Week{Employees: []string{"ana", "ben", "tom"}, Week: date}})
		}
		apply(change.RotaOptions{Drafts: true, Sharing: true})
		m.expect()
		m.must(m.SetMailPreference(m.ctx, anOperator, m.id, "ben", notify.Preference{Off: true}))
		publish(9)
		publish(10)
		m.reads(m.expect("ana")["ana"], "Your shifts have changed.*10:00–17:00", "09:00")
		m.expect()

		ref := rota.OfferRef{Date: date, ID: "a"}
		apply(change.ShiftOffer{OfferRef: ref, Employee: "ana", Start: 10 * 60})
		apply(change.ShiftClaim{OfferRef: ref, Employee: "tom"})
		m.reads(m.expect("mia")["mia"], "Shift claimed.*TOM.*10:00.*/board/requests", "day off")
		apply(change.ClaimDecision{OfferRef: ref, Employee: "tom", State: rota.Approved})
		m.reads(m.expect("ana", "tom")["ana"], "day off", "10:00")
		m.wantDue("an hour later", time.Now().Add(time.Hour), 0)

		for _, table := range companyTables {
			if table.name == "employee_documents" { // ana's offer and news, ben's news, tom's claim and news
				m.must(m.readCurrent(m.ctx, m.id, func(ctx context.Context, v *companyView) error {
					n, err := v.collect(ctx, pgx.RowTo[int], `SELECT count(*) FROM employee_documents AS t WHERE HERE(t) AND `+table.expired, (date + 1).Time())
					if err == nil && n[0] != 5 {
						t.Errorf("%d documents expire with the date, want 5", n[0])
					}
					return err
				}))
			}
		}
	})
}
