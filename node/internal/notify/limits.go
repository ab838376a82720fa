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

// The limits of a company's mail are sliding windows over slots in the database, so they hold across nodes and restarts.
// A pass reserves a slot for each message under the company's lock, and releases those that it did not use. Invitations,
// warnings of new devices and digests are counted apart, so that one class cannot hold up another.
const (
	// ReinviteAfter is the pause between two invitations to one address.
	ReinviteAfter = 10 * time.Minute
	// SlotAge is the longest window.
	SlotAge = 24 * time.Hour

	invitationsPerDay = 10 // to one mailbox
	messagesPerHour   = 30 // to one mailbox: one in every search at the default interval
	retryLimited      = 5 * time.Minute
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

// limit allows a number of messages in a window. It is also the key of their count.
type limit struct {
	class  Kind
	of     string // a digest, or empty for the company
	window time.Duration
	most   int // zero for any number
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
			if !strings.HasPrefix(s.ID, id) { // a transaction whose commit was not confirmed is run again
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

// release gives back the unused slots, also while the node stops.
func (p *pass) release(ctx context.Context) error {
	if len(p.slots) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), storeTimeout)
	defer cancel()
	return p.deps.Store.ReleaseMail(ctx, p.company, slices.Collect(maps.Values(p.slots)))
}
