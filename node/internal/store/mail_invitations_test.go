package store

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/access/signin"
	"github.com/punchclock/punchclock/node/internal/notify"
	"github.com/punchclock/punchclock/node/punch"
)

// sessionWrites counts the statements that write codes, by their spans. It cuts the connection in place of the reply to
// the commit that follows the first of them.
type sessionWrites struct {
	tracetest.SpanRecorder
	proxy  *proxy
	count  atomic.Int32
	commit string // in the span that starts before the commit is sent
	cut    sync.Once
}

func (w *sessionWrites) OnStart(_ context.Context, s sdktrace.ReadWriteSpan) {
	switch text := fmt.Sprint(s.Attributes()); {
	case strings.Contains(text, "pgx.prepare_stmt"):
	case strings.Contains(text, "INSERT INTO sessions"), strings.Contains(text, "UPDATE sessions"):
		w.count.Add(1)
	case strings.Contains(strings.ToUpper(text), w.commit) && w.count.Load() == 1:
		w.cut.Do(func() { w.proxy.cutNext.Store(true) })
	}
}

// losingACommit returns a database that sessionWrites watches, and lets the senders use it.
func (m *mailroom) losingACommit() (*DB, *sessionWrites) {
	writes, deps := &sessionWrites{proxy: mustProxy(m.tb, firstAddress(m.tb, m.cfg.URL))}, testDeps()
	writes.commit = m.dialect("COMMIT", "BATCH.SIZE") // on PostgreSQL it ends the next batch
	deps.Tracer = sdktrace.NewTracerProvider(sdktrace.WithSpanProcessor(writes))
	db := m.mustOpenWith(testConfig(through(m.tb, writes.proxy, m.cfg.URL, 0)), deps)
	m.must(db.Warm(m.ctx, nil)) // or the proxy might cut a connection that is being opened
	m.deps.Store, m.deps.Tracer = db, deps.Tracer
	return db, writes
}

func (m *mailroom) invitation(people ...string) access.Invite {
	return access.Invite{Company: m.id, Employees: people, CodeEnds: time.Now().Add(time.Hour), Ends: time.Now().Add(time.Hour)}
}

func (m *mailroom) inviteByMail(people ...string) {
	_, err := m.InviteByMail(m.ctx, anOperator, string(foldHome), m.invitation(people...), time.Now())
	m.must(err)
}

func (m *mailroom) signsIn(person, text string) {
	m.tb.Helper()
	digest, _ := enrol.CodeDigest(regexp.MustCompile(`#code=(\S+)`).FindStringSubmatch(text)[1])
	if s, err := m.BeginSession(m.ctx, digest, m.id+person, ""); err != nil || s.Subject != person {
		m.tb.Errorf("the code signs in %+v, %v; want %s", s, err, person)
	}
}

func TestAnInvitationWhoseCommitIsNotConfirmedLeavesOneCode(t *testing.T) {
	inMailroom(t, func(t *testing.T, m *mailroom) {
		db, writes := m.losingACommit()
		ctx, span := m.deps.Tracer.Tracer("test").Start(m.ctx, "invite")
		defer span.End()
		list, err := db.Invite(ctx, anOperator, m.invitation("ana"))
		m.must(err)
		codes := m.count(`SELECT count(*) FROM sessions WHERE company_id = $1`, m.id)
		audited := m.count(`SELECT count(*) FROM audit WHERE crdb_region = 'us-east' AND company_id = $1 AND action = $2`, m.id, madeCode)
		if writes.count.Load() < 2 || codes != 1 || audited != 1 {
			t.Errorf("%d attempts left %d codes and %d audit entries; want a retry and one of each", writes.count.Load(), codes, audited)
		}
		m.signsIn("ana", "#code="+list[0].Code)
	})
}

func TestAPassWritesItsCodesTogether(t *testing.T) {
	inMailroom(t, func(t *testing.T, m *mailroom) {
		m.inviteByMail("ana", "ben", "mia", "tom")
		_, writes := m.losingACommit()
		send, before := m.deps.Send, int32(0)
		m.deps.Send = func(ctx context.Context, message notify.Message) error {
			if before == 0 {
				before = writes.count.Load()
			}
			return send(ctx, message)
		}
		for person, body := range m.expect("ana", "ben", "mia", "tom") {
			m.signsIn(person, body)
		}
		if all := writes.count.Load(); before < 2 || all != before {
			t.Errorf("%d writes of sessions, %d before the first message; want one and its retry before, and none after", all, before)
		}
	})
}

