package notify

import (
	"context"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
)

// mostInstant bounds the reminders, and separately the events, of one pass. The rest follow in the next round.
const mostInstant = 2000

// instantPass sends what is due in one company, and finds out when the next reminder may be.
type instantPass struct {
	*Instant
	home, company string
	now, retry    time.Time
	wake          time.Time

	audience Audience
	people   map[string]*Contact
	managers []*Contact
}

func (p *instantPass) wakeAt(at time.Time) {
	if !at.IsZero() && (p.wake.IsZero() || at.Before(p.wake)) {
		p.wake = at
	}
}

// run reads everything that it needs before it folds, so that little time passes between a reminder's proof and its message.
func (p *instantPass) run(whole context.Context) (err error) {
	ctx, cancel := p.Tempo.WithTimeout(whole, 2*storeTimeout)
	defer cancel()
	if p.audience, err = p.Store.Audience(ctx, p.home, p.company, p.now.Add(-InstantAge), p.now); err != nil {
		return err
	}
	reminders := p.candidates()
	events := p.dueEvents()
	if len(reminders)+len(events) == 0 {
		return nil
	}
	if err := p.readPeople(ctx, slices.Concat(reminders, events)); err != nil {
		return err
	}
	signer, err := p.currentSigner(ctx)
	if err != nil {
		return err
	}
	if reminders, err = p.confirmed(ctx, p.heard(reminders)); err != nil {
		return err
	}
	list := append(reminders, p.heard(events)...)
	if len(list) == 0 {
		return nil
	}
	if list, err = p.Store.MarkSent(ctx, p.company, list, p.now); err != nil {
		return err
	}
	p.send(whole, list, signer)
	return nil
}

func (p *instantPass) isSent(n *Notice) bool { return p.audience.Sent[[2]string{n.Employee, n.Key()}] }

// dueEvents holds an edit back until retryEvery has passed without another, because a manager changes a week cell by cell.
func (p *instantPass) dueEvents() (list []*Notice) {
	for _, n := range p.audience.Events {
		settled := n.Made.Add(p.retry.Sub(p.now))
		if n.Unsettled && settled.After(p.now) {
			p.wakeAt(settled)
		} else if !p.isSent(n) {
			list = append(list, n)
		}
	}
	return list
}

// heard filters before it cuts, because notices that nobody hears are never marked, and would fill every pass.
func (p *instantPass) heard(list []*Notice) []*Notice {
	list = slices.DeleteFunc(list, p.isUnheard)
	if len(list) > mostInstant {
		p.wakeAt(p.now)
	}
	return list[:min(len(list), mostInstant)]
}

// candidates returns the reminders that the stored days call for now.
func (p *instantPass) candidates() (list []*Notice) {
	for i := range p.audience.Days {
		day := &p.audience.Days[i]
		if at := nextLook(day, p.now); at.IsZero() || at.After(p.now) {
			p.wakeAt(at)
		} else {
			p.wakeAt(p.retry) // the sweep is late
		}
		for _, n := range remindersOf(day) {
			if n.period.from.After(p.now) {
				p.wakeAt(n.period.from)
			} else if n.period.holds(p.now) && !p.isSent(n) {
				list = append(list, n)
			}
		}
	}
	return list
}

func (p *instantPass) readPeople(ctx context.Context, list []*Notice) (err error) {
	employees := make([]string, len(list))
	for i, n := range list {
		employees[i] = n.Employee
	}
	p.people, err = p.Store.Addressees(ctx, p.home, p.company, employees)
	p.managers = managersAmong(p.people)
	return err
}

// confirmed keeps the reminders that the committed punches still call for, and whose punch no device can be holding.
func (p *instantPass) confirmed(ctx context.Context, candidates []*Notice) (list []*Notice, _ error) {
	if len(candidates) == 0 {
		return nil, nil
	}
	rules, days, err := p.Store.FoldReminded(ctx, p.home, p.company, candidates, p.now)
	if err != nil {
		return nil, err
	}
	company := Company{Company: rules}
	for _, n := range candidates {
		if current := company.confirm(n, days[n.Employee], p.now); current != nil {
			list = append(list, current)
		} else {
			p.wakeAt(p.retry)
		}
	}
	return list, nil
}

// recipients returns those whom a notice is for, whatever their channels are.
func (p *instantPass) recipients(n *Notice) []*Contact {
	return slices.DeleteFunc(n.recipients(p.people[n.Employee], p.managers), func(to *Contact) bool { return to.Left })
}

// isUnheard reports whether a notice would cause no message.
func (p *instantPass) isUnheard(n *Notice) bool {
	recipients := p.recipients(n)
	listens := func(to *Contact) bool { return len(p.audience.Choices[to.ID].Devices) > 0 || p.wantsMail(to, n) }
	return !slices.ContainsFunc(recipients, listens) && (len(recipients) == 0 || len(p.hooksFor(n)) == 0)
}

func (p *instantPass) wantsMail(to *Contact, n *Notice) bool {
	return n.Kind.isReminder() && p.audience.Choices[to.ID].Mail && p.Mail != nil && to.Email != "" && !to.Off
}

// hooksFor returns the webhooks that have asked for a notice. Only the kinds in webhooks.NoticeKinds can be asked for.
func (p *instantPass) hooksFor(n *Notice) (hooks []*webhooks.Active) {
	for i := range p.audience.Hooks {
		if hook := &p.audience.Hooks[i]; slices.Contains(hook.Kinds, n.Kind.ForWebhooks()) {
			hooks = append(hooks, hook)
		}
	}
	return hooks
}

// ForWebhooks returns the name under which a webhook asks for the kind.
func (k Kind) ForWebhooks() string { return webhooks.NoticePrefix + string(k) }
