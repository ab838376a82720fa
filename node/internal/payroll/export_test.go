package payroll

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/punch"
)

var march = attendance.DateOf(time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC))

// runOf makes a complete month whose people have the ids 1 to n.
func runOf(n int, fill func(*board.Person)) *Export {
	return &Export{
		From: march, To: march + 30, Zone: time.UTC, Sources: board.Completeness{Complete: true, Until: (march + 31).Time()},
		People: func(after string, limit int) (page []board.Person, more bool, err error) {
			last, _ := strconv.Atoi(after)
			for ; last < n && len(page) < limit; last++ {
				page = append(page, board.Person{Employee: strconv.Itoa(last + 1)})
				fill(&page[len(page)-1])
			}
			return page, last < n, nil
		},
	}
}

// mixed has a rounded day with overtime and sickness, an adjustment that March pays, and one that April pays.
func mixed(p *board.Person) {
	p.Name = "a,=1"
	p.Days = []board.StoredDay{{
		Date: march, Totals: attendance.Totals{Worked: 9*summary.Unit + 120, OvertimeDailyRounded: summary.Unit}, Rounding: &attendance.Rounding{Minutes: 15},
		OvertimeRates: []attendance.OvertimeRate{{Multiplier: 1.5, RoundedSeconds: summary.Unit}},
		AbsenceTotals: []attendance.AbsenceTotal{{Kind: "sick", Seconds: 4 * summary.Unit, Days: 0.5}},
	}}
	p.Adjustments = []board.Adjustment{
		{Document: []byte(`{"booked_on":"2026-03-01","worked_rounded_seconds":-1800,"totals":{"overtime_weekly_rounded_seconds":-1800}}`)},
		{Document: []byte(`{"booked_on":"2026-04-01","worked_rounded_seconds":7200}`)},
	}
}

func coded() *Layout {
	return &Layout{
		Name: "Wages", Separator: ";", DecimalMark: ",", Columns: []Field{{"name", "=N"}, {payCode, "C"}, {quantity, "Q"}},
		PayCodes: []Field{{summary.RegularHours, "010"}, {summary.OtherOvertime, "@2"}, {"absence_hours:sick", "010"}, {"premium_hours:night", "3"}},
		Excludes: []string{"overtime_hours:1.5"},
	}
}

func csvOf(t *testing.T, r *Export, l *Layout) (text string, complete bool) {
	t.Helper()
	f, err := r.CSV(l)
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if err := f.Write(&out); err != nil || int64(out.Len()) != f.Size {
		t.Fatalf("wrote %d of %d bytes: %v", out.Len(), f.Size, err)
	}
	return out.String(), f.Complete
}

func TestADayNamesAnotherZone(t *testing.T) {
	w := workbook{run: runOf(0, nil)}
	for zone, want := range map[string]string{"UTC": "", "Asia/Tokyo": "Asia/Tokyo"} {
		if got := w.appendNotes(nil, &attendance.Day{Zone: zone, Sessions: make([]attendance.Session, 1)}, ""); strings.Join(got, "") != want {
			t.Errorf("a day in %s has the notes %q, want %q", zone, got, want)
		}
	}
}

func TestCSV(t *testing.T) {
	for layout, want := range map[*Layout]string{
		nil: "employee,name,team,regular_hours,overtime_hours,overtime_hours:1.5,overtime_hours:other,worked_hours,absence_hours," +
			"absence_hours:sick,absence_days:sick,adjusted_hours,unrounded_hours,break_hours,planned_hours,from,to,complete,complete_until,outstanding,holiday_hours,holiday_worked_hours\r\n" +
			`1,"a,=1",,8.00,0.50,1.00,-0.50,8.50,4.00,4.00,0.50,-0.50,9.03,0.00,0.00,2026-03-01,2026-03-31,true,2026-04-01T00:00:00Z,` + ",0.00,0.00\r\n",
		coded(): "'=N;C;Q\r\na,'=1;010;12,00\r\na,'=1;'@2;-0,50\r\n",
		{Separator: ",", DecimalMark: ",", OmitHeader: true, Columns: []Field{{summary.WorkedHours, "W"}}, Excludes: []string{summary.AbsenceHours}}: "\"8,50\"\r\n",
	} {
		if got, _ := csvOf(t, runOf(1, mixed), layout); got != want {
			t.Errorf("layout %v:\n got %q\nwant %q", layout, got, want)
		}
	}
	if got, _ := csvOf(t, runOf(250, mixed), nil); strings.Count(got, "\n") != 251 {
		t.Errorf("250 people on several pages give %d lines", strings.Count(got, "\n"))
	}
	for seconds, want := range map[int64]string{17: "0.00", -17: "0.00", 18: "0.01", -18: "-0.01", 3618: "1.01"} {
		if got := decimal(seconds, "."); got != want {
			t.Errorf("%d seconds are %s hours, want %s", seconds, got, want)
		}
	}
}

