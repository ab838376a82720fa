package main

import (
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/fold"
)

func TestTheCheckListsChangedHoursAtOnceAndCountsTheRest(t *testing.T) {
	differences := []fold.Difference{
		{Company: "acme", Employee: "anna", What: "stored with another inputs, marks"},
		{Company: "acme", Employee: "ben", What: "stored with another totals; worked +1.00 h"},
		{Company: "acme", Employee: "cleo", What: "the day is missing"},
	}
	const listed = "acme ben 1970-01-01: stored with another totals; worked +1.00 h\n"
	const totals = `2 days differ without a change of hours; --json lists them
9 days from 1970-01-01 compared with a rebuild, 3 differ
`
	var text, document strings.Builder
	report := checkReport{out: &text}
	report.addDays(9, differences)
	if text.String() != listed {
		t.Errorf("before its end the check has printed %q, want %q", &text, listed)
	}
	if err := report.end("1970-01-01", &sealChecks{}); err != nil || text.String() != listed+totals {
		t.Errorf("the check prints %q (%v), want %q", &text, err, listed+totals)
	}

	report = checkReport{out: &document, asJSON: true}
	report.addDays(9, differences)
	if err := report.end("", &sealChecks{}); err != nil || strings.Count(document.String(), `"employee"`) != 3 {
		t.Errorf("the JSON lacks a difference: %s (%v)", &document, err)
	}
}
