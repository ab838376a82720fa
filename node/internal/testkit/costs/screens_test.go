package costs

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io/fs"
	"net/http"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
)

// warmUps is how often a small company opens a screen before the large one does. PostgreSQL plans the first five
// executions of a prepared statement for their arguments, and decides at the sixth whether to keep a generic plan.
const warmUps = 6

var month = fmt.Sprintf("from=%s&to=%s", monthStart, monthEnd)

// screens are the managers' requests. Each check compares the large company's response with the rows of the seed.
var screens = []struct {
	name, target string
	check        func(*testing.T, exchange, *pgx.Conn)
}{
	{"board", fmt.Sprint("/v1/days?limit=", largest), checkBoard},
	{"report", "/v1/attendance-report?fresh=1&" + month, checkReport},
	{"workbook", "/v1/payroll/export?format=xlsx&" + month, checkWorkbook},
	{"checklist", "/v1/pay-runs/checklist?date=" + monthEnd.String(), checkChecklist},
}

// countScreens counts the large company's first request for each screen, so that no cache of a result can hide its cost.
func countScreens(t *testing.T, m *meter, n *node) {
	n.awaitPolls()
	for _, screen := range screens {
		for company := 1; company <= warmUps; company++ {
			e := newExchange(t, managerOf(company), http.MethodGet, screen.target, "")
			e.sendTo(n)
			e.body(t, http.StatusOK)
		}
		e := newExchange(t, managerOf(0), http.MethodGet, screen.target, "")
		m.measure(t, screen.name, func() { e.sendTo(n) })
		screen.check(t, e, m.admin)
	}
}

// countOpenBoard counts a request for the large company's board once its counts are stored. The page has one row, so that
// counting the company's rows again would dominate the cost.
func countOpenBoard(t *testing.T, m *meter, n *node) {
	poll := func() exchange { return newExchange(t, managerOf(0), http.MethodGet, "/v1/days?fresh=1&limit=1", "") }
	for range warmUps {
		e := poll()
		e.sendTo(n)
		e.body(t, http.StatusOK)
	}
	e := poll()
	m.measure(t, "counts", func() { e.sendTo(n) })
	var got struct {
		Counts map[attendance.Status]int `json:"counts"`
	}
	e.decode(t, &got)
	expect(t, e, "the people at work", got.Counts[attendance.Working], shiftsWith(t, m.admin, 1, today)-shiftsWith(t, m.admin, 1, today-1))
}

// shiftsWith returns how many of the large company's shifts up to a date have at least so many punches.
func shiftsWith(t *testing.T, admin *pgx.Conn, punches int, until attendance.Date) int {
	return queryValue[int](t, admin, `SELECT count(*) FROM (SELECT FROM punches WHERE company_id = $1 AND day <= $2
		GROUP BY employee_id, day HAVING count(*) >= $3) AS shifts`, companyID(0), until.Time(), punches)
}

func checkBoard(t *testing.T, e exchange, admin *pgx.Conn) {
	var got struct {
		Employees []struct{}                `json:"employees"`
		Counts    map[attendance.Status]int `json:"counts"`
	}
	e.decode(t, &got)
	working := shiftsWith(t, admin, 1, today) - shiftsWith(t, admin, 1, today-1)
	expect(t, e, "the rows", len(got.Employees), largest)
	expect(t, e, "the people at work", got.Counts[attendance.Working], working)
	expect(t, e, "the people who are expected", got.Counts[attendance.Expected], largest-working)
}

func checkReport(t *testing.T, e exchange, admin *pgx.Conn) {
	var got struct {
		Employees []struct{} `json:"employees"`
		Settled   bool       `json:"settled"`
		Total     struct {
			Attended int `json:"attended_days"`
		} `json:"total"`
	}
	e.decode(t, &got)
	expect(t, e, "the rows", len(got.Employees), largest)
	expect(t, e, "settled", got.Settled, true)
	expect(t, e, "the days attended", got.Total.Attended, shiftsWith(t, admin, 1, monthEnd))
}

func checkWorkbook(t *testing.T, e exchange, admin *pgx.Conn) {
	body := e.body(t, http.StatusOK)
	archive, err := zip.NewReader(bytes.NewReader(body), int64(len(body)))
	check(t, err)
	days, err := fs.ReadFile(archive, "xl/worksheets/sheet1.xml")
	check(t, err)
	workDates := queryValue[int](t, admin, `SELECT count(DISTINCT day) FROM punches WHERE company_id = $1 AND day <= $2`,
		companyID(0), monthEnd.Time())
	expect(t, e, "the rows of the sheet of days, with its header", bytes.Count(days, []byte("</row>")), largest*workDates+1)
}

func checkChecklist(t *testing.T, e exchange, admin *pgx.Conn) {
	var got struct {
		Ended          bool `json:"ended"`
		MissingPunches struct {
			Count int `json:"count"`
		} `json:"missing_punches"`
		OwnPay struct {
			Incomplete bool `json:"incomplete"`
		} `json:"own_pay"`
	}
	e.decode(t, &got)
	expect(t, e, "ended", got.Ended, true)
	expect(t, e, "the missing punches", got.MissingPunches.Count, shiftsWith(t, admin, 1, monthEnd)-shiftsWith(t, admin, 2, monthEnd))
	expect(t, e, "whether the search for changes to own pay failed", got.OwnPay.Incomplete, false)
}
