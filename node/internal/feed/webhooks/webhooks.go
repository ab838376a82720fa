// Package webhooks has the rules for the webhooks that a company's owners manage: which are valid, who may change which,
// and what is kept of a delivery's result. It sends nothing; node/internal/feed delivers both these webhooks and the operator's.
package webhooks

import (
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

const (
	// MaxPerCompany bounds the owners' webhooks of one company, because each multiplies the requests that a change causes.
	MaxPerCompany = 5
	// MaxURL is the longest URL in characters, the same as for the operator's webhooks.
	MaxURL = 2000
	// TestInterval is the shortest time between two test deliveries of a webhook, so that they cannot flood a server.
	TestInterval = 10 * time.Second
	// TestKind is the kind of a test delivery. No change in the feed has it.
	TestKind = "test"
)

// Kinds are the kinds of change that a webhook can ask for.
var Kinds = []string{"day", "correction", "decision", "adjustment", "pay", "period", "erasure", "retention"}

// NoticePrefix begins the kinds of notices, which package notify sends. They are not in the feed.
const NoticePrefix = "notice."

// NoticeKinds are the notices that a webhook can ask for. Invitations, sign-in codes and warnings about devices must never be
// among them, because they concern a person's access.
var NoticeKinds = []string{
	"notice.start_window_reminder", "notice.clock_in_reminder", "notice.clock_out_reminder",
	"notice.correction_requested", "notice.correction_accepted", "notice.correction_refused",
	"notice.leave_pending", "notice.leave_approved", "notice.leave_declined", "notice.leave_cancelled",
	"notice.rota_changed", "notice.rota_claimed", "notice.rota_declined",
}

// Target says which changes a webhook gets, and where.
type Target struct {
	URL   string   `json:"url,omitempty"`
	Kinds []string `json:"kinds"`
}

// Webhook is a webhook as owners see it, which is without its secret. The operator's webhooks are also shown without their
// URL, which may hold a secret or a name in the nodes' network.
type Webhook struct {
	Name string `json:"webhook"`
	Target
	Operator bool `json:"operator"`
	Disabled bool `json:"disabled"` // its receiver answered 410
	// MadeBy is the person who chose the URL, at the time MadeAt. It is empty once that person has been erased.
	MadeBy     string    `json:"made_by,omitempty"`
	MadeByName string    `json:"made_by_name,omitempty"`
	MadeAt     time.Time `json:"made_at,omitzero"`
	Orphaned   bool      `json:"orphaned,omitzero"` // it sends nothing, because its maker is no longer an owner
	Waiting    int       `json:"waiting"`
	GivenUp    int       `json:"given_up"`
	TestAt     time.Time `json:"-"` // when a test delivery was last asked for
	Testing    bool      `json:"testing"`
	Results    []Result  `json:"results"`
}

// Op is what a request does to a webhook. The audit log shows it after the webhook's name.
type Op string

// The things that an owner can do.
const (
	Add    Op = "added"
	Change Op = "changed"
	Remove Op = "removed"
	Test   Op = "tested"
)

// Request is an owner's request about one webhook.
type Request struct {
	Op     Op
	Name   string
	Target Target // for Add and Change
	Secret string // for Add
	By     string // the id of the person who asks
	At     time.Time
}

// Decide returns the webhook as it is after the request, or why the request is refused. all are the company's webhooks.
func (r *Request) Decide(all []Webhook) (Webhook, error) {
	if !punch.ValidSource(r.Name) {
		return Webhook{}, punch.InvalidField("webhook", punch.NameRule)
	}
	if r.Op == Add {
		return r.add(all)
	}
	i := slices.IndexFunc(all, func(w Webhook) bool { return w.Name == r.Name })
	switch {
	case i < 0:
		return Webhook{}, punch.Errorf(punch.NotFound, "the company has no webhook %s", r.Name)
	case all[i].Operator:
		return Webhook{}, punch.Errorf(punch.Forbidden, "the webhook %s belongs to the operator, who manages it with `punchclock webhook`", r.Name)
	case r.Op == Change:
		return r.change(all[i])
	case r.Op == Test:
		return r.test(all[i])
	default:
		return all[i], nil
	}
}

func (r *Request) add(all []Webhook) (Webhook, error) {
	owned := 0
	for i := range all {
		if all[i].Name == r.Name {
			return Webhook{}, noRoom("the company already has a webhook %s: choose another name", r.Name)
		}
		if !all[i].Operator {
			owned++
		}
	}
	if owned >= MaxPerCompany {
		return Webhook{}, noRoom("the company already has %d webhooks: remove one first", MaxPerCompany)
	}
	return r.change(Webhook{Name: r.Name})
}

// noRoom returns a conflict with the company's other webhooks.
func noRoom(format string, args ...any) error {
	err := punch.Errorf(punch.Conflict, format, args...)
	err.Field = "webhook"
	return err
}

// change also resumes the webhook and retries what was given up, because owners have no command for a replay.
func (r *Request) change(w Webhook) (Webhook, error) {
	if err := CheckURL("url", r.Target.URL); err != nil {
		return Webhook{}, err
	}
	offered := slices.Concat(Kinds, NoticeKinds)
	kinds := slices.DeleteFunc(slices.Clone(offered), func(kind string) bool { return !slices.Contains(r.Target.Kinds, kind) })
	if len(kinds) == 0 || len(kinds) != len(r.Target.Kinds) {
		return Webhook{}, punch.InvalidField("kinds", "must list one or more of %s, each only once", strings.Join(offered, ", "))
	}
	// Whoever changes the URL becomes the maker. Otherwise an owner could have the data sent to a server of her own under
	// a colleague's name. Saving a former owner's webhook is the way to keep it.
	if w.URL != r.Target.URL || w.Orphaned {
		w.Orphaned = false
		w.MadeBy = r.By
		w.MadeByName = ""
		w.MadeAt = r.At
	}
	w.Target = Target{URL: r.Target.URL, Kinds: kinds}
	w.Disabled = false
	w.Waiting += w.GivenUp
	w.GivenUp = 0
	return w, nil
}

func (r *Request) test(w Webhook) (Webhook, error) {
	if w.Disabled {
		return Webhook{}, punch.Errorf(punch.Conflict, "the webhook %s is disabled because its receiver answered 410: save it again to resume it", w.Name)
	}
	if w.Orphaned {
		return Webhook{}, punch.Errorf(punch.Conflict, "the webhook %s waits because its maker is no longer an owner: save it again to keep it", w.Name)
	}
	if wait := w.TestAt.Add(TestInterval).Sub(r.At); wait > 0 {
		return Webhook{}, punch.Retryable(punch.RateLimited, wait, "this webhook was tested a moment ago; retry after the time in Retry-After", nil)
	}
	w.TestAt = r.At
	w.Testing = true
	return w, nil
}

// CheckURL refuses a URL to which no delivery could succeed. It resolves no name, so the nodes' network is protected not
// by this check but by the one that the sender makes when it connects.
func CheckURL(field, address string) error {
	u, err := url.Parse(address)
	switch {
	case err != nil || u.Scheme != "https" || u.Hostname() == "" || len(address) > MaxURL:
		return punch.InvalidField(field, "must be an https URL of at most %d characters", MaxURL)
	case strings.ContainsFunc(address, func(r rune) bool { return r <= ' ' || r > '~' }):
		return punch.InvalidField(field, "must be ASCII without spaces; encode other characters")
	case u.User != nil:
		return punch.InvalidField(field, "must not contain a user or a password; receivers check the signature")
	}
	ip, err := netip.ParseAddr(u.Hostname())
	if (err == nil && !Public(ip)) || strings.EqualFold(u.Hostname(), "localhost") {
		return punch.InvalidField(field, "must have a public address")
	}
	return nil
}

// Host returns the part of the URL that may be logged. The path and the query may hold a secret of the receiver.
func (t Target) Host() string {
	u, err := url.Parse(t.URL)
	if err != nil {
		return ""
	}
	return u.Host
}
