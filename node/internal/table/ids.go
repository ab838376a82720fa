package table

import (
	"fmt"
	"slices"

	"github.com/punchclock/punchclock/node/internal/text/names"
	"github.com/punchclock/punchclock/node/punch"
)

// IDs ties the employee ids in a file to the roster. Spreadsheets drop leading zeros and people type capitals, so an id that nobody has
// exactly is that of the one person from whose id it differs only in those ways, unless the file contradicts that.
type IDs struct {
	// Strict makes every such id a doubt. It is for a staff list, in which the id may be that of a new person.
	Strict bool

	people  *names.Index
	answers *Findings
	written map[string]bool
	badges  map[string]bool
	erased  map[string]bool
	areFew  bool // the ids that match loosely
}

// TakenIDs returns those of some ids that are badges, and those that belonged to people who were erased.
type TakenIDs func(among []string) (badges, erased []string, err error)

// IDs reads the ids in a column. After an error of taken, the result can still be used, and is Strict.
func (r *Reader) IDs(column string, people *names.Index, taken TakenIDs) (ids *IDs, err error) {
	ids = &IDs{people: people, answers: &r.report.Findings, written: make(map[string]bool), badges: make(map[string]bool), erased: make(map[string]bool)}
	i, has := r.index[column]
	if !has || people.IsEmpty() {
		return ids, nil
	}
	var unknown []string
	rows := r.plainRows()
	for rec, ok := rows.read(); ok; rec, ok = rows.read() {
		id, _ := r.columns[i].cell(rec)
		if id != "" && !ids.written[id] && len(ids.written) < MaxTimecardPeople {
			ids.written[id] = true
			if !people.Has(id) && punch.ValidEmployee(id) {
				unknown = append(unknown, id)
			}
		}
	}
	// Many such ids have one cause, such as a spreadsheet that has dropped their zeros.
	ids.areFew = len(slices.DeleteFunc(slices.Clone(unknown), func(id string) bool { return people.Nearly(id) == "" })) <= fewValues
	const atOnce = 1000
	for some := range slices.Chunk(unknown, atOnce) {
		badges, erased, err := taken(some)
		if err != nil {
			ids.Strict = true
			return ids, err
		}
		for _, id := range badges {
			ids.badges[id] = true
		}
		for _, id := range erased {
			ids.erased[id] = true
		}
	}
	return ids, nil
}

// Match returns the id of the person whom a row means, and what must be said or asked about that. name may be empty.
func (m *IDs) Match(id, name string) (string, []Finding) {
	if m == nil || m.badges[id] || m.erased[id] {
		return id, nil
	}
	person := m.people.Nearly(id)
	if person == "" {
		return id, nil
	}
	isNamed := m.people.SharesName(person, name)
	contradicted := (name != "" && !isNamed) || (m.written[person] && !isNamed)
	if !m.Strict && !contradicted {
		return person, []Finding{{Code: "loose_id", Value: id, Message: fmt.Sprintf("the id %q is read as %s", id, person)}}
	}
	doubt := Finding{Code: Lookalike, Value: id, IsApart: m.areFew, Message: fmt.Sprintf("nobody has the id %q, but it may mean %s", id, person)}
	if m.answers.Answer(doubt) == Keep {
		person = id
	}
	return person, []Finding{doubt}
}

// CheckErased refuses the id of a person who was erased, because storing it would bring a trace of her back.
func (m *IDs) CheckErased(id string) error {
	if m == nil || !m.erased[id] {
		return nil
	}
	return Fault(UnknownPerson, "employee", id, "belonged to a person who was erased")
}

// Unknown returns a doubt if the punches under an id would count for nobody. A company without a roster knows people only by their ids.
func (m *IDs) Unknown(id string) []Finding {
	if m == nil || m.people.IsEmpty() || m.people.Has(id) || m.badges[id] {
		return nil
	}
	return []Finding{{Code: UnknownEmployee, Value: id, Message: fmt.Sprintf("employee %q is not in the roster", id)}}
}
