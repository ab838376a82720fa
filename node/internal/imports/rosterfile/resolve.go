package rosterfile

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/names"
	"github.com/punchclock/punchclock/node/punch"
)

// resolver turns the names that people write into employee ids and kinds of absence. It reads each list from the store
// only when it is first needed, so a file with plain ids causes no reads.
type resolver struct {
	kind        roster.Kind
	people      func() *names.Index
	setUp, used func() []string // the kinds of absence that are configured, and those that absences already have
	ids         *table.IDs      // nil for other input than a table
	err         error           // the first error of a read, which ends the import
}

// newResolver returns nil if entries of this kind name no employee.
func (in Import) newResolver(ctx context.Context, kind roster.Kind) *resolver {
	if !Columns[kind].Has("employee") {
		return nil
	}
	v := &resolver{kind: kind}
	v.people = readOnce(ctx, in.Change.Company, in.Store.Everyone, &v.err)
	v.setUp = readOnce(ctx, in.Change.Company, in.Store.LeaveKinds, &v.err)
	v.used = readOnce(ctx, in.Change.Company, in.Store.UsedKinds, &v.err)
	return v
}

// matchIDs lets the ids of a table match loosely.
func (v *resolver) matchIDs(ctx context.Context, in Import, file *table.Reader) (err error) {
	if v == nil || file == nil || !file.Has("employee") {
		return nil
	}
	v.ids, err = in.IDs(ctx, file, "employee", v.people())
	v.ids.Strict = v.kind == roster.Employees
	return cmp.Or(v.err, err)
}

// IDs returns the matcher for a table's column of employee ids.
func (in Import) IDs(ctx context.Context, file *table.Reader, column string, people *names.Index) (*table.IDs, error) {
	return file.IDs(column, people, func(ids []string) (badges, erased []string, err error) {
		return in.Store.TakenIDs(ctx, in.Change.Company, ids)
	})
}

func readOnce[T any](ctx context.Context, company string, read func(context.Context, string) (T, error), failed *error) func() T {
	return sync.OnceValue(func() T {
		value, err := read(ctx, company)
		*failed = cmp.Or(*failed, err)
		return value
	})
}

// resolve replaces the employee and the kind of absence in a row. It records a problem with the row itself in r.err, and
// returns an error only if reading from the store has failed.
func (v *resolver) resolve(r *row) error {
	if v == nil || r.cells == nil || (r.err != nil && !table.IsSkipping(r.err)) {
		return nil
	}
	var employee string
	var found []table.Finding
	if r.Field("remove") != "yes" { // A removal takes back what was stored under exactly that id.
		name := fullName(*r)
		employee, found = v.ids.Match(r.Field("employee"), cmp.Or(r.name, name))
	}
	r.findings = append(r.findings, found...)
	if found == nil {
		var err error
		employee, err = v.employee(*r)
		r.err = cmp.Or(r.err, err)
		if v.kind != roster.Employees { // whose own decision refuses such an id
			r.err = cmp.Or(v.ids.CheckErased(employee), r.err)
		}
	}
	if r.err == nil && r.name != "" {
		if err := v.people().CheckName(employee, r.name); err != nil {
			r.err = table.Contradicts("name", r.name, err)
		}
	}
	kind, found := v.absenceKind(r.Field("kind"))
	r.set("employee", employee)
	r.set("kind", kind)
	if r.Field("remove") != "yes" {
		r.findings = append(r.findings, found...)
	}
	return v.err
}

func (v *resolver) employee(r row) (string, error) {
	text := r.Field("employee")
	switch whole := names.Whole(text); {
	case v.kind != roster.Employees && !r.Has("employee"):
		text = fullName(r)
	case whole != text:
		// An id such as 1042.0 is usually 1042 after a spreadsheet has treated it as a number. It is kept as written if
		// the roster has it, or if it comes from JSON, which has passed through no spreadsheet, and the roster lacks the
		// short form.
		if v.people().Has(text) || (r.text != nil && !v.people().Has(whole)) {
			return text, nil
		}
		return whole, nil
	case v.kind == roster.Employees || punch.ValidEmployee(text): // an unknown id may be imported later
		return text, nil
	}
	if text == "" {
		return "", nil
	}
	id, err := v.people().Find(text)
	switch {
	case err == nil:
		return id, nil
	case r.text != nil && errors.Is(err, names.ErrUnknown):
		return text, nil // validation will refuse it as a malformed id
	}
	return "", table.Fault(table.UnknownPerson, "employee", text, err)
}

// absenceKind returns the kind of absence that a text names, with a note if it is not a configured leave type. A text
// that stored absences already use as their kind keeps its spelling, because payroll's columns and layouts depend on it.
func (v *resolver) absenceKind(text string) (string, []table.Finding) {
	if text == "" || text == "sick" || slices.Contains(v.setUp(), text) {
		return text, nil
	}
	if plain := singleSpaced(text); plain != text && !slices.Contains(v.used(), text) {
		return v.absenceKind(plain)
	}
	kind, known := meantKind(singleSpaced(text), v.setUp(), v.used())
	used := slices.Contains(v.used(), text)
	if known && !used {
		return kind, nil
	}
	counted := ledger.TypeOf(text, []string{kind}) == kind
	if used && (!known || counted) {
		return text, nil
	}
	note := table.Finding{Code: "kind", Value: names.Suggest(kind, v.setUp())}
	if used {
		kind = text
	}
	note.Message = fmt.Sprintf("kind %.64q is not among the leave types (%s), so it counts against no allowance, "+
		"and is paid unless the settings list it as unpaid", kind, strings.Join(v.setUp(), ", "))
	if note.Value != "" {
		note.Message += fmt.Sprintf("; did you mean %q?", note.Value)
	}
	return kind, []table.Finding{note}
}

// meantKind returns the kind that a text most likely means, and whether the company has that kind. The company's own
// kinds take precedence over the standard ones.
func meantKind(text string, setUp, used []string) (kind string, known bool) {
	folded := names.Fold(text)
	if i := slices.IndexFunc(setUp, func(k string) bool { return names.Fold(singleSpaced(k)) == folded }); i >= 0 {
		return setUp[i], true
	}
	for _, standard := range ledger.KindsNamed(text) {
		if standard == "sick" || slices.Contains(setUp, standard) {
			return standard, true
		}
		kind = cmp.Or(kind, standard)
	}
	// A standard kind stays if the text is its id or if absences have it already, because payroll may expect its column.
	if meant := ledger.TypeMeant(text, setUp); meant != "" && text != kind && !slices.Contains(used, kind) {
		return meant, true
	}
	return cmp.Or(kind, text), false
}

// singleSpaced replaces no-break spaces and runs of spaces, which a reader cannot tell from a single space.
func singleSpaced(text string) string { return strings.Join(strings.Fields(text), " ") }
