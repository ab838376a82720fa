package paytest

import (
	"reflect"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/rota"
)

// asInAFile returns what a rota's file says about some shifts, which is their times and whether they are standby.
func asInAFile(s *attendance.Shift) *attendance.Shift {
	if s == nil {
		return nil
	}
	return &attendance.Shift{Start: s.Start, End: s.End, Standby: s.Standby, Next: asInAFile(s.Next)}
}

func TestLawThePlanInForceCanBeImportedAndCopied(t *testing.T) {
	eachCompany(t, func(r *run, p *person) {
		rules, err := attendance.NewRules(r.stored)
		must(r.t, err)
		member := &rota.Member{Timeline: r.timeline(p)}
		days := attendance.RosterOf(member.Timeline, rules)
		for _, day := range days {
			if got := rota.MergeImported(day.Shift, asInAFile(day.Shift), false); !reflect.DeepEqual(got, day.Shift) {
				r.t.Errorf("%s: %s: an import turns %s into %s", r.flags(), day.Date, r.encode(day.Shift), r.encode(got))
			}
		}

		copying := &rota.Copy{Employees: []string{p.id}, Week: member.From + 7}
		writes, err := member.Resolve(copying, rules, &rota.Planner{Rebuild: true})
		must(r.t, err)
		for _, w := range writes {
			if i := w.Date - member.From; reflect.DeepEqual(days[i].Shift, days[i-7].Shift) {
				r.t.Errorf("%s: %s: copying the same shifts stores %s", r.flags(), w.Date, r.encode(w))
			}
		}
	})
}
