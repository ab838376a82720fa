package terminal

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// records reads a row, which in a timecard holds any number of punches.
func (t *punchTable) records(row *table.Row) (list []record, err error) {
	t.found = nil
	if e, ok := errors.AsType[*table.Error](row.Err); ok {
		if t.Has("out") && (e.Code == table.TotalsRow || e.Code == table.RepeatedHeader) {
			return nil, nil
		}
		return nil, e
	}
	if table.LeftOut(row) {
		t.card.Forget()
		return nil, nil
	}
	if err := t.withdrawals.Check(row); err != nil {
		return nil, err
	}
	if !t.Has("out") {
		in, err := t.record(row)
		return []record{in}, err
	}
	return t.shiftRecords(row)
}

// shiftRecords reads a row of a timecard. The whole shift is in the zone of the date on which it begins.
func (t *punchTable) shiftRecords(row *table.Row) (list []record, err error) {
	stamps, continued, err := t.card.Read(row)
	if err != nil || len(stamps) == 0 {
		return nil, err
	}
	in := t.above
	if !continued || nameIn(row)+row.Field("payroll_id") != "" {
		if in, err = t.person(row); err != nil {
			return nil, err
		} else if continued && !in.samePerson(&t.above) {
			return nil, table.Fault(table.BadShift, "break_start", row.Field("break_start"), "belongs to no shift")
		}
	}
	if err := t.card.CheckDate(row); err != nil && !continued && in.samePerson(&t.above) {
		return nil, err
	}
	if !continued {
		in.clock = clock{stamps[0].Shown, stamps[0].Exact}
		if t.above, err = t.locate(row, in); err != nil {
			return nil, err
		}
	}
	return stamped(t.above, stamps, row.Field("note")), nil
}

// stamped returns a copy of a located record for each stamp.
func stamped(in record, stamps []table.TimecardStamp, rowNote string) (list []record) {
	for _, s := range stamps {
		in.clock = clock{s.Shown, s.Exact}
		in.label = s.Label
		in.placed = s.Placed()
		in.note = cmp.Or(s.Note, rowNote)
		in.setKind(s.Kind)
		list = append(list, in)
	}
	return list
}

// reportDropped calls Dropped for a row that has made no punches. A row whose person or times cannot
// be read is passed over, because it is not imported anyway.
func (r *Reader) reportDropped(row *table.Row) (reported bool) {
	if r.Dropped == nil || !r.table.Has("out") {
		return false
	}
	// A reader of its own keeps this row from advancing the counters in the ids of later rows.
	aside := Reader{cfg: r.cfg, seen: make(map[punch.ID]int32)}
	if aside.cfg.Repeated == RepeatedRefuse {
		aside.cfg.Repeated = RepeatedFirst
	}
	punches, err := aside.punchesOf(r.table.droppedRecords(row), row.Number)
	if err != nil || slices.ContainsFunc(slices.Concat(row.Doubts, r.table.found), r.table.Report().Stops) {
		return false
	}
	for _, p := range punches {
		r.Dropped(&p)
	}
	return len(punches) > 0
}

func (t *punchTable) droppedRecords(row *table.Row) []record {
	stamps := t.card.Dropped(row)
	if len(stamps) == 0 {
		return nil
	}
	in, err := t.person(row)
	if err != nil {
		return nil
	}
	in.clock = clock{stamps[0].Shown, stamps[0].Exact}
	if in, err = t.locate(row, in); err != nil {
		return nil
	}
	return stamped(in, stamps, "")
}

func (in *record) samePerson(other *record) bool {
	return in.employee == other.employee && in.user == other.user
}

