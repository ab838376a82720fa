package paytest

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

func (r *run) calculate() map[*person]days {
	all := map[*person]days{}
	for _, p := range r.people {
		all[p] = p.calculate(r.first-14, r.last+14)
	}
	return all
}

func (all days) sum(from, to date) amounts {
	total := amounts{}
	for d := from; d <= to; d++ {
		for name, value := range all[d].amounts {
			total[name] += value
		}
	}
	return total
}

// differences names the amounts that differ by more than their rounding to two decimals.
func differences(got, want amounts) string {
	names := amounts{}
	maps.Copy(names, got.undivided())
	maps.Copy(names, want.undivided())
	var list []string
	for _, name := range slices.Sorted(maps.Keys(names)) {
		if math.Abs(got[name]-want[name]) > 0.0051 {
			list = append(list, fmt.Sprintf("%s is %.2f, want %.2f", name, got[name], want[name]))
		}
	}
	return strings.Join(list, "; ")
}

// fail reports a difference with the person's inputs for some dates.
func (r *run) fail(p *person, dates []date, difference string) {
	own := p.pattern
	own.Cycle, own.payRules = nil, p.rules(dates[0])
	general := r.settings
	general.Pay = payRules{}
	text := fmt.Appendf(nil, "-seeds=%d-%[1]d -today=%s: %s: %s\nsettings %s, %s from %s\nrules %s\nin %s from %s to %s", r.seed, r.today, p.id, difference,
		r.encode(general), r.newWeek, r.newWeekFrom, r.encode(own), p.zone, p.joins, p.quits)
	for _, d := range dates {
		text = fmt.Appendf(text, "\n%.3s %s: pattern %s", d.time().Weekday(), d, r.encode(p.usualShift(d)))
		if p.postings != nil {
			text = fmt.Appendf(text, ", posted %v", p.postingOn(d))
		}
		if s, changed := p.rota[d]; changed {
			text = fmt.Appendf(text, ", rota %s", r.encode(s))
		}
		if part := p.holidayOn(d); part != "" {
			text = fmt.Append(text, ", holiday ", part)
		}
		if a, absent := p.absences[d]; absent {
			text = fmt.Appendf(text, ", %+v", a)
		}
		for _, e := range p.punches {
			if p.dateAt(e.at) == d {
				text = fmt.Append(text, ", ", e.kind, p.local(e.at).Format(" 15:04 "), e.job)
			}
		}
	}
	r.t.Error(strings.ReplaceAll(string(text), `"`, ""))
}

func (r *run) export(from, to date) map[string]amounts {
	file := r.call(r.manager, fmt.Sprintf("GET /v1/payroll/export?format=csv&fresh=1&from=%s&to=%s", from, to), nil, nil)
	rows, err := csv.NewReader(bytes.NewReader(file)).ReadAll()
	must(r.t, err)
	people := map[string]amounts{}
	for _, row := range rows[1:] {
		people[row[0]] = amounts{}
		for i, name := range rows[0] {
			if (strings.Contains(name, "_hours") && name != "break_hours") || strings.HasPrefix(name, "absence_days") {
				people[row[0]][name], err = strconv.ParseFloat(row[i], 64)
				must(r.t, err)
			}
		}
	}
	return people
}

// compareRuns expects the closed run to keep what was paid, and the next one to have all else that is now due.
func (r *run) compareRuns(paid, due map[*person]days) {
	next, closed := r.export(r.closed+1, r.last), r.export(r.first, r.closed)
	var nextParts, closedParts map[string]amounts
	if r.hasSites() {
		nextParts, closedParts = r.exportParts(r.closed+1, r.last), r.exportParts(r.first, r.closed)
	}
	for _, p := range r.people {
		shown := maps.Clone(due[p])
		for d := r.first; d <= r.closed; d++ {
			shown[d] = paid[p][d]
		}
		wantClosed, wantNext := paid[p].sum(r.first, r.closed), due[p].sum(r.first, r.last)
		for name, value := range wantClosed {
			wantNext[name] -= value
		}
		for name, value := range p.payouts(due[p], r.first, r.last) {
			wantNext[name] += value
		}
		wantNext["adjusted_hours"] = due[p].sum(r.first, r.closed)["worked_hours"] - wantClosed["worked_hours"]
		inClosed, inNext := differences(closed[p.id], wantClosed), differences(next[p.id], wantNext)
		if !r.comparePhone(p, shown) || (inClosed+inNext != "" && r.hasSettledHours(p)) {
			continue
		}
		if inClosed+inNext == "" {
			r.compareReport(p, shown)
			r.compareParts(p, closedParts[p.id], closed[p.id], wantClosed)
			r.compareParts(p, nextParts[p.id], next[p.id], wantNext)
			continue
		}
		from, to := r.first, r.closed+1 // the adjustments, and the date on which they are booked
		for d := r.first; d <= r.last; d++ {
			if d != r.closed+1 && differences(r.export(d, d)[p.id], shown[d].amounts) != "" {
				from, to = d-1, d+1
				break
			}
		}
		r.fail(p, datesOf(from, to), fmt.Sprintf("export until %s: [%s], of the next run: [%s]", r.closed, inClosed, inNext))
	}
}

type shownShift struct{ Start, End time.Time }

func (p *person) shiftDifference(shown []shownShift, slots []slot) string {
	const layout = "Jan 2 15:04 -0700"
	var got, want []string
	for _, s := range shown {
		got = append(got, s.Start.In(p.zone).Format(layout)+" to "+s.End.In(p.zone).Format(layout))
	}
	for _, s := range slots {
		want = append(want, p.local(s.from).Format(layout)+" to "+p.local(s.to).Format(layout))
	}
	if slices.Equal(got, want) {
		return ""
	}
	return fmt.Sprintf(" shifts are %v, want %v", got, want)
}

