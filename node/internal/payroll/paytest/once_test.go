package paytest

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"fmt"
	"io"
	"maps"
	"math"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/testkit"
)

// books is a small company with a bank, whose past keeps changing while its pay runs are closed.
type books struct {
	*run
	superuser *store.DB
	sql       *pgxpool.Pool
	story     []string // what has happened, for a failure's message

	versions map[date]settings
	// takesRequests lets people choose time off. Such a company is open on holidays, so that no work waits for approval.
	takesRequests bool
	isHoliday     map[date]bool
	workers       []*worker
	runs          []*payRun
	changed       bool // since the accounts were read
	consumer      *feedConsumer
}

type payRun struct {
	name     string
	from, to date
	closed   bool
	exported byEmployee // at its latest closing
}

const (
	// bookedAhead is the most days after today on which people have time off.
	bookedAhead = 12
	// storedAhead covers the days after today that a node stores.
	storedAhead = 3
	// halfHundredth is the most by which an export rounds an amount.
	halfHundredth = 0.00501
)

// TestEveryHourIsPaidOnce checks the two laws of the bank over all runs together, and that these runs pay what a fresh calculation
// gives, apart from settled hours. The standard export, the shipped layouts and a consumer of the feed must agree on each run.
func TestEveryHourIsPaidOnce(t *testing.T) {
	// The node has no sweep, which would visit the companies of all earlier seeds again and again. Requests fold what they need.
	env := testkit.Start(t, testkit.Config{Regions: []string{"eu-west"}, Flags: []string{"--fold=false"}, WithoutSealing: true})
	superuser, err := env.OpenAsSuperuser(t.Context(), "eu-west")
	must(t, err)
	t.Cleanup(superuser.Close)
	must(t, superuser.CheckSchema(t.Context()))
	pool, err := pgxpool.New(t.Context(), env.DatabaseURL("eu-west"))
	must(t, err)
	t.Cleanup(pool.Close)
	eachTeam(t, func(r *run) {
		r.found(env, "seed")
		b := &books{run: r, superuser: superuser, sql: pool, isHoliday: map[date]bool{}, consumer: newFeedConsumer()}
		defer func() {
			if r.t.Failed() {
				r.t.Logf("-seeds=%d-%[1]d -today=%s:\n%s", r.seed, *today, strings.Join(b.story, "\n"))
			}
		}()
		b.keep()
	})
}

// team has the people of one company. Each is a seed, and they share the company because most requests cost about as much for
// all of them as for one.
var team = []string{"ana", "ben", "cem", "dia", "eva"}

// eachTeam plays every company that has one of the seeds.
func eachTeam(t *testing.T, play func(*run)) {
	var from, to uint64
	if _, err := fmt.Sscanf(*seeds, "%d-%d", &from, &to); err != nil || from == 0 || from > to {
		t.Fatalf("-seeds is %q, want a range such as 7-7 or 1-2000", *seeds)
	}
	now, err := time.Parse(time.DateOnly, *today)
	must(t, err)
	size := uint64(len(team))
	for seed := from - (from-1)%size; seed <= to; seed += size {
		t.Run(fmt.Sprintf("seed%d-%d", seed, seed+size-1), func(t *testing.T) {
			t.Parallel()
			play(&run{t: t, seed: seed, dice: rand.New(rand.NewPCG(seed, 0)), today: dateOf(now)})
		})
	}
}

func (b *books) keep() {
	b.open()
	erasure := between(b.run, 0, len(b.runs)-1) // after the closing of this run, unless it is the last
	for i := range len(b.runs) - 1 {
		b.closeUpTo(i)
		for range between(b.run, 1, 2) {
			b.changeSomething()
		}
		if i == erasure {
			b.erase(pick(b.run, b.present()...))
		}
		if b.oneIn(3) {
			b.reopen(b.runs[between(b.run, 0, i)])
		}
		if b.oneIn(3) {
			b.consumer.poll(b.run, pick(b.run, 1000, between(b.run, 1, 100)))
		}
	}
	b.readAccounts()
	for _, r := range b.runs {
		b.expectUnchanged(r)
	}
	b.closeUpTo(len(b.runs) - 1)
	b.compareSums()
	b.compareConsumer()
	b.compareLayouts()
}

func (b *books) tell(format string, args ...any) {
	b.story = append(b.story, fmt.Sprintf(format, args...))
}

// open enters the company. Most work lies in the first run, so that a later run pays out what has expired after a month.
func (b *books) open() {
	b.first = b.today - 42
	from := b.first
	for i, days := range []date{12, 22, 4, 5} {
		b.runs = append(b.runs, &payRun{name: fmt.Sprint("run", i), from: from, to: from + days - 1})
		from += days
	}
	b.takesRequests = b.oneIn(3)
	rules := payRules{Tiers: b.randomTiers(), Bank: b.randomBank()}
	if b.oneIn(2) {
		rules.Premiums = []premium{{Name: "late", Start: new(clock(shiftStart + premiumFrom*hour)), End: new(clock(20 * hour))}}
	}
	s := settings{
		From: b.first, Zone: "UTC", Calendar: "local", WorkDate: "start", WeekStart: "monday",
		Pay: rules, Workplace: workplaceWith(b.varied(rules)),
	}
	if b.takesRequests {
		s.Open = true
		s.OutsideShift = &approval{Requests: true}
	}
	b.versions = map[date]settings{b.first: s}
	b.tell("settings: %s", b.encode(s))
	b.store("settings", s)
	b.store("schedules", pattern{Name: "daily", From: b.first, CycleStart: b.first, Cycle: []*shift{{Start: shiftStart, End: shiftStart + shiftHours*hour}}})
	for _, id := range team {
		b.hire(id)
	}
	b.changed = true
}

