package node_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/store/compact"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// employer is a company without terminals in a real cluster, with a copy of all that it has entered.
type employer struct {
	t         *testing.T
	w         *world
	dice      *rand.Rand
	id, url   string
	first     attendance.Date
	rules     attendance.RuleSet
	employees []*attendance.Timeline
	exports   int // so far
}

func newEmployer(t *testing.T, w *world, seed uint64) *employer {
	f := &employer{
		t: t, w: w, dice: rand.New(rand.NewPCG(seed, 29)), id: w.company(t, "eu-west"), url: w.cluster.Region("eu-west")[0].PublicURL,
		first: attendance.DateOf(time.Now().UTC()) - 95,
		rules: attendance.RuleSet{Settings: []attendance.Settings{attendance.DefaultSettings("Europe/Berlin")}},
	}
	for name, shift := range map[string]string{"days": `{"start":"08:00","end":"17:00"}`, "nights": `{"start":"22:00","end":"06:00"}`} {
		text := fmt.Appendf(nil, `{"schedule":%q,"effective_from":"2024-01-01","cycle_start":"2024-01-01","cycle":[%[2]s,%[2]s,%[2]s,null],
			"breaks":[{"after_minutes":360,"minutes":30,"deduct":true}],"rounding":{"minutes":15,"mode":"nearest"},
			"overtime_tiers":[{"basis":"day","after_minutes":450,"multiplier":1.5},{"basis":"day","after_minutes":480,"multiplier":2},
				{"basis":"week","after_minutes":1200,"multiplier":1.5}]}`, name, shift)
		s, err := attendance.ParseSchedule(text)
		if err != nil {
			t.Fatal(err)
		}
		f.rules.Schedules = append(f.rules.Schedules, s)
		f.enter("schedules", json.RawMessage(text))
	}
	for _, name := range []string{"anna", "Ben", "cleo", "04711"} {
		f.employees = append(f.employees, &attendance.Timeline{Company: f.id, Employee: name})
	}
	return f
}

// call repeats a request that a busy node turns away.
func (f *employer) call(method, path string, in any) body {
	f.t.Helper()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(100 * time.Millisecond) { // poll
		a := send(f.t, method, f.url+path, token(f.t, f.id), in)
		if (a.status != http.StatusServiceUnavailable && a.body["unchecked"] == nil) || time.Now().After(deadline) {
			wantStatus(f.t, a, http.StatusOK, "")
			return a.body
		}
	}
}

func (f *employer) enter(kind string, entry any) {
	f.t.Helper()
	if refused, _ := f.call(http.MethodPost, "/v1/roster/"+kind+"?rebuild=1", entry)["refused"].([]any); len(refused) > 0 {
		f.t.Fatalf("%s %v: %v", kind, entry, refused)
	}
}

func (f *employer) exec(sql string, args ...any) {
	f.t.Helper()
	if _, err := f.w.db.Exec(longtest.Context(f.t), sql, append([]any{f.id}, args...)...); err != nil {
		f.t.Fatal(err)
	}
}

// forgetNotes must follow any SQL that removes days or pending work, because the notes of settlements rely on both.
func (f *employer) forgetNotes() {
	f.exec(`DELETE FROM company_documents WHERE company_id = $1 AND name = 'checked_dates'`)
}

// losePending leaves it to the digests to show what has changed.
func (f *employer) losePending() {
	f.exec(`DELETE FROM pending WHERE company_id = $1`)
	f.forgetNotes()
}

func (f *employer) hire(e *attendance.Timeline) {
	if !e.Rostered {
		e.Rostered = true
		f.enter("employees", body{"employee": e.Employee, "name": e.Employee})
	}
}

func (f *employer) assign(e *attendance.Timeline, from attendance.Date) {
	f.hire(e)
	a := attendance.Assignment{From: from, Schedule: []string{"days", "nights"}[f.dice.IntN(2)]}
	e.Assignments = append(slices.DeleteFunc(e.Assignments, func(o attendance.Assignment) bool { return o.From == from }), a)
	f.enter("assignments", body{"employee": e.Employee, "schedule": a.Schedule, "from": from})
}

func (f *employer) absence(e *attendance.Timeline, date attendance.Date) {
	f.hire(e) // the absence of an unknown employee gets a warning, and no day
	a := attendance.Absence{
		Date: date, Kind: []string{"sick", "leave"}[f.dice.IntN(2)],
		Part: []attendance.Part{attendance.Full, attendance.FirstHalf, attendance.SecondHalf}[f.dice.IntN(3)],
	}
	e.Absences = append(e.Absences, a)
	f.enter("absences", body{"employee": e.Employee, "date": date, "kind": a.Kind, "part": a.Part, "id": fmt.Sprint(len(e.Absences))})
}

