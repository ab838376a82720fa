package crdb

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/httpapi"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/region"
)

// overriding is a program's wrapper around the database, as release 0.5 allowed it.
type overriding struct{ Present }

var errOverridden = errors.New("the wrapper was called")

func (overriding) Look(context.Context, region.Name, timesheet.Work, timesheet.RulesVersions) (timesheet.Sheet, error) {
	return timesheet.Sheet{}, errOverridden
}

func (overriding) Unsettled(context.Context, region.Name, string, attendance.Date, attendance.Date) (board.Unsettled, error) {
	return board.Unsettled{FoldsPending: true}, nil
}

func TestSettlementsAndChecklistsCallAProgramsWrapper(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		wrapper := overriding{Present{s.DB}}
		w := newWeek(newTripsAPI(s, func(deps *httpapi.Deps) { deps.Timesheet = wrapper }), 0)
		w.compare(completeReads[2]) // leaves notes, and nothing pending

		days := timesheet.Settlement{Home: "us-east", Company: w.id, From: w.monday + 1, To: w.monday + 3}
		if err := days.Run(s.ctx, wrapper); !errors.Is(err, errOverridden) {
			t.Errorf("the settlement returned %v, want the wrapper's error", err)
		}
		if body, _ := w.serve(w.request("owner", "GET /v1/pay-runs/checklist", "")); !strings.Contains(body, `"computing":true`) {
			t.Errorf("the checklist lacks the wrapper's pending folds: %s", body)
		}
	})
}
