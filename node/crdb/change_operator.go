package crdb

import (
	"context"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/files/rosterfile"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/roster"
	"github.com/punchclock/punchclock/region"
)

// DB's own methods make their changes as an operator. The API passes its caller to Apply instead.

func (db *DB) operate(ctx context.Context, where roster.Change, c change.Change) (*change.Plan, error) {
	return planOrEmpty(db.Apply(ctx, &change.Request{Change: where, By: operator(ctx)}, c))
}

// operateAt is operate for the methods whose callers name the company's home.
func (db *DB) operateAt(ctx context.Context, home region.Name, company string, c change.Change) (*change.Plan, error) {
	if home == "" {
		return new(change.Plan), notHome(0)
	}
	return planOrEmpty(db.Apply(ctx, &change.Request{Change: roster.Change{Company: company}, By: operator(ctx), Home: home}, c))
}

// planOrEmpty replaces the plan of a failed change with an empty one, so that callers can return a field of the plan
// together with the error, without checking for nil.
func planOrEmpty(plan *change.Plan, err error) (*change.Plan, error) {
	if err != nil {
		return new(change.Plan), err
	}
	return plan, nil
}

// SaveEmployees implements roster.Store.
func (db *DB) SaveEmployees(ctx context.Context, c roster.Change, list []roster.Employee) ([]roster.Outcome, error) {
	plan, err := db.operate(ctx, c, change.Employees(list))
	return plan.Outcomes, err
}

// SaveBadges implements roster.Store.
func (db *DB) SaveBadges(ctx context.Context, c roster.Change, list []roster.Badge) ([]roster.Outcome, error) {
	plan, err := db.operate(ctx, c, change.Badges(list))
	return plan.Outcomes, err
}

// SaveAssignments implements roster.Store.
func (db *DB) SaveAssignments(ctx context.Context, c roster.Change, list []roster.Assignment) ([]roster.Outcome, error) {
	plan, err := db.operate(ctx, c, change.Assignments(list))
	return plan.Outcomes, err
}

// SaveHolidays implements roster.Store.
func (db *DB) SaveHolidays(ctx context.Context, c roster.Change, list []roster.Holiday) ([]roster.Outcome, error) {
	plan, err := db.operate(ctx, c, change.Holidays(list))
	return plan.Outcomes, err
}

// SaveAbsences implements roster.Store.
func (db *DB) SaveAbsences(ctx context.Context, c roster.Change, list []roster.Absence) ([]roster.Outcome, error) {
	plan, err := db.operate(ctx, c, change.Absences(list))
	return plan.Outcomes, err
}

// SaveSchedules implements roster.Store.
func (db *DB) SaveSchedules(ctx context.Context, c roster.Change, list []attendance.Schedule) ([]roster.Outcome, error) {
	plan, err := db.operate(ctx, c, change.Schedules(list))
	return plan.Outcomes, err
}

// SaveSettings implements roster.Store.
func (db *DB) SaveSettings(ctx context.Context, c roster.Change, list []attendance.Settings) ([]roster.Outcome, error) {
	plan, err := db.operate(ctx, c, change.Settings(list))
	return plan.Outcomes, err
}

// EditEmployee changes an employee, or adds one if create is set.
func (db *DB) EditEmployee(ctx context.Context, in *rosterfile.Import, id string, edit *people.Edit, create bool) error {
	_, err := db.operate(ctx, in.Change, change.Employee{ID: id, Edit: edit, Create: create})
	return err
}

// HandOverBadge gives or takes back a badge.
func (db *DB) HandOverBadge(ctx context.Context, company string, h people.Handover) error {
	_, err := db.operate(ctx, roster.Change{Company: company}, change.Handover(h))
	return err
}

// EditShifts applies all of an edit or none of it.
func (db *DB) EditShifts(ctx context.Context, by *rota.Planner, edit rota.Edit) error {
	_, err := db.operate(ctx, roster.Change{Company: by.Company, Today: by.Today, Rebuild: by.Rebuild}, change.Shifts{Edit: edit})
	return err
}

// AssignPattern assigns a work pattern to all of the people or to none.
func (db *DB) AssignPattern(ctx context.Context, by *rota.Planner, p *rota.Pattern) error {
	_, err := db.operate(ctx, roster.Change{Company: by.Company, Today: by.Today, Rebuild: by.Rebuild}, change.Pattern{Pattern: p})
	return err
}

// RequestLeave stores a request, which is approved at once if the caller may approve it.
func (db *DB) RequestLeave(ctx context.Context, company string, in *leave.Input, by leave.Caller) (r leave.Request, replayed bool, err error) {
	plan, err := db.operate(ctx, roster.Change{Company: company, Today: by.Today}, change.LeaveRequest{Input: in, Wait: !by.MayApprove})
	return plan.Request, err == nil && len(plan.Leave) == 0, err
}

// DecideLeave changes a request and its absences in one transaction.
func (db *DB) DecideLeave(ctx context.Context, company string, d leave.Decision, by leave.Caller) (leave.Request, error) {
	plan, err := db.operate(ctx, roster.Change{Company: company, Today: by.Today}, change.LeaveDecision(d))
	return plan.Request, err
}

// PutLeavePolicy replaces a person's overrides, or the company's allowances if employee is empty.
func (db *DB) PutLeavePolicy(ctx context.Context, company, employee string, p leave.Policy) error {
	_, err := db.operate(ctx, roster.Change{Company: company}, change.Allowances{Employee: employee, Policy: p})
	return err
}

// PatchProfile replaces those members of a company's profile that the patch has.
func (db *DB) PatchProfile(ctx context.Context, company string, patch settings.ProfilePatch) error {
	_, err := db.operate(ctx, roster.Change{Company: company}, change.Company{Profile: patch})
	return err
}
