package store

import (
	"context"
	"errors"
	"log/slog"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/notify"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/mailbox"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// mailroom is a company with an SMTP server. Mia manages everyone, and Tom the bar, where Ana works and Ben does not.
type mailroom struct {
	*testStore
	id    string
	box   *mailbox.Server
	deps  notify.Deps
	ahead time.Duration // of the senders' clock
}

func inMailroom(t *testing.T, test func(*testing.T, *mailroom)) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		m := &mailroom{testStore: s, id: s.company(string(foldHome)), box: mailbox.New(t, "none")}
		m.deps = notify.Deps{
			Store: s.DB, Send: notify.SMTP{Addr: m.box.Addr, From: "clock@cafe.example"}.Send, Paused: func() bool { return false },
			Rest: func(context.Context, region.Name, time.Duration) bool { return false },
			Settle: func(_ context.Context, _, _ string, d attendance.Date, _ []string) bool {
				s.rebuild(m.id, d, d)
				return true
			},
			Owns:   func(_, company string) bool { return company == m.id },
			Tracer: testDeps().Tracer,
			Log:    slog.New(slog.DiscardHandler), Meter: metricnoop.NewMeterProvider(), Clock: func() time.Time { return time.Now().Add(m.ahead) },
		}
		m.hire("ana", "bar", "employee")
		m.hire("ben", "", "employee")
		m.hire("mia", "", "manager")
		m.hire("tom", "bar", "manager")
		test(t, m)
	})
}

func (m *mailroom) must(err error) {
	m.tb.Helper()
	if err != nil {
		m.tb.Fatal(err)
	}
}

func (m *mailroom) hire(id, team, role string) {
	m.exec(`INSERT INTO employees (crdb_region, company_id, employee_id, name, email, team, managed_team, roles, changed_at)
		VALUES ('us-east', $1, $2, upper($2), $2 || '@cafe.example', $3, $3, $4, now())`, m.id, id, team, role)
}

func (m *mailroom) request(employee string) attendance.ID {
	date, at := workday()
	c := attendance.Correction{
		ID: attendance.ID(punch.NewID()), Op: attendance.OpAdd, Kind: punch.In, WorkDate: date, At: at("12:00"),
		Decision: attendance.Requested, Reason: "dentist", Author: employee,
	}
	_, _, err := m.AddCorrection(m.ctx, foldHome, m.id, employee, c)
	m.must(err)
	return c.ID
}

// pass uses a new sender each time, as after a failover.
func (m *mailroom) pass() error {
	sender := notify.New(notify.Config{BaseURL: "https://clock.example"}, m.deps)
	return sender.Pass(m.ctx, string(foldHome), m.id)
}

// oneSwitch leaves the companies of other tests switched off. It lets the poll that follows it see every write.
type oneSwitch struct {
	notify.Store
	room *mailroom
}

func (s oneSwitch) SwitchMailOn(ctx context.Context, home string, _, now time.Time) error {
	_, err := s.OpenNotices(ctx, home, s.room.id, now)
	s.room.awaitPolls()
	return err
}

// expect runs a round, wants one message for each of the people, and returns their bodies.
func (m *mailroom) expect(people ...string) map[string]string {
	m.tb.Helper()
	deps := m.deps
	deps.Store = oneSwitch{deps.Store, m}
	sender := notify.New(notify.Config{BaseURL: "https://clock.example"}, deps)
	m.must(sender.Round(m.ctx, string(foldHome)))
	var got []string
	bodies := make(map[string]string)
	for _, mail := range m.box.Take() {
		to, _, _ := strings.Cut(mail.Get("X-RcptTo"), "@")
		got, bodies[to] = append(got, to), mail.Body
	}
	if slices.Sort(got); !slices.Equal(got, people) {
		m.tb.Fatalf("mail went to %v, want %v: %v", got, people, bodies)
	}
	return bodies
}

func (m *mailroom) reads(body, want, never string) {
	m.tb.Helper()
	if !regexp.MustCompile("(?s)"+want).MatchString(body) || strings.Contains(body, never) {
		m.tb.Errorf("got %q, want %q and no %q", body, want, never)
	}
}