func TestALayoutLeavesOutPeopleWithoutHours(t *testing.T) {
	r := runOf(5, func(p *board.Person) {
		totals := map[string]attendance.Totals{"1": {Worked: summary.Unit}, "2": {Target: summary.Unit}, "3": {Holiday: summary.Unit}, "4": {Worked: 10}}
		p.Days = []board.StoredDay{{Date: march, Totals: totals[p.Employee]}}
		if p.Employee == "5" {
			p.Adjustments = []board.Adjustment{{Document: []byte(`{"booked_on":"2026-03-01","worked_rounded_seconds":-1800}`)}}
		}
	})
	l := &Layout{Separator: ",", DecimalMark: ".", OmitEmpty: true, Columns: []Field{{"employee", "E"}, {summary.RegularHours, "R"}, {summary.HolidayHours, "H"}}}
	const want = "E,R,H\r\n1,1.00,0.00\r\n3,,1.00\r\n5,-0.50,0.00\r\n"
	if got, _ := csvOf(t, r, l); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestFileNames(t *testing.T) {
	for name, valid := range map[string]bool{
		"PRAB_EPI.CSV": true, "Löhne {from}-{to}.txt": true, "{to}.dat": true,
		".csv": false, "hours": false, "a.csv.bat": false, "{date}.csv": false, `a".csv`: false, "a.csv\n": false, strings.Repeat("a", 57) + ".csv": false,
	} {
		l := coded()
		l.FileName = name
		if err := l.Validate(); (err == nil) != valid {
			t.Errorf("%q: got %v, want valid: %t", name, err, valid)
		}
	}
}

func TestMissingDataIsVisible(t *testing.T) {
	silent, busy := runOf(1, mixed), runOf(1, mixed)
	silent.Sources = board.Completeness{Outstanding: []board.Source{{Name: "k1", Waiting: 12}}}
	silent.SourceNames, busy.Calculating = map[string]string{"k1": "Front door"}, true
	open := runOf(1, func(p *board.Person) { mixed(p); p.Days[0].Provisional = true })
	for want, r := range map[string]*Export{"device Front door": silent, "calculated Yes": busy, "change 1": open} {
		if text, complete := csvOf(t, r, nil); complete || !strings.Contains(text, ",false,") || (r == silent && !strings.Contains(text, "Front door")) {
			t.Errorf("%s: the CSV hides it: %s", want, text)
		}
		var file bytes.Buffer
		written := r.Workbook(&file, "en")
		book, err := excelize.OpenReader(&file)
		if err := errors.Join(written, err); err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(book.GetRows("Completeness")); !strings.Contains(got, want) || !strings.Contains(got, "Complete No") {
			t.Errorf("want %q in %s", want, got)
		}
	}
}

func TestAFailedReadLeavesNoUsableFile(t *testing.T) {
	r := runOf(500, mixed)
	read := r.People
	r.People = func(after string, limit int) ([]board.Person, bool, error) {
		if page, more, _ := read(after, limit); more {
			return page, true, nil
		}
		return nil, false, io.ErrUnexpectedEOF
	}
	if _, err := r.CSV(nil); !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("CSV returns %v", err)
	}
	var file bytes.Buffer
	err := r.Workbook(&file, "en")
	if _, opened := zip.NewReader(bytes.NewReader(file.Bytes()), int64(file.Len())); err == nil || opened == nil || file.Len() == 0 {
		t.Errorf("want an error and a partial file that does not open; got %v, %d bytes, %v", err, file.Len(), opened)
	}
}

