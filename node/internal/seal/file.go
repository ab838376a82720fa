package seal

import (
	"encoding/json/v2"
	"errors"
	"fmt"
	"slices"
	"time"

	"golang.org/x/mod/sumdb/tlog"

	"github.com/punchclock/punchclock/node/attendance"
)

// Format names the layout of files and entries.
const Format = "punchclock-seal/1"

// Header holds the members of a file other than "entries". Only the checkpoint is signed. The other members are either
// checked against it or are there for the reader's convenience.
type Header struct {
	Format     string   `json:"format"`
	Checkpoint string   `json:"checkpoint"`
	Keys       []string `json:"keys"`
	Period     string   `json:"period"`
	Employee   string   `json:"employee,omitempty"` // empty for a whole period
	// Consistency proves that the tree extends an earlier one, whose size the caller has named.
	Consistency  tlog.TreeProof    `json:"consistency,omitempty"`
	RestoredFrom string            `json:"restored_from,omitempty"`
	People       map[string]string `json:"people,omitempty"` // today's names of senders and authors
}

// Absent says why a file has only the hash of an entry.
type Absent string

// The reasons for an absent entry. All are legitimate except Missing.
const (
	Erased   Absent = "erased"
	Expired  Absent = "expired"
	Withheld Absent = "withheld"
	Missing  Absent = "missing"
)

// Item is an entry in a file, with the proof of its place in the tree.
type Item struct {
	Index       int64            `json:"index"`
	Proof       tlog.RecordProof `json:"proof"`
	Text        string           `json:"text,omitempty"`
	Disclosures []*Disclosure    `json:"disclosures,omitempty"` // in the order of LogEntry.Hidden; null where withheld
	Absent      Absent           `json:"absent,omitempty"`
	Hash        tlog.Hash        `json:"hash,omitzero"` // of an absent entry

	packed *Row // stands in for a long Text; see Row.PackedItem
}

// Prove gives items their proofs in a tree of some size.
func Prove(items []Item, size int64, hashes tlog.HashReader) (err error) {
	for i := range items {
		if items[i].Proof, err = tlog.ProveRecord(size, items[i].Index, hashes); err != nil {
			return err
		}
	}
	return nil
}

// Withhold drops some sorts of hidden values.
func (it *Item) Withhold(sorts ...Secret) {
	for i, d := range it.Disclosures {
		if d != nil && slices.Contains(sorts, d.Of) {
			it.Disclosures[i] = nil
		}
	}
}

// WithholdAll leaves only the entry's hash.
func (it *Item) WithholdAll() {
	hash := tlog.RecordHash([]byte(it.Text))
	if it.packed != nil {
		hash = it.packed.Hashes[0]
	}
	*it = Item{Index: it.Index, Proof: it.Proof, Absent: Withheld, Hash: hash}
}

// Open decodes the entry and checks its disclosures. If the entry has members that only a newer release knows, Open returns
// the part that it understands, together with ErrNotRecomputed.
func (it *Item) Open() (*LogEntry, error) {
	e := &LogEntry{}
	err := json.UnmarshalRead(it.text(), e, json.RejectUnknownMembers(true))
	var newer error
	if errors.Is(err, json.ErrUnknownName) {
		e = &LogEntry{}
		newer = fmt.Errorf("%w: the entry has members that this release does not know; verify with a newer one", ErrNotRecomputed)
		err = json.UnmarshalRead(it.text(), e)
	}
	switch {
	case err != nil:
		return nil, fmt.Errorf("it is no entry of the format %s: %w", Format, err)
	case e.From < attendance.MinDate || e.To > attendance.MaxDate || e.From > e.To || e.To-e.From >= maxDates:
		return nil, fmt.Errorf("its period must have 1 to %d dates", maxDates)
	case (e.Statement != nil) != (e.Kind == KindStatement || e.Kind == KindAmendment) && newer == nil:
		return nil, errors.New("its content does not fit its kind")
	}
	if err := it.disclose(e); err != nil {
		return nil, err
	}
	return e, newer
}

// Outline decodes only the dates, corrections and days of a statement, so that its punches cost no memory. The result has
// no Statement if the entry is of another kind.
func (it *Item) Outline() (*LogEntry, error) {
	var part struct {
		From      attendance.Date `json:"from"`
		To        attendance.Date `json:"to"`
		SealedAt  time.Time       `json:"sealed_at"`
		Hidden    []tlog.Hash     `json:"hidden"`
		Statement *struct {
			Corrections []Correction `json:"corrections"`
			Days        []Day        `json:"days"`
		} `json:"statement"`
	}
	if err := json.UnmarshalRead(it.text(), &part); err != nil {
		return nil, err
	}
	e := &LogEntry{From: part.From, To: part.To, SealedAt: part.SealedAt, Hidden: part.Hidden}
	if s := part.Statement; s != nil {
		e.Statement = &Statement{Corrections: s.Corrections, Days: s.Days}
	}
	return e, it.disclose(e)
}

// disclose checks the item's disclosures, and hands them to its entry.
func (it *Item) disclose(e *LogEntry) error {
	if len(it.Disclosures) > len(e.Hidden) {
		return errors.New("it has more disclosures than hidden values")
	}
	for i, d := range it.Disclosures {
		// The hash covers Of, Salt and Value joined by line breaks. A line break inside Of or Salt would let a different
		// split of the same text match the hash.
		if d != nil && (d.hash() != e.Hidden[i] || !oneLine(string(d.Of)+d.Salt)) {
			return fmt.Errorf("its hidden value #%03d, such as a name or a reason, was altered", i)
		}
	}
	e.disclosures = it.Disclosures
	return nil
}

func oneLine(s string) bool { return !slices.Contains([]byte(s), '\n') }
