package refold

import (
	"encoding/json/v2"
	"math/rand/v2"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold/checked"
)

func TestAPositionVouchesOnlyForDatesThatWereFolded(t *testing.T) {
	const seq, older = 100, attendance.FoldVersion - 1
	all := checked.Dates{From: 20_000, To: 20_200}
	for seed := range uint64(200) {
		dice := rand.New(rand.NewPCG(seed, 0))
		position := Begin(seq, all)
		folded, waits, waited := map[attendance.Date]bool{}, map[attendance.Date]bool{}, map[attendance.Date]bool{}
		for !position.Finished() {
			step, found := position.Next()
			if dice.IntN(3) == 0 { // a period is closed, perhaps while the step runs
				from := all.From - 10 + attendance.Date(dice.IntN(220))
				position.Postpone(checked.Dates{From: from, To: from + 30})
				for d := from; d <= from+30; d++ {
					waits[d] = !folded[d]
					waited[d] = waited[d] || waits[d]
				}
			}
			if found {
				position.Finish(step)
				for d := step.From; d <= step.To; d++ {
					folded[d] = !waits[d]
				}
			} else {
				position.Resume()
				clear(waits)
			}

			stored, err := json.Marshal(position)
			position = Position{}
			if err != nil || json.Unmarshal(stored, &position) != nil {
				t.Fatalf("seed %d: %s is not read back: %v", seed, stored, err)
			}
			var left Progress
			left.Add(&position)
			for d := all.From - 5; d <= all.To+5; d++ {
				vouches := func(row Row) bool { return position.VersionOf(row) != older }
				if vouches(Row{d, false, seq - 1, older}) != folded[d] || vouches(Row{d, false, seq, older}) ||
					vouches(Row{d, true, seq - 1, older}) != (folded[d] && waited[d]) {
					t.Fatalf("seed %d: %s was folded: %t, and the position is %s", seed, d, folded[d], stored)
				}
				if all.Has(d) && !folded[d] {
					left.Open--
				}
			}
			if left.Open+left.Waiting != 0 {
				t.Fatalf("seed %d: the count of %s is off by %d", seed, stored, left.Open+left.Waiting)
			}
		}
	}
}

func TestThePositionOfAnotherFoldVersionVouchesForNothing(t *testing.T) {
	position := Begin(100, checked.Dates{From: 1, To: 9})
	position.Finish(position.Dates)
	position.Fold--
	if got := position.VersionOf(Row{Date: 5, Seq: 1, Fold: 1}); got != 1 || position.Finished() {
		t.Errorf("%+v gives the version %d", position, got)
	}
}
