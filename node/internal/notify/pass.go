package notify

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/tracing"
)

const (
	// turn is how long a pass may keep starting new messages before the next company is served.
	turn = time.Minute
	// leaseFor is how long a pass holds its notices. It exceeds the timeout of a pass by more than the clocks of two nodes
	// may differ, so that no other node claims a notice that is still being sent.
	leaseFor = 5 * time.Minute
	// After a 4xx reply, a message waits for a quarter of the age of its newest notice before it is retried, but at least
	// retrySoon and at most retryLatest.
	retrySoon   = 20 * time.Second
	retryLatest = 10 * time.Minute
	// stuckAfter is the age of a notice from which postponing its message is logged and counted.
	stuckAfter = time.Hour
	// retryRejected is the delay before retrying a message that the server rejected for a reason that a person must fix.
	retryRejected = 30 * time.Minute
)

// pass holds the state of one call of Sender.Pass.
type pass struct {
	*Sender
	home, company string
	state         Company
	profile       settings.Profile
	people        map[string]*Contact
	codes         map[*Notice]Code
	slots         map[envelope]Slot // reserved and not yet used
	warned        sync.Once
	began, lease  time.Time
}

// Pass sends the notices that are due for one company. Each recipient gets one digest of their notices, and separate
// messages for invitations and for warnings about new devices.
//
// A pass first leases the notices, so that no other node sends them. It then groups them into messages, reserves a slot in
// the company's rate limits for each message, and gives the invitations new codes. It sends the messages one at a time and
// saves its progress after each. Finally it releases the unused slots and stores when each unfinished notice is due again.
// If the node crashes, the notices wait until their lease expires.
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

	// The span starts only once there is something to send, because traces of empty passes would bury the others. It is
	// backdated so that it includes the claim.
	ctx, span := s.tracer.Start(ctx, "mail.pass", trace.WithNewRoot(), trace.WithTimestamp(started), trace.WithAttributes(
		tracing.Company.String(company), tracing.HomeRegion.String(home), attribute.Int("punchclock.mail.notices", len(notices))))
	defer func() {
		// The span leaves out the error's text, which may name a recipient.
		if err != nil {
			span.SetStatus(codes.Error, "")
		}
		span.End()
	}()

	groups := p.group(notices)
	if err = p.reserve(ctx, slices.Collect(maps.Keys(groups))); err == nil {
		err = p.renew(ctx)
	}
	if err != nil {
		// Leave the notices leased until the lease expires. The renewal of the invitations may have committed despite the
		// error, and saving the notices would then overwrite the digests of the new codes with the old ones.
		return errors.Join(err, p.release(ctx))
	}

	retry, err := p.deliverAll(ctx, groups)
	for _, n := range notices {
		n.Due = retry[n]
	}
	return errors.Join(err, p.release(ctx), p.save(ctx, notices))
}

// deliverAll sends the messages until the company's turn ends or an error stops it. It returns the time at which each
// unfinished notice should be retried. Warnings about new devices go first. Invitations go last, because they come in bulk
// and can wait.
func (p *pass) deliverAll(ctx context.Context, groups map[envelope][]*Notice) (retry map[*Notice]time.Time, err error) {
	retry = make(map[*Notice]time.Time)
	rank := map[Kind]int{NewDevice: -1, Invitation: 1}
	for _, to := range slices.SortedFunc(maps.Keys(groups), func(a, b envelope) int { return rank[a.class] - rank[b.class] }) {
		// again is when this message should be retried, or zero once it needs no retry. By default it is due at once.
		again := p.began
		list := groups[to]
		switch _, allowed := p.slots[to]; {
		case !allowed:
			again = again.Add(retryLimited)
			p.postpone(ctx, list, "limit")
		case to.invitation != nil && p.codes[to.invitation].Text == "":
			// The invitation has been used or revoked, so its notice is finished without a message.
			continue
		case err != nil || p.deps.Paused():
			// After an error, or while mail is paused, the message is left for the next pass.
		case !p.pace(ctx, turn-p.deps.Clock().Sub(p.began)):
			p.hurry.Store(true)
			p.postpone(ctx, list, "rate")
		default:
			again, err = p.deliver(ctx, to, list)
		}
		for _, n := range list {
			if !again.IsZero() && (retry[n].IsZero() || again.Before(retry[n])) {
				retry[n] = again
			}
		}
	}
	return retry, err
}

// postpone is called for a message that stays unsent. If one of its notices is at least stuckAfter old, postpone counts the
// message as stuck. It logs a warning for the first such message of a pass.
func (p *pass) postpone(ctx context.Context, list []*Notice, cause string) {
	if slices.ContainsFunc(list, func(n *Notice) bool { return p.began.Sub(n.Made) >= stuckAfter }) {
		p.stuck.Add(ctx, 1)
		p.warned.Do(func() { p.deps.Log.WarnContext(ctx, "e-mail is stuck", "company", p.company, "cause", cause) })
	}
}

