package workload

import (
	"context"
	"math/rand/v2"
	"net/http"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// user sends the requests of one journey.
type user struct {
	*company
	// onlyNode takes all writes, and they are retried for as long as the context lasts. If it is empty, each write begins
	// at a random node, and the user may give up.
	onlyNode string
}

// patience is how long a user retries a write.
const patience = 15 * time.Second

// expectation is the verdict that a write deserves.
type expectation int

const (
	valid     expectation = iota
	invalid               // it must be refused
	contested             // it may lose a race with another user
)

// intent is a write that a user is about to send.
type intent struct {
	kind Kind
	key  string
	request
	expect expectation
	// verdict translates the response of a route whose status does not say what became of the write. It may be nil.
	verdict func(response) response
	// leaves is set for a step of an errand. It is called after the last attempt, whose response may hold a new credential.
	leaves func() fact
	punch  object // the body, if it is a punch
}

// write sends a write, enters it in the ledger, and reports whether it was acknowledged. One user in five gives up after
// the first attempt, because a retry would hide what a failed attempt has left behind.
func (u user) write(ctx context.Context, in intent) bool {
	if ctx.Err() != nil {
		return false
	}
	w := Write{Company: u.id, Kind: in.kind, Key: in.key, Outcome: Unknown, punch: in.punch}
	giveUpAt := time.Now().Add(u.cfg.slowed(patience))
	if rand.IntN(5) == 0 {
		giveUpAt = time.Now()
	}
	for node := u.api.anyNode(); ; node = u.api.nodeAfter(node) {
		if u.onlyNode != "" {
			node = u.onlyNode
		}
		u.attempt(ctx, node, in, &w)
		givesUp := u.onlyNode == "" && time.Now().After(giveUpAt)
		if w.Outcome != Unknown || givesUp || !routine.Sleep(ctx, retryPause) {
			break
		}
	}

	if in.leaves != nil {
		w.leaves = new(in.leaves())
		// Many of these routes take no id from their caller, so they refuse a retry that finds its first attempt applied.
		if w.Outcome == Refused && len(w.Attempts) > 1 {
			w.Outcome = Unknown
		}
	}
	u.ledger.add(w)
	if (in.expect == valid && w.Outcome == Refused) || (in.expect == invalid && w.Outcome == Acknowledged) {
		u.ledger.report(w.violates(RightVerdict, "was "+string(w.Outcome)))
	}
	return w.Outcome == Acknowledged
}

func (u user) attempt(ctx context.Context, node string, in intent, w *Write) {
	sent := time.Now()
	got := u.api.send(ctx, node, in.request)
	if in.verdict != nil {
		got = in.verdict(got)
	}
	w.Attempts = append(w.Attempts, Attempt{Sent: sent, Ended: time.Now(), Node: node, Response: got.String()})
	if got.status == http.StatusInternalServerError {
		u.ledger.report(w.violates(NoInternalError, "got "+got.String()))
	}
	if got.final() {
		w.Outcome = Refused
	}
	noteResponse(ctx, in.request, got)
	if !got.ok() {
		return
	}

	w.Outcome = Acknowledged
	u.api.working.Store(&node)
	switch in.kind {
	case Punch, ImportedPunch:
		u.advance(Punching)
	case Correction, Decision, Shift, OpenShift, Claim, ClaimApproval, Leave, LeaveApproval, ImportedHire, Closing:
		u.advance(Saving)
	default: // the others need not take the company's lock, so they do not show that changes get through
	}
}
