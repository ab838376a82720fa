package history

import (
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"
	"uuid"

	"github.com/punchclock/punchclock/node/punch"
)

const (
	// MaxRows bounds the audit entries behind a page. An import of 100,000 people has 200 summaries.
	MaxRows = 1000
	// bulkPause is the longest time between two transactions of one bulk change.
	bulkPause = time.Minute
)

// Query selects entries. Empty filters match everything.
type Query struct {
	Company, Employee string
	Author            string // an id in the roster, or an actor
	Kinds             []string
	Field             string // if set, only changes to this member match
	Details           *Bulk
	Since             time.Time
	Before            Position
	Limit             int
	// Wages includes the entries of the kind WagesKind.
	Wages bool
	// Ownerless allows the query only if the company has no owner. Otherwise the query fails with OwnersOnly.
	Ownerless bool
}

// OwnersOnly returns the error for a query that only an owner may make, which is any query beyond one person's
// ProfileKinds.
func OwnersOnly() error {
	return punch.Errorf(punch.Forbidden, "only an owner may read the whole history; others must name an employee, and get no sign-ins or exports")
}

// Page is a part of the history, the newest first.
type Page struct {
	Entries []AuditEntry `json:"entries"`
	Next    *Position    `json:"next,omitzero"`
}

// NewPage builds a page of at most limit entries from rows, which are ordered newest first. A bulk change has one summary
// for each of its transactions, so NewPage merges summaries into one entry if they have the same kind and actor and are
// less than bulkPause apart. rows must be the newest MaxRows of the union of all summaries and limit+1 other entries.
func NewPage(rows []AuditEntry, limit int) (p Page) {
	for i, row := range rows {
		open := slices.IndexFunc(p.Entries, func(e AuditEntry) bool {
			return row.Listing == Summary && e.Details != nil && e.Kind == row.Kind && e.Actor == row.Actor && e.Details.First.Sub(row.At) < bulkPause
		})
		switch {
		case i == MaxRows-1 || (open < 0 && len(p.Entries) == limit):
			p.Next = &Position{rows[i-1].At, rows[i-1].ID}
			return p
		case open >= 0:
			p.Entries[open].Details.First = row.At
			p.Entries[open].Counts.add(row.Counts)
			continue
		case row.Listing == Summary:
			row.Details = &Bulk{row.At, row.At, row.Kind, row.Actor}
		}
		p.Entries = append(p.Entries, row)
	}
	return p
}

func (c *Counts) add(other *Counts) {
	c.Created += other.Created
	c.Changed += other.Changed
	c.Removed += other.Removed
	for name, n := range other.Fields {
		c.Fields[name] += n
	}
}

// Position is a place in the history. Its text is the API's cursor.
type Position struct {
	At time.Time
	ID uuid.UUID
}

// MarshalText implements encoding.TextMarshaler.
func (p Position) MarshalText() ([]byte, error) { return token(stamp(p.At), p.ID.String()), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (p *Position) UnmarshalText(text []byte) error {
	parts, err := split(text, 2)
	if err != nil {
		return err
	}
	return errors.Join(p.At.UnmarshalText([]byte(parts[0])), p.ID.UnmarshalText([]byte(parts[1])))
}

// Bulk identifies the details of a bulk change.
type Bulk struct {
	First, Last time.Time
	Kind, Actor string
}

// MarshalText implements encoding.TextMarshaler.
func (b Bulk) MarshalText() ([]byte, error) {
	return token(stamp(b.First), stamp(b.Last), b.Kind, b.Actor), nil
}

// UnmarshalText implements encoding.TextUnmarshaler.
func (b *Bulk) UnmarshalText(text []byte) error {
	parts, err := split(text, 4)
	if err != nil {
		return err
	}
	b.Kind = parts[2]
	b.Actor = parts[3]
	return errors.Join(b.First.UnmarshalText([]byte(parts[0])), b.Last.UnmarshalText([]byte(parts[1])))
}

func stamp(t time.Time) string { return t.UTC().Format(time.RFC3339Nano) }

func token(parts ...string) []byte {
	return base64.RawURLEncoding.AppendEncode(nil, []byte(strings.Join(parts, " ")))
}

func split(encoded []byte, n int) ([]string, error) {
	text, err := base64.RawURLEncoding.AppendDecode(nil, encoded)
	parts := strings.SplitN(string(text), " ", n)
	if err != nil || len(parts) != n || !utf8.Valid(text) || slices.Contains(text, 0) {
		return nil, fmt.Errorf("not %d words of text in base64", n)
	}
	return parts, nil
}