func (b *books) hire(id string) {
	w := &worker{
		id: id, employment: []employmentPeriod{{b.first, openEnd}}, postings: map[date]string{b.first: pick(b.run, usualRules, usualRules, ownRules)},
		worked: map[date]int{}, clockOuts: map[date]string{}, chosen: map[date]int{}, absences: map[date]timeAway{},
		manual: map[date]float64{}, cashed: map[date]float64{}, payouts: amounts{}, dates: map[date]*workDate{},
	}
	b.workers = append(b.workers, w)
	b.store("employees", object{"employee": id, "name": w.name(), "active_from": b.first, "postings": w.postingsCell()})
	b.store("assignments", object{"employee": id, "schedule": "daily", "from": b.first})

	// The dates are a week apart, because the calculator has no weekly rules and cannot follow overtime to another date of its week.
	var punches []object
	for _, after := range []date{between[date](b.run, 0, 2), between[date](b.run, 9, 11), between[date](b.run, 18, 36)} {
		d := b.first + after
		w.worked[d] = between(b.run, 5, shiftHours)
		w.clockOuts[d] = apitest.IDAt(afterHours(d, w.worked[d]))
		punches = append(punches,
			object{"id": apitest.IDAt(afterHours(d, 0)), "employee": id, "kind": "in"},
			object{"id": w.clockOuts[d], "employee": id, "kind": "out"})
	}
	b.send(b.manager, punches)
	for _, d := range slices.Sorted(maps.Keys(w.worked)) {
		b.chooseTimeOff(w, d)
	}

	absences := []any{b.planTimeOff(w, bankedKind, b.first+2, b.first+25), b.planTimeOff(w, pick(b.run, bankedKind, "sick"), b.first, b.first+36)}
	if b.oneIn(3) {
		absences = append(absences, b.planTimeOff(w, bankedKind, b.today+1, b.today+bookedAhead))
	}
	b.store("absences", absences...)
	b.tell("%s is at %v, works %v, and is away %v", id, w.postings, w.worked, w.absences)
	b.recalculate(w)
}

// present returns the people who have not been erased.
func (b *books) present() []*worker {
	return slices.DeleteFunc(slices.Clone(b.workers), func(w *worker) bool { return w.erased })
}

func (b *books) isClosed(d date) bool {
	return slices.ContainsFunc(b.runs, func(r *payRun) bool { return r.closed && r.from <= d && d <= r.to })
}

// try sends a request that may be refused.
func (b *books) try(line string, body any) (status int, content []byte) {
	method, path, _ := strings.Cut(line, " ")
	var sent []byte
	if body != nil {
		sent = b.encode(body)
	}
	request, err := http.NewRequestWithContext(b.t.Context(), method, b.shop.URL()+path, bytes.NewReader(sent))
	must(b.t, err)
	request.Header = http.Header{"Authorization": {"Bearer " + b.manager}, "Content-Type": {"application/json"}}
	response, err := http.DefaultClient.Do(request)
	must(b.t, err)
	content, err = io.ReadAll(response.Body)
	must(b.t, cmp.Or(err, response.Body.Close()))
	return response.StatusCode, content
}

func (b *books) closeUpTo(last int) {
	for _, r := range b.runs[:last+1] {
		if !r.closed {
			b.tell("%s is closed, from %s to %s", r.name, r.from, r.to)
			b.call(b.manager, "PUT /v1/periods/"+r.name, object{"from": r.from, "to": r.to, "closed": true, "accept_incomplete": true}, nil)
			r.closed = true
			r.exported = b.export(r)
		}
	}
}

// reopen reopens a run unless it has adjustments, and makes a change while it is open.
func (b *books) reopen(r *payRun) {
	b.readAccounts()
	b.expectUnchanged(r)
	status, body := b.try("PUT /v1/periods/"+r.name, object{"from": r.from, "to": r.to})
	if status == http.StatusConflict && bytes.Contains(body, []byte("has adjustments")) {
		return
	}
	if status != http.StatusOK {
		b.t.Fatalf("reopening %s: got %d %s", r.name, status, body)
	}
	b.tell("%s is reopened", r.name)
	r.closed = false
	b.changed = true
	b.changeSomething()
}