// work imports the punches of three dates.
func (f *employer) work(e *attendance.Timeline, first attendance.Date) {
	var batch []body
	hour := time.Duration([]int{6, 20}[f.dice.IntN(2)]) * time.Hour
	for date := first; date < first+3; date++ {
		for i, kind := range []punch.Kind{punch.In, punch.Out} {
			at := date.Time().Add(hour + time.Duration(i*8*3600+f.dice.IntN(7200))*time.Second)
			id := punch.IDAt(at)
			e.Punches = append(e.Punches, attendance.Punch{ID: attendance.ID(id), Kind: kind, At: at})
			batch = append(batch, body{"id": id.String(), "employee": e.Employee, "kind": kind, "at": at})
		}
	}
	sendUntilAnswered(f.t, f.w.cluster.Region("eu-west")[0], token(f.t, f.id), batch, func(int) bool { return false })
}

// upgrade leaves the open days as an earlier release would: without rows, or with the hours of another fold version.
func (f *employer) upgrade(open attendance.Date) {
	f.call(http.MethodGet, fmt.Sprintf("/v1/totals?from=%s&to=%s", open, open+14), nil)
	if f.dice.IntN(2) == 0 {
		f.exec(`DELETE FROM days WHERE company_id = $1 AND work_date >= $2`, open.Time())
		f.forgetNotes() // a release without these rows had no notes either
		return
	}
	var seqs []int64
	var documents []string
	err := f.w.db.QueryRow(longtest.Context(f.t), `SELECT array_agg(seq), array_agg(document) FROM days WHERE company_id = $1 AND work_date >= $2`,
		f.id, open.Time()).Scan(&seqs, &documents)
	for i := 0; err == nil && i < len(documents); i++ {
		err = compact.Expand(&documents[i])
	}
	if err != nil {
		f.t.Fatal(err)
	}
	// A release that rewrites a day gives it a new sequence number, by which the position of the refold knows it.
	f.exec(`UPDATE days SET fold_version = 1, seq = days.seq + 1000000, document = regexp_replace(u.document, '"worked_seconds":\d+', '"worked_seconds":7', 'g')
		FROM unnest($2::int8[], $3::text[]) AS u (seq, document) WHERE company_id = $1 AND days.seq = u.seq`, seqs, documents)
}

// paid is a row of the export of totals.
type paid struct {
	attendance.Period
	Flexitime int64 `json:"flexitime_balance_seconds"`
}

// exported returns the export of totals by employee. Every second export comes after the pending work and the notes are lost.
// The others meet the notes of earlier settlements, and must not trust them for what has changed since.
func (f *employer) exported(from, to attendance.Date) map[string]paid {
	f.t.Helper()
	f.exports++
	if f.exports%2 == 0 {
		f.losePending()
	}
	for deadline := time.Now().Add(2 * time.Minute); time.Now().Before(deadline); time.Sleep(100 * time.Millisecond) { // poll
		if rows, whole := f.tryExport(from, to); whole {
			return rows
		}
	}
	f.t.Fatalf("no export of %s to %s calls itself complete", from, to)
	return nil
}

func (f *employer) tryExport(from, to attendance.Date) (rows map[string]paid, whole bool) {
	url := fmt.Sprintf("%s/v1/export/totals?from=%s&to=%s&format=jsonl", f.url, from, to)
	req, _ := http.NewRequestWithContext(longtest.Context(f.t), http.MethodGet, url, nil)
	req.Header.Set("Authorization", "Bearer "+tokenFor(f.t, f.id, auth.Payroll))
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		f.t.Fatal(err)
	}
	defer res.Body.Close() //nolint:errcheck // only read
	rows = make(map[string]paid)
	for lines := json.NewDecoder(res.Body); res.StatusCode == http.StatusOK; {
		var line struct {
			paid
			Employee string `json:"employee"`
			End      body   `json:"end"`
		}
		if err := lines.Decode(&line); err != nil {
			f.t.Fatal(err)
		}
		if line.End != nil {
			return rows, line.End["folds_pending"] == false
		}
		rows[line.Employee] = line.paid
	}
	return nil, false
}

