package costs

import (
	"bytes"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

// operation is something that both twins do, and that must not cost the old one more.
type operation struct {
	name string
	// requests prepares the requests. They are sent several times, and only the last round is counted.
	requests func(*testing.T, twin) []exchange
	// shows is a part of each response that proves that the node has done the work.
	shows string
	// before, unless it is empty, is a statement that runs before each round, with the company's id as $1.
	before string
}

// operations are compared between the twins. A feature that stores something for each day or month adds its records to
// twins.sql, and its main reads here.
var operations = []operation{
	{name: "visit", requests: func(t *testing.T, c twin) []exchange { return visitsOf(t, c.staff()) }, shows: `"flexitime"`},
	{name: "board", requests: managerGets("/v1/days?fresh=1"), shows: `"counts"`},
	{name: "leave balance", requests: eachGets("/v1/employees/%s/leave-balances"), shows: `"vacation"`},
	{name: "flexitime", requests: managerGets("/v1/flexitime?fresh=1&date=" + (today - 1).String()), shows: `"complete":true`},
	{name: "timesheet", requests: managerGets("/v1/timesheets?fresh=1&" + month), shows: `"complete":true`},
	{name: "report", requests: managerGets("/v1/attendance-report?fresh=1&" + month), shows: `"settled":true`},
	{
		name: "first report", requests: managerGets("/v1/attendance-report?fresh=1&" + month), shows: `"settled":true`,
		before: `DELETE FROM company_documents WHERE company_id = $1 AND name = 'checked_dates'`,
	},
	{name: "checklist", requests: managerGets("/v1/pay-runs/checklist?date=" + monthEnd.String()), shows: `"what":"shifts"`},
	{name: "sign-offs", requests: managerGets("/v1/pay-runs/sign-offs?date=" + monthEnd.String()), shows: `"version"`},
	{name: "adjustments", requests: managerGets("/v1/pay-runs/adjustments?date=" + monthEnd.String()), shows: `"difference"`},
	{name: "totals", requests: managerGets("/v1/payroll/totals?fresh=1&" + month), shows: `"complete":true`},
	{name: "corrections", requests: managerGets("/v1/corrections?" + month), shows: `"approved-time"`},
}

func managerGets(target string) func(*testing.T, twin) []exchange {
	return func(t *testing.T, c twin) []exchange {
		return []exchange{newExchange(t, c.manager, http.MethodGet, target, "")}
	}
}

// eachGets has everyone request a target that names the person's own id.
func eachGets(target string) func(*testing.T, twin) []exchange {
	return func(t *testing.T, c twin) (list []exchange) {
		for _, person := range c.staff() {
			list = append(list, newExchange(t, person, http.MethodGet, fmt.Sprintf(target, employeeID(person)), ""))
		}
		return list
	}
}

// compareTwins counts each operation for both companies, and reports those that cost the old one more.
func compareTwins(t *testing.T, m *meter, n *node) {
	for _, op := range operations {
		compare(t, n, op.name, func(c twin) cost {
			if op.before != "" {
				execute(t, m.admin, op.before, c.id)
			}
			requests := op.requests(t, c)
			spent := m.spend(t, func() { arrive(n, requests) })
			for _, e := range requests {
				if body := e.body(t, http.StatusOK); !bytes.Contains(body, []byte(op.shows)) {
					t.Fatalf("%s %s: got %s, want %s in it", e.request.Method, e.request.URL, body, op.shows)
				}
			}
			return spent
		})
	}
	comparePresses(t, m, n)
}

// comparePresses counts a press of everyone, and the folds that follow.
func comparePresses(t *testing.T, m *meter, n *node) {
	folds := make(map[twin]cost)
	compare(t, n, "press", func(c twin) cost {
		presses := pressesOf(t, c.staff())
		spent := m.spend(t, func() { arrive(n, presses) })
		for _, e := range presses {
			e.body(t, http.StatusCreated)
		}
		folds[c] = m.spend(t, func() { time.Sleep(foldsDone) })
		folded := queryValue[int](t, m.admin, `SELECT count(*) FROM days WHERE company_id = $1 AND work_date = $2 AND status = $3
			AND punches * $4 = (SELECT count(*) FROM punches WHERE company_id = $1 AND day = $2)`, c.id, today.Time(), attendance.Working, twinSize)
		if folded != twinSize {
			t.Fatalf("%d days of the %s company have all their presses, want %d", folded, c.id, twinSize)
		}
		return spent
	})
	report(t, "fold", folds[young], folds[old])
}

// compare has the twins take turns at an operation until the plans of its statements have settled, and then counts it. So
// the counts include whatever the product stores to make a repeated read cheap.
func compare(t *testing.T, n *node, name string, do func(c twin) cost) {
	for range warmUps / len(twins) {
		for _, c := range twins {
			do(c)
		}
	}
	n.awaitQuiet(t)
	ofYoung := do(young)
	n.awaitQuiet(t) // a batcher that is still busy would make fewer statements for the old company
	report(t, name, ofYoung, do(old))
}

func report(t *testing.T, name string, ofYoung, ofOld cost) {
	line := fmt.Sprintf("%-14s", name)
	var failures []string
	for _, unit := range []Unit{Statements, Rows, Allocations} {
		growth := Growth{Young: ofYoung.counts[unit], Old: ofOld.counts[unit]}
		line += fmt.Sprintf("  %s %s", unit, growth)
		if growth.TooSteep() {
			failures = append(failures, string(unit))
		}
	}
	t.Log(line)
	if len(failures) > 0 {
		t.Errorf("%s: the old company's %v are more than %g times the young one's; bound the read by its dates\nyoung:\n%sold:\n%s",
			name, failures, MostGrowth, ofYoung.statements, ofOld.statements)
	}
}
