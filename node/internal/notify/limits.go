package notify

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A company's mail is rate-limited with sliding windows. Each message takes a slot, which is a row in the database, so the
// limits hold across nodes and restarts. Before it sends, a pass reserves a slot for each of its messages in one
// transaction, and afterwards it releases the slots that it did not use. Invitations, sign-in codes, warnings about new
// devices and digests are counted separately, so that one class of message cannot use up the limit of another. That
// matters most for sign-in codes, which anyone can ask for.
const (
	// ReinviteAfter is the pause between two invitations to one address.
	ReinviteAfter = 10 * time.Minute
	// SlotAge is the longest window.
	SlotAge = 24 * time.Hour

	// invitationsPerDay is the limit for one mailbox.
	invitationsPerDay = 10
	// messagesPerHour is the limit for one mailbox in each of the other classes. It allows one message in every round at
	// the default interval.
	messagesPerHour = 30
	// retryLimited is how long a message waits after a limit has held it back.
	retryLimited = 5 * time.Minute
)

// Slot is a message that counts against the limits.
type Slot struct {
	Employee string    `json:"-"`
	ID       string    `json:"-"`
	At       time.Time `json:"-"`
	Class    Kind      `json:"class,omitempty"`
	// Address and Mailbox are digests. Addresses that differ only in a +tag share a mailbox.
	Address string `json:"address"`
	Mailbox string `json:"mailbox"`
}

func (p *pass) slot(to envelope, id string) Slot {
	digest := func(address string) string {
		sum := sha256.Sum256([]byte(p.company + " " + strings.ToLower(address)))
		return hex.EncodeToString(sum[:8])
	}
	local, domain, _ := strings.Cut(to.Email, "@")
	local, _, _ = strings.Cut(local, "+")
	return Slot{Employee: to.ID, ID: id, At: p.began, Class: to.class, Address: digest(to.Email), Mailbox: digest(local + "@" + domain)}
}

// limit allows a number of messages in a window. reserve also uses it as the map key under which it counts those messages.
type limit struct {
	class  Kind
	of     string // the digest of an address or a mailbox, or empty for the whole company
	window time.Duration
	most   int // zero means no limit
}

func (p *pass) limits(s Slot) []limit {
	company := limit{s.Class, "", time.Hour, p.cfg.CompanyLimit}
	if s.Class == Invitation {
		return []limit{company, {s.Class, s.Address, ReinviteAfter, 1}, {s.Class, s.Mailbox, SlotAge, invitationsPerDay}}
	}
	return []limit{company, {s.Class, s.Mailbox, time.Hour, messagesPerHour}}
}

// reserve fills p.slots for the messages that the limits allow.
func (p *pass) reserve(ctx context.Context, messages []envelope) error {
	if len(messages) == 0 {
		return nil
	}
	id := rand.Text()[:10]
	return p.deps.Store.ReserveMail(ctx, p.company, p.began, func(taken []Slot) []Slot {
		used := make(map[limit]int)
		count := func(s Slot) {
			for _, l := range p.limits(s) {
				if p.began.Sub(s.At) < l.window {
					used[l]++
				}
			}
		}
		for _, s := range taken {
			// A transaction whose commit was not confirmed is run again, and may then find the slots of its own first
			// attempt. Those must not be counted.
			if !strings.HasPrefix(s.ID, id) {
				count(s)
			}
		}
		p.slots = make(map[envelope]Slot)
		for i, to := range messages {
			s := p.slot(to, id+strconv.Itoa(i))
			if !slices.ContainsFunc(p.limits(s), func(l limit) bool { return l.most > 0 && used[l] >= l.most }) {
				p.slots[to] = s
				count(s)
			}
		}
		return slices.Collect(maps.Values(p.slots))
	})
}

// release gives back the slots that the pass did not use. It ignores the cancellation of ctx, so that it also works while
// the node shuts down.
func (p *pass) release(ctx context.Context) error {
	if len(p.slots) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), storeTimeout)
	defer cancel()
	return p.deps.Store.ReleaseMail(ctx, p.company, slices.Collect(maps.Values(p.slots)))
}
