package terminal

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

// badValue is the error code for a value that its column does not allow, such as an unknown kind of punch. A value that a
// spreadsheet program seems to have altered, such as the id 1042 saved as 1042.0, gets table.DamagedCell instead.
const badValue table.Code = "bad_value"

var decimalID = regexp.MustCompile(`^\d+\.00?$`)

// decimal reports whether an id looks like a number that was saved with decimals, such as 1042.0. Ids are taken as
// written if the file has Punchclock's own header or the user has mapped the column.
func (t *punchTable) decimal(column, id string) bool {
	return !t.own && t.match(column).By != "map" && decimalID.MatchString(id)
}

func (t *punchTable) checkID(in *record) error {
	switch {
	case Reserved(in.employee):
		// The punch would get a different id than it gets in a file with the column user.
		return table.Fault(badValue, "employee", in.employee, "is a user of a terminal; use the column user")
	case t.Has("employee") && !punch.ValidEmployee(in.employee):
		return table.Fault(badValue, "employee", in.employee, punch.EmployeeRule)
	case t.Has("user") && !punch.ValidSource(in.user):
		return table.Fault(badValue, "user", in.user, punch.NameRule)
	}
	for _, column := range []string{"employee", "user"} {
		if id := in.employee + in.user; t.Has(column) && t.decimal(column, id) {
			return table.Fault(table.DamagedCell, column, id, "looks like a number that was saved with decimals; "+
				"format the column as text, or name it with --map if this is the id")
		}
	}
	return nil
}

// record reads a row with one punch.
func (t *punchTable) record(row *table.Row) (in record, err error) {
	if err := table.CheckWork(row); err != nil {
		return in, err
	}
	if in, err = t.person(row); err != nil {
		return in, err
	}
	if err := t.readState(row, &in); err != nil {
		return in, err
	}
	in.note = cmp.Or(row.Field("note"), in.note)
	if id := row.Field("id"); id != "" && t.hasPunchIDs {
		if in.id, err = punch.ParseID(id); err != nil {
			return in, fmt.Errorf("%w; add --map id= to leave the column out", err)
		}
	}
	text, label := table.CutZoneLabel(row.Field("time"), t.card.DateOrder)
	in.label = label
	// A time with its own date wins, because the date beside it may be the work date of a night shift.
	if in.clock, err = parseClock(text); err == nil {
		return t.locate(row, in)
	}
	joined := strings.TrimSpace(row.Field("date") + " " + text)
	if in.clock, err = parseClock(joined); err != nil {
		return in, table.Fault(table.BadDate, "time", joined, "must be a date and a time of day, such as 2026-11-28 08:51")
	}
	return t.locate(row, in)
}

// readState sets the state and the kind of a row. A terminal's numeric or missing state gets the same id and note as in
// an ATTLOG line, so that a file makes the same punches whether it is read by its header or by Config.Columns.
func (t *punchTable) readState(row *table.Row, in *record) error {
	text := row.Field("kind")
	code, notNumeric := parseState(text)
	switch kind := kindOfWord(text); {
	case !t.Has("kind") && t.Has("user"):
		in.setCode(noKeyState, row.Field("verify"), "")
	case !t.Has("kind"):
		in.setKind(punch.Auto)
	case t.outIsBreak && strings.EqualFold(text, "out"):
		in.setKind(punch.BreakStart)
	case kind != "":
		in.setKind(kind)
	case notNumeric != nil:
		return table.Fault(badValue, "kind", text, "must be one of in, out, break_start, break_end, auto; --map kind= leaves the column out")
	case t.codes:
		in.setCode(code, row.Field("verify"), "")
	default:
		return table.Fault(badValue, "kind", text, fmt.Sprintf("could mean in or out; add --map 'kind=#%d' if 0 is in and 1 is out, "+
			"or --map kind= to leave the column out", t.match("kind").Position))
	}
	return nil
}
