package workload

import (
	"fmt"
	"slices"
	"sync"
	"time"
)

// Kind is a kind of write. The kind of an errand's step is its route.
type Kind string

// The kinds of writes.
const (
	Punch         Kind = "punch"
	Correction    Kind = "correction"
	Decision      Kind = "decision on a correction"
	Shift         Kind = "shift"
	OpenShift     Kind = "open shift"
	Claim         Kind = "claim"
	ClaimApproval Kind = "approval of a claim"
	Leave         Kind = "leave request"
	LeaveApproval Kind = "approval of leave"
	ImportedHire  Kind = "imported employee"
	ImportedPunch Kind = "imported punch"
	SignIn        Kind = "sign-in"
	SignOut       Kind = "sign-out"
	Closing       Kind = "closing"
)

// Outcome is what a user knows about a write after its last attempt.
type Outcome string

// The outcomes.
const (
	Acknowledged Outcome = "acknowledged"
	Refused      Outcome = "refused"
	Unknown      Outcome = "unknown" // the user gave up after a 503, or without a response
)

// Write is one thing that a user tried to store.
type Write struct {
	Company  string    `json:"company"`
	Kind     Kind      `json:"kind"`
	Key      string    `json:"key"` // unique among the company's writes of this kind
	Outcome  Outcome   `json:"outcome"`
	Attempts []Attempt `json:"attempts"`
	// Forgotten says that the write was acknowledged after the backup that has been restored. Its outcome is unknown again.
	Forgotten bool `json:"forgotten,omitempty"`

	leaves *fact  // nil unless it is a step of an errand
	punch  object // nil unless it is a punch
}

// Attempt is one request of a Write.
type Attempt struct {
	Sent     time.Time `json:"sent"`
	Ended    time.Time `json:"ended"`
	Node     string    `json:"node"`
	Response string    `json:"response"`
}

// Rule is a promise that the product must keep.
type Rule string

// The rules that a Workload checks.
const (
	ExactlyOnce      Rule = "an acknowledged write is stored exactly once"
	RefusedIsAbsent  Rule = "a finally refused write is absent"
	AtMostOnce       Rule = "a write without a verdict is stored at most once"
	NothingInvented  Rule = "everything that is stored was sent"
	RightVerdict     Rule = "a write is finally refused if, and only if, its sender is at fault"
	NoInternalError  Rule = "no write gets status 500"
	DaysEqualRebuild Rule = "days equal a rebuild"
	ClosedStaysSame  Rule = "the totals of a closed period never change"
	SealsVerify      Rule = "every closed period has a seal that verifies"
	FeedIsWhole      Rule = "the consumer of the feed ends with the days of the database"
	WebhookIsWhole   Rule = "the webhook delivers every change of the feed"
	EndedStaysEnded  Rule = "access that was ended stays ended, unless a restore has lost that change"
	PayAddsUp        Rule = "the paid files and the feed add up to the hours worked, or the checklist says why not"
	RestoreIsKnown   Rule = "after a restore, webhooks wait and owners are asked to review access"
	EverythingWorks  Rule = "everything works through every node"
)

// Violation is a broken rule.
type Violation struct {
	Rule     Rule      `json:"rule"`
	Company  string    `json:"company"`
	Detail   string    `json:"detail"`
	Attempts []Attempt `json:"attempts,omitempty"` // of the write that it concerns
}

func (w Write) violates(rule Rule, detail string) Violation {
	return Violation{Rule: rule, Company: w.Company, Detail: fmt.Sprintf("%s %s %s", w.Kind, w.Key, detail), Attempts: w.Attempts}
}

// ledger collects the writes, and the violations that users notice while they work.
type ledger struct {
	mu         sync.Mutex // guards the fields below
	writes     []Write
	violations []Violation
}

func (l *ledger) add(w Write) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.writes = append(l.writes, w)
}

func (l *ledger) report(found ...Violation) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.violations = append(l.violations, found...)
}

func (l *ledger) forget(backup time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for i := range l.writes {
		if w := &l.writes[i]; w.Outcome == Acknowledged && w.Attempts[len(w.Attempts)-1].Ended.After(backup) {
			w.Outcome = Unknown
			w.Forgotten = true
		}
	}
}

func (l *ledger) all() []Write {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.writes)
}

func (l *ledger) of(company string) []Write {
	return slices.DeleteFunc(l.all(), func(w Write) bool { return w.Company != company })
}

func (l *ledger) reported() []Violation {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.violations)
}
