package store

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

var (
	completeSeeds = flag.Int("complete.seeds", 8, "how many companies TestACompleteResponseEqualsARebuild tries")
	completeFirst = flag.Int("complete.first", 0, "the first of those seeds")
)

// completeReads are the responses that say whether they are complete. Their range is Tuesday to Thursday, or the week's pay
// run, so that changes on other dates of the week affect it.
var completeReads = []string{
	"/v1/totals?fresh=1&from={first}&to={last}",
	"/v1/timesheets?fresh=1&from={first}&to={last}&team=Floor",
	"/v1/attendance-report?fresh=1&from={first}&to={last}",
	"/v1/payroll/totals?fresh=1&from={first}&to={last}",
	"/v1/pay-runs/checklist?date={first}",
	"/v1/flexitime?fresh=1&date={last}",
	"/v1/export/totals?fresh=1&from={first}&to={last}",
	"/v1/payroll/export?fresh=1&format=csv&from={first}&to={last}",
}

// No queue and no sweep runs here, so each response has only its own settlement to rely on.
func TestACompleteResponseEqualsARebuild(t *testing.T) {
	const seedsOfOneStore = 100 // a store's context ends after some minutes
	end := *completeFirst + *completeSeeds
	t.Parallel()
	for first := *completeFirst; first < end; first += seedsOfOneStore {
		t.Run(fmt.Sprint("from seed ", first), func(t *testing.T) {
			onEveryEngine(t, func(t *testing.T, s *testStore) {
				s.longOnCockroach("it runs many transactions")
				s = mustOwnDatabase(t, s) // a restore concerns all companies
				operator := s.mustOpenForBackground(MigratorRole)
				s.must(operator.CheckSchema(s.ctx)) // as every command does, which tells it the deployment's version
				api := newTripsAPI(s)
				for seed := first; seed < min(first+seedsOfOneStore, end); seed++ {
					w := newWeek(api, seed)
					w.compare(completeReads[seed%len(completeReads)])
					for range 3 {
						for range 1 + w.dice.IntN(2) {
							w.change()
						}
						w.compare(completeReads[w.dice.IntN(len(completeReads))])
					}
					w.operate(operator)
				}
			})
		})
	}
}

func TestAHolidayAfterTheRangeMakesOvertimeInIt(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		api := newTripsAPI(s)
		for _, read := range completeReads[:4] {
			w := newWeek(api, 0)
			before := w.compare(read)
			w.holiday(w.monday + 4)
			if after := w.compare(read); after == before {
				t.Errorf("%s ignores the holiday: %s", read, after)
			}
		}
	})
}

func TestARangeThatBeginsInAClosedPeriodHasItsAdjustments(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		w := newWeek(newTripsAPI(s), 0)
		w.send("PUT /v1/periods/long", `{"from":"%s","to":"%s","closed":true,"accept_incomplete":true}`, w.monday-21, w.monday+2)
		before := w.compare(completeReads[3])
		w.punch("anna", punch.In, w.at(w.monday-21, 9))
		w.punch("anna", punch.Out, w.at(w.monday-21, 12))
		if after := w.compare(completeReads[3]); after == before {
			t.Errorf("the totals lack the adjustment: %s", after)
		}
	})
}

func TestAPageOfTimesheetsIsOrderedByItsSettledDays(t *testing.T) {
	onEveryEngine(t, func(_ *testing.T, s *testStore) {
		w := newWeek(newTripsAPI(s), 0)
		w.hire("ben")
		w.punch("ben", punch.In, w.at(w.monday+1, 9)) // the missing clock-out puts him before Anna once it is folded
		w.compare(completeReads[1])
	})
}

// The sweep folds a change only into the old dates that have a row, and then deletes it from the table pending.
func TestANoteEndsWithAChangeThatTheSweepLeavesOut(t *testing.T) {
	onEveryEngine(t, func(_ *testing.T, s *testStore) {
		api := newTripsAPI(s)
		// The week of seed 7 is more than a year ago, where Cleo's days off have no rows for her assignment to change.
		for seed, changes := range map[int]int{0: 2, 7: 3} {
			w := newWeek(api, seed)
			w.compare(completeReads[0])
			for _, change := range []func(){
				func() { w.hire("ben") },
				func() { w.send("POST /v1/roster/employees?rebuild=1", `[{"employee":"cleo","name":"x"}]`) },
				func() {
					w.send("POST /v1/roster/assignments?rebuild=1", `[{"employee":"cleo","schedule":"office","from":"%s"}]`, w.monday)
				},
			}[:changes] {
				change()
				s.exec(`DELETE FROM pending WHERE company_id = $1`, w.id)
				w.compare(completeReads[0])
			}
		}
	})
}