// wantPaid compares the sum of the exports with one fold of everything that was entered, which uses no stored day.
func (f *employer) wantPaid(exports []map[string]paid, to attendance.Date) {
	f.t.Helper()
	rules, err := attendance.NewRules(f.rules)
	if err != nil {
		f.t.Fatal(err)
	}
	for _, e := range f.employees {
		e.From, e.To = f.first, to
		var got attendance.Period
		for _, rows := range exports {
			row := rows[e.Employee]
			got.Adjust(row.Totals, row.WorkedRounded, row.Premiums)
			got.AbsenceTotals = attendance.AddAbsences(got.AbsenceTotals, row.AbsenceTotals)
			got.OvertimeRates = attendance.AddOvertime(got.OvertimeRates, row.OvertimeRates)
		}
		want := attendance.Sum(attendance.Fold(*e, rules, time.Now()))
		balance := -9000 + attendance.FlexitimeOf(want.WorkedRounded, want.Target, want.OvertimeRates)
		if last := exports[len(exports)-1][e.Employee]; e.Employee == "anna" && last.Flexitime != balance {
			f.t.Fatalf("on %s, %s has a balance of %d s, want %d", to, e.Employee, last.Flexitime, balance)
		}
		if got.Totals != want.Totals || got.WorkedRounded != want.WorkedRounded || !slices.Equal(got.AbsenceTotals, want.AbsenceTotals) ||
			!slices.Equal(got.OvertimeRates, want.OvertimeRates) {
			f.t.Fatalf("until %s, %s is paid\n%+v\nwant\n%+v", to, e.Employee, got, want)
		}
	}
}

// TestEachClosedPeriodPaysWhatAFoldFromScratchGives drives random rosters, imports, absences and upgrades over six
// periods of 15 days. Changes also reach the period that was closed last, so the next one must pay their difference.
func TestEachClosedPeriodPaysWhatAFoldFromScratchGives(t *testing.T) {
	t.Parallel()
	onEveryEngine(t, func(t *testing.T, w *world) {
		for seed := range uint64(3) {
			t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
				if seed > 0 {
					longtest.Skip(t, "it pays one more quarter")
				}
				newEmployer(t, w, seed).payAQuarter()
			})
		}
	})
}

func (f *employer) payAQuarter() {
	const length = 15
	var exports []map[string]paid
	f.assign(f.employees[0], f.first)
	f.enter("employees", body{"employee": "anna", "name": "anna", "flexitime_from": f.first, "flexitime_balance": "-2:30"})
	for from := f.first; from < f.first+90; from += length {
		to := from + length - 1
		for range 12 {
			act := []func(*attendance.Timeline, attendance.Date){f.work, f.work, f.work, f.absence, f.assign}[f.dice.IntN(5)]
			act(f.employees[f.dice.IntN(len(f.employees))], max(f.first, to-attendance.Date(f.dice.IntN(2*length-4))))
		}
		if f.dice.IntN(2) == 0 {
			f.upgrade(from)
		}
		if f.dice.IntN(2) == 0 { // a preview
			f.wantPaid(append(slices.Clone(exports), f.exported(from, to)), to)
		}
		f.losePending()
		f.call(http.MethodPut, "/v1/periods/"+from.String(), body{"from": from, "to": to, "closed": true})
		rows := f.exported(from, to)
		for _, e := range f.employees {
			if row := rows[e.Employee]; e.Rostered && (row.Days != length || row.NotKnownYet > 0) {
				f.t.Fatalf("from %s, %s has %+v, want %d known days", from, e.Employee, row, length)
			}
		}
		exports = append(exports, rows)
		f.wantPaid(exports, to)
	}
	for i, closed := range exports {
		from := f.first + attendance.Date(i*length)
		if now := f.exported(from, from+length-1); !reflect.DeepEqual(now, closed) {
			f.t.Errorf("the period from %s was closed as\n%+v\nand is now\n%+v", from, closed, now)
		}
	}
}

// TestTotalsFindPunchesThatWereNeverFolded has the punches of a release without days, and no roster.
func TestTotalsFindPunchesThatWereNeverFolded(t *testing.T) {
	t.Parallel()
	onEveryEngine(t, func(t *testing.T, w *world) {
		f := newEmployer(t, w, 0)
		for _, e := range f.employees {
			f.work(e, f.first)
		}
		for deadline := time.Now().Add(time.Minute); w.count(t, `SELECT coalesce(sum(punches), 0)::int8 FROM days WHERE company_id = $1`, f.id) < 24; {
			if time.Sleep(100 * time.Millisecond); time.Now().After(deadline) { // poll
				t.Fatal("the queue has not folded the punches")
			}
		}
		f.exec(`DELETE FROM days WHERE company_id = $1 AND employee_id <> 'anna'`)
		found := 0
		for cursor := any(""); cursor != nil; {
			page := f.call(http.MethodGet, fmt.Sprintf("/v1/totals?from=%s&to=%s&limit=3&cursor=%s", f.first, f.first+9, cursor), nil)
			found, cursor = found+len(page["employees"].([]any)), page["next"]
		}
		if found != len(f.employees) {
			t.Errorf("the totals have %d employees, want %d", found, len(f.employees))
		}
	})
}
