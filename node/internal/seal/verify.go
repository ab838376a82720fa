package seal

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io"

	"golang.org/x/mod/sumdb/tlog"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// The limits of a file. It is read one entry at a time, so memory depends on the largest entry alone.
const (
	MaxFile   = 16 << 30
	maxItem   = 2 * MaxEntry // larger than an entry, because the quotes in the entry's text are escaped
	maxMember = 1 << 20
)

// Result is what Verify has found out about one entry.
type Result struct {
	Index  int64
	Entry  *LogEntry // nil if it is absent, or is not what was sealed
	Absent Absent
	Err    error // ErrNotRecomputed, or why the entry cannot be trusted
}

// Verify checks a file against trusted keys, and calls take with the result for each entry. An error that Verify returns
// concerns the file as a whole, and means that the caller must discard those results.
func Verify(file io.Reader, k *Keys, take func(Result)) (Header, Checkpoint, error) {
	v := verifier{next: -1}
	h, err := read(file, func(signed string) (err error) {
		v.head, err = k.Open(signed)
		return err
	}, func(it *Item) error {
		if it.Index < max(v.next, 0) {
			return fmt.Errorf("entry %d is repeated or out of order", it.Index)
		}
		take(v.check(it))
		return nil
	})
	switch {
	case err != nil:
	case v.period != "" && v.period != h.Period, h.Employee != "" && (v.several || (v.employee != "" && v.employee != h.Employee)):
		err = errors.New("the entries are of another period or person than the file says")
	case h.Employee != "" && v.employee == "":
		err = errors.New("the file has no statement of its person")
	case h.Employee == "" && !v.closed:
		err = errors.New("the file does not show a whole period, because the entry of its closing is missing")
	}
	return h, v.head, err
}

// ReadHeader returns a file's header without verifying anything.
func ReadHeader(file io.Reader) (Header, error) {
	return read(file, func(string) error { return nil }, func(*Item) error { return nil })
}

type verifier struct {
	head             Checkpoint
	period, employee string
	several          bool  // the file has statements of more than one person
	closed           bool  // an entry that counts the statements has followed the latest statement
	run, next        int64 // the current run of consecutive entries has the indexes run to next-1
}

func (v *verifier) check(it *Item) Result {
	r := Result{Index: it.Index, Absent: it.Absent}
	if it.Index != v.next {
		v.run = it.Index
	}
	v.next = it.Index + 1
	hash := it.Hash
	if it.Absent == "" {
		hash = tlog.RecordHash([]byte(it.Text))
	}
	switch {
	case it.Index >= v.head.Size || tlog.CheckRecord(it.Proof, v.head.Size, v.head.Root, it.Index, hash) != nil:
		r.Err = errors.New("it is not what was signed, so it or its proof was altered")
	case it.Absent == "":
		if r.Entry, r.Err = it.Open(); r.Entry != nil {
			if err := v.follow(it.Index, r.Entry); err != nil {
				r.Err = err
			}
		}
	case it.Absent != Erased && it.Absent != Expired && it.Absent != Withheld:
		r.Err = errors.New("it was sealed, and its content is missing without an erasure")
	}
	if r.Err == nil && r.Entry != nil && r.Entry.Statement != nil {
		r.Err = r.Entry.recompute()
	}
	return r
}

// follow checks an entry against those before it.
func (v *verifier) follow(index int64, e *LogEntry) error {
	if v.period == "" {
		v.period = e.Period
	}
	if s := e.Statement; s != nil {
		v.several = v.several || (v.employee != "" && v.employee != s.Employee)
		v.employee = s.Employee
	}
	if e.Kind == KindStatement || e.Kind == KindClosing || e.People > 0 {
		v.closed = e.Kind != KindStatement
	}
	switch {
	case e.Company != v.head.Company || e.Period != v.period:
		return errors.New("it belongs to another company or period")
	case index-v.run < int64(e.People):
		return fmt.Errorf("the closing sealed %d statements, and the file lacks entry %d or more of them", e.People, v.run-1)
	}
	return nil
}

// budget is a reader that fails once it has read the bytes that are left, or more than MaxFile in total. The caller resets
// left before each JSON value, so that no single value can fill the memory.
type budget struct {
	r           io.Reader
	left, total int64
}

var errTooLarge = fmt.Errorf("the limits are %d MiB for an entry, %d MiB for other members and %d GiB for a file", MaxEntry>>20, maxMember>>20, MaxFile>>30)

func (b *budget) Read(p []byte) (int, error) {
	if b.left <= 0 || b.total > MaxFile {
		return 0, errTooLarge
	}
	n, err := b.r.Read(p[:min(int64(len(p)), b.left)])
	b.left -= int64(n)
	b.total += int64(n)
	return n, err
}

// read streams a file. It accepts any indentation, line ending and byte order mark, because none of them is hashed.
func read(file io.Reader, checkpoint func(string) error, each func(*Item) error) (h Header, err error) {
	in := &budget{r: transform.NewReader(file, unicode.BOMOverride(transform.Nop)), left: maxMember}
	d := jsontext.NewDecoder(in)
	if first, err := d.ReadToken(); err != nil || first.Kind() != jsontext.KindBeginObject {
		return h, errors.New("this is no sealed file: it must be one JSON object, as it was downloaded")
	}
	members := map[string]any{"format": &h.Format, "checkpoint": &h.Checkpoint, "keys": &h.Keys, "period": &h.Period, "employee": &h.Employee}
	for n := 0; d.PeekKind() != jsontext.KindEndObject; n++ {
		var name string
		in.left = maxMember
		switch err = unreadable(json.UnmarshalDecode(d, &name)); {
		case err != nil:
		case n > 32:
			err = errors.New("this is no sealed file: it has too many members")
		case name == "entries" && h.Checkpoint == "":
			err = errors.New(`"checkpoint" must come before "entries"`)
		case name == "entries":
			if err = checkpoint(h.Checkpoint); err == nil {
				err = readItems(d, in, each)
			}
		case members[name] != nil:
			err = unreadable(json.UnmarshalDecode(d, members[name]))
		default:
			err = unreadable(d.SkipValue())
		}
		if h.Format != "" && h.Format != Format {
			return h, fmt.Errorf("the file has the format %.40q, and this release reads %s", h.Format, Format)
		}
		if err != nil {
			return h, err
		}
	}
	_, _ = d.ReadToken() // the closing brace, which PeekKind has already seen
	if _, err := d.ReadToken(); h.Format == "" || h.Checkpoint == "" || !errors.Is(err, io.EOF) {
		return h, errors.New(`this is no sealed file: it must be one JSON object with "format", "checkpoint" and "entries"`)
	}
	return h, nil
}

func readItems(d *jsontext.Decoder, in *budget, each func(*Item) error) error {
	if first, err := d.ReadToken(); err != nil || first.Kind() != jsontext.KindBeginArray {
		return errors.New(`"entries" must be a list`)
	}
	for in.left = maxItem; d.PeekKind() != jsontext.KindEndArray; in.left = maxItem {
		var it Item
		if err := json.UnmarshalDecode(d, &it); err != nil {
			return unreadable(err)
		}
		if len(it.Text) > MaxEntry {
			return errTooLarge
		}
		if err := each(&it); err != nil {
			return err
		}
	}
	_, err := d.ReadToken()
	return unreadable(err)
}

func unreadable(err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, errTooLarge):
		return errTooLarge
	case errors.Is(err, io.ErrUnexpectedEOF):
		return errors.New("the file is cut short; download it again")
	default:
		return fmt.Errorf("the file is damaged: %w", err)
	}
}
