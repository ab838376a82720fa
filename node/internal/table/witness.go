package table

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
)

// Contradiction is the fault of a row that says one thing twice, and differently.
const Contradiction Code = "contradiction"

// Witness is a column that an import does not store, but compares with what it has read from the other columns. The zero
// value is a column that the file does not have.
type Witness struct {
	Header string
	index  int
}

// Witnesses returns the Unused columns whose headers fit. The caller compares them, so Sort does not treat them as unknown.
func (r *Reader) Witnesses(fits func(header string) bool) (found []Witness) {
	for _, w := range r.Unused() {
		if fits(w.Header) {
			found = append(found, w)
			r.compared[w.index] = true
		}
	}
	return found
}

// Unused returns the columns with a header that are neither read nor left out on request.
func (r *Reader) Unused() (found []Witness) {
	for i, header := range r.header.cells {
		if header != "" && !r.header.taken(i) && !r.header.ignores(i) {
			found = append(found, Witness{header, i})
		}
	}
	return found
}

// In returns the column's text in a row.
func (w Witness) In(row *Row) string {
	if w.Header == "" {
		return ""
	}
	return unwrap(strings.TrimPrefix(fieldAt(row.fields, w.index), dateMark))
}

// Contradicts returns the refusal of a row whose value in a column disagrees with the rest of the row.
func Contradicts(column, value string, reason any) error {
	return Fault(Contradiction, printable(column), value, fmt.Sprintf("%v; correct the row, or leave the wrong column out with --ignore", reason))
}

var (
	saysWithdrawn = HasWord(list("cancelled, canceled, cancellation date, withdrawn, revoked, rejected, declined, deleted, voided, " +
		"storniert, abgelehnt, gelöscht, cancelado, fecha de cancelación, 撤销, 取消")...)
	saysOtherDate = HasWord(list("approv, genehmigt, aprobado, until, deadline, 截止")...)
	// noDateForm matches the years that programs write in place of an empty date.
	noDateForm = regexp.MustCompile(`^(0001|1753|1899|1900|1970|9999)[-/.]\d\d?[-/.]|[-/. ](0001|1753|1899|1900|1970|9999)( |$)`)
)

// Withdrawals are the columns with the dates on which rows were cancelled.
type Withdrawals []Witness

// Withdrawals finds those columns among the unused ones.
func (r *Reader) Withdrawals() Withdrawals {
	return r.Witnesses(func(header string) bool { return saysWithdrawn(header) && !saysOtherDate(header) })
}

// Check refuses a row that has such a date.
func (list Withdrawals) Check(row *Row) error {
	for _, w := range list {
		if text := w.In(row); IsDate(text) && !noDateForm.MatchString(text) {
			return Contradicts(w.Header, text, "says that the row is no longer in force")
		}
	}
	return nil
}

// NameWitness is the name that a file has beside the id by which it identifies people.
type NameWitness struct{ whole, first, last Witness }

var (
	isNameHeader      = OneOf(list("name, employee, mitarbeiter, empleado, nombre, " + NameWords)...)
	isFirstNameHeader = OneOf(list("first name, " + FirstNameWords)...)
	isLastNameHeader  = OneOf(list("last name, " + LastNameWords)...)
)

// NameWitness finds the unused columns with a person's name.
func (r *Reader) NameWitness() NameWitness {
	first := func(fits func(string) bool) Witness { return cmp.Or(r.Witnesses(fits)...) }
	return NameWitness{first(isNameHeader), first(isFirstNameHeader), first(isLastNameHeader)}
}

// In returns the name in a row, or "" if there is none.
func (n *NameWitness) In(row *Row) string {
	return JoinName(n.whole.In(row), n.first.In(row), n.last.In(row))
}

// JoinName returns a person's whole name from the columns for it. "Name" beside "Surname" is the first name, and beside
// "Vorname" the last.
func JoinName(name, first, last string) string {
	if name != "" && (first == "") == (last == "") {
		return name
	}
	return strings.TrimSpace(cmp.Or(first, name) + " " + cmp.Or(last, name))
}
