// Command clients calls a node through the Go client that oapi-codegen generates. `make clients` runs it. Like an
// integrator's program, it is a module of its own and imports nothing from Punchclock.
package main

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"time"
	"uuid"

	api "example.com/clients/_api"
	"github.com/oapi-codegen/runtime/types"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run() error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	client, err := api.NewClientWithResponses(os.Getenv("URL"), api.WithRequestEditorFn(authorize))
	if err != nil {
		return err
	}
	steps := []func(context.Context, *api.ClientWithResponses) error{addEmployee, readEmployee, punch, declarePeriod, readChanges}
	for _, step := range steps {
		if err := step(ctx, client); err != nil {
			return err
		}
	}
	return nil
}

func authorize(_ context.Context, req *http.Request) error {
	req.Header.Set("Authorization", "Bearer "+os.Getenv("TOKEN"))
	return nil
}

func addEmployee(ctx context.Context, client *api.ClientWithResponses) error {
	var entry api.RosterEntry
	if err := entry.FromEmployeeEntry(api.EmployeeEntry{Employee: "anna", Name: new("Anna Berg")}); err != nil {
		return err
	}
	var body api.ChangeRosterJSONBody
	if err := body.FromRosterEntry(entry); err != nil {
		return err
	}
	resp, err := client.ChangeRosterWithResponse(ctx, "employees", nil, api.ChangeRosterJSONRequestBody(body))
	if err != nil {
		return err
	}
	if resp.JSON200 == nil || len(resp.JSON200.Refused) > 0 {
		return fmt.Errorf("add an employee: %s", resp.Body)
	}
	return nil
}

func readEmployee(ctx context.Context, client *api.ClientWithResponses) error {
	params := &api.ReadRosterParams{Employee: new("anna"), Fresh: new(api.ReadRosterParamsFresh(1))}
	resp, err := client.ReadRosterWithResponse(ctx, "employees", params)
	if err != nil {
		return err
	}
	if resp.JSON200 == nil || len(resp.JSON200.Entries) != 1 {
		return fmt.Errorf("read the employee: %s", resp.Body)
	}
	employee, err := resp.JSON200.Entries[0].AsEmployeeEntry()
	if err != nil {
		return err
	}
	fmt.Fprintln(os.Stdout, "added", *employee.Name)
	return nil
}

// punch uses one id for two different punches, in order to read both a receipt and an error.
func punch(ctx context.Context, client *api.ClientWithResponses) error {
	id := types.UUID(uuid.NewV7())
	for _, kind := range []api.Kind{api.KindIn, api.KindOut} {
		resp, err := client.RecordPunchWithResponse(ctx, nil, api.Punch{Id: id, Employee: "anna", Kind: kind})
		switch {
		case err != nil:
			return err
		case resp.JSON201 != nil:
			fmt.Fprintln(os.Stdout, "recorded", resp.JSON201.Kind)
		case resp.ApplicationproblemJSON409 != nil:
			fmt.Fprintln(os.Stdout, "refused", resp.ApplicationproblemJSON409.Code)
		default:
			return fmt.Errorf("record a punch: %s", resp.Body)
		}
	}
	return nil
}

func declarePeriod(ctx context.Context, client *api.ClientWithResponses) error {
	first := time.Date(2026, time.March, 1, 0, 0, 0, 0, time.UTC)
	period := api.NewPeriod{From: types.Date{Time: first}, To: types.Date{Time: first.AddDate(0, 1, -1)}}
	resp, err := client.SetPeriodWithResponse(ctx, "march", period)
	if err != nil {
		return err
	}
	if resp.JSON200 == nil {
		return fmt.Errorf("declare a period: %s", resp.Body)
	}
	return nil
}

func readChanges(ctx context.Context, client *api.ClientWithResponses) error {
	resp, err := client.ReadChangesWithResponse(ctx, nil)
	if err != nil {
		return err
	}
	if resp.JSON200 == nil {
		return fmt.Errorf("read the changes: %s", resp.Body)
	}
	for _, change := range resp.JSON200.Changes {
		if change.Kind != "period" {
			continue
		}
		period, err := change.Document.AsPeriodChange()
		if err != nil {
			return err
		}
		fmt.Fprintln(os.Stdout, "declared", period.Period)
	}
	return nil
}
