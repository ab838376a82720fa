package roster

import (
	"cmp"
	"context"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/zone"
)

// cell returns the field of an optional column.
func cell(r row, column string) Cell[string] {
	return Cell[string]{Set: r.Has(column), Value: r.Field(column)}
}

func (in Import) employee(r row) (e Employee, err error) {
	e = Employee{ID: r.Field("employee"), Name: r.Field("name"), Team: cell(r, "team"), Zone: cell(r, "zone")}
	if pin := r.Field("pin"); pin != "" {
		if err := validPIN(pin); err != nil {
			return e, err
		}
		e.PINHash = Cell[string]{Set: true, Value: pin} // saveEmployees hashes it
	}
	loc := in.Zone
	if e.Zone.Value != "" {
		if loc, err = zone.Load(e.Zone.Value); err != nil {
			return e, punch.InvalidField("zone", "%s", err)
		}
	}
	e.ActiveFrom = Cell[time.Time]{Set: r.Has("active_from")}
	if e.ActiveFrom.Value, err = instant("active_from", r.Field("active_from"), 0, loc); err != nil {
		return e, err
	}
	e.ActiveTo = Cell[time.Time]{Set: r.Has("active_to")}
	if e.ActiveTo.Value, err = instant("active_to", r.Field("active_to"), 1, loc); err != nil {
		return e, err
	}
	return e, e.Validate()
}

// saveEmployees replaces PINs by their hashes. A PIN that has not changed keeps its hash, so that its line is unchanged.
func (in Import) saveEmployees(ctx context.Context, c Change, list []Employee) ([]Outcome, error) {
	var ids []string
	for i := range list {
		if list[i].PINHash.Set {
			ids = append(ids, list[i].ID)
		}
	}
	if in.MaxPINs > 0 && len(ids) > in.MaxPINs {
		return nil, punch.Errorf(punch.TooLarge, "at most %d entries may have a PIN; nothing was changed", in.MaxPINs)
	}
	if len(ids) == 0 {
		return in.Store.SaveEmployees(ctx, c, list)
	}
	have, err := in.Store.PINHashes(ctx, c.Company, ids)
	if err != nil {
		return nil, err
	}
	for i := range list {
		e := &list[i]
		if !e.PINHash.Set {
			continue
		}
		if old := have[e.ID]; old != "" && CheckPIN(old, e.PINHash.Value) {
			e.PINHash.Value = old
			continue
		}
		if e.PINHash.Value, err = HashPIN(e.PINHash.Value); err != nil {
			return nil, err
		}
	}
	return in.Store.SaveEmployees(ctx, c, list)
}

func (in Import) badge(r row) (b Badge, err error) {
	b = Badge{Badge: r.Field("badge"), Employee: r.Field("employee")}
	if b.Remove, err = removes(r); err != nil {
		return b, err
	}
	if b.From, err = instant("from", r.Field("from"), 0, in.Zone); err != nil {
		return b, err
	}
	if b.From.IsZero() {
		b.From = attendance.MinDate.Time()
	}
	if b.To, err = instant("to", r.Field("to"), 1, in.Zone); err != nil {
		return b, err
	}
	return b, b.Validate()
}

func (in Import) assignment(r row) (a Assignment, err error) {
	a = Assignment{Employee: r.Field("employee"), Roster: r.Field("roster")}
	a.Schedule = r.Field("schedule")
	if a.Remove, err = removes(r); err != nil {
		return a, err
	}
	if a.From, err = date("from", r.Field("from")); err != nil {
		return a, err
	}
	return a, a.Validate()
}

func (in Import) holiday(r row) (h Holiday, err error) {
	h.Calendar, h.Name, h.Part = r.Field("calendar"), r.Field("name"), part(r)
	if h.Remove, err = removes(r); err != nil {
		return h, err
	}
	if h.Date, err = date("date", r.Field("date")); err != nil {
		return h, err
	}
	return h, h.Validate()
}

func (in Import) absence(r row) (a Absence, err error) {
	a = Absence{Employee: r.Field("employee"), ID: r.Field("id")}
	a.Kind, a.Part = r.Field("kind"), part(r)
	if a.Remove, err = removes(r); err != nil {
		return a, err
	}
	if a.Date, err = date("date", r.Field("date")); err != nil {
		return a, err
	}
	return a, a.Validate()
}

// absenceKeys returns what no other entry of a file may claim: the id of an absence, or else the halves that it covers.
func absenceKeys(a *Absence) (keys []string) {
	day := a.Employee + " " + a.Date.String()
	if a.ID != "" {
		return []string{day + " id " + a.ID}
	}
	for _, half := range []attendance.Part{attendance.FirstHalf, attendance.SecondHalf} {
		if a.Part.Overlaps(half) {
			keys = append(keys, day+" "+string(half))
		}
	}
	return keys
}

// part is the whole day when the file does not say so.
func part(r row) attendance.Part {
	return cmp.Or(attendance.Part(r.Field("part")), attendance.Full)
}

func removes(r row) (bool, error) {
	switch s := r.Field("remove"); s {
	case "", "no":
		return false, nil
	case "yes":
		return true, nil
	default:
		return false, punch.InvalidField("remove", "must be yes, no or empty, is %.64q", s)
	}
}

func date(field, s string) (attendance.Date, error) {
	d, err := attendance.ParseDate(s)
	if err != nil {
		return 0, punch.InvalidField(field, "%s", err)
	}
	return d, nil
}

// instant reads an RFC 3339 time, or a date whose begin counts, after days more. An empty text is the zero time.
func instant(field, s string, days int, loc *time.Location) (time.Time, error) {
	if s == "" {
		return time.Time{}, nil
	}
	if t, err := time.Parse(time.RFC3339, s); err == nil && t.Year() >= 1970 && t.Year() < 2200 {
		return t.UTC().Truncate(time.Microsecond), nil
	}
	d, err := attendance.ParseDate(s)
	if err != nil {
		return time.Time{}, punch.InvalidField(field, "must be a date such as 2026-01-31, or a time such as 2026-01-31T12:00:00+01:00, is %.64q", s)
	}
	day := d.Time().AddDate(0, 0, days)
	return time.Date(day.Year(), day.Month(), day.Day(), 0, 0, 0, 0, loc).UTC(), nil
}
