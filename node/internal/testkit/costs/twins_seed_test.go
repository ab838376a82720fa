package costs

import (
	_ "embed"
	"encoding/json/v2"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/punch"
)

//go:embed twins.sql
var twinsSQL string

// twinSize is how many people each twin has. The time of the seed grows with it.
const twinSize = 16

// twin is one of two companies that differ only in their age.
type twin struct {
	id      string
	manager int // the number of its first person
	since   attendance.Date
}

// The young company began with this year, so that a read of the leave year or of the last weeks finds the same in both.
var (
	young = twin{"young", people, attendance.DateOf(time.Date(morning.Year(), time.January, 1, 0, 0, 0, 0, time.UTC))}
	old   = twin{"old", people + twinSize, attendance.DateOf(young.since.Time().AddDate(-5, 0, 0))}
	twins = []twin{young, old}
)

// staff returns the numbers of the company's people.
func (c twin) staff() (persons []int) {
	for i := range twinSize {
		persons = append(persons, c.manager+i)
	}
	return persons
}

// seedTwins inserts both companies, and has the product fold their days and adjust their closed runs.
func seedTwins(t *testing.T, admin *pgx.Conn, operatorURL string) {
	db := openStore(t, operatorURL, newTelemetry(t))
	defer db.Close()
	for _, c := range twins {
		c.insert(t, admin)
		c.fold(t, db, nil, c.since, today)
		c.closeRuns(t, admin, db)
	}
	vacuum(t, admin)
}

func (c twin) insert(t *testing.T, admin *pgx.Conn) {
	settings := attendance.DefaultSettings("UTC")
	settings.EffectiveFrom = c.since
	settings.OutsideShift = &attendance.OutsideShift{}
	document, err := json.Marshal(settings)
	check(t, err)
	executeEach(t, admin, twinsSQL, pgx.NamedArgs{
		"home": home, "company": c.id, "head": c.manager, "size": twinSize, "since": c.since.String(), "today": today.String(),
		"settings": string(document),
	})
}

// executeEach runs the statements of a file. Empty lines separate them, and the file's first clause goes before each.
func executeEach(t *testing.T, admin *pgx.Conn, file string, args pgx.NamedArgs) {
	statements := strings.Split(file, ";\n\n")
	for _, statement := range statements[1:] {
		execute(t, admin, statements[0]+"\n"+statement, args)
	}
}

func (c twin) fold(t *testing.T, db *store.DB, only []string, from, to attendance.Date) {
	days := fold.Settlement{Home: home, Company: c.id, Only: only, From: from, To: to, Refold: true}
	check(t, days.Run(t.Context(), store.Present{DB: db}))
}

// closeRuns closes each month before the previous one. After each closing some people turn out to have worked on a Saturday of
// that month, which the next run pays as an adjustment.
func (c twin) closeRuns(t *testing.T, admin *pgx.Conn, db *store.DB) {
	var late []string
	for _, person := range c.staff()[1:5] {
		late = append(late, employeeID(person))
	}
	closed := 0
	for first := c.since.Time(); first.Before(monthStart.Time()); first = first.AddDate(0, 1, 0) {
		next := first.AddDate(0, 1, 0)
		execute(t, admin, `INSERT INTO periods (crdb_region, company_id, period, from_date, to_date, state, changed_at, changed_by, document)
			VALUES ($1::text::crdb_internal_region, $2, $3, $4, $5::date - 1, 'closed', $5::date + 1, 'seed', '{}')`,
			home, c.id, first.Format("2006-01"), first, next)
		saturday := attendance.DateOf(first) + attendance.Date(7+time.Saturday-first.Weekday())
		for _, employee := range late {
			c.addWork(t, admin, employee, saturday)
		}
		c.fold(t, db, late, saturday, saturday)
		closed++
	}
	if got, want := queryValue[int](t, admin, `SELECT count(*) FROM adjustments WHERE company_id = $1`, c.id), closed*len(late); got != want {
		t.Fatalf("the %s company has %d adjustments, want %d", c.id, got, want)
	}
}

// addWork adds two hours of work by corrections.
func (c twin) addWork(t *testing.T, admin *pgx.Conn, employee string, date attendance.Date) {
	for i, kind := range []punch.Kind{punch.In, punch.Out} {
		at := date.Time().Add(time.Duration(9+2*i) * time.Hour)
		execute(t, admin, `INSERT INTO corrections (crdb_region, company_id, employee_id, work_date, correction_id, op, kind, corrected_at,
				decision, reason, author, made_at)
			VALUES ($1::text::crdb_internal_region, $2, $3, $4, $5, 'add', $6, $7, 'accepted', 'Seed', 'seed', $7)`,
			home, c.id, employee, date.Time(), [16]byte(punch.IDAt(at)), string(kind), at)
	}
}