// claim leases the notices that can be sent now, and reads what their messages need.
func (p *pass) claim(ctx context.Context) (notices []*Notice, err error) {
	ctx, cancel := context.WithTimeout(ctx, 2*storeTimeout)
	defer cancel()
	if suspended, err := p.deps.Store.MailSuspended(ctx, p.company, p.began); err != nil || suspended {
		return nil, err
	}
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

// confirmed returns the company's open notices, except those that report a missing punch which may still arrive.
//
// It works in three steps. It reads the notices together with the devices' reports, and picks the days for which no device
// can still hold the punch. It folds those days. Then it reads the notices again, which drops any that the fold has
// resolved. The order matters: a device reports an empty outbox only after its punches are committed, so a day that is
// folded and read after that report includes those punches.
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

// envelope identifies a message by its recipient and class. Each invitation gets a message of its own, so that nobody
// forwards a sign-in code along with other news.
type envelope struct {
	*Contact
	class      Kind // Invitation, NewDevice, signInCode, or empty for a digest
	invitation *Notice
}

// group finds the recipients of each notice, and collects the notices that go into each message. It skips recipients who
// have no address, have left the company or have already been told.
func (p *pass) group(notices []*Notice) map[envelope][]*Notice {
	managers := managersAmong(p.people)
	groups := make(map[envelope][]*Notice)
	add := func(to envelope, n *Notice, wanted bool) {
		if wanted && to.Email != "" && !to.Left && !slices.Contains(n.Told, to.Digest()) {
			groups[to] = append(groups[to], n)
		}
	}
	for _, n := range notices {
		switch subject := p.people[n.Employee]; {
		case subject == nil || p.state.expired(n):
		case n.Kind == Invitation:
			// An invitation goes only to the address that the inviter saw. Ref begins with the digest of that address.
			add(envelope{subject, Invitation, n}, n, strings.HasPrefix(n.Ref, subject.Digest()))
		case n.Kind == NewDevice:
			// This is a security warning, so it also goes to people who have unsubscribed.
			add(envelope{Contact: subject, class: NewDevice}, n, true)
		default:
			for _, to := range n.recipients(subject, managers) {
				add(envelope{Contact: to}, n, !to.Off)
			}
		}
	}
	return groups
}

// renew creates a new sign-in code for each invitation that has a slot. The database stores only the digest of a code, so
// an existing code cannot be read back for the message.
func (p *pass) renew(ctx context.Context) error {
	var list []*Notice
	for to := range p.slots {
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

// deliver sends one message, and records in its notices that the recipient needs no further attempt. It returns the time at
// which to retry the message, or zero if no retry is needed. After an error the pass sends nothing more.
func (p *pass) deliver(ctx context.Context, to envelope, list []*Notice) (again time.Time, err error) {
	if to.Secret == "" {
		if to.Secret, err = p.deps.Store.MailSecret(ctx, p.company, to.ID); err != nil {
			return p.began, err
		}
	}
	var m Message
	code := p.codes[to.invitation]
	if to.invitation != nil {
		m = p.invitation(to.Contact, code.Text, code.Ends)
	} else {
		m = p.digest(to.Contact, list)
	}
	if err := p.send(ctx, m, list[0].Kind); err != nil {
		if again, err = p.failed(ctx, to, list, err); !again.IsZero() {
			return again, err
		}
	}
	delete(p.slots, to)
	for _, n := range list {
		n.Told = append(n.Told, to.Digest())
	}
	return time.Time{}, p.save(ctx, list)
}

// failed handles a message that the server did not accept. Like deliver, it returns the time of the retry and an error that
// stops the pass. The time is zero if the address is invalid, and the error is set only if the server accepts no mail at
// all.
func (p *pass) failed(ctx context.Context, to envelope, list []*Notice, err error) (time.Time, error) {
	later := errors.Is(err, ErrLater)
	away := errors.Is(err, ErrServer)
	if later {
		p.hurry.Store(true)
	}
	if later || away {
		p.postpone(ctx, list, "server")
	}
	if away {
		return p.began, err
	}
	// Every rejection is logged, because someone may need to correct an address. The retry delays below limit how often a
	// message is logged.
	p.deps.Log.WarnContext(ctx, "e-mail was not sent", "company", p.company, "employee", to.ID, "kind", list[0].Kind, "error", err)
	switch {
	case later:
		newest := slices.MaxFunc(list, func(a, b *Notice) int { return a.Made.Compare(b.Made) })
		return p.began.Add(min(max(p.began.Sub(newest.Made)/4, retrySoon), retryLatest)), nil
	case errors.Is(err, ErrAddress):
		return time.Time{}, nil
	}
	return p.began.Add(retryRejected), nil
}

// save stores the progress of notices. It ignores the cancellation of ctx so that it also works while the node shuts down,
// because a message that was sent but not recorded would be sent again.
func (p *pass) save(ctx context.Context, list []*Notice) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), storeTimeout)
	defer cancel()
	return p.deps.Store.SaveNotices(ctx, p.company, list, p.lease)
}