func TestLayoutRefusals(t *testing.T) {
	if err := coded().Validate(); err != nil {
		t.Fatal(err)
	}
	for field, spoil := range map[string]func(*Layout){
		"name":               func(l *Layout) { l.Name = " " },
		"file_name":          func(l *Layout) { l.FileName = "../hours.csv" },
		"omit_empty":         func(l *Layout) { l.OmitEmpty, l.PayCodes, l.Columns = true, nil, l.Columns[:1] },
		"separator":          func(l *Layout) { l.Separator = `"` },
		"decimal_mark":       func(l *Layout) { l.DecimalMark = "" },
		"columns":            func(l *Layout) { l.Columns = l.Columns[:2] },
		"columns[0].field":   func(l *Layout) { l.Columns[0].Field = summary.WorkedHours },
		"columns[1].field":   func(l *Layout) { l.PayCodes = nil },
		"columns[0].label":   func(l *Layout) { l.Columns[0].Label = "a\nb" },
		"pay_codes":          func(l *Layout) { l.PayCodes[1] = l.PayCodes[0] },
		"pay_codes[0].field": func(l *Layout) { l.PayCodes[0].Field = "overtime_hours:1.50" },
	} {
		l := coded()
		spoil(l)
		if e, ok := errors.AsType[*punch.Error](l.Validate()); !ok || e.Field != field {
			t.Errorf("%v: got %v, want a refusal of %s", l, e, field)
		}
	}
	all := Layouts{}
	for i := range maxLayouts + 2 { // the last one replaces the first
		if err := all.Put(strconv.Itoa(i%(maxLayouts+1)), coded()); (err != nil) != (i == maxLayouts) {
			t.Errorf("saving layout %d: %v", i, err)
		}
	}
}

func TestEveryAmountAndExceptionHasALabel(t *testing.T) {
	keys := slices.Concat(amountOrder, sheetOrder, personFields, standardKinds, attendanceFields)
	for _, kind := range summary.Exceptions {
		keys = append(keys, string(kind))
	}
	for _, key := range keys {
		if texts := labels[key]; slices.Contains(texts[:], "") {
			t.Errorf("%s has the labels %q", key, texts)
		}
	}
}

// BenchmarkWorkbook writes a month without a database, and reports the live heap at the last person.
func BenchmarkWorkbook(b *testing.B) {
	for _, people := range []int{1000, 10_000} {
		b.Run(strconv.Itoa(people), func(b *testing.B) {
			random := rand.New(rand.NewPCG(1, 1))
			var memory runtime.MemStats
			r := runOf(people, func(p *board.Person) {
				p.Name, p.Days = fmt.Sprintf("%x", random.Uint64()), make([]board.StoredDay, 31)
				for i := range p.Days {
					d := &p.Days[i]
					d.Date, d.Totals.Worked = march+attendance.Date(i), 8*summary.Unit+random.Int64N(900)
					at := &attendance.Stamp{At: d.Date.Time().Add(time.Duration(d.Totals.Worked) * time.Second)}
					if d.Sessions = []attendance.Session{{In: at, Out: at}}; random.IntN(10) == 0 {
						d.Marks, d.Totals.Late = []attendance.Mark{attendance.MarkLate}, random.Int64N(900)
					}
				}
				if p.Employee == strconv.Itoa(people) {
					runtime.GC()
					runtime.ReadMemStats(&memory)
				}
			})
			for b.Loop() {
				if err := r.Workbook(io.Discard, "en"); err != nil {
					b.Fatal(err)
				}
			}
			b.ReportMetric(float64(memory.HeapAlloc)/(1<<20), "live-MiB")
		})
	}
}

func TestClosedDaysCannotChange(t *testing.T) {
	r := runOf(1, func(p *board.Person) {
		p.Days = []board.StoredDay{
			{Date: march + 6, Status: attendance.NotKnownYet}, {Date: march + 7, Provisional: true},
		}
	})
	for _, closed := range []bool{false, true} {
		r.Periods = []payperiod.Period{{From: march, To: march + 6, Closed: true}, {From: march + 7, To: r.To, Closed: closed}}
		if text, complete := csvOf(t, r, nil); complete != closed || r.Closed(r.From, r.To) != closed {
			t.Errorf("the second period is closed: %t, but the export is complete: %t\n%s", closed, complete, text)
		}
	}
}

func TestEachImportGetsOneRowAmongAPersonsExceptions(t *testing.T) {
	var list []finding
	for i, arrived := range []time.Duration{0, time.Second, 48 * time.Hour, 2 * time.Second} {
		in := &attendance.Stamp{SentLateAt: (march + 20).Time().Add(arrived), Sender: attendance.Sender{Subject: "mia", Role: "manager"}}
		list = appendFindings(list, &attendance.Day{
			Employee: "anna", Date: march + attendance.Date(i), Marks: []attendance.Mark{attendance.MarkSentLate}, Sessions: []attendance.Session{{In: in}},
		}, "")
	}
	if len(list) != 2 || list[0].Date != march || list[1].Date != march+2 {
		t.Errorf("got %+v, want a row for the import and one for the punch that came later", list)
	}
}