// erase expects every run to keep its amounts, whether it is open or closed.
func (b *books) erase(w *worker) {
	if !w.hasLeft() {
		b.change(func() { b.endEmployment(w) })
	}
	if w.employment[len(w.employment)-1].last >= b.today {
		return
	}
	b.readAccounts()
	before := map[*payRun]byEmployee{}
	for _, r := range b.runs {
		if before[r] = r.exported; !r.closed {
			before[r] = b.export(r)
		}
	}
	b.tell("%s is erased", w.id)
	_, err := b.superuser.EraseEmployee(b.t.Context(), access.Operator("test"), b.shop.Company, w.id, "on request", true)
	must(b.t, err)
	w.erased = true
	for _, r := range b.runs {
		b.expectEach("after the erasure, the export of "+r.name, b.export(r), before[r], fewSeconds)
	}
}

func (b *books) expectUnchanged(r *payRun) {
	if r.closed {
		b.expectEach("the export of the closed "+r.name, b.export(r), r.exported, fewSeconds)
	}
}

// export returns all figures of a run's standard export.
func (b *books) export(r *payRun) byEmployee {
	file := b.call(b.manager, fmt.Sprintf("GET /v1/payroll/export?format=csv&fresh=1&from=%s&to=%s", r.from, r.to), nil, nil)
	rows, err := csv.NewReader(bytes.NewReader(file)).ReadAll()
	must(b.t, err)
	all := byEmployee{}
	for _, row := range rows[1:] {
		if all[row[0]] != nil {
			b.t.Errorf("the export of %s has two rows for %s", r.name, row[0])
		}
		all[row[0]] = amounts{}
		for i, name := range rows[0] {
			if strings.Contains(name, "_hours") || strings.Contains(name, "_days") {
				all[row[0]][name], err = strconv.ParseFloat(row[i], 64)
				must(b.t, err)
			}
		}
	}
	return all
}

// figuresOf returns a person's figures. For an erased person it adds those of the pseudonym, and renames the kinds of absence as the
// erasure does, so that figures from before and after it can be compared.
func (b *books) figuresOf(w *worker, all byEmployee) amounts {
	if !w.erased {
		return all[w.id]
	}
	figures := amounts{}
	for id, each := range all {
		for name, value := range each {
			if group, _, hasKind := strings.Cut(name, ":"); hasKind && strings.HasPrefix(group, "absence_") && id == w.id {
				name = group + ":erased"
			}
			if id == w.id || strings.HasPrefix(id, pseudonymPrefix) {
				figures[name] += value
			}
		}
	}
	return figures
}

func (b *books) expectEach(what string, got, want byEmployee, tolerance float64) {
	b.t.Helper()
	for _, w := range b.workers {
		b.expect(what+" for "+w.id, b.figuresOf(w, got), b.figuresOf(w, want), tolerance)
	}
}

func (b *books) expect(what string, got, want amounts, tolerance float64) {
	b.t.Helper()
	both := amounts{}
	maps.Copy(both, got)
	maps.Copy(both, want)
	var faults []string
	for _, name := range slices.Sorted(maps.Keys(both)) {
		if math.Abs(got[name]-want[name]) > tolerance {
			faults = append(faults, fmt.Sprintf("%s is %.4f, want %.4f", name, got[name], want[name]))
		}
	}
	if faults != nil {
		b.t.Errorf("%s: %s", what, strings.Join(faults, "; "))
		b.tell("FAULT in %s", what)
	}
}

func onlyPayable(all amounts) amounts {
	payable := maps.Clone(all)
	maps.DeleteFunc(payable, func(name string, _ float64) bool { return !payableAmount.MatchString(name) })
	return payable
}

// compareSums compares the exports of all runs together with the calculator, and with the laws.
func (b *books) compareSums() {
	tolerance := halfHundredth * float64(len(b.runs))
	for _, w := range b.workers {
		sum := amounts{}
		for _, r := range b.runs {
			for name, value := range b.figuresOf(w, r.exported) {
				sum[name] += value
			}
		}
		b.expect("the pay of all runs for "+w.id, onlyPayable(sum), b.figuresOf(w, byEmployee{w.id: b.owed(w)}), tolerance)

		clocked := 0.0
		for _, hours := range w.worked {
			clocked += float64(hours)
		}
		parts := sum["regular_hours"] + sum["overtime_hours"] + sum["banked_hours"] - sum["banked_paid_out_hours"]
		b.expect("the first law over all runs for "+w.id,
			amounts{"worked": sum["worked_hours"], "regular, overtime and banked": parts},
			amounts{"worked": clocked, "regular, overtime and banked": clocked}, 4*tolerance)

		left := sum["time_off_earned_hours"] + sumOf(w.manual) - b.takenAndPaidOut(w)
		b.expect("the second law over all runs for "+w.id, amounts{"left": left}, amounts{"left": w.account.Balance / 3600}, tolerance)
	}
}

func (b *books) compareConsumer() {
	for more := true; more; {
		more = b.consumer.poll(b.run, 1000)
	}
	for _, r := range b.runs {
		want := byEmployee{}
		for id, figures := range r.exported {
			want[id] = onlyPayable(figures)
		}
		b.expectEach("the consumer's payments of "+r.name, b.consumer.totals(r.name), want, halfHundredth)
	}
}
