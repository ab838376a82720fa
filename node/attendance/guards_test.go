package attendance_test

import (
	"encoding/json/v2"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

func TestAPunchThatAPersonSentLateMarksItsDay(t *testing.T) {
	for _, c := range []struct {
		role  string
		delay time.Duration
		op    attendance.Op
		late  bool
	}{
		{"employee", time.Hour + time.Second, "", true}, {"manager", 72 * time.Hour, "", true}, {"employee", time.Hour, "", false},
		{"kiosk", 72 * time.Hour, "", false}, {"", 72 * time.Hour, "", false}, {"employee", 72 * time.Hour, attendance.OpRekind, true},
		{"employee", 72 * time.Hour, attendance.OpVoid, false}, {"employee", 72 * time.Hour, attendance.OpRetime, false},
	} {
		w := newWorld(t, "Europe/Berlin")
		w.inOut("2026-11-02 22:00", "2026-11-03 06:00")
		p := &w.line.Punches[1]
		p.SenderRole, p.SenderSubject, p.ReceivedAt = c.role, "anna", p.At.Add(c.delay)
		if c.op != "" {
			w.correct(attendance.Correction{Op: c.op, Target: p.ID, At: p.At, Kind: out})
		}
		d, next := w.day("2026-11-02"), w.day("2026-11-03")
		if slices.Contains(d.Marks, attendance.MarkSentLate) != c.late || slices.Contains(next.Marks, attendance.MarkSentLate) {
			t.Errorf("%+v: marks %v, and %v on the next date", c, d.Marks, next.Marks)
		}
		if text, stamp := w.explain("2026-11-02"), d.Sessions[0].Out; c.late && (d.Totals.Worked != 8*3600 || stamp.Sender.Role != c.role ||
			!stamp.SentLateAt.Equal(p.ReceivedAt) || !strings.Contains(text, "sent by "+c.role+" anna")) {
			t.Errorf("%+v: want 8 hours, the sender and the arrival; got %+v\n%s", c, stamp, text)
		}
	}
}

// flood sends one punch a second from 05:00 on, with the keys in turn.
func flood(tb tester, n int, keys ...punch.Kind) *world {
	w := newWorld(tb, "Europe/Berlin")
	w.settings.DoubleTapSeconds = 0
	start := w.local("2026-11-02 05:00")
	for i := range n {
		w.line.Punches = append(w.line.Punches, attendance.Punch{
			ID: id(i + 1), Kind: keys[i%len(keys)], At: start.Add(time.Duration(i) * time.Second), Source: "gate",
			SenderRole: "employee", SenderSubject: "anna", ReceivedAt: w.now,
		})
	}
	return w
}

func TestAFloodedDayStaysSmallAndCountsEveryPunch(t *testing.T) {
	w := flood(t, 50_000, in, breakStart, breakEnd, out, out)
	for i := range 2000 {
		w.correct(attendance.Correction{Op: attendance.OpNote})
		w.away("2026-11-02", fmt.Sprint("kind", i), attendance.Full)
	}
	e := attendance.Explain(w.line, w.rules(), w.now, mustDate(t, "2026-11-02"))
	d := e.Day
	if d.Totals.Worked != 20_000 || d.Totals.Break != 10_000 || d.Inputs.Punches != 50_000 {
		t.Errorf("%+v of %d punches, want 20,000 s of work and 10,000 s of breaks", d.Totals, d.Inputs.Punches)
	}
	want := attendance.Omitted{Sessions: 9950, Breaks: 9950, Unpaired: 9950, Absences: 1950}
	if d.Omitted != want || !slices.Contains(d.Marks, attendance.MarkShortened) || d.Sessions[len(d.Sessions)-1].Out.ID != id(49_999) {
		t.Errorf("omitted %+v with the marks %v; want %+v, shortened, and the last session kept", d.Omitted, d.Marks, want)
	}
	if document, err := json.Marshal(d); err != nil || len(document) > 64<<10 {
		t.Errorf("the day has %d bytes (%v), want at most 64 KiB", len(document), err)
	}
	if text := e.String(); len(text) > 512<<10 || !strings.Contains(text, "49000 left out") {
		t.Errorf("the explanation has %d bytes, want at most 512 KiB and the number of punches left out", len(text))
	}
}

func TestAShortenedDayKeepsItsLatestSessionWithoutAnOut(t *testing.T) {
	w := flood(t, 400, in, out)
	w.line.Punches = slices.Delete(w.line.Punches, 201, 202)
	list := w.day("2026-11-02").Sessions
	if len(list) != 50 || !slices.ContainsFunc(list, func(s attendance.Session) bool { return s.Out == nil }) {
		t.Errorf("%d sessions, want 50 with the one that lacks its out", len(list))
	}
}

// BenchmarkFlood shows whether the time of a fold grows in proportion to the punches of a day.
func BenchmarkFlood(b *testing.B) {
	for _, n := range []int{5000, 50_000} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			w := flood(b, n, in, breakStart, breakStart, breakEnd, out)
			w.daily(480, 480, germanBreaks)
			for b.Loop() {
				w.weekTotal()
			}
		})
	}
}

