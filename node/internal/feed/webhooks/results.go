package webhooks

import (
	"cmp"
	"context"
	"slices"
	"time"
)

// MaxResults is how many results a webhook keeps. They share one column, which each pass of the sender rewrites.
const MaxResults = 20

// Outcome says how an attempt ended. Owners get it instead of the error's text, which can quote the response or name an
// address in the nodes' network.
type Outcome string

// The outcomes.
const (
	Delivered Outcome = "delivered"
	Refused   Outcome = "refused" // the status was not 2xx
	// NoPublicAddress stands for both an unknown name and a private address, so that the outcome does not say which names
	// exist in the nodes' network.
	NoPublicAddress Outcome = "no_public_address"
	BadCertificate  Outcome = "bad_certificate"
	NoResponse      Outcome = "no_response"
)

// Result is what is kept of one attempt to deliver. It names no employee, so an erasure need not look into it.
type Result struct {
	At      time.Time `json:"at"`
	Seq     int64     `json:"seq"` // 0 for a test
	Kind    string    `json:"kind"`
	Outcome Outcome   `json:"outcome"`
	Status  int       `json:"status,omitzero"`
}

// Latest returns the newest MaxResults of both lists, the newest first. It drops duplicates, so that a transaction may be
// repeated. The latest test always stays, because a busy webhook would push it out before the owner has seen it.
func Latest(stored, added []Result) []Result {
	all := slices.Concat(stored, added)
	slices.SortFunc(all, func(a, b Result) int {
		if a.At.Equal(b.At) {
			return cmp.Compare(b.Seq, a.Seq)
		}
		return b.At.Compare(a.At)
	})
	all = slices.CompactFunc(all, func(a, b Result) bool { return a.At.Equal(b.At) && a.Seq == b.Seq })
	if test := slices.IndexFunc(all, func(r Result) bool { return r.Kind == TestKind }); test >= MaxResults {
		all[MaxResults-1] = all[test]
	}
	return all[:min(len(all), MaxResults)]
}

// Active is an owner's webhook as the sender needs it.
type Active struct {
	Home, Company, Name string
	Target
	Secret, OldSecret string
	NextSeq           int64
	ChangedAt         time.Time
	Behind            bool      // it has new changes, or deliveries that are due
	Waiting           bool      // it has deliveries that wait for a retry, whether or not they are due
	TestAt            time.Time // when the test that is still to be sent was asked for, or zero
}

// News says whose webhooks a round of the sender should read.
type News struct {
	// Recent lists the companies whose feed or webhooks have changed in the last minute or two.
	Recent []string
	// Turn lists the next few companies that have webhooks. Next is where the following turn begins.
	Turn []string
	Next string
	// Hold, unless it is nil, is the reason why no webhook may be served.
	Hold error
}

// Queue extends feed.WebhookStore with the owners' webhooks. A sender whose store lacks it serves only the operator's.
type Queue interface {
	// WebhookNews returns the news of a home. after is the Next of the previous call, or empty.
	WebhookNews(ctx context.Context, home, after string) (News, error)
	// OwnersWebhooks returns the owners' webhooks of some companies, except disabled ones and those of companies that are moving.
	OwnersWebhooks(ctx context.Context, home string, companies []string) ([]Active, error)
	// SaveResults adds to the results of a webhook, and notes that the test of w.TestAt has been sent.
	SaveResults(ctx context.Context, w *Active, results []Result) error
}
