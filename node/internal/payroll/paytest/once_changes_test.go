package paytest

import (
	"bytes"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

// change makes a change. Its folds are left to whichever request comes next, such as a closing.
func (b *books) change(apply func()) {
	b.readAccounts()
	apply()
	b.recalculateAll()
}

func (b *books) recalculateAll() {
	b.changed = true
	for _, each := range b.present() {
		b.recalculate(each)
	}
}

// changeSomething changes the company's rules or its holidays, or else something about each person.
func (b *books) changeSomething() {
	kinds := []func(*worker){b.backdateSite, b.backdateSite, b.moveClockOut, b.moveClockOut, b.toggleTimeOff, b.endOrRenew, b.endOrRenew, b.addEntry}
	if b.takesRequests {
		kinds = append(kinds, b.chooseAgain, b.chooseAgain, b.chooseAgain)
	}
	switch pick(b.run, "rules", "rules", "holidays", "people", "people", "people", "people") {
	case "rules":
		b.change(func() { b.backdateRules(pick(b.run, b.present()...)) })
		return
	case "holidays":
		kinds = []func(*worker){b.toggleHoliday}
	}
	b.change(func() {
		for _, w := range b.present() {
			pick(b.run, kinds...)(w)
		}
	})
}

// enter stores an entry of the roster through the route for JSON, as a file, or as an operator's command does.
func (b *books) enter(kind roster.Kind, entry object) {
	switch way := pick(b.run, "route", "file", "command"); way {
	case "route":
		b.tell("%s by route: %s", kind, b.encode(entry))
		b.store(string(kind), entry)
	default:
		names := slices.Sorted(maps.Keys(entry))
		var cells []string
		for _, name := range names {
			cells = append(cells, fmt.Sprint(entry[name]))
		}
		file := strings.Join(names, ",") + "\n" + strings.Join(cells, ",") + "\n"
		b.tell("%s by %s: %q", kind, way, file)
		if way == "command" {
			b.command(kind, []byte(file))
			return
		}
		var got struct{ Refused []object }
		if b.call(b.manager, "POST /v1/roster/"+string(kind)+"?rebuild=1", textFile(file), &got); len(got.Refused) > 0 {
			b.t.Fatalf("the file is refused: %v", got.Refused)
		}
	}
}

// command does what `punchclock company settings` and the commands for imports do with --rebuild.
func (b *books) command(kind roster.Kind, file []byte) {
	ctx := b.t.Context()
	request := change.Request{Company: b.shop.Company, Rebuild: true, By: access.Operator("test")}
	in, err := rosterfile.Begin(ctx, b.shop.Env.Store, request, time.Now())
	must(b.t, err)
	var result rosterfile.Result
	if kind == roster.Settings {
		in.Answers = []string{"left_out=remove"}
		result, err = in.JSON(ctx, kind, file)
	} else {
		result, err = in.File(ctx, kind, bytes.NewReader(file), rosterfile.FileOptions{})
	}
	if err != nil || len(result.Refused) > 0 {
		b.t.Fatalf("the command is refused: %v %v", err, result.Refused)
	}
}

func (b *books) randomTiers() []tier {
	tiers := []tier{{Basis: "day", After: pick[float64](b.run, 2, 3, 4, 5) * hour, Multiplier: pick(b.run, 1.25, 1.5, 1.5, 2)}}
	if b.oneIn(3) {
		tiers = append(tiers, tier{Basis: "day", After: 6 * hour, Multiplier: 2.5})
	}
	if b.oneIn(2) {
		tiers = append(tiers, tier{Basis: "holiday", Multiplier: pick(b.run, 1.5, 2, 3)})
	}
	return tiers
}

func (b *books) randomBank() *overtimeBank {
	rule := func() *bankRule {
		return &bankRule{Ratio: pick(b.run, 1, 1, 1.5, 2), OnRequest: b.takesRequests && !b.oneIn(4)}
	}
	bank := &overtimeBank{Months: pick(b.run, 1, 1, 2), WorkingDays: rule()}
	if b.oneIn(3) {
		bank.Holidays = rule()
	}
	return bank
}

// varied returns pay rules that differ from others in their tiers, their bank or both.
func (b *books) varied(rules payRules) payRules {
	what := pick(b.run, "tiers", "bank", "both")
	if what != "bank" {
		rules.Tiers = b.randomTiers()
	}
	if what != "tiers" {
		rules.Bank = pick(b.run, b.randomBank(), b.randomBank(), &overtimeBank{Months: 1}, nil)
	}
	return rules
}

func workplaceWith(rules payRules) *workplace {
	return &workplace{Sites: []*site{{ID: ownRules, Name: "North", Pay: &rules}, {ID: usualRules, Name: "South"}}, Jobs: []object{}}
}

// nearWork returns one of the person's work dates, or a date shortly before.
func (b *books) nearWork(w *worker) date {
	return max(b.first, b.workDateOf(w)-pick[date](b.run, 0, 0, 1, 5))
}

func (b *books) workDateOf(w *worker) date { return pick(b.run, slices.Sorted(maps.Keys(w.worked))...) }

func (b *books) backdateRules(w *worker) {
	from := pick(b.run, b.first, b.nearWork(w))
	next := latest(b.versions, from)
	next.From = from
	if latest(w.postings, from) == ownRules {
		next.Workplace = workplaceWith(b.varied(*next.Workplace.Sites[0].Pay))
	} else {
		next.Pay = b.varied(next.Pay)
	}
	b.versions[from] = next
	if !slices.ContainsFunc(slices.Collect(maps.Values(b.versions)), anyoneBanks) {
		next.Pay.Bank = &overtimeBank{Months: 1} // one version must keep a bank
		b.versions[from] = next
	}
	if b.oneIn(2) {
		b.tell("settings by command: %s", b.encode(next))
		b.command(roster.Settings, b.encode(next))
		return
	}
	b.tell("settings by route: %s", b.encode(next))
	b.store("settings", next)
}

func (b *books) backdateSite(w *worker) {
	from := b.nearWork(w)
	to := map[string]string{ownRules: usualRules, usualRules: ownRules}[latest(w.postings, from)]
	maps.DeleteFunc(w.postings, func(d date, _ string) bool { return d > from })
	w.postings[from] = to
	if b.oneIn(3) {
		b.tell("%s is at %s from %s, by form", w.id, to, from)
		b.call(b.manager, "PUT /v1/employees/"+w.id+"?rebuild=1", object{"site": to, "from": from}, nil)
		return
	}
	b.enter(roster.Employees, object{"employee": w.id, "name": w.name(), "postings": w.postingsCell()})
}

func (w *worker) postingsCell() string {
	var list []string
	for _, from := range slices.Sorted(maps.Keys(w.postings)) {
		list = append(list, fmt.Sprintf("%s/%s/", from, w.postings[from]))
	}
	return strings.Join(list, " ")
}

// toggleHoliday adds or removes a holiday on a date of work or of time off.
func (b *books) toggleHoliday(w *worker) {
	dates := slices.Concat(slices.Sorted(maps.Keys(w.worked)), slices.Sorted(maps.Keys(w.absences)), slices.Sorted(maps.Keys(b.isHoliday)))
	d := pick(b.run, b.workDateOf(w), pick(b.run, dates...))
	entry := object{"calendar": "local", "date": d, "name": "Feast"}
	if b.isHoliday[d] {
		entry["remove"] = "yes"
	}
	b.isHoliday[d] = !b.isHoliday[d]
	b.enter(roster.Holidays, entry)
	b.recalculateAll() // each holiday concerns everyone, and settles hours before the next one is entered
}

func afterHours(d date, hours int) time.Time {
	return d.time().Add(time.Duration(shiftStart+hours*hour) * time.Minute)
}

func (b *books) moveClockOut(w *worker) {
	d := b.workDateOf(w)
	w.worked[d] = between(b.run, 1, shiftHours)
	b.tell("%s has worked %d hours on %s", w.id, w.worked[d], d)
	b.call(b.manager, "POST /v1/corrections", object{
		"id": apitest.IDAt(time.Now()), "employee": w.id, "op": "retime", "target": w.clockOuts[d], "work_date": d,
		"at": afterHours(d, w.worked[d]), "reason": "as agreed",
	}, nil)
}

// chooseAgain replaces the choice between pay and time off for a date's overtime.
func (b *books) chooseAgain(w *worker) {
	d := b.workDateOf(w)
	if w.chosen[d] == 0 {
		b.chooseTimeOff(w, d)
		return
	}
	w.chosen[d] = 0
	b.note(w, d, pick(b.run, "requested-overtime", "approved-time"), shiftHours)
}

func (b *books) chooseTimeOff(w *worker, d date) {
	if rule := b.bankRuleOf(w, d); rule != nil && rule.OnRequest {
		w.chosen[d] = pick(b.run, 2, shiftHours, shiftHours)
		b.note(w, d, "requested-time-off", w.chosen[d])
	}
}

func (b *books) note(w *worker, d date, source string, hours int) {
	b.tell("%s for %d hours of %s on %s", source, hours, w.id, d)
	b.call(b.manager, "POST /v1/corrections", object{
		"id": apitest.IDAt(time.Now()), "employee": w.id, "op": "note", "source": source, "reason": "a rush order",
		"work_date": d, "from": afterHours(d, 0), "until": afterHours(d, hours), "version": b.versionOf(w.id, d.String()),
	}, nil)
}

// freeDate returns a date on which the person has neither work, time off nor an entry.
func (b *books) freeDate(w *worker, from, to date) date {
	d := between(b.run, from, to)
	for w.worked[d] > 0 || w.absences[d].hours > 0 || w.manual[d] != 0 || w.cashed[d] > 0 {
		d++
	}
	return d
}

func (w *worker) absenceEntry(d date) object {
	entry := object{"employee": w.id, "date": d, "kind": w.absences[d].kind}
	if hours := w.absences[d].hours; hours < shiftHours {
		entry["part"] = "minutes"
		entry["hours"] = fmt.Sprint(hours)
	}
	return entry
}

func (b *books) planTimeOff(w *worker, kind string, from, to date) object {
	d := b.freeDate(w, from, to)
	w.absences[d] = timeAway{kind, pick(b.run, 1, 2, 3, 4, shiftHours)}
	return w.absenceEntry(d)
}

func (b *books) toggleTimeOff(w *worker) {
	if b.oneIn(2) || len(w.absences) == 0 {
		b.enter(roster.Absences, b.planTimeOff(w, bankedKind, b.first, b.today-10))
		return
	}
	d := pick(b.run, slices.Sorted(maps.Keys(w.absences))...)
	entry := w.absenceEntry(d)
	entry["remove"] = "yes"
	delete(w.absences, d)
	b.enter(roster.Absences, entry)
}

// endOrRenew ends an employment, renews one that has ended, or does both at once.
func (b *books) endOrRenew(w *worker) {
	switch {
	case w.hasLeft():
		b.renew(w)
	case b.oneIn(2):
		b.endEmployment(w)
	default:
		w.employment = append(w.employment, employmentPeriod{b.chooseLastDay(w) + 1, openEnd})
		b.putEmployment(w)
	}
}

// name has the id as its last name, for the layouts that have no ids.
func (w *worker) name() string { return "Dear " + w.id }

func (w *worker) hasLeft() bool { return w.employment[len(w.employment)-1].last != openEnd }

func (b *books) endEmployment(w *worker) {
	b.enter(roster.Employees, object{"employee": w.id, "name": w.name(), "active_to": b.chooseLastDay(w)})
}

func (b *books) chooseLastDay(w *worker) date {
	current := &w.employment[len(w.employment)-1]
	earliest := max(current.first, b.first)
	if b.takesRequests { // work outside the employment would wait for approval
		earliest = max(earliest, slices.Max(slices.Collect(maps.Keys(w.worked))))
	}
	current.last = between(b.run, earliest, max(earliest, b.today-10))
	return current.last
}

func (b *books) renew(w *worker) {
	from := w.employment[len(w.employment)-1].last + pick[date](b.run, 1, 1, 1, 3)
	w.employment = append(w.employment, employmentPeriod{from, openEnd})
	if b.oneIn(2) {
		b.enter(roster.Employees, object{"employee": w.id, "name": w.name(), "active_from": from, "active_to": ""})
		return
	}
	b.putEmployment(w)
}

func (b *books) putEmployment(w *worker) {
	var periods []object
	for _, e := range w.employment {
		period := object{"first_day": e.first}
		if e.last != openEnd {
			period["last_day"] = e.last
		}
		periods = append(periods, period)
	}
	b.tell("the employment of %s, by form: %s", w.id, b.encode(periods))
	b.call(b.manager, "PUT /v1/employees/"+w.id, object{"employment": periods}, nil)
}

// addEntry adds or removes banked hours, or pays out banked hours or leave, on an open date.
func (b *books) addEntry(w *worker) {
	open := b.runs[slices.IndexFunc(b.runs, func(r *payRun) bool { return !r.closed })]
	d := b.freeDate(w, open.from, open.from+3)
	if d > open.to {
		return
	}
	hours := pick(b.run, 1.0, 2.0)
	entry := object{"id": apitest.IDAt(time.Now()), "kind": bankedKind, "type": "payout", "date": d, "hours": hours, "reason": "as agreed"}
	switch pick(b.run, "add", "remove", "pay", "pay leave") {
	case "add":
		w.manual[d] = hours
		maps.Copy(entry, object{"type": "manual", "multiplier": manualMultiplier, "expires": d + manualDays})
	case "remove":
		w.manual[d] = -hours
		maps.Copy(entry, object{"type": "manual", "hours": -hours})
	case "pay leave":
		entry = b.leavePayout(w, d)
	}
	b.tell("an entry for %s: %s", w.id, b.encode(entry))
	line := "POST /v1/employees/" + w.id + "/balance-entries?overdraw=1"
	if entry["kind"] != bankedKind || entry["type"] != "payout" {
		b.call(b.manager, line, entry, nil)
		return
	}
	switch status, body := b.try(line, entry); {
	case status == http.StatusNoContent:
		w.cashed[d] = hours
	case status == http.StatusConflict && bytes.Contains(body, []byte("exceeds")):
		b.tell("the account does not cover it")
	default:
		b.t.Fatalf("%s: got %d %s", line, status, body)
	}
}

func (b *books) leavePayout(w *worker, d date) object {
	b.call(b.manager, "PUT /v1/leave-allowances", object{"allowances": []object{{"kind": "leave", "days": 20}, {"kind": "sick"}, {"kind": bankedKind}}}, nil)
	unit := pick(b.run, "days", "hours")
	w.payouts["payout_"+unit+":leave"] += 2
	return object{"id": apitest.IDAt(time.Now()), "kind": "leave", "type": "payout", "date": d, unit: 2}
}