func TestUsersTextCannotWriteToTheTerminal(t *testing.T) {
	const hostile = "x\x1b[2K\r\nforged\u009b\u202e"
	w := newWorld(t, "UTC")
	w.daily(480, 480, `"premiums":[{"premium":"p\u009b","weekdays":["monday"]}]`)
	w.inOut("2026-11-02 08:00", "2026-11-02 16:00")
	w.correct(attendance.Correction{Op: attendance.OpNote})
	c, p := &w.line.Corrections[0], &w.line.Punches[0]
	c.Reason, c.Author, p.SenderRole, p.SenderSubject = hostile, hostile, "employee", hostile
	_, err := attendance.ParseSchedule([]byte(`{"\u001b[2K\nforged":1}`))
	for _, text := range []string{w.explain("2026-11-02"), err.Error()} {
		if strings.ContainsAny(text, "\x1b\r\u009b\u202e") || strings.Contains(text, "\nforged") || !strings.Contains(text, "forged") {
			t.Errorf("%q, want the text with its control characters escaped", text)
		}
	}
}

func TestThePunchOfAResetClockLiesOnTheFirstDate(t *testing.T) {
	for _, zone := range []string{"UTC", "Europe/Berlin", "Pacific/Niue", "Asia/Tokyo"} {
		w := newWorld(t, zone)
		w.punch(in, "1970-01-01T00:00:01Z")
		w.line.Punches[0].Review = true
		if d := w.day("1970-01-01"); len(d.Unpaired) != 1 || d.Inputs.Punches != 1 {
			t.Errorf("%s: 1970-01-01 lists %v, want the punch", zone, d.Unpaired)
		}
	}
}

func TestWithoutSourcesAbsenceFollowsTheClock(t *testing.T) {
	w := newWorld(t, "Europe/Berlin")
	w.roster(officeHours)
	w.line.Sources, w.now = nil, w.local("2026-11-02 08:04")
	w.wants(want{"2026-11-02", attendance.Expected, "0h", nil})
	w.now = w.day("2026-11-02").FoldAgainAt
	w.wants(want{"2026-11-02", attendance.Absent, "0h", nil})
	w.punch(in, "2026-11-02 08:00")
	w.wants(want{"2026-11-02", attendance.Working, "0h", nil})
}

func TestALateBreakAcrossTheBoundaryMarksOnlyItsNight(t *testing.T) {
	w := newWorld(t, "Europe/Berlin")
	w.inOut("2026-11-02 22:00", "2026-11-03 06:30")
	w.punch(breakStart, "2026-11-03 03:45")
	w.punch(breakEnd, "2026-11-03 04:15")
	w.line.Punches[3].SenderRole, w.line.Punches[3].ReceivedAt = "employee", w.now
	w.wants(want{"2026-11-02", attendance.Present, "8h", []attendance.Mark{attendance.MarkSentLate}},
		want{"2026-11-03", attendance.Off, "0h", nil})
}
