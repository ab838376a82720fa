package history

import (
	"bytes"
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
)

// Action is the action of a Record in the audit log.
const Action = "change"

// Values is a JSON object.
type Values map[string]jsontext.Value

// Difference is an Event as it is stored and shown.
type Difference struct {
	Key  string          `json:"key,omitempty"`
	From attendance.Date `json:"from,omitzero"`
	To   attendance.Date `json:"to,omitzero"`
	Old  Values          `json:"old,omitzero"`
	New  Values          `json:"new,omitzero"`
}

// Text describes the difference in a form that can be appended to the name of its kind, so it begins with a space or a
// colon.
func (d *Difference) Text() (text string) {
	if d.Key != "" {
		text = " " + d.Key
	}
	if d.From != 0 {
		text += " from " + d.From.String()
	}
	if d.To != 0 {
		text += " to " + d.To.String()
	}
	return text + ": " + d.Old.text() + " -> " + d.New.text()
}

func (v Values) text() string {
	text, err := json.Marshal(v, json.Deterministic(true))
	if v == nil || err != nil {
		return "none"
	}
	return string(text)
}

// Counts sums up a bulk change. Fields counts the differences in each member, so that one altered balance stands out among
// 100,000 new names.
type Counts struct {
	Created int            `json:"created"`
	Changed int            `json:"changed"`
	Removed int            `json:"removed"`
	Fields  map[string]int `json:"fields"`
}

// Record is the document of an audit entry: either changes of one kind to one person, or the counts of a bulk change.
type Record struct {
	Employee string       `json:"employee,omitempty"`
	Kind     string       `json:"kind"`
	Changes  []Difference `json:"changes,omitempty"`
	Counts   *Counts      `json:"counts,omitzero"`
	Listing  Listing      `json:"-"`
}

// Listing says where the history shows an audit entry.
type Listing string

// The listings. Release 0.3 wrote only Listed entries.
const (
	Listed  Listing = ""
	Summary Listing = "summary" // shown in place of the Detail entries of its transaction
	Detail  Listing = "detail"  // shown under its summary, and in its person's history
	Repeat  Listing = "repeat"  // not shown, because it repeats a Record in the form that scripts read
	Own     Listing = "own"     // of the kind OwnPayKind; shown in its person's history, and in the checklist of a pay run
	Wages   Listing = "wages"   // of the kind WagesKind; shown only to those who may see wages
)

const (
	// A record holds at most recordChanges changes and about recordBytes bytes. Further changes go into the next record, so
	// nothing is cut off.
	recordChanges = 50
	recordBytes   = 8 << 10

	// Changes of one kind are a bulk change if they need more than bulkRecords records, or if there are more than
	// bulkChanges of them in several records.
	bulkRecords = 10
	bulkChanges = 200
)

// Records turns the changes of a transaction into audit entries, grouped by kind and person. A bulk change, such as an
// import, also gets a summary with counts, which the company's history shows in place of the individual entries.
//
// own reports whether an employee is the author of the changes. Authors' changes to their own data are never hidden behind
// a summary.
func Records(changes []Event, own func(employee string) bool) ([]Record, error) {
	changes = slices.Clone(changes)
	slices.SortStableFunc(changes, func(a, b Event) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Employee, b.Employee), cmp.Compare(a.Key, b.Key), cmp.Compare(a.From, b.From))
	})
	var all []Record
	for len(changes) > 0 {
		n := 1
		for n < len(changes) && changes[n].Kind == changes[0].Kind {
			n++
		}
		records, err := pack(changes[:n])
		if err != nil {
			return nil, fmt.Errorf("record a change of %s: %w", changes[0].Kind, err)
		}
		if len(records) > bulkRecords || (len(records) > 1 && n > bulkChanges) {
			records = summarise(records, own)
		}
		all = append(all, records...)
		changes = changes[n:]
	}
	return all, nil
}

