package rota

import (
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
)

func TestCopyLeavesMakeUpDaysAlone(t *testing.T) {
	monday, _ := attendance.ParseDate("2026-10-05")
	office := &attendance.Shift{Start: 540, End: 1020}
	rules, err := attendance.NewRules(attendance.RuleSet{
		Settings: []attendance.Settings{attendance.DefaultSettings("Asia/Shanghai")},
		Schedules: []attendance.Schedule{{
			Name: "office", Calendar: "CN", CycleStart: monday, Cycle: []*attendance.Shift{office, office, office, office, office, nil, nil},
		}},
		Holidays: []attendance.Holiday{{Calendar: "CN", Date: monday + 5, Name: "补班", Part: attendance.AsFriday}},
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, target := range []attendance.Date{monday, monday + week} {
		m := Member{
			From: target - week, To: target + week - 1, Rostered: true, Assignments: []attendance.Assignment{{Schedule: "office"}},
		}
		if writes, err := m.Resolve(&Copy{Week: target}, rules, &Planner{Rebuild: true}); err != nil || len(writes) > 0 {
			t.Errorf("copying into the week of %s writes %+v, %v; want nothing", target, writes, err)
		}
	}
}
