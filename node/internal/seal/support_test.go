package seal

import (
	"bytes"
	"encoding/json/v2"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

var (
	monday = attendance.DateOf(time.Date(2026, time.March, 23, 0, 0, 0, 0, time.UTC)) // clocks change on its Sunday
	sealed = (monday + 20).Time()
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// cafe has people who work a week by schedules of their own, with a correction and two absences that claim one date.
func cafe(people int) *Evidence {
	set := &attendance.RuleSet{Settings: []attendance.Settings{attendance.DefaultSettings("Europe/Madrid")}}
	v := &Evidence{At: sealed, RuleSet: set, Names: map[string]string{}}
	for i := range people {
		id := fmt.Sprint("person", i)
		set.Schedules = append(set.Schedules, attendance.Schedule{
			Name: "hours-of-" + id, EffectiveFrom: monday - 100, CycleStart: monday, Cycle: []*attendance.Shift{{Start: 9 * 60, End: 17 * 60}},
			Overtime: attendance.Overtime{WeeklyAfterMinutes: 30 * 60},
		})
		t := attendance.Timeline{
			Employee: id, Rostered: true, Assignments: []attendance.Assignment{{From: monday - 100, Schedule: "hours-of-" + id}},
			Absences: []attendance.Absence{
				{Date: monday + 4, Kind: "sick", Part: attendance.Full}, {Date: monday + 5, Kind: "sick", Part: attendance.Full},
				{Date: monday + 5, Kind: "leave", Part: attendance.Full},
			},
		}
		for d := range attendance.Date(4) {
			for kind, hour := range map[punch.Kind]time.Duration{punch.In: 8 * time.Hour, punch.Out: 16 * time.Hour} {
				at := (monday + d).Time().Add(hour)
				t.Punches = append(t.Punches, attendance.Punch{ID: attendance.ID(punch.IDAt(at)), Kind: kind, At: at, ReceivedAt: at, SenderRole: "employee", SenderSubject: id})
			}
		}
		t.Corrections = []attendance.Correction{{
			ID: attendance.ID(punch.NewID()), Op: attendance.OpRetime, WorkDate: monday, Target: t.Punches[0].ID, At: t.Punches[0].At.Add(time.Minute),
			Decision: attendance.Accepted, Reason: "at the dentist", Author: "the-boss", MadeAt: (monday + 1).Time(),
		}}
		v.People, v.Names[id] = append(v.People, t), fmt.Sprint("Núria <", i, ">")
	}
	v.Rules = must(attendance.NewRules(*set))
	return v
}

func week(people int) *Period {
	return &Period{
		Name: "w13", From: monday, To: monday + 6, Closed: true, ChangedBy: "clerk",
		Progress: &Progress{ClosedAt: sealed, People: people},
	}
}

// closing returns a statement for each person, and the entry that counts them.
func closing(v *Evidence) (list []*LogEntry) {
	p := week(len(v.People))
	for i := range v.People {
		e := p.Entry("cafe", KindStatement, sealed)
		must(v.Statement(e, &v.People[i]))
		list = append(list, e)
	}
	return append(list, p.Entry("cafe", KindClosing, sealed))
}

// memoryLog is a company's table.
type memoryLog struct {
	head   Head
	rows   []Row
	hashes Hashes
}

func (l *memoryLog) append(k *Keys, rows ...Row) error {
	edge := Hashes{}
	for _, leaf := range Edge(l.head.Size) {
		edge[leaf] = l.hashes[leaf]
	}
	if err := Append(k, "cafe", l.head, edge, rows); err != nil {
		return err
	}
	if l.hashes == nil {
		l.hashes = Hashes{}
	}
	for _, r := range rows {
		l.rows, l.hashes[r.Index], l.head = append(l.rows, r), r.Hashes, Head{r.Index + 1, r.Checkpoint}
	}
	return nil
}

func logOf(k *Keys, entries []*LogEntry) *memoryLog {
	l := &memoryLog{}
	for _, e := range entries {
		must(0, l.append(k, must(e.Row())))
	}
	return l
}

type file struct {
	Header
	Entries []Item `json:"entries"`
}

func (l *memoryLog) file() *file {
	f := &file{Format: Format, Checkpoint: l.head.Checkpoint, Period: "w13"}
	for i := range l.rows {
		f.Entries = append(f.Entries, l.rows[i].Item())
	}
	must(0, Prove(f.Entries, l.head.Size, l.hashes))
	return f
}

func (f *file) text() []byte { return must(json.Marshal(f)) }

// verdict joins all errors of a file, and counts the statements that were recomputed.
func verdict(text []byte, k *Keys) (statements int, err error) {
	_, _, whole := Verify(bytes.NewReader(text), k, func(r Result) {
		if err = errors.Join(err, r.Err); r.Err == nil && r.Entry != nil && r.Entry.Statement != nil {
			statements++
		}
	})
	return statements, errors.Join(err, whole)
}

func newKeys(testing.TB) *Keys { return must(ParseKeys(NewKey())) }
