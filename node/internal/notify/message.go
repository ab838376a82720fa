package notify

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// Message is an e-mail in plain text.
type Message struct {
	To, Subject, Body string
	Unsubscribe       string // a URL, or empty
}

// maxLines bounds the notices of one kind that a message lists. The rest are counted.
const maxLines = 50

func (p *pass) message(to *Contact, subject, body string) Message {
	link := p.cfg.BaseURL + SubscriptionPath + "?" + linkQuery(p.company, to)
	return Message{
		To: to.Email, Subject: oneLine(p.profile.Name) + ": " + subject, Unsubscribe: link,
		Body: body + "\n-- \n" + languageOf(to, p.profile.Country).say("footer") + "\n" + link + "\n",
	}
}

func (p *pass) invitation(to *Contact, code string, ends time.Time) Message {
	l := languageOf(to, p.profile.Country)
	// Going back 36 hours gives a date throughout which the code is valid in every time zone.
	lastDay := attendance.DateOf(ends.UTC().Add(-36 * time.Hour))
	body := fmt.Sprintf(l.say("welcome"), oneLine(to.Name), oneLine(p.profile.Name), p.cfg.BaseURL+"/#code="+code, l.date(lastDay))
	return p.message(to, l.say(string(Invitation)), body)
}

// digest lists notices under a heading for each kind. It leaves out reasons and the kind of leave, which are private.
func (p *pass) digest(to *Contact, list []*Notice) Message {
	l := languageOf(to, p.profile.Country)
	slices.SortFunc(list, func(a, b *Notice) int {
		return cmp.Or(cmp.Compare(a.topic(), b.topic()), cmp.Compare(a.From, b.From), cmp.Compare(a.Employee, b.Employee), a.Made.Compare(b.Made))
	})
	warning := list[0].Kind == NewDevice
	var headings, sections []string
	for len(list) > 0 {
		topic := list[0].topic()
		count := len(list)
		if next := slices.IndexFunc(list, func(n *Notice) bool { return n.topic() != topic }); next >= 0 {
			count = next
		}
		headings = append(headings, l.say(topic))
		sections = append(sections, p.section(l, to, list[:count]))
		list = list[count:]
	}
	// A warning about a new device has no unsubscribe link, because unsubscribing does not stop such warnings.
	if warning {
		return Message{To: to.Email, Subject: oneLine(p.profile.Name) + ": " + headings[0], Body: sections[0]}
	}
	return p.message(to, strings.Join(headings, " · "), strings.Join(sections, "\n"))
}

func (p *pass) section(l language, to *Contact, list []*Notice) string {
	first := list[0]
	lines := []string{l.say(first.topic()), ""}
	for _, n := range list[:min(len(list), maxLines)] {
		lines = append(lines, "- "+p.line(l, to, n))
	}
	if len(list) > maxLines {
		lines = append(lines, fmt.Sprintf(l.say("more"), len(list)-maxLines))
	}
	hint := "details"
	path := "/"
	switch {
	case first.Kind == NoShow:
		dates := url.Values{"from": {first.From.String()}, "to": {list[len(list)-1].From.String()}}
		hint = "offline"
		path = "/board/timesheets?" + dates.Encode()
	case first.Kind == NewDevice:
		hint = "not_you"
	case first.Kind == MissingOut:
		hint = "correct"
	case first.Kind == CorrectionRequested && first.Dispute:
		path = "/board/requests"
	case first.Kind.forManagers():
		hint = "decide"
		path = "/board/requests"
	}
	return strings.Join(append(lines, "", l.say(hint), p.cfg.BaseURL+path, ""), "\n")
}

func (p *pass) line(l language, to *Contact, n *Notice) string {
	if n.Kind == NewDevice {
		companyZone := p.state.On(n.From).Zone
		at := n.Made.UTC()
		if place, err := zone.Load(cmp.Or(to.Zone, companyZone)); err == nil {
			at = at.In(place)
		}
		return oneLine(fmt.Sprintf("%s (%s) %s", at.Format(l.say("date")+", 15:04"), at.Location(), n.Device))
	}
	text := l.date(n.From) + l.shifts(n)
	if n.To > n.From {
		text += " – " + l.date(n.To)
	}
	if n.Kind == NoShow {
		for _, shift := range n.Day.Shifts {
			text += ", " + shift.Start.Format("15:04") + "–" + shift.End.Format("15:04")
		}
		if len(n.Day.Shifts) > 0 {
			companyZone := p.state.On(n.From).Zone
			if n.Day.Zone != cmp.Or(to.Zone, companyZone) {
				text += " (" + n.Day.Zone + ")"
			}
		}
	}
	if n.Kind.forManagers() {
		text = oneLine(cmp.Or(p.people[n.Employee].Name, n.Employee)) + ": " + text
	}
	return text
}

// oneLine keeps a name from starting a line or a header of its own, or from reordering the text around it.
func oneLine(name string) string {
	return strings.Join(strings.FieldsFunc(name, func(r rune) bool {
		return unicode.In(r, unicode.White_Space, unicode.Cc, unicode.Bidi_Control)
	}), " ")
}
