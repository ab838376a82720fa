package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/punchfile"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
)

// sendParts has a node store the plan's corrections, provided that the punches are still as the plan found them. A dry run sends
// nothing.
func (in *punchImport) sendParts(ctx context.Context, plan *punchfile.Plan) error {
	if in.dryRun {
		return nil
	}
	in.requested = make(map[string]bool)
	for parts := range undo.Groups(plan.Parts(), undo.MaxSent) {
		var response struct {
			Outcomes []undo.Outcome `json:"outcomes"`
		}
		err := in.api.Call(ctx, http.MethodPost, "/v1/imports/parts", map[string]any{"parts": parts}, &response)
		switch {
		case err != nil:
			return unfinished("the corrections are not all stored", err)
		case len(response.Outcomes) != len(parts):
			return errors.New("the service has not answered for all corrections")
		}
		for i, outcome := range response.Outcomes {
			if outcome == undo.Changed {
				return changedMeanwhile(parts[i].Employee)
			}
			in.requested[parts[i].Employee] = in.requested[parts[i].Employee] || outcome == undo.Requested
		}
	}
	return plan.Err()
}

func changedMeanwhile(employee string) error {
	err := fmt.Errorf("the import stopped halfway, because someone has changed the punches of %s meanwhile; run the same command again", employee)
	return &client.ExitError{Status: client.ExitKept, Err: err}
}
