package main

import (
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/timesheet"
)

func TestTheCheckListsChangedHoursAndCountsTheRest(t *testing.T) {
	all := timesheet.Comparison{Days: 9, Differences: []timesheet.Difference{
		{Company: "acme", Employee: "anna", What: "stored with another inputs, marks"},
		{Company: "acme", Employee: "ben", What: "stored with another totals; worked +1.00 h"},
		{Company: "acme", Employee: "cleo", What: "the day is missing"},
	}}
	const want = `acme ben 1970-01-01: stored with another totals; worked +1.00 h
2 days differ without a change of hours; --json lists them
9 days from 1970-01-01 compared with a rebuild, 3 differ
`
	var text, document strings.Builder
	if err := (&checkCommand{From: "1970-01-01"}).print(&text, &all); err != nil || text.String() != want {
		t.Errorf("the check prints %q (%v), want %q", &text, err, want)
	}
	if err := (&checkCommand{JSON: true}).print(&document, &all); err != nil || strings.Count(document.String(), `"employee"`) != 3 {
		t.Errorf("the JSON lacks a difference: %s (%v)", &document, err)
	}
}