func TestADisputeIsMailedAsOne(t *testing.T) {
	inMailroom(t, func(_ *testing.T, m *mailroom) {
		m.expect() // switches mail on
		m.request("ana")
		date, _ := workday()
		c := attendance.Correction{
			ID: attendance.ID(punch.NewID()), Op: attendance.OpNote, Source: "dispute", WorkDate: date,
			Decision: attendance.Requested, Reason: "dentist", Author: "ben",
		}
		_, _, err := m.AddCorrection(m.ctx, foldHome, m.id, "ben", c)
		m.must(err)
		m.reads(m.expect("mia", "tom")["mia"], "Correction requested.*ANA.*Sealed day disputed.*BEN.*/board/requests", "dentist")
		_, _, err = m.DecideCorrection(m.ctx, foldHome, m.id, correction.Decision{Correction: c.ID, Decision: attendance.Accepted, Author: "mia"})
		m.must(err)
		m.reads(m.expect("ben")["ben"], "Dispute accepted", "Correction")
	})
}

func TestMailIsGroupedAndSentOnce(t *testing.T) {
	longtest.Keep(t, "it is the main path of notifications")
	inMailroom(t, func(t *testing.T, m *mailroom) {
		m.request("ana")
		m.expect() // no backlog
		m.request("ana")
		bens := m.request("ben")
		m.box.Stop()
		if err := m.pass(); !errors.Is(err, notify.ErrServer) {
			t.Fatalf("with the server down: %v, want %v", err, notify.ErrServer)
		}
		m.box.Start()
		var senders sync.WaitGroup
		errs := make([]error, 4)
		for i := range errs {
			senders.Go(func() { errs[i] = m.pass() })
		}
		senders.Wait()
		m.must(errors.Join(errs...))
		got := m.expect("mia", "tom")
		m.reads(got["mia"], "Correction requested.*ANA.*BEN", "dentist")
		m.reads(got["tom"], "ANA", "BEN")

		m.must(m.SetMailPreference(m.ctx, anOperator, m.id, "mia", notify.Preference{Off: true}))
		m.request("tom") // nobody is told of their own request
		_, _, err := m.DecideCorrection(m.ctx, foldHome, m.id, correction.Decision{Correction: bens, Decision: attendance.Refused, Author: "mia", Reason: "no"})
		m.must(err)
		m.reads(m.expect("ben")["ben"], "Correction declined", "ANA")
		m.wantDue("an hour later", time.Now().Add(time.Hour), 0)
	})
}

func TestMailRepeatsOnlyTheMessageInFlightAfterACrash(t *testing.T) {
	inMailroom(t, func(t *testing.T, m *mailroom) {
		m.expect()
		m.request("ana")
		send, sent := m.deps.Send, []string{}
		m.deps.Send = func(ctx context.Context, message notify.Message) error {
			m.must(send(ctx, message))
			if sent = append(sent, message.To[:3]); len(sent) == 2 {
				panic("power cut")
			}
			return nil
		}
		func() {
			defer func() { _ = recover() }()
			t.Errorf("the pass survived: %v", m.pass())
		}()
		m.expect("mia", "tom") // and no more while the lease lasts
		m.ahead = 6 * time.Minute
		m.expect(sent[1])
		m.expect()
	})
}

func TestMailToABadAddressHoldsUpNobody(t *testing.T) {
	inMailroom(t, func(t *testing.T, m *mailroom) {
		m.hire("full", "", "manager")
		m.hire("unknown", "", "manager")
		m.expect()
		m.request("ben")
		m.expect("mia")
		var retried []string
		m.deps.Send = func(_ context.Context, message notify.Message) error {
			retried = append(retried, message.To)
			return nil
		}
		m.ahead = time.Hour
		if m.expect(); !slices.Equal(retried, []string{"full@cafe.example"}) {
			t.Errorf("retried %v, want only the full mailbox", retried)
		}
	})
}