// comparePhone reports whether the employee's own timesheet is right.
func (r *run) comparePhone(p *person, all days) bool {
	type shownDay struct {
		Date     string
		Shifts   []shownShift
		Totals   amounts
		Absences []struct{ Seconds float64 } `json:"absence_totals"`
	}
	var got struct{ Days []shownDay }
	token, path := r.shop.TokenOf("employee", p.id), "/v1/me"
	if !p.employed(r.today) {
		token, path = r.manager, "/v1/employees/"+p.id+"/days"
	}
	r.call(token, fmt.Sprintf("GET %s?fresh=1&from=%s&to=%s", path, r.first, r.last), nil, &got)
	byDate := map[string]shownDay{}
	for _, y := range got.Days {
		byDate[y.Date] = y
	}
	for d := r.first; d <= r.last; d++ {
		y, shown := byDate[d.String()], maps.Clone(all[d].amounts)
		shown["unrounded_hours"], shown["planned_hours"], shown["absence_hours"] = y.Totals["worked_seconds"]/3600, y.Totals["target_seconds"]/3600, 0
		for _, a := range y.Absences {
			shown["absence_hours"] += a.Seconds / 3600
		}
		if diff := differences(shown, all[d].amounts) + p.shiftDifference(y.Shifts, all[d].slots); diff != "" {
			r.fail(p, datesOf(d-1, d+1), fmt.Sprintf("timesheet of %s: %s", d, diff))
			return false
		}
	}
	return true
}

// compareRota reads 28 dates as the manager's rota and the phone's upcoming shifts do.
func (r *run) compareRota(token string, from date, people ...*person) {
	type row struct {
		Employee string
		Days     []struct {
			Shifts []shownShift
			Target float64 `json:"target_seconds"`
		}
	}
	var got struct{ Employees []row }
	r.call(token, fmt.Sprintf("GET /v1/shifts?fresh=1&from=%s&to=%s", from, from+27), nil, &got)
	for _, p := range people {
		i := slices.IndexFunc(got.Employees, func(e row) bool { return e.Employee == p.id })
		if i < 0 || len(got.Employees[i].Days) != 28 {
			r.t.Fatalf("the rota from %s lacks days of %s: %v", from, p.id, got)
		}
		for d := from; d < from+28; d++ {
			y, want := got.Employees[i].Days[d-from], p.plan(d)
			if p.isAwayAtWork(d) {
				want.target += want.timeOff
			}
			if diff := differences(amounts{"target": y.Target / 3600}, amounts{"target": want.target / hour}) + p.shiftDifference(y.Shifts, want.slots); diff != "" {
				r.fail(p, datesOf(d-1, d+1), fmt.Sprintf("rota of %s: %s", d, diff))
				break
			}
		}
	}
}

var event = regexp.MustCompile(`DTSTART:(\w+)\s+DTEND:(\w+)`)

func (r *run) compareCalendar(token string, p *person) {
	var link struct{ Path string }
	r.call(token, "PUT /v1/me/calendar", object{"key": fmt.Sprintf("%064x", r.dice.Uint64())}, &link)
	parse := func(text string) time.Time {
		t, err := time.Parse("20060102T150405Z", text)
		must(r.t, err)
		return t.In(p.zone)
	}
	got, want := map[date][]shownShift{}, map[date][]slot{}
	for _, times := range event.FindAllStringSubmatch(string(r.call(token, "GET "+link.Path, nil, nil)), -1) {
		d := dateOf(parse(times[1]))
		got[d] = append(got[d], shownShift{parse(times[1]), parse(times[2])})
	}
	from, to := dateOf(time.Now().UTC())-11, r.current+28 // the feed's first dates depend on the hour and the zone
	for d := from - 1; d <= to+1; d++ {
		slots := p.plan(d).slots
		if standby := p.standby(d); standby != (span{}) {
			slots = append(slots, slot{span: standby})
		}
		for _, s := range slots {
			want[p.dateAt(s.from)] = append(want[p.dateAt(s.from)], s)
		}
	}
	for d := from; d <= to; d++ {
		if diff := p.shiftDifference(got[d], want[d]); diff != "" {
			r.fail(p, datesOf(d-1, d+1), fmt.Sprintf("calendar of %s:%s", d, diff))
			return
		}
	}
}

func (r *run) compareLeave(p *person) {
	years := map[int][]date{}
	for _, d := range slices.Sorted(maps.Keys(p.absences)) {
		years[d.time().Year()] = append(years[d.time().Year()], d)
	}
	for year, dates := range years {
		var shown struct {
			Balances []struct {
				Kind string
				Used float64
			}
		}
		r.call(r.manager, fmt.Sprintf("GET /v1/employees/%s/leave-balances?year=%d", p.id, year), nil, &shown)
		got, want := amounts{}, amounts{}
		for _, b := range shown.Balances {
			got[b.Kind] = b.Used
		}
		for _, d := range dates {
			want[p.absences[d].kind] += p.plan(d).cost
		}
		if diff := differences(got, want); diff != "" {
			r.fail(p, dates, fmt.Sprintf("days used in %d: %s", year, diff))
		}
	}
}

func datesOf(from, to date) (list []date) {
	for d := from; d <= to; d++ {
		list = append(list, d)
	}
	return list
}