// week is a company in which Anna has worked her 40 hours from Monday to Thursday.
type week struct {
	*tripsAPI
	seed   int
	dice   *rand.Rand
	id     string
	monday attendance.Date
	offset time.Duration // of the company's time zone
	story  []string
}

func newWeek(api *tripsAPI, seed int) *week {
	w := &week{tripsAPI: api, seed: seed, dice: rand.New(rand.NewPCG(uint64(seed), 0)), id: "c-" + punch.NewID().String()}
	w.monday = w.today - attendance.Date(w.today.Time().Weekday()-time.Monday) - []attendance.Date{63, 14, 63, 14, 63, 14, 63, 434, 63}[seed%9]
	zone := []string{"UTC", "Asia/Tokyo", "Pacific/Honolulu", "Pacific/Kiritimati", "America/Lima"}[seed%5]
	w.offset = time.Duration([]int{0, 9, -10, 14, -5}[seed%5]) * time.Hour
	_, err := w.CreateCompanies(w.ctx, anOperator, []Company{{ID: w.id, Name: "x", HomeRegion: "us-east", TimeZone: zone}})
	w.check(err)
	w.values["company"], w.values["first"], w.values["last"] = w.id, (w.monday + 1).String(), (w.monday + 3).String()

	w.send("PUT /v1/company", `{"pay_period":{"rhythm":"weekly","anchor":"%s"}}`, w.monday+1)
	w.schedule(w.monday-21, 2400)
	w.hire("anna")
	w.send("POST /v1/roster/employees?rebuild=1", `[{"employee":"anna","flexitime_from":"%s","flexitime_balance":"1:00"}]`, w.monday-2)
	for d := w.monday; d < w.monday+4; d++ {
		w.punch("anna", punch.In, w.at(d, 8))
		w.punch("anna", punch.Out, w.at(d, 18))
	}
	if seed%7 >= 5 && w.monday > w.today-400 { // changes of both closed periods are paid in the range
		for i, last := range []attendance.Date{w.monday - 21, w.monday} {
			w.send(fmt.Sprint("PUT /v1/periods/p", i), `{"from":"%s","to":"%s","closed":true,"accept_incomplete":true}`, last-attendance.Date(20*i), last)
		}
	}
	return w
}

func (w *week) send(line, body string, args ...any) {
	body = fmt.Sprintf(body, args...)
	w.story = append(w.story, line+" "+body)
	w.serve(w.request("owner", line, body))
}

func (w *week) at(date attendance.Date, hour int) time.Time {
	return date.Time().Add(time.Duration(hour)*time.Hour - w.offset)
}

func (w *week) schedule(from attendance.Date, minutes int) {
	w.send("POST /v1/roster/schedules?rebuild=1", `[{"schedule":"office","effective_from":"%s","cycle_start":"%s","cycle":[%s null, null],
		"calendar":"local","weekly_target_minutes":%d,"overtime_tiers":[{"basis":"target","multiplier":1.5}]}]`,
		from, w.monday-21, strings.Repeat(`{"start":"09:00","end":"17:00"},`, 5), minutes)
}

func (w *week) hire(employee string) {
	w.send("POST /v1/roster/employees?rebuild=1", `[{"employee":%q,"name":"x","team":"Floor"}]`, employee)
	w.send("POST /v1/roster/assignments?rebuild=1", `[{"employee":%q,"schedule":"office","from":"%s"}]`, employee, w.monday-21)
}

func (w *week) holiday(date attendance.Date) {
	w.send("POST /v1/roster/holidays?rebuild=1", `[{"calendar":"local","date":"%s","name":"Fair"}]`, date)
}

func (w *week) punch(employee string, kind punch.Kind, at time.Time) {
	w.story = append(w.story, fmt.Sprint("punch of ", employee, " ", kind, " ", at))
	item := w.item(w.id, "us-east", employee)
	item.ID, item.At, item.Kind, item.Source = punch.IDAt(at.Add(time.Duration(w.dice.IntN(47)-23)*time.Hour)), at, kind, "gate"
	w.check(w.Writer("us-east").Write(w.ctx, []punch.Item{item})[0].Err)
}