// pack puts sorted changes of one kind into records, and joins equal changes on consecutive dates.
func pack(changes []Event) (records []Record, err error) {
	size := 0
	for _, c := range changes {
		d := Difference{Key: c.Key, From: c.From, To: c.To}
		if d.Old, err = valuesOf(c.Old); err != nil {
			return nil, err
		}
		if d.New, err = valuesOf(c.New); err != nil {
			return nil, err
		}
		d.reduce(c.Kind)
		if n := len(records); n > 0 && records[n-1].Employee == c.Employee {
			r := &records[n-1]
			if last := &r.Changes[len(r.Changes)-1]; last.continuedBy(d) {
				last.To = d.To
				continue
			}
			if size += d.size(); size <= recordBytes && len(r.Changes) < recordChanges {
				r.Changes = append(r.Changes, d)
				continue
			}
		}
		record := Record{Employee: c.Employee, Kind: c.Kind, Changes: []Difference{d}}
		if c.Kind == OwnPayKind {
			record.Listing = Own
		}
		records = append(records, record)
		size = d.size()
	}
	return records, nil
}

// valuesOf returns the members of an object that are not empty.
func valuesOf(object any) (values Values, err error) {
	text, err := json.Marshal(object, json.Deterministic(true))
	if err == nil {
		err = json.Unmarshal(text, &values)
	}
	for name, value := range values {
		if s := string(value); s == `""` || s == `null` {
			delete(values, name)
		}
	}
	return values, err
}

// reduce drops the unchanged members from the old and new values of large documents. Small values stay whole, because the
// end of a shift, for example, says little without its start. A change is kept even if no member differs, because storing a
// copy of the values that already applied has an effect: the copy outlasts later changes to the original.
func (d *Difference) reduce(kind string) {
	// Drop a new person's employment if it has no dates. Otherwise Counts.Fields would count every new person under
	// employment, and a dismissal among them would not stand out.
	if d.Old == nil && string(d.New["employment"]) == `[{}]` {
		delete(d.New, "employment")
	}
	if kind == "employees" || kind == "settings" || kind == "schedules" || kind == "profile" {
		for name, old := range d.Old {
			if bytes.Equal(old, d.New[name]) {
				delete(d.Old, name)
				delete(d.New, name)
			}
		}
	}
}

func (v Values) equal(other Values) bool {
	return (v == nil) == (other == nil) && len(v.differing(other)) == 0
}

func (v Values) differing(other Values) (names []string) {
	for name, value := range v {
		if !bytes.Equal(value, other[name]) {
			names = append(names, name)
		}
	}
	for name := range other {
		if v[name] == nil {
			names = append(names, name)
		}
	}
	return names
}

func (d *Difference) continuedBy(next Difference) bool {
	return d.To != 0 && next.From == d.To+1 && d.Key == next.Key && d.Old.equal(next.Old) && d.New.equal(next.New)
}

func (d *Difference) size() (n int) {
	for _, values := range []Values{d.Old, d.New} {
		for name, value := range values {
			n += len(name) + len(value)
		}
	}
	return n
}

// summarise turns records of one kind into details, and appends their summary.
func summarise(records []Record, own func(string) bool) []Record {
	counts := Counts{Fields: map[string]int{}}
	for i, r := range records {
		if own(r.Employee) {
			continue
		}
		records[i].Listing = Detail
		for _, d := range r.Changes {
			switch {
			case d.Old == nil:
				counts.Created++
			case d.New == nil:
				counts.Removed++
			default:
				counts.Changed++
			}
			if r.Kind == "employees" {
				for _, name := range d.Old.differing(d.New) {
					counts.Fields[name]++
				}
			}
		}
	}
	if counts.Created+counts.Changed+counts.Removed == 0 {
		return records
	}
	return append(records, Record{Kind: records[0].Kind, Counts: &counts, Listing: Summary})
}

// Subject returns the subject of the audit entry: the person, the kind, and the first and last date where there are any.
func (r *Record) Subject() string {
	subject := r.Kind
	if r.Employee != "" {
		subject = r.Employee + " " + subject
	}
	var from, to attendance.Date
	for _, d := range r.Changes {
		from = min(cmp.Or(from, d.From), d.From)
		to = max(to, d.To)
	}
	for _, date := range []attendance.Date{from, to} {
		if date != 0 {
			subject += " " + date.String()
		}
	}
	return subject
}
