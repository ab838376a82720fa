package seal

import (
	"bytes"
	"cmp"
	"compress/flate"
	"crypto/sha256"
	"encoding/json/v2"
	"errors"
	"fmt"
	"hash"
	"io"
	"slices"
	"strings"

	"golang.org/x/mod/sumdb/tlog"
)

const (
	// longText is the size in bytes above which a text stays compressed. An ordinary month has a fraction of it.
	longText = 128 << 10
	// maxUnpacked bounds the time that a forged body can cost, which may unpack to a thousand times its size.
	maxUnpacked = 1 << 30
)

// ErrOversized means that an entry is intact, but that its text is longer than MaxEntry.
var ErrOversized = fmt.Errorf("it has more than %d MiB, so only its hash was checked, and files withhold it", MaxEntry>>20)

// newLeafHash is tlog.RecordHash for a stream.
func newLeafHash() hash.Hash {
	h := sha256.New()
	h.Write([]byte{0})
	return h
}

func (r *Row) text() io.Reader {
	return io.LimitReader(flate.NewReader(bytes.NewReader(r.Body)), maxUnpacked)
}

// measure returns the length of the row's text, and whether the text has the row's hash.
func (r *Row) measure() (size int64, intact bool) {
	leaf := newLeafHash()
	size, err := io.Copy(leaf, r.text())
	return size, err == nil && len(r.Hashes) > 0 && tlog.Hash(leaf.Sum(nil)) == r.Hashes[0]
}

// Item converts the row to the form that it has in a file, without a proof. A row that cannot be read is marked as Missing,
// and one that verifiers would refuse for its size as Withheld, so that one statement does not keep the others from being
// verified.
func (r *Row) Item() Item { return r.item(MaxEntry) }

// PackedItem is like Item, but a long text stays compressed, and is unpacked piece by piece whenever it is read. Such an
// item has no Text, so it must be written with Encode.
func (r *Row) PackedItem() Item { return r.item(longText) }

func (r *Row) item(longest int64) Item {
	item := Item{Index: r.Index}
	text, err := io.ReadAll(io.LimitReader(r.text(), longest+1))
	if err != nil || json.Unmarshal([]byte(r.Disclosures), &item.Disclosures) != nil {
		return r.absent(r.Removed)
	}
	if int64(len(text)) <= longest {
		item.Text = strings.ToValidUTF8(string(text), "\ufffd")
		return item
	}
	switch size, intact := r.measure(); {
	case !intact:
		return r.absent(Missing)
	case size > MaxEntry:
		return r.absent(Withheld)
	}
	item.packed = r
	return item
}

func (r *Row) absent(why Absent) Item {
	item := Item{Index: r.Index, Absent: why}
	if why == "" {
		item.Absent = Missing
	}
	if len(r.Hashes) > 0 {
		item.Hash = r.Hashes[0]
	}
	return item
}

// Checked returns the row's PackedItem if its text has the row's own hash.
func (r *Row) Checked() (Item, error) {
	size, intact := r.measure()
	switch {
	case size == 0:
		return Item{}, errors.New("its content is missing, although no erasure or retention has removed it")
	case !intact:
		return Item{}, errors.New("it was altered after it was sealed")
	case size > MaxEntry:
		return Item{}, ErrOversized
	}
	item := Item{Index: r.Index, packed: r}
	if json.Unmarshal([]byte(r.Disclosures), &item.Disclosures) != nil {
		return Item{}, errUndisclosed
	}
	return item, nil
}

// Erasure and retention remove whole statements, so nothing explains a stored text that lacks a disclosure.
var errUndisclosed = errors.New("a hidden value, such as an author or a reason, is missing, although no erasure or retention has removed it")

// Open verifies a stored row against its own hash, and decodes it.
func (r *Row) Open() (*LogEntry, error) {
	item, err := r.Checked()
	if err != nil {
		return nil, err
	}
	e, err := item.Open()
	switch {
	case e == nil:
	case len(e.disclosures) < len(e.Hidden) || slices.Contains(e.disclosures, nil):
		err = errUndisclosed
	case e.Kind != r.Kind || e.Period != r.Period || cmp.Or(e.Statement, &Statement{}).Employee != r.Employee:
		err = errors.New("it is filed under another kind, period or person than it was sealed for")
	}
	return e, err
}

// Packed reports whether the item's text is so long that it has stayed compressed.
func (it *Item) Packed() bool { return it.packed != nil }

func (it *Item) text() io.Reader {
	if it.Packed() {
		return it.packed.text()
	}
	return strings.NewReader(it.Text)
}

// Encode writes the item as JSON.
func (it *Item) Encode(w io.Writer) error {
	if !it.Packed() {
		return json.MarshalWrite(w, it)
	}
	others, err := json.Marshal(it)
	if err != nil {
		return err
	}
	if _, err := fmt.Fprintf(w, `%s,"text":"`, bytes.TrimSuffix(others, []byte("}"))); err != nil {
		return err
	}
	if _, err := io.Copy(&quoter{w: w}, it.text()); err != nil {
		return err
	}
	_, err = io.WriteString(w, `"}`)
	return err
}

// quoter escapes an entry's text for a JSON string. That text is compact JSON itself, so it has no control characters.
type quoter struct {
	w      io.Writer
	quoted []byte
}

func (q *quoter) Write(p []byte) (int, error) {
	q.quoted = q.quoted[:0]
	for _, b := range p {
		if b == '"' || b == '\\' {
			q.quoted = append(q.quoted, '\\')
		}
		q.quoted = append(q.quoted, b)
	}
	_, err := q.w.Write(q.quoted)
	return len(p), err
}
