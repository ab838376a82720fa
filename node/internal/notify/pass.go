package notify

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/profile"
	"github.com/punchclock/punchclock/tracing"
)

const (
	// turn is how long a pass starts new messages before the next company is served.
	turn = time.Minute
	// leaseFor exceeds the deadline of a pass by more than the clocks of two nodes may differ.
	leaseFor = 5 * time.Minute
	// retryRejected outlasts the usual greylisting.
	retryRejected = 30 * time.Minute
)

// pass is one visit to one company.
type pass struct {
	*Sender
	home, company string
	state         Company
	profile       profile.Profile
	people        map[string]*Person
	codes         map[*Notice]Code
	began, lease  time.Time
}

// Pass sends what is due for one company, in one message for each recipient.
func (s *Sender) Pass(ctx context.Context, home, company string) (err error) {
	ctx, cancel := context.WithTimeout(ctx, turn+storeTimeout+sendTimeout)
	defer cancel()
	now := s.deps.Clock().Truncate(time.Microsecond)
	p := pass{Sender: s, home: home, company: company, began: now, lease: now.Add(leaseFor)}
	started := time.Now()
	notices, err := p.claim(ctx)
	if err != nil || len(notices) == 0 {
		return err
	}
	// The span is backdated, because passes that find nothing to send would bury the other traces.
	ctx, span := s.tracer.Start(ctx, "mail.pass", trace.WithNewRoot(), trace.WithTimestamp(started), trace.WithAttributes(
		tracing.Company.String(company), tracing.HomeRegion.String(home), attribute.Int("punchclock.mail.notices", len(notices))))
	defer func() {
		if err != nil { // its text may name a recipient
			span.SetStatus(codes.Error, "")
		}
		span.End()
	}()
	groups := p.group(notices)
	if err := p.renew(ctx, groups); err != nil {
		return err // the lease must run out: the renewal may have committed, and saving would bring back the old digests
	}
	retry := make(map[*Notice]time.Time)
	for to, list := range groups {
		again := now
		if err == nil && !s.deps.Paused(home) && s.deps.Clock().Sub(now) < turn {
			again, err = p.deliver(ctx, to, list)
		}
		for _, n := range list {
			if !again.IsZero() && !retry[n].Equal(now) {
				retry[n] = again
			}
		}
	}
	for _, n := range notices {
		n.Due = retry[n]
	}
	return errors.Join(err, p.save(ctx, notices))
}

// claim leases the notices that can be sent now, and reads what their messages need.
func (p *pass) claim(ctx context.Context) (notices []*Notice, err error) {
	ctx, cancel := context.WithTimeout(ctx, 2*storeTimeout)
	defer cancel()
	if notices, err = p.confirmed(ctx); err != nil || len(notices) == 0 {
		return nil, err
	}
	employees := make([]string, len(notices))
	for i, n := range notices {
		employees[i] = n.Employee
	}
	if p.people, err = p.deps.Store.Addressees(ctx, p.home, p.company, employees); err != nil {
		return nil, err
	}
	if p.profile, _, err = p.deps.Store.Profile(ctx, p.home, p.company, board.Look{}); err != nil {
		return nil, err
	}
	return p.deps.Store.ClaimNotices(ctx, p.company, notices, p.began, p.lease)
}

