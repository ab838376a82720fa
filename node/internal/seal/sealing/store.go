package sealing

import (
	"context"
	"slices"
	"time"

	"golang.org/x/mod/sumdb/tlog"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/seal"
)

type queue interface {
	// SealsDue returns companies of a home whose work has become due after since, those that have waited longest first.
	SealsDue(ctx context.Context, home string, since time.Time, limit int) ([]Due, error)
	// SealNext appends a company's next entries in one transaction, and reports whether there may be more. A
	// statement that has to wait, for a fold or for seal.Recent, does not count as more, but keeps the company due.
	SealNext(ctx context.Context, home, company string, k *seal.Keys) (appended int, more bool, err error)
	// PostponeSeals delays a company's work, so that its failure does not hold up other companies.
	PostponeSeals(ctx context.Context, home, company string, by time.Duration) error
}

type checkStore interface {
	SealPeriods(ctx context.Context, home, company string) ([]seal.Period, error)
	// SealRows returns rows from an index on, up to limit or PageBytes. Only closings, reopenings and entries of these
	// periods have their bodies.
	SealRows(ctx context.Context, home, company string, from int64, periods []string, limit int) ([]seal.Row, error)
	// Statements returns a page of the rows of some employees in a period from an index on, and whether more may follow.
	Statements(ctx context.Context, home, company, period string, employees []string, from int64) (rows []seal.Row, more bool, err error)
	// SealedPeople returns, in order, the ids that are in the roster or have a day, a document or a statement.
	SealedPeople(ctx context.Context, home, company, after string, limit int) ([]string, error)
	Evidence(ctx context.Context, home, company string, employees []string, from, to attendance.Date) (*seal.Evidence, error)
	// EvidenceOfPay is like Evidence, and also fills in Paid from the same snapshot.
	EvidenceOfPay(ctx context.Context, home, company string, employees []string, from, to attendance.Date) (*seal.Evidence, error)
	// Removals returns how far retention reaches, and the time of the latest erasure of any person.
	Removals(ctx context.Context, home, company string) (*seal.Removals, error)
	// Fates looks up some punches of a statement that was sealed at a time.
	Fates(ctx context.Context, home, company string, punches []*seal.Moved, sealedAt time.Time) ([]seal.Fate, error)
}

// Due is a company with work.
type Due struct {
	Company string
	Waited  time.Duration // since the work arose, or since its last step
}

// MaxUnconfirmed bounds the people whom a Status names.
const MaxUnconfirmed = 20

// Status is a period's seal as a manager sees it.
type Status struct {
	seal.Period
	Failing     bool // the company's sealing has failed, and waits for another attempt
	Amendments  int
	Waiting     int // people who have not confirmed their latest statement
	Unconfirmed []NamedEmployee
}

// NamedEmployee is an employee with the name in the roster.
type NamedEmployee struct {
	Employee string `json:"employee"`
	Name     string `json:"name,omitempty"`
}

// Own is a period as an employee sees it.
type Own struct {
	seal.Period
	Entry       *int64    // the index of the employee's latest statement
	ConfirmedAt time.Time // when the employee confirmed that statement
	// Removed is set if there is no Entry, and an erasure or retention would have removed one.
	Removed seal.Absent
}

// These are the most entries in a Page, for a whole period and for one person.
const (
	PeriodPage = 64
	// A person's file keeps only the latest entries. There can be many, because every punch after an early closing causes
	// an amendment.
	PersonPage = 50
)

// PageBytes ends a page of rows early: the row with which their stored size reaches it is the last. A full page of
// ordinary statements is smaller.
const PageBytes = 512 << 10

// Query selects entries of a period.
type Query struct {
	Company, Period string
	// Employee selects one person's statements and the reopenings.
	Employee string
	// From and Head are set for every page after the first. From is the index at which the page starts. Head is the first
	// page's Head, so that all proofs refer to the same tree.
	From int64
	Head seal.Head
	// Since is the size of an earlier tree for which the Page should have a consistency proof, or 0.
	Since int64
}

// Page has entries in the order of their indexes, with their proofs.
type Page struct {
	Head        seal.Head
	Items       []seal.Item
	Consistency tlog.TreeProof
	People      map[string]string // only for one person
	More        bool              // another page may follow
}

// Small reports whether the page is a whole file, and short enough to be buffered.
func (p *Page) Small() bool {
	return !p.More && !slices.ContainsFunc(p.Items, func(it seal.Item) bool { return it.Packed() })
}