func TestMailAboutAMissingPunchWaitsForEveryDevice(t *testing.T) {
	inMailroom(t, func(t *testing.T, m *mailroom) {
		m.exec(`UPDATE companies SET time_zone = 'UTC' WHERE company_id = $1`, m.id)
		m.must(m.PutDocument(m.ctx, anOperator, m.id, mailDocument, mailSwitch{time.Now().Add(-notify.MaxAge)}))
		date := attendance.DateOf(time.Now().UTC().Add(-26 * time.Hour)) // its shift began 17 to 41 hours ago
		start := date.Time().Add(9 * time.Hour)
		schedule := strings.ReplaceAll(`{"schedule":"day","effective_from":"D","cycle_start":"D","cycle":[{"start":"09:00","end":"17:00"},null,null,null]}`, "D", date.String())
		m.exec(`INSERT INTO schedules VALUES ('us-east', $1, 'day', $2, $3, now(), 'mia')`, m.id, date.Time(), schedule)
		for _, id := range []string{"ana", "ben"} {
			m.exec(`INSERT INTO assignments VALUES ('us-east', $1, $2, $3, '', 'day', now())`, m.id, id, date.Time())
		}
		m.rebuild(m.id, date, date)
		if day, _ := m.storedDay(m.id, "ana", date); day.Status != attendance.Absent {
			t.Fatalf("Ana is %s, want absent", day.Status)
		}
		m.wantDue("while they may be merely late", start.Add(notify.NoShowAfter-time.Second), 0)
		m.wantDue("after that", start.Add(notify.NoShowAfter), 2)
		report := func(at time.Time, waiting int) {
			c := board.Contact{Company: m.id, Source: "door"}
			c.LastContact, c.ReportedAt, c.Waiting, c.Oldest = at, at, waiting, start
			_, err := m.SaveContacts(m.ctx, string(foldHome), []board.Contact{c})
			m.must(err)
		}
		settle := m.deps.Settle
		m.deps.Settle = func(context.Context, string, string, attendance.Date, []string) bool { return true } // the day stays absent
		report(start.Add(time.Hour), 0)
		m.expect() // silent
		report(time.Now(), 1)
		m.expect() // holds a punch
		m.deps.Settle = settle
		m.record(m.id, "ana", punch.In, start) // committed, but not folded
		report(time.Now(), 0)
		m.exec(`UPDATE employees SET zone = 'Asia/Tokyo' WHERE company_id = $1 AND employee_id = 'mia'`, m.id)
		got := m.expect("ana", "mia")
		m.reads(got["mia"], `Not clocked in.*BEN.*09:00–17:00 \(UTC\)`, "ANA")
		m.reads(got["ana"], "forget to clock out", "BEN")
		m.wantDue("after the messages", time.Now(), 0)
	})
}

func TestMailedInvitationsKeepNoCodeAndCanBeRevoked(t *testing.T) {
	inMailroom(t, func(t *testing.T, m *mailroom) {
		now := time.Now()
		in := access.Invite{Company: m.id, Employees: []string{"ana", "ana", "ben", "tom"}, CodeEnds: now.Add(time.Hour), Ends: now.Add(time.Hour)}
		for range 2 {
			_, err := m.InviteByMail(m.ctx, anOperator, string(foldHome), in, now)
			m.must(err)
		}
		_, err := m.EndSessions(m.ctx, anOperator, m.id, "employee", "ben")
		m.must(err)
		m.exec(`UPDATE employees SET email = 'other@cafe.example' WHERE company_id = $1 AND employee_id = 'tom'`, m.id)
		m.box.Stop()
		if err := m.pass(); !errors.Is(err, notify.ErrServer) {
			t.Fatalf("with the server down: %v, want %v", err, notify.ErrServer)
		}
		m.box.Start()
		code := regexp.MustCompile(`#code=(\S+)`).FindStringSubmatch(m.expect("ana")["ana"])[1]
		if n := m.count(`SELECT count(*) FROM notices WHERE company_id = $1 AND strpos(notice || document, $2) > 0`, m.id, code); n > 0 {
			t.Errorf("%d notices hold the code", n)
		}
		digest, _ := enrol.CodeDigest(code)
		if s, err := m.BeginSession(m.ctx, digest, m.id, ""); err != nil || s.Subject != "ana" {
			t.Errorf("the code signs in %+v, %v; want Ana", s, err)
		}
	})
}

func (m *mailroom) wantDue(when string, now time.Time, want int) {
	m.tb.Helper()
	m.awaitPolls()
	got := 0
	m.must(m.DB.OpenEvents(m.ctx, string(foldHome), time.Time{}, now, func(e notify.Event) {
		if e.Company == m.id && e.Due {
			got++
		}
	}))
	if got != want {
		m.tb.Errorf("%s: %d events are due, want %d", when, got, want)
	}
}

func TestANewOwnerFindsTheEventsThatItHasSkipped(t *testing.T) {
	inMailroom(t, func(t *testing.T, m *mailroom) {
		m.expect()
		m.exec(`INSERT INTO leave_requests VALUES ('us-east', $1, 'ben', gen_random_uuid(), '2030-01-01', '2030-01-01', 'pending', '{}', now(), now())`, m.id)
		m.deps.Store = oneSwitch{m.deps.Store, m}
		m.deps.Owns = func(_, company string) bool { return company == m.id && m.ahead == 50*time.Minute }
		sender := notify.New(notify.Config{}, m.deps)
		for ; m.ahead < time.Hour; m.ahead += 25 * time.Minute {
			m.must(sender.Round(m.ctx, string(foldHome)))
		}
		if got := m.box.Take(); len(got) != 1 {
			t.Errorf("got %v, want one message to Mia", got)
		}
		m.wantDue("afterwards", m.deps.Clock(), 0)
	})
}
