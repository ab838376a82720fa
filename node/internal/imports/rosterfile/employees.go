package rosterfile

import (
	"cmp"
	"context"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// cell returns the field of an optional column.
func cell(r row, column string) roster.Cell[string] {
	return roster.Cell[string]{Set: r.Has(column), Value: r.Field(column)}
}

func (in Import) employee(r row) (e roster.Employee, err error) {
	e = roster.Employee{ID: r.Field("employee"), Name: fullName(r), Team: cell(r, "team"), Zone: cell(r, "zone")}
	e.Email = cell(r, "email")
	e.Gaps = cell(r, "employment_gaps")
	if err := readFlexitime(&e, r); err != nil {
		return e, err
	}
	if err := readPostings(&e, r); err != nil {
		return e, err
	}
	if pin := r.Field("pin"); pin != "" {
		if err := roster.ValidatePIN(pin); err != nil {
			return e, err
		}
		e.PINHash = roster.Cell[string]{Set: true, Value: pin} // withHashedPINs hashes it
	}
	loc := in.Zone
	if e.Zone.Value != "" {
		if loc, err = zone.Load(e.Zone.Value); err != nil {
			return e, punch.InvalidField("zone", "%s", err)
		}
	}
	e.ActiveFrom = roster.Cell[time.Time]{Set: r.Has("active_from")}
	if e.ActiveFrom.Value, err = instant("active_from", r.Field("active_from"), 0, loc); err != nil {
		return e, err
	}
	e.ActiveTo = roster.Cell[time.Time]{Set: r.Has("active_to")}
	if e.ActiveTo.Value, err = instant("active_to", r.Field("active_to"), 1, loc); err != nil {
		return e, err
	}
	return e, e.ValidateWith(hasName(r.Has))
}

// withHashedPINs replaces the PINs by their hashes. A PIN that has not changed keeps its stored
// hash, because a new salt would make its line count as changed.
func (in Import) withHashedPINs(ctx context.Context, list []roster.Employee, dryRun bool) (change.Change, error) {
	var ids []string
	for i := range list {
		if list[i].PINHash.Set {
			ids = append(ids, list[i].ID)
		}
	}
	if len(ids) == 0 {
		return change.Employees(list), nil
	}
	have, err := in.Store.PINHashes(ctx, in.Change.Company, ids)
	if err != nil {
		return nil, err
	}
	var hash string
	for i := range list {
		e := &list[i]
		if !e.PINHash.Set {
			continue
		}
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if old := have[e.ID]; old != "" && roster.CheckPIN(old, e.PINHash.Value) {
			e.PINHash.Value = old
			continue
		}
		// A dry run stores nothing, so one hash can stand for all new PINs.
		if hash == "" || !dryRun {
			if hash, err = roster.HashPIN(e.PINHash.Value); err != nil {
				return nil, err
			}
		}
		e.PINHash.Value = hash
	}
	return change.Employees(list), nil
}

// employees returns a parser for the lines of employees. It accepts an id a second time only if the line has the same
// name and a period of employment that does not overlap the earlier ones.
func (in Import) employees() func(row) (roster.Employee, error) {
	type line struct {
		number   int32
		name     digest
		from, to int64 // Unix microseconds, which take less memory than time.Time in a million lines
	}
	seen := make(map[string][]line)
	return func(r row) (roster.Employee, error) {
		e, err := in.employee(r)
		if err != nil {
			return e, err
		}
		period := attendance.Employment{From: e.ActiveFrom.Value, To: e.ActiveTo.Value}
		if len(seen[e.ID]) == employment.MaxPeriods {
			return e, punch.InvalidField("employee", "may have at most %d periods of employment", employment.MaxPeriods)
		}
		for _, l := range seen[e.ID] {
			earlier := attendance.Employment{From: time.UnixMicro(l.from), To: time.UnixMicro(l.to)}
			if l.name != digestOf(e.Name) || e.Gaps.Set || employment.Overlap(earlier, period) {
				return e, repeated(&e, cmp.Or(in.unit, "line"), int(l.number))
			}
		}
		seen[e.ID] = append(seen[e.ID], line{int32(r.number), digestOf(e.Name), period.From.UnixMicro(), period.To.UnixMicro()})
		return e, nil
	}
}

func hasName(has func(column string) bool) bool {
	return has("name") || has("first_name") || has("last_name")
}

// fullName builds a person's name from the name columns. The column name need not hold the full name: next to "Vorname",
// the German "Name" is the last name, and next to "Apellidos", the Spanish "Nombre" is the first name.
func fullName(r row) string {
	name := r.Field("name")
	first := r.Field("first_name")
	last := r.Field("last_name")
	whole := strings.Contains(name, " ") && strings.Contains(" "+strings.ReplaceAll(name, ",", " ")+" ", " "+first+last+" ")
	if name != "" && (whole || r.Has("first_name") == r.Has("last_name")) {
		return name
	}
	return strings.Join(strings.Fields(first+" "+name+" "+last), " ")
}

func readFlexitime(e *roster.Employee, r row) (err error) {
	balance := r.Field("flexitime_balance")
	from := r.Field("flexitime_from")
	if from == "" && balance != "" {
		return punch.InvalidField("flexitime_from", "is needed with flexitime_balance: the first date that the balance does not include")
	}
	e.FlexitimeFrom.Set = r.Has("flexitime_from")
	e.Flexitime.Set = r.Has("flexitime_from") && r.Has("flexitime_balance")
	e.FlexitimeIsEmpty = balance == ""
	if from != "" {
		e.FlexitimeFrom.Value, err = date("flexitime_from", from)
	}
	if err == nil && balance != "" {
		e.Flexitime.Value, err = seconds("flexitime_balance", balance)
	}
	return err
}
