package paytest

import (
	"cmp"
	"encoding/json/v2"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	productsettings "github.com/punchclock/punchclock/node/internal/company/settings"
	report "github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	productpunch "github.com/punchclock/punchclock/node/punch"
)

// A company without a node has the same rules, plans and punches as with one. Its days are folded in memory, which is about ten
// times as fast, and so it tests the rules and the figures of the report, but not the API, closings, exports or seals.

// remember keeps the rules that a node would store.
func (r *run) remember(table string, entries []any) {
	for _, entry := range entries {
		switch table {
		case "settings":
			s := attendance.DefaultSettings("UTC")
			must(r.t, json.Unmarshal(r.encode(entry), &s))
			r.stored.Settings = append(r.stored.Settings, s)
			r.stored.Upgrades = upgrade.NewRecord().Rules
		case "schedules":
			r.stored.Schedules = append(r.stored.Schedules, as[attendance.Schedule](r, entry))
		case "holidays":
			r.stored.Holidays = append(r.stored.Holidays, as[attendance.Holiday](r, entry))
		}
	}
}

func (r *run) rememberPresets() {
	r.presets = map[string]payRules{}
	for _, p := range productsettings.Presets() {
		r.presets[p.Name] = as[payRules](r, p.Pay)
	}
}

// timeline returns what a node would load about a person.
func (r *run) timeline(p *person) attendance.Timeline {
	home := person{zone: p.zone}
	t := attendance.Timeline{Employee: p.id, From: r.first.native(), To: r.last.native(), Rostered: true}
	if p.ownZone {
		t.Location = p.zone
	}
	timeOn := func(d date, at clock) time.Time {
		if !p.ownZone && p.postings != nil {
			home.zone = p.Workplace.Sites[slices.Index(siteIDs, p.postingOn(d).site)].zone
		}
		return home.local(home.at(d, at))
	}
	t.Employment = attendance.Employment{From: timeOn(p.joins, 0), To: timeOn(p.quits, 24*hour)}
	if p.pattern.Name != "" {
		t.Assignments = []attendance.Assignment{{From: p.pattern.From.native(), Schedule: p.pattern.Name}}
	}
	for _, posting := range p.postings {
		jobs := slices.DeleteFunc([]string{posting.job}, func(job string) bool { return job == "" })
		t.Postings = append(t.Postings, attendance.Posting{From: posting.from.native(), Site: posting.site, Jobs: jobs})
	}
	for d, s := range p.rota {
		if s == nil && !p.hasUsualShifts() {
			continue // A node stores only what differs from the pattern.
		}
		t.Shifts = append(t.Shifts, attendance.DatedShift{Date: d.native(), Shift: as[*attendance.Shift](r, s)})
	}
	for d, a := range p.absences {
		absence := attendance.Absence{Date: d.native(), Kind: a.kind, Part: attendance.Part(a.part), Minutes: int(a.minutes)}
		if a.requested {
			absence.Standard = map[bool]int{true: -1, false: 1}[a.free]
		}
		t.Absences = append(t.Absences, absence)
	}
	p.addPunches(&t)
	return t
}