// confirmed returns the open notices without those whose missing punch may yet turn up. The order matters: a device
// reports an empty outbox after its punches are committed, so a day that is folded and read after that report has them.
func (p *pass) confirmed(ctx context.Context) (_ []*Notice, err error) {
	if p.state, err = p.deps.Store.OpenNotices(ctx, p.home, p.company, p.began); err != nil {
		return nil, err
	}
	needsProof := func(n *Notice) bool { return n.Day != nil && !p.state.expired(n) }
	settled := make(map[attendance.Date][]string)
	for _, n := range p.state.Notices {
		if needsProof(n) && p.state.certain(n, p.began) {
			settled[n.From] = append(settled[n.From], n.Employee)
		}
	}
	folding, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	maps.DeleteFunc(settled, func(date attendance.Date, employees []string) bool {
		return !p.deps.Settle(folding, p.home, p.company, date, employees)
	})
	latest := p.state
	if len(settled) > 0 {
		latest, err = p.deps.Store.OpenNotices(ctx, p.home, p.company, p.began)
	}
	return slices.DeleteFunc(latest.Notices, func(n *Notice) bool {
		return needsProof(n) && (!slices.Contains(settled[n.From], n.Employee) || !p.state.certain(n, p.began))
	}), err
}

// envelope identifies a message. An invitation travels alone, so that nobody forwards a code along with other news.
type envelope struct {
	*Person
	invitation *Notice
}

func (p *pass) group(notices []*Notice) map[envelope][]*Notice {
	managers := slices.DeleteFunc(slices.Collect(maps.Values(p.people)), func(m *Person) bool { return !m.Grant.Has(auth.Manager) })
	groups := make(map[envelope][]*Notice)
	add := func(to envelope, n *Notice, wanted bool) {
		if wanted && to.Email != "" && !to.Left && !slices.Contains(n.Told, to.Digest()) {
			groups[to] = append(groups[to], n)
		}
	}
	for _, n := range notices {
		switch subject := p.people[n.Employee]; {
		case subject == nil || p.state.expired(n):
		case n.Kind == Invitation: // only to the address that the inviter saw
			add(envelope{subject, n}, n, strings.HasPrefix(n.Ref, subject.Digest()))
		case n.Kind.forManagers():
			for _, m := range managers {
				add(envelope{Person: m}, n, !m.Off && m.manages(subject))
			}
		default:
			add(envelope{Person: subject}, n, !subject.Off)
		}
	}
	return groups
}

// renew makes the codes of all invitations that the pass may send.
func (p *pass) renew(ctx context.Context, groups map[envelope][]*Notice) error {
	var list []*Notice
	for to := range groups {
		if to.invitation != nil {
			list = append(list, to.invitation)
		}
	}
	made, err := p.deps.Store.RenewInvitations(ctx, p.company, list)
	p.codes = make(map[*Notice]Code, len(made))
	for i, code := range made {
		p.codes[list[i]] = code
	}
	return err
}

// deliver sends one message and records it. It returns when to try again, or zero. An error ends the pass.
func (p *pass) deliver(ctx context.Context, to envelope, list []*Notice) (again time.Time, err error) {
	if to.Secret == "" {
		if to.Secret, err = p.deps.Store.MailSecret(ctx, p.company, to.ID); err != nil {
			return p.began, err
		}
	}
	var m Message
	switch code := p.codes[to.invitation]; {
	case to.invitation == nil:
		m = p.digest(to.Person, list)
	case code.Text == "":
		return time.Time{}, nil
	default:
		m = p.invitation(to.Person, code.Text, code.Ends)
	}
	switch err := p.send(ctx, m, list[0].Kind); {
	case errors.Is(err, ErrServer):
		return p.began, err
	case err != nil:
		// Every rejection is logged, because each needs someone to correct an address. retryRejected bounds the rate.
		p.deps.Log.WarnContext(ctx, "e-mail was not sent", "company", p.company, "employee", to.ID, "kind", list[0].Kind, "error", err)
		if !errors.Is(err, ErrAddress) {
			return p.began.Add(retryRejected), nil
		}
	}
	for _, n := range list {
		n.Told = append(n.Told, to.Digest())
	}
	return time.Time{}, p.save(ctx, list)
}

// save also works while the node stops, because a message that is sent and not recorded would be repeated.
func (p *pass) save(ctx context.Context, list []*Notice) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), storeTimeout)
	defer cancel()
	return p.deps.Store.SaveNotices(ctx, p.company, list, p.lease)
}