// change makes one random change in the week or near it.
func (w *week) change() {
	date := w.monday - 2 + attendance.Date(w.dice.IntN(11))
	at, kind := w.at(date, w.dice.IntN(24)), []punch.Kind{punch.In, punch.Out}[w.dice.IntN(2)]
	const wrongBy = 100 * 24 * time.Hour
	switch who := []string{"anna", "anna", "ben", "card"}[w.dice.IntN(4)]; w.dice.IntN(13) {
	case 0:
		w.holiday(date)
	case 1:
		w.send("POST /v1/roster/absences?rebuild=1", `[{"employee":"anna","date":"%s","kind":"sick"}]`, []attendance.Date{date, w.monday - 21}[w.dice.IntN(2)])
	case 2:
		w.schedule(date, 1800+60*w.dice.IntN(10))
	case 3:
		w.hire("ben")
	case 4:
		w.send("POST /v1/shifts?rebuild=1", `{"changes":[{"employee":"anna","date":"%s","shift":{"start":"22:00","end":"06:00"}}]}`, date)
	case 5:
		w.send("POST /v1/corrections", `{"id":"%s","employee":"anna","op":"add","kind":%q,"at":%q,"reason":"x"}`, punch.NewID(), kind, at.Format(time.RFC3339))
	case 6:
		w.send("POST /v1/roster/badges?rebuild=1", `[{"badge":"card","employee":%q}]`, "anna")
	case 7: // the gate's clock was wrong, and one more of its punches arrives after the correction has been folded
		w.send("POST /v1/corrections", `{"id":"%s","op":"shift","source":"gate","from":%q,"until":%q,"by_seconds":%d,"reason":"x"}`, punch.NewID(),
			at.Add(-wrongBy).Format(time.RFC3339), at.Add(time.Hour-wrongBy).Format(time.RFC3339), int(wrongBy.Seconds()))
		w.compare(completeReads[2])
		w.punch("anna", kind, at.Add(-wrongBy))
	case 8, 9:
		w.punch(who, kind, at)
	default:
		w.punch(who, punch.In, at)
		w.punch(who, punch.Out, at.Add(7*time.Hour))
	}
}

// incidental matches what may differ between two equal responses: the present time, and whether the sweep has work left.
var incidental = regexp.MustCompile(`complete_until[a-z_]*("?[:=])"?[-0-9T:Z+]*"?|"computing":\w+|folds_pending=\w+`)

// compare reads a response, which must be complete, and reads it again after a rebuild.
func (w *week) compare(path string) string {
	read := func() string {
		body, _ := w.serve(w.request("owner", "GET "+path, ""))
		return incidental.ReplaceAllString(body, "")
	}
	w.story = append(w.story, "GET "+path)
	got := read()
	rebuild := fold.Rebuild{Home: "us-east", Company: w.id, From: w.monday - 21, To: w.monday + 14, Chunk: 10, Clock: time.Now}
	_, err := rebuild.Run(w.ctx, withoutFill{Present{w.DB}})
	w.check(err)
	// The rebuild has done the sweep's work. Without its notes, the next settlement looks for every missing day.
	w.exec(`DELETE FROM pending WHERE company_id = $1`, w.id)
	w.exec(`DELETE FROM company_documents WHERE company_id = $1 AND name = 'checked_dates'`, w.id)
	want := read()
	if got != want || strings.Contains(got, `"complete":false`) || strings.Contains(got, "unchecked") {
		w.tb.Errorf("seed %d:\n%s\ngives %s\nand after a rebuild %s", w.seed, strings.Join(w.story, "\n"), got, want)
	}
	return got
}

// withoutFill rebuilds without giving rows to old empty dates, which would hide a change that only such a date shows.
type withoutFill struct{ Present }

func (s withoutFill) Fold(
	ctx context.Context, home region.Name, work []fold.Work, known fold.RulesVersions, do func([]fold.Sheet) []fold.Outcome,
) ([]string, error) {
	work[0].Fill = false
	return s.Present.Fold(ctx, home, work, known, do)
}

// routes.Life holds the round trips of a checklist whose notes are valid.
func TestTheRoundTripsOfAChecklistThatMustCompareItsDays(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		w := newWeek(newTripsAPI(s), 1)
		const checklist = "/v1/pay-runs/checklist?date={first}"
		w.compare(checklist)
		w.exec(`DELETE FROM company_documents WHERE company_id = $1 AND name = 'checked_dates'`, w.id)
		if _, trips := w.serve(w.request("owner", "GET "+checklist, "")); s.Engine == PostgreSQL && trips > 10 {
			t.Errorf("the checklist makes %d round trips, want at most 10", trips)
		}
	})
}
