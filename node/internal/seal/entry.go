package seal

import (
	"bytes"
	"compress/flate"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"sync"
	"time"

	"golang.org/x/mod/sumdb/tlog"

	"github.com/punchclock/punchclock/node/attendance"
)

// MaxEntry is the largest entry text that is read, in bytes. It leaves room for 100,000 punches.
const MaxEntry = 32 << 20

// Kind says what an entry records.
type Kind string

// The kinds of entries.
const (
	KindStatement Kind = "statement" // one person's hours at a closing
	KindAmendment Kind = "amendment" // a whole new statement, after an adjustment
	KindClosing   Kind = "closing"   // directly follows the statements of its closing, and counts them
	KindReopening Kind = "reopening" // if it interrupts the sealing of a closing, it counts the statements so far
)

// LogEntry is a leaf of the tree. Its JSON text is what gets hashed, so it is stored and passed on as that text.
//
// Sensitive values, such as names and reasons, are not in that text. The text has a reference and a salted hash for each,
// and the value itself travels beside the entry as a Disclosure. A value can therefore be withheld from a reader without
// changing the entry's hash or invalidating its proof.
type LogEntry struct {
	Kind Kind `json:"kind"`
	// Salt is random. A colleague's proof may contain this entry's hash, and without the salt the colleague could use it to
	// confirm a guess of the entry's content.
	Salt     string          `json:"salt"`
	Company  string          `json:"company"`
	Period   string          `json:"period"`
	From     attendance.Date `json:"from"`
	To       attendance.Date `json:"to"`
	ClosedAt time.Time       `json:"closed_at"`
	SealedAt time.Time       `json:"sealed_at"`
	By       string          `json:"by,omitempty"` // a hidden value: who closed or reopened the period
	People   int             `json:"people,omitzero"`
	// CoversPay says that each statement of the closing has what the run pays its person, and that everyone who is paid has one.
	CoversPay bool `json:"covers_pay,omitzero"`
	// Hidden holds the hash of each hidden value. The entry's other fields refer to a value by its index, as "#000" for the
	// first.
	Hidden    []tlog.Hash `json:"hidden,omitempty"`
	Statement *Statement  `json:"statement,omitzero"`

	disclosures []*Disclosure
}

// Secret says what a hidden value is, so that one sort can be withheld.
type Secret string

// The sorts of hidden values.
const (
	Name        Secret = "name"
	Person      Secret = "person" // the id of a sender or an author
	Badge       Secret = "badge"
	Reason      Secret = "reason"
	AbsenceKind Secret = "absence"
)

// Disclosure reveals one hidden value. An entry can be verified without its disclosures.
type Disclosure struct {
	Of    Secret `json:"of"`
	Salt  string `json:"salt"`
	Value string `json:"value"`
}

func (d *Disclosure) hash() tlog.Hash {
	return sha256.Sum256([]byte(string(d.Of) + "\n" + d.Salt + "\n" + d.Value))
}

// hider replaces values with references to LogEntry.Hidden. Equal values get the same reference, because the fold compares
// kinds of absence and sees only their references.
type hider struct {
	*LogEntry
	known map[Disclosure]string
}

func (e *LogEntry) hider() hider { return hider{e, make(map[Disclosure]string)} }

func (h hider) hide(of Secret, value string) string {
	d := Disclosure{Of: of, Value: strings.ToValidUTF8(value, "\ufffd")}
	if value == "" || h.known[d] != "" {
		return h.known[d]
	}
	reference := fmt.Sprintf("#%03d", len(h.Hidden))
	h.known[d] = reference
	d.Salt = rand.Text()
	h.Hidden = append(h.Hidden, d.hash())
	h.disclosures = append(h.disclosures, &d)
	return reference
}

// Reveal returns the value behind a reference, and false if it is withheld.
func (e *LogEntry) Reveal(reference string) (string, bool) {
	i, err := strconv.Atoi(strings.TrimPrefix(reference, "#"))
	if err != nil || i < 0 || i >= len(e.disclosures) || e.disclosures[i] == nil {
		return "", reference == ""
	}
	return e.disclosures[i].Value, true
}

// compressors are reused, because each has about a megabyte of tables.
var compressors = sync.Pool{New: func() any {
	w, _ := flate.NewWriter(nil, flate.BestSpeed)
	return w
}}

// Row salts, encodes and compresses the entry. The row has no index until Append assigns one.
func (e *LogEntry) Row() (Row, error) {
	e.Salt = rand.Text()
	disclosures, hidden := json.Marshal(e.disclosures)
	var body bytes.Buffer
	w := compressors.Get().(*flate.Writer)
	defer compressors.Put(w)
	w.Reset(&body)
	leaf := newLeafHash()
	err := json.MarshalWrite(io.MultiWriter(w, leaf), e)
	err = errors.Join(err, hidden, w.Close())
	r := Row{Hashes: []tlog.Hash{tlog.Hash(leaf.Sum(nil))}, Kind: e.Kind, Period: e.Period, Body: body.Bytes(), Disclosures: string(disclosures)}
	if e.Statement != nil {
		r.Employee = e.Statement.Employee
	}
	return r, err
}
