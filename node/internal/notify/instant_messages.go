package notify

import (
	"bytes"
	"context"
	"encoding/json/v2"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
	"github.com/punchclock/punchclock/node/internal/notify/webpush"
)

// keyedSigner is a signer with the secret from which it was made.
type keyedSigner struct {
	*webpush.Signer
	secret string
}

// currentSigner reads the secret each time, because a restore may bring another.
func (s *Instant) currentSigner(ctx context.Context) (*webpush.Signer, error) {
	secret, err := s.Store.PushSecret(ctx)
	if err != nil {
		return nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.signer.secret != secret {
		signer, err := webpush.NewSigner(secret, s.BaseURL)
		if err != nil {
			return nil, err
		}
		s.signer = keyedSigner{signer, secret}
	}
	return s.signer.Signer, nil
}

// screen is what a push message is about. A locked phone shows the message, so its text has no name, date or outcome.
type screen struct {
	tag  string // a message replaces the previous one with the same tag
	text string // a key of texts
	path string // what a tap opens
}

func (k Kind) screen() screen {
	switch {
	case k.isReminder():
		return screen{"punch", string(k), "/"}
	case k.forManagers():
		return screen{"requests", "requests_wait", "/board/requests"}
	case k == ShiftsChanged:
		return screen{"shifts", string(k), "/?tab=shifts"}
	case k == ClaimDeclined:
		return screen{"shifts", "decided", "/?tab=shifts"}
	case k == CorrectionAccepted, k == CorrectionRefused:
		return screen{"hours", "decided", "/?tab=hours"}
	}
	return screen{"leave", "decided", "/?tab=leave"}
}

const (
	// A reminder expires soon, because the person may have punched at a kiosk while her phone was offline.
	reminderTTL = 10 * time.Minute
	eventTTL    = 24 * time.Hour
)

// payload is what node/web/src/sw.js reads.
type payload struct {
	Text string `json:"text"`
	Tag  string `json:"tag"`
	Path string `json:"path"`
	// The other members are for reminders. The worker shows Unsent if it holds a punch of the person, and Late after Expires.
	Company  string `json:"company,omitempty"`
	Employee string `json:"employee,omitempty"`
	Expires  int64  `json:"expires,omitzero"` // in milliseconds since 1970
	Unsent   string `json:"unsent,omitempty"`
	Late     string `json:"late,omitempty"`
}

// send hands the messages about marked notices to the courier. A person gets one push message for each tag.
func (p *instantPass) send(ctx context.Context, list []*Notice, signer *webpush.Signer) {
	pushed := make(map[[2]string]bool)
	for _, n := range list {
		recipients := p.recipients(n)
		for _, to := range recipients {
			if key := [2]string{to.ID, n.Kind.screen().tag}; !pushed[key] {
				pushed[key] = true
				for _, device := range p.audience.Choices[to.ID].Devices {
					p.hand(ctx, hostOf(device.Endpoint), func(ctx context.Context) error { return p.push(ctx, to.ID, &device, n, signer) })
				}
			}
			if p.wantsMail(to, n) {
				contact := *to // sending may change it
				p.hand(ctx, "mail", func(ctx context.Context) error { return p.Mail(ctx, p.home, p.company, &contact, n) })
			}
		}
		for _, hook := range p.hooksFor(n) {
			p.hand(ctx, hostOf(hook.URL), func(ctx context.Context) error { return p.post(ctx, hook, n, recipients) })
		}
	}
}

func (p *instantPass) hand(ctx context.Context, host string, send func(context.Context) error) {
	p.courier.hand(ctx, p.company, host, func(sending context.Context) error {
		err := send(sending)
		if !errors.Is(err, errGone) {
			p.warn(ctx, err, p.company)
		}
		return err
	})
}

func hostOf(address string) string { return webhooks.Target{URL: address}.Host() }

func (p *instantPass) push(ctx context.Context, employee string, device *Device, n *Notice, signer *webpush.Signer) error {
	l := languageOf(&Contact{Language: device.Language}, "")
	about := n.Kind.screen()
	content := payload{Text: l.say(about.text), Tag: p.company + " " + about.tag, Path: about.path}
	m := webpush.Message{Topic: content.Tag + " " + employee, TTL: eventTTL}
	now := p.Clock()
	if n.Kind.isReminder() {
		m.TTL = min(reminderTTL, n.period.until.Sub(now))
		m.Urgent = true
		content.Company = p.company
		content.Employee = employee
		content.Expires = now.Add(m.TTL).UnixMilli()
		content.Unsent = l.say("unsent")
		content.Late = l.say("late")
	}
	var err error
	if m.Payload, err = json.Marshal(content); err != nil {
		return err
	}
	r, err := device.Request(ctx, m, signer, now)
	if err != nil {
		return err
	}
	status, err := p.do(r)
	if status != http.StatusNotFound && status != http.StatusGone {
		return err
	}
	return errors.Join(errGone, p.Store.EditPushChoice(ctx, access.Node, p.company, employee, func(c *Choice, _ string) { c.Remove(device.ID()) }))
}

// post sends a notice to a webhook, in the form of a change that has no number.
func (p *instantPass) post(ctx context.Context, hook *webhooks.Active, n *Notice, recipients []*Contact) error {
	type person struct {
		Employee string `json:"employee"`
		Name     string `json:"name"`
	}
	var to []person
	for _, c := range recipients {
		to = append(to, person{c.ID, c.Name})
	}
	text := make(map[string]string)
	for i, name := range Languages {
		text[name] = language(i).say(n.topic())
	}
	now := p.Clock()
	body, err := json.Marshal(map[string]any{
		"company": p.company, "seq": 0, "kind": n.Kind.ForWebhooks(), "employee": n.Employee, "date": n.From.String(), "at": now.UTC(),
		"document": map[string]any{"name": p.people[n.Employee].Name, "to": to, "text": text, "url": p.BaseURL + n.Kind.screen().path},
	}, json.Deterministic(true))
	if err != nil {
		return err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, hook.URL, bytes.NewReader(body))
	if err != nil {
		return errors.New("the webhook's address is no URL") // the original error would quote it
	}
	id := p.company + "/" + hook.Name + "/" + url.PathEscape(n.Employee) + "/" + n.Key()
	webhooks.SetHeaders(r.Header, webhooks.Secrets{Current: hook.Secret, Old: hook.OldSecret}, id, now, body)
	_, err = p.do(r)
	return err
}

// do keeps the address out of its errors, because its path is a secret.
func (p *instantPass) do(r *http.Request) (status int, err error) {
	response, err := p.HTTP.Do(r)
	if failure, ok := errors.AsType[*url.Error](err); ok {
		return 0, fmt.Errorf("%s: %w", r.URL.Host, failure.Err)
	} else if err != nil {
		return 0, err
	}
	_ = response.Body.Close() // only the status matters
	if response.StatusCode >= http.StatusMultipleChoices {
		err = fmt.Errorf("%s answered %d", r.URL.Host, response.StatusCode)
	}
	return response.StatusCode, err
}
