package main

import (
	"context"
	"errors"
	"net/http"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/files/punchfile"
	"github.com/punchclock/punchclock/node/internal/files/undo"
	"github.com/punchclock/punchclock/node/punch"
)

// sendParts has a node store the corrections of some actions, provided that the punches are still as the plan found them. After
// that, apply only looks up what became of each. If a node of release 0.6 answers the first request, apply sends them one by one.
func (in *punchImport) sendParts(ctx context.Context, plan *punchfile.Plan, actions ...punchfile.Action) error {
	requested := make(map[string]bool)
	sent := false
	for parts := range undo.Groups(plan.Parts(actions...), undo.MaxSent) {
		var response struct {
			Outcomes []undo.Outcome `json:"outcomes"`
		}
		err := in.api.Call(ctx, http.MethodPost, "/v1/imports/parts", map[string]any{"parts": parts}, &response)
		switch {
		case refusedWith(err, punch.NotFound) && !sent:
			return nil
		case refusedWith(err, punch.NotFound):
			return runAgain("a node of an earlier release has answered")
		case err != nil:
			return unfinished("the corrections are not all stored", err)
		case len(response.Outcomes) != len(parts):
			return errors.New("the service has not answered for all corrections")
		}
		sent = true
		for i, outcome := range response.Outcomes {
			if outcome == undo.Changed {
				return runAgain("someone has changed the punches of " + parts[i].Employee + " meanwhile")
			}
			requested[parts[i].Employee] = requested[parts[i].Employee] || outcome == undo.Requested
		}
	}
	in.requested = requested
	return plan.Err()
}

func runAgain(reason string) error {
	return &client.ExitError{Status: client.ExitKept, Err: errors.New("the import stopped halfway, because " + reason + "; run the same command again")}
}
