package seal

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

func BenchmarkAMonthsStatement(b *testing.B) {
	v, p := cafe(1), week(1)
	p.To = monday + 29
	t := &v.People[0]
	for d := monday + 7; d <= p.To; d++ {
		for kind, hour := range map[punch.Kind]time.Duration{punch.In: 8 * time.Hour, punch.Out: 16 * time.Hour} {
			at := d.Time().Add(hour + time.Duration(d)*time.Millisecond)
			t.Punches = append(t.Punches, attendance.Punch{ID: attendance.ID(punch.IDAt(at)), Kind: kind, At: at, ReceivedAt: at, SenderRole: "employee", SenderSubject: t.Employee})
		}
	}
	v.At = (monday + 40).Time()
	b.ReportAllocs()
	for b.Loop() {
		e := p.Entry("cafe", KindStatement, v.At)
		must(v.Statement(e, t))
		must(e.Row())
	}
}
