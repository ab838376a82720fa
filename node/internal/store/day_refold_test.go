package store

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/fold/checked"
	"github.com/punchclock/punchclock/node/internal/fold/refold"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// Three readers take a day's fold version from the position: the comparison of digests, the notes and the check of seals.
func TestThePositionVouchesForRowsThatTheRefoldHasLeftAlone(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s.longOnCockroach("it runs many transactions, and each takes CockroachDB far longer")
		company := s.company(string(foldHome))
		open := attendance.DateOf(time.Now().UTC()) - 40
		closed := open - 40
		for _, date := range []attendance.Date{open, closed} {
			s.record(company, "anna", punch.In, date.Time().Add(8*time.Hour))
			s.record(company, "anna", punch.Out, date.Time().Add(12*time.Hour))
		}
		s.rebuild(company, closed, open)
		_, err := s.SetPeriod(s.ctx, foldHome, company, payperiod.Period{Name: "p", From: closed, To: closed + 6, Closed: true})
		s.must(err)
		const older = attendance.FoldVersion - 1
		s.exec(`UPDATE days SET fold_version = $2 WHERE company_id = $1`, company, older)

		node := s.DB
		want := func(when string, version int) {
			t.Helper()
			work := fold.Work{Company: company, Spans: []fold.Span{{Employee: "anna", From: open, To: open}}}
			sheet, err := Present{s.DB}.Look(s.ctx, foldHome, work, func(string) string { return "" })
			s.must(err)
			evidence, err := node.EvidenceOfPay(s.ctx, string(foldHome), company, []string{"anna"}, open, open)
			s.must(err)
			dates := checked.Dates{From: closed, To: open}
			facts, err := Present{s.DB}.Facts(s.ctx, checked.Query{Home: string(foldHome), Company: company, Shown: dates, Inputs: dates, Now: time.Now()})
			s.must(err)
			var doubts []checked.Doubt
			if version == older {
				doubts = []checked.Doubt{{From: open, To: open}}
			}
			compared := sheet.Days[fold.DayKey{Employee: "anna", Date: open}].Inputs.FoldVersion
			sealed := evidence.Paid["anna"].Days[open].Folded.FoldVersion
			if compared != version || sealed != version || !slices.Equal(facts.Doubts, doubts) {
				t.Errorf("%s, the open day has the versions %d and %d and the doubts are %v, want %d and %v", when, compared, sealed, facts.Doubts, version, doubts)
			}
		}
		want("before the refold", older)

		f := s.folder(company)
		var position refold.Position
		await(t, "only the closed period is left", func() bool {
			sweeps, _ := node.Sweeps(s.ctx, foldHome, []string{company})
			position = sweeps[company].Refold
			return position.Current() && len(position.Left) == 0
		})
		_ = f.Close(context.Background())
		if rows := s.count(`SELECT count(*) FROM days WHERE company_id = $1 AND fold_version = $2`, company, older); rows != 2 {
			t.Errorf("%d of the two unchanged rows were left alone", rows)
		}
		want("after the refold", attendance.FoldVersion)
		if left, err := node.RefoldProgress(s.ctx, []region.Name{foldHome}); err != nil || left.Waiting < 7 {
			t.Errorf("the progress is %+v with the position %+v, want the closed week among the dates that wait: %v", left, position, err)
		}

		s.exec(`UPDATE days SET seq = (SELECT next_seq FROM timesheets WHERE company_id = $1) WHERE company_id = $1`, company)
		want("after a fold by the older release", older)
	})
}