// punchesOf returns the punches of a row.
func (r *Reader) punchesOf(records []record, line int) ([]Punch, error) {
	punches := make([]Punch, len(records))
	for i := range records {
		var err error
		if punches[i], err = r.punchOf(&records[i]); err != nil {
			return nil, err
		}
		punches[i].Line = line
	}
	i := slices.IndexFunc(records, func(in record) bool { return in.placed })
	if i < 1 || i+2 >= len(records) {
		return punches, nil
	}

	// A break was placed by the wall clock, from which the ids derive. If a clock change or another zone has altered its
	// length or moved it out of the shift, it is placed again by elapsed time.
	length := records[i+1].clock.shown.Sub(records[i].clock.shown)
	in := punches[i-1].At
	start := &punches[i].At
	end := &punches[i+1].At
	out := punches[i+2].At
	if end.Sub(*start) == length && !start.Before(in) && !end.After(out) && records[i].label == "" {
		return punches, nil
	}
	rest := out.Sub(in) - length
	if rest <= 0 {
		return nil, table.Fault(table.BadShift, "break_length", length.String(), "must be shorter than the shift")
	}
	*start = in.Add((rest / 2).Truncate(time.Minute))
	*end = start.Add(length)
	return punches, nil
}

func nameIn(row *table.Row) string {
	employee := row.Field("employee")
	user := row.Field("user")
	name := strings.TrimSpace(row.Field("first_name") + " " + row.Field("last_name") + row.Field("name"))
	return cmp.Or(employee, user, name)
}

// person reads who punched.
func (t *punchTable) person(row *table.Row) (in record, err error) {
	in.employee, t.found = t.ids.Match(row.Field("employee"), t.name.In(row))
	in.user = row.Field("user")
	switch name := nameIn(row); {
	case t.found != nil:
	case t.userIsName || (!t.Has("employee") && !t.Has("user")):
		in.user = ""
		in.employee, err = t.find(name, row.Field("payroll_id"))
	case t.people == nil || in.employee == "":
		err = t.checkID(&in)
	case t.decimal("employee", name):
		in.employee, err = t.find(name, "")
	case t.match("employee").By == "word", t.Has("time") && punch.ValidEmployee(name):
		// The value is taken as an id even if it looks like a name, such as Anna, because earlier releases import it that
		// way.
		err = t.checkID(&in)
	default:
		in.employee, err = t.find(name, "")
	}
	if t.people != nil && err == nil {
		err = t.people.CheckName(in.employee, t.name.In(row))
	}
	if err == nil && in.user == "" && t.found == nil && !t.isLog {
		if err = t.ids.CheckErased(in.employee); err == nil {
			t.found = t.ids.Unknown(in.employee)
		}
	}
	return in, err
}

// locate adds the job, the site and the zone to a record that has its person and its time.
func (t *punchTable) locate(row *table.Row, in record) (_ record, err error) {
	in.job = row.Means(table.TimecardJob)
	in.site = row.Means(table.TimecardSite)
	name := row.Field("zone")
	if name == "" && t.ownZones {
		name = t.people.ZoneAt(in.employee, in.site, in.clock.shown)
	}
	if name != "" {
		if in.zone, err = t.zoneNamed(name); err != nil {
			return in, table.Fault(badValue, "zone", name, "must be a time zone such as Europe/Berlin or an offset such as -5; --map zone= leaves the column out")
		}
	}
	return in, nil
}

// zoneNamed also reads an offset from UTC, in decimal hours or with minutes. Under the mere heading "Zone" that needs a sign, because a
// bare number there may be a part of the building.
func (t *punchTable) zoneNamed(name string) (*time.Location, error) {
	hours, _, ok := table.ParseAmount(strings.TrimPrefix(strings.TrimPrefix(name, "UTC"), "GMT"))
	if !ok || math.Abs(hours) > 14 || math.Mod(hours*4, 1) != 0 || (t.match("zone").By == "name" && !strings.ContainsAny(name, "+-−")) {
		return zone.Load(name)
	}
	seconds := int(hours * 3600)
	return time.FixedZone(time.Unix(0, 0).In(time.FixedZone("", seconds)).Format("-07:00"), seconds), nil
}

// find looks an employee up in the roster. It tries the name before the payroll id, because the ids of another program
// need not be those of the roster.
func (t *punchTable) find(name, payrollID string) (string, error) {
	if t.people == nil {
		return "", table.Fault(table.UnknownPerson, "name", name, "cannot be looked up; use the column employee")
	}
	id, err := t.people.Find(cmp.Or(name, payrollID))
	if err != nil && payrollID != "" {
		if id, other := t.people.Find(payrollID); other == nil {
			return id, nil
		}
	}
	return id, err
}
