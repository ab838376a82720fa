package notify

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// Letter is a sign-in code for an address.
type Letter struct {
	To, Language, Code string
	// Holders has an employee for each company to which the address can sign in.
	Holders map[string]string
}

var errLimited = errors.New("the hourly limit of sign-in codes for the mailbox or the company (--mail-company-limit) is reached")

// SendCode mails a sign-in code, and counts it for the first of the holders' companies whose limits allow it. So a company
// that has reached a limit cannot keep a person from signing in to another. A code that no company allows is dropped,
// because it would expire while it waited.
func (s *Sender) SendCode(ctx context.Context, l Letter) error {
	refusal := errLimited
	for _, company := range slices.Sorted(maps.Keys(l.Holders)) {
		p := pass{Sender: s, company: company, began: s.deps.Clock()}
		if err := p.reserveCode(ctx, &Contact{ID: l.Holders[company], Email: l.To}); err != nil {
			refusal = fmt.Errorf("company %s: %w", company, err)
			continue
		}
		if err := s.deliverCode(ctx, l.To, l.Language, l.Code); err != nil {
			return errors.Join(err, p.release(ctx))
		}
		return nil
	}
	return refusal
}

func (p *pass) reserveCode(ctx context.Context, to *Contact) error {
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	err := p.reserve(ctx, []envelope{{Contact: to, class: signInCode}})
	if err == nil && len(p.slots) == 0 {
		return errLimited
	}
	return err
}

// deliverCode mails a sign-in code ahead of the messages of passes, because someone is waiting for it.
// The message names no company, since one address may belong to several.
func (s *Sender) deliverCode(ctx context.Context, to, language, code string) error {
	l := languageOf(&Contact{Language: language}, "")
	m := Message{To: to, Subject: l.say(string(signInCode)), Body: fmt.Sprintf(l.say("code"), code)}
	if err := s.rate.Wait(ctx); err != nil {
		return fmt.Errorf("--mail-rate: %w", err)
	}
	return s.sendSoon(ctx, m, signInCode)
}

// SendReminder mails a reminder within the limits of digests. It cannot wait for a later pass, so it retries only until ctx ends.
func (s *Sender) SendReminder(ctx context.Context, home, company string, to *Contact, n *Notice) (err error) {
	p := pass{Sender: s, home: home, company: company, began: s.deps.Clock()}
	if p.profile, _, err = s.deps.Store.Profile(ctx, home, company, board.Look{}); err != nil {
		return err
	}
	if to.Secret == "" {
		if to.Secret, err = s.deps.Store.MailSecret(ctx, company, to.ID); err != nil {
			return err
		}
	}
	if err := p.reserve(ctx, []envelope{{Contact: to}}); err != nil {
		return err
	}
	if len(p.slots) == 0 || !s.pace(ctx, turn) {
		return errors.Join(errors.New("a limit on e-mail is reached"), p.release(ctx))
	}
	l := languageOf(to, p.profile.Country)
	body := l.date(n.From) + "\n\n" + l.say("details") + "\n" + s.cfg.BaseURL + "/\n"
	return s.sendSoon(ctx, p.message(to, l.say(string(n.Kind)), body), n.Kind)
}

// sendSoon retries a message after a 4xx reply, with exponential backoff, until ctx ends.
func (s *Sender) sendSoon(ctx context.Context, m Message, kind Kind) error {
	for wait := time.Second / 2; ; wait = min(2*wait, 8*time.Second) {
		if err := s.send(ctx, m, kind); !errors.Is(err, ErrLater) || !routine.Sleep(ctx, wait) {
			return err
		}
	}
}

// pace waits until the node's rate limit allows a pass to send a message. It returns false if that takes longer than
// within.
//
// Passes and sign-in codes share one token bucket, in which sign-in codes have priority. A pass takes a token only when the
// bucket is full, and never reserves a future token. A sign-in code therefore either finds the spare token or gets the next
// one.
func (s *Sender) pace(ctx context.Context, within time.Duration) bool {
	if within <= 0 || s.cfg.Rate == 0 {
		return within > 0
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	select {
	case s.pacing <- struct{}{}:
		defer func() { <-s.pacing }()
	case <-ctx.Done():
		return false
	}
	for {
		missing := rateBurst - s.rate.Tokens()
		if missing <= 0 && s.rate.Allow() {
			return true
		}
		if !routine.Sleep(ctx, time.Duration(missing*float64(time.Minute))/time.Duration(s.cfg.Rate)+time.Microsecond) {
			return false
		}
	}
}

// send sends a message, and records the outcome in a metric and a span. The span leaves out the server's reply, which may
// name the recipient.
func (s *Sender) send(ctx context.Context, m Message, kind Kind) error {
	ctx, span := s.tracer.Start(ctx, "mail.send", trace.WithSpanKind(trace.SpanKindClient))
	defer span.End()
	outcome := "sent"
	err := s.deps.Send(ctx, m)
	if err != nil {
		outcome = "rejected"
		if errors.Is(err, ErrServer) {
			outcome = "failed"
		}
		span.SetStatus(codes.Error, outcome)
	}
	span.SetAttributes(attribute.String("punchclock.mail.kind", string(kind)), attribute.String("punchclock.mail.outcome", outcome))
	s.count(ctx, outcome, 1)
	return err
}