// Release 0.4 stores a mailed invitation with all roles and without by_address, whoever has entered the address.
func TestAnInvitationOfAnOlderNodeIsCheckedWhenItIsUsed(t *testing.T) {
	inMailroom(t, func(t *testing.T, m *mailroom) {
		m.exec(`UPDATE employees SET confirmed_email = email WHERE company_id = $1 AND employee_id IN ('ana', 'mia')`, m.id)
		m.inviteByMail("ana", "mia", "tom")
		m.exec(`UPDATE sessions SET roles = 'manager', team = 'bar', by_address = false WHERE company_id = $1`, m.id)
		messages := m.expect("ana", "mia", "tom")
		m.exec(`UPDATE employees SET email = 'other@cafe.example' WHERE company_id = $1 AND employee_id = 'ana'`, m.id)

		for _, c := range []struct {
			person  string
			refusal punch.Code
			role    auth.Role
			stored  string // the roles and the team
		}{
			{person: "ana", refusal: punch.NotFound},
			{person: "mia", role: auth.Manager, stored: "manager bar"},
			{person: "tom", role: auth.Employee, stored: " "},
		} {
			code := regexp.MustCompile(`#code=(\S+)`).FindStringSubmatch(messages[c.person])[1]
			ticket, err := m.DB.PreviewCode(m.ctx, code, signin.Arrival{})
			if punch.CodeOf(err) != c.refusal || (err == nil && ticket.Role != c.role) {
				t.Errorf("the preview for %s has the role %q, %v; want %+v", c.person, ticket.Role, err, c)
			}
			digest, _ := enrol.CodeDigest(code)
			for range 2 { // the repetition reads what the first call has stored
				session, err := m.BeginSession(m.ctx, digest, m.id+c.person, "")
				if punch.CodeOf(err) != c.refusal || (err == nil && session.Roles+" "+session.Team != c.stored) {
					t.Errorf("%s got the roles %q and the team %q, %v; want %+v", c.person, session.Roles, session.Team, err, c)
				}
			}
		}
		dependent, err := queryStrings(m.ctx, m.admin, `SELECT subject FROM sessions WHERE company_id = $1 AND by_address`, m.id)
		if err != nil || !slices.Equal(dependent, []string{"tom"}) {
			t.Errorf("the sessions of %v end with their address, %v; want only tom's", dependent, err)
		}
	})
}

// A node of release 0.4 checks nothing when a code is used, so the stored row must be limited already.
func TestAnInvitationToAnUnconfirmedAddressIsStoredWithoutRoles(t *testing.T) {
	inMailroom(t, func(t *testing.T, m *mailroom) {
		m.inviteByMail("tom")
		limited := m.count(`SELECT count(*) FROM sessions WHERE company_id = $1 AND roles = '' AND team = '' AND by_address`, m.id)
		if limited != 1 {
			t.Errorf("%d invitations have no roles and end with their address, want 1", limited)
		}
	})
}

// unconfirmedRenewal commits and reports a failure, as when the node stops during the commit.
type unconfirmedRenewal struct{ *DB }

func (u unconfirmedRenewal) RenewInvitations(ctx context.Context, company string, list []*notify.Notice) ([]notify.Code, error) {
	_, err := u.DB.RenewInvitations(ctx, company, []*notify.Notice{new(*list[0])})
	return nil, errors.Join(err, context.Canceled)
}

func TestAnInvitationSurvivesAnUnconfirmedRenewal(t *testing.T) {
	inMailroom(t, func(t *testing.T, m *mailroom) {
		m.inviteByMail("ana")
		m.deps.Store = unconfirmedRenewal{m.DB}
		if err := m.pass(); !errors.Is(err, context.Canceled) {
			t.Fatalf("the pass returned %v, want the renewal's error", err)
		}
		m.deps.Store, m.ahead = m.DB, 6*time.Minute
		m.signsIn("ana", m.expect("ana")["ana"])
	})
}

func TestRejectedInvitationsAreNamedInTheLogAndNotInSpans(t *testing.T) {
	inMailroom(t, func(t *testing.T, m *mailroom) {
		spans, logged := tracetest.NewSpanRecorder(), new(logs)
		m.deps.Tracer, m.deps.Log = sdktrace.NewTracerProvider(sdktrace.WithSpanProcessor(spans)), logged.deps().Log
		if m.expect(); len(spans.Ended()) > 0 {
			t.Error("a pass with nothing to send has spans")
		}
		m.hire("full", "", "employee")
		m.hire("unknown", "", "employee")
		m.inviteByMail("full", "tom", "unknown")
		m.expect("tom")
		m.reads(logged.String(), "employee=full kind=invitation", "full@")
		m.reads(logged.String(), "employee=unknown kind=invitation", "employee=tom")
		var traced strings.Builder
		for _, s := range spans.Ended() {
			fmt.Fprintln(&traced, s.Name(), s.Status(), s.Attributes(), s.Events())
		}
		for _, private := range []string{"full", "unknown", "tom", "https:"} {
			m.reads(traced.String(), `^(mail.send [^\n]*(sent|rejected)[^\n]*\n){3}mail.pass`, private)
		}
	})
}