// addPunches adds the punches as they are after their corrections, with a correction wherever being corrected matters.
func (p *person) addPunches(t *attendance.Timeline) {
	count := 0
	nextID := func() (id attendance.ID) {
		count++
		copy(id[:], fmt.Sprintf("%016d", count))
		return id
	}
	correct := func(c attendance.Correction) {
		c.ID, c.Decision, c.MadeAt = nextID(), cmp.Or(c.Decision, attendance.Accepted), time.Unix(int64(count), 0)
		t.Corrections = append(t.Corrections, c)
	}
	for _, e := range p.punches {
		recorded := attendance.Punch{ID: nextID(), Kind: productpunch.Kind(e.kind), At: p.local(e.at), Job: e.pressed}
		t.Punches = append(t.Punches, recorded)
		if e.stated {
			correct(attendance.Correction{Op: attendance.OpRetime, Target: recorded.ID, At: recorded.At})
		}
		if e.job != e.pressed {
			correct(attendance.Correction{Op: attendance.OpRekind, Target: recorded.ID, Kind: recorded.Kind, Job: e.job})
		}
	}
	requestsAfter := func(decisions int) {
		for _, made := range p.requests {
			if made.after == decisions {
				correct(attendance.Correction{
					Op: attendance.OpNote, Source: made.source(), Decision: attendance.Decision(made.state),
					WorkDate: p.dateAt(made.from).native(), From: p.local(made.from), Until: p.local(made.to),
				})
			}
		}
	}
	defer requestsAfter(len(p.decisions))
	for i, made := range p.decisions {
		requestsAfter(i)
		source := map[bool]string{true: attendance.ApprovedTime, false: attendance.DeclinedTime}[made.approved]
		correct(attendance.Correction{Op: attendance.OpNote, Source: source, WorkDate: made.workDate.native(), From: p.local(made.from), Until: p.local(made.to)})
	}
}

// amountsOf names a folded day's amounts as the calculator does.
func amountsOf(d *attendance.Day) amounts {
	sum := attendance.Sum([]attendance.Day{*d})
	overtime := sum.OvertimeDailyRounded + sum.OvertimeWeeklyRounded
	seconds := map[string]int64{
		"unrounded_hours": sum.Worked, "worked_hours": sum.WorkedRounded, "planned_hours": sum.Target, "holiday_hours": sum.Holiday,
		"standby_hours": sum.Standby, "holiday_worked_hours": sum.HolidayWorked, "overtime_hours": overtime, "regular_hours": sum.WorkedRounded - overtime - sum.BankedRounded,
		"banked_hours": sum.BankedRounded,
	}
	for _, b := range sum.Banking {
		seconds["time_off_earned_hours"] += b.TimeOffSeconds
	}
	all := amounts{}
	for _, rate := range sum.OvertimeRates {
		seconds[fmt.Sprint("overtime_hours:", rate.Multiplier)] = rate.RoundedSeconds
	}
	for _, a := range sum.AbsenceTotals {
		seconds["absence_hours"] += a.Seconds
		seconds["absence_hours:"+a.Kind], seconds["unpaid_hours:"+a.Kind] = a.Seconds, a.UnpaidSeconds
		all["absence_days:"+a.Kind] = a.Days
	}
	for _, premium := range sum.Premiums {
		seconds["premium_hours:"+premium.Premium] = premium.Seconds
	}
	for _, share := range sum.Shares {
		name := "regular_hours"
		if share.Overtime {
			name = fmt.Sprint("overtime_hours:", share.Multiplier)
		}
		seconds[post{share.Site, share.Job}.name(name)] += share.RoundedSeconds
	}
	for name, value := range seconds {
		all[name] = float64(value) / 3600
	}
	return all
}

// withParts renames the amounts by site and job, so that differences compares them too.
func (a amounts) withParts() amounts {
	renamed := maps.Clone(a)
	for name, value := range a {
		if name[0] == '/' {
			renamed["at "+name] = value
		}
	}
	return renamed
}

// compareFolds expects each day to have the calculator's amounts, shifts and figures of the report.
func (r *run) compareFolds(due map[*person]days) {
	rules, err := attendance.NewRules(r.stored)
	must(r.t, err)
	for _, p := range r.people {
		for i, got := range attendance.Fold(r.timeline(p), rules, r.today.time()) {
			d := r.first + date(i)
			want := due[p][d]
			var shifts []shownShift
			for _, s := range got.Shifts {
				shifts = append(shifts, shownShift{s.Start, s.End})
			}
			diff := differences(amountsOf(&got).withParts(), want.amounts.withParts()) + p.shiftDifference(shifts, want.slots)
			if diff += want.reportDifference(as[figures](r, report.FiguresOf(&got))); diff != "" {
				r.fail(p, datesOf(d-1, d+1), fmt.Sprintf("fold of %s: %s", d, diff))
				break
			}
		}
	}
}
