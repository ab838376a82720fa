package paytest

import (
	"fmt"
	"math"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/internal/testkit"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// eachSmallCompany plays each seed on a node. Its people have left since, so that all of their days fit into one export.
func eachSmallCompany(t *testing.T, play func(*run)) {
	longtest.Skip(t, "each company takes a node")
	eachSeed(t, testkit.Start(t, testkit.Config{Regions: []string{"eu-west"}}), func(uint64) bool { return true }, func(r *run) {
		r.staff = 2
		r.begin()
		var leavers []any
		for _, p := range r.people {
			p.quits = min(p.quits, r.last)
			leavers = append(leavers, object{"employee": p.id, "active_to": p.quits})
		}
		r.store("employees", leavers...)
		play(r)
	})
}

func (r *run) declarePeriod(name string, from, to date, closed bool) {
	r.call(r.manager, "PUT /v1/periods/"+name, object{"from": from, "to": to, "closed": closed, "accept_incomplete": closed}, nil)
}

func TestEveryScreenAgreesWithTheExport(t *testing.T) {
	eachSmallCompany(t, func(r *run) {
		r.declarePeriod("first", r.first, r.closed, true)
		r.declarePeriod("next", r.closed+1, r.last, false)
		r.addHolidays(r.first, 1)
		r.correct()
		r.approveSome()
		r.compareScreens(r.first, r.closed)
		r.compareScreens(r.closed+1, r.last)
	})
}

type waitingDay struct {
	Employee string `json:"employee"`
	Date     string `json:"date"`
	Version  string `json:"version"`
	Waiting  int64  `json:"waiting_seconds"`
	Pays     int64  `json:"pays_seconds"`
	May      []string
}

func (r *run) inbox(from, to date) []waitingDay {
	var got struct{ Days []waitingDay }
	r.call(r.manager, fmt.Sprintf("GET /v1/waiting-time?limit=1000&from=%s&to=%s", from, to), nil, &got)
	return got.Days
}

// approveSome approves a day of each person, and expects the export to rise by what the inbox has promised.
func (r *run) approveSome() {
	before := r.export(r.first, r.last)
	promised := map[string]float64{}
	var seen []object
	for _, day := range r.inbox(r.first, r.last) {
		if _, has := promised[day.Employee]; !has && len(day.May) > 0 && r.oneIn(3) {
			promised[day.Employee] = float64(day.Pays) / 3600
			seen = append(seen, object{"employee": day.Employee, "date": day.Date, "version": day.Version})
		}
	}
	if seen == nil {
		return
	}
	var got struct{ Decided int }
	r.call(r.manager, "POST /v1/waiting-time/decisions", object{"id": apitest.IDAt(time.Now()), "decision": "approved", "reason": "ok", "days": seen}, &got)
	if got.Decided != len(seen) {
		r.t.Fatalf("%s: %d of %v were decided", r.flags(), got.Decided, seen)
	}
	after := r.export(r.first, r.last)
	for id, hours := range promised {
		if paid := after[id]["worked_hours"] - before[id]["worked_hours"]; math.Abs(paid-hours) > 2*hundredth {
			r.t.Errorf("%s: the inbox promised %s %.2f hours, and approving %v paid %.2f", r.flags(), id, hours, seen, paid)
		}
	}
}

// hundredth is the most by which the export's rounding changes an amount.
const hundredth = 0.0051

// screenRow has the members by which the screens name a person's hours.
type screenRow struct {
	Employee      string
	Total         float64 `json:"total_seconds"`
	Rounded       float64 `json:"worked_rounded_seconds"`
	Overtime      float64 `json:"overtime_seconds"`
	Daily         float64 `json:"overtime_daily_rounded_seconds"`
	Weekly        float64 `json:"overtime_weekly_rounded_seconds"`
	Banked        float64 `json:"banked_seconds"`
	BankedRounded float64 `json:"banked_rounded_seconds"`
	Leave         float64 `json:"leave_seconds"`
	Holiday       float64 `json:"holiday_seconds"`
	Standby       float64 `json:"standby_seconds"`
	Adjustment    float64 `json:"adjustment_seconds"`
	Waiting       int64   `json:"waiting_seconds"`
}

func (r *run) screen(address string) map[string]screenRow {
	var got struct{ Employees []screenRow }
	r.call(r.manager, "GET "+address, nil, &got)
	rows := map[string]screenRow{}
	for _, row := range got.Employees {
		rows[row.Employee] = row
	}
	return rows
}

// adjustmentsPaid returns what the list of a run's adjustments adds to each person's columns.
func (r *run) adjustmentsPaid(from date) map[string]amounts {
	var got struct {
		Adjustments []struct {
			Employee   string
			Difference struct {
				Totals   screenRow
				Rounded  float64                     `json:"worked_rounded_seconds"`
				Absences []struct{ Seconds float64 } `json:"absence_totals"`
			}
		}
	}
	r.call(r.manager, fmt.Sprintf("GET /v1/pay-runs/adjustments?date=%s", from), nil, &got)
	paid := map[string]amounts{}
	for _, p := range r.people {
		paid[p.id] = amounts{}
	}
	for _, a := range got.Adjustments {
		sum, d := paid[a.Employee], a.Difference
		sum["worked_hours"] += d.Rounded
		sum["adjusted_hours"] += d.Rounded
		sum["overtime_hours"] += d.Totals.Daily + d.Totals.Weekly
		sum["banked_hours"] += d.Totals.BankedRounded
		sum["holiday_hours"] += d.Totals.Holiday
		sum["standby_hours"] += d.Totals.Standby
		for _, absence := range d.Absences {
			sum["absence_hours"] += absence.Seconds
		}
	}
	return paid
}

func (r *run) compareScreens(from, to date) {
	dates := fmt.Sprintf("from=%s&to=%s", from, to)
	export := r.export(from, to)
	ofDays := r.withoutSettled(r.exportOfDays(from, to), from, to)
	adjusted := r.adjustmentsPaid(from)
	grid := r.screen("/v1/timesheets?fresh=1&" + dates)
	totals := r.screen("/v1/totals?fresh=1&" + dates)
	report := r.screen("/v1/attendance-report?fresh=1&" + dates)
	signOffs := r.screen(fmt.Sprintf("/v1/pay-runs/sign-offs?date=%s", from))
	inbox := map[string]int64{}
	for _, day := range r.inbox(from, to) {
		inbox[day.Employee] += day.Waiting
	}

	sums := amounts{}
	var waiting int64
	for _, p := range r.people {
		id := p.id
		// These screens show a run's own days, and its adjustments beside them.
		want := func(screen, column string, seconds float64) {
			if got := (seconds + adjusted[id][column]) / 3600; math.Abs(got-ofDays[id][column]) > hundredth {
				r.t.Errorf("%s: %s from %s: %s has %.3f %s with the adjustments, and the export %.2f", r.flags(), screen, from, id, got, column, ofDays[id][column])
			}
		}
		want("the adjustments", "adjusted_hours", 0)
		for screen, row := range map[string]screenRow{"the timesheet": grid[id], "the sign-off": signOffs[id]} {
			want(screen, "worked_hours", row.Total)
			want(screen, "overtime_hours", row.Overtime)
			want(screen, "standby_hours", row.Standby)
			want(screen, "adjusted_hours", row.Adjustment-adjusted[id]["adjusted_hours"])
			if row.Waiting != inbox[id] {
				r.t.Errorf("%s: %s from %s: %d seconds of %s wait, and %d in the inbox", r.flags(), screen, from, row.Waiting, id, inbox[id])
			}
		}
		want("the timesheet", "banked_hours", grid[id].Banked)
		want("the report", "banked_hours", report[id].Banked)
		want("the timesheet", "absence_hours", grid[id].Leave)
		want("the timesheet", "holiday_hours", grid[id].Holiday)
		want("the totals", "worked_hours", totals[id].Rounded)
		want("the totals", "overtime_hours", totals[id].Daily+totals[id].Weekly)
		want("the report", "overtime_hours", report[id].Overtime)
		for column, hours := range export[id] {
			sums[column] += hours
		}
		waiting += inbox[id]
	}
	r.comparePayRun(dates, sums, waiting)
}

func (r *run) comparePayRun(dates string, export amounts, waiting int64) {
	var payRun, sum object
	r.call(r.manager, "GET /v1/payroll/totals?fresh=1&"+dates, nil, &payRun)
	r.call(r.manager, "GET /v1/waiting-time/sum?"+dates, nil, &sum)
	for _, name := range []string{"worked", "regular", "overtime", "absence", "holiday", "standby", "adjusted", "banked", "banked_paid_out"} {
		seconds, _ := payRun[name+"_seconds"].(float64)
		if math.Abs(seconds/3600-export[name+"_hours"]) > hundredth*float64(len(r.people)) {
			r.t.Errorf("%s: the pay run %s has %.3f %s hours, and the export %.2f", r.flags(), dates, seconds/3600, name, export[name+"_hours"])
		}
	}
	rates, _ := payRun["overtime_rates"].([]any)
	for _, each := range rates {
		rate := as[struct{ Multiplier, Seconds float64 }](r, each)
		if want := export[fmt.Sprint("overtime_hours:", rate.Multiplier)]; math.Abs(rate.Seconds/3600-want) > hundredth*float64(len(r.people)) {
			r.t.Errorf("%s: the pay run %s has the overtime %+v, and the export %.2f hours", r.flags(), dates, rate, want)
		}
	}
	if payRun["waiting_seconds"] != float64(waiting) || sum["waiting_seconds"] != float64(waiting) {
		r.t.Errorf("%s: %s: %d seconds wait in the inbox, %v in its sum and %v in the pay run", r.flags(), dates, waiting, sum["waiting_seconds"], payRun["waiting_seconds"])
	}
}
