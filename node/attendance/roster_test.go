package attendance

import (
	"math/rand/v2"
	"reflect"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// A week of dated shifts must count like a schedule that has them. The sweep must see each changed target in its date's
// digest, and other weeks must keep theirs.
func TestDatedShiftsCountLikeASchedule(t *testing.T) {
	first := DateOf(time.Date(2026, 3, 23, 0, 0, 0, 0, time.UTC)) // a Monday; the clocks change on Sunday
	choices := []*Shift{nil, {Start: 480, End: 1020}, {Start: 480, End: 1020, Lunch: &Lunch{720, 780}}, {Start: 1320, End: 360}}
	random := rand.New(rand.NewPCG(1, 2))
	for round := range 100 {
		foldWith := func(line Timeline, cycle []*Shift) []Day {
			rules, err := NewRules(RuleSet{Settings: []Settings{DefaultSettings("Europe/Berlin")},
				Schedules: []Schedule{{Name: "s", CycleStart: first, Cycle: cycle, WeeklyTargetMinutes: round % 2 * 2400}}})
			if err != nil {
				t.Fatal(err)
			}
			return Fold(line, rules, (first + 30).Time())
		}
		plain := Timeline{From: first, To: first + 13, Assignments: []Assignment{{Schedule: "s"}}}
		var usual, edited []*Shift
		var dated []DatedShift
		for i := range Date(28) {
			usual = append(usual, choices[random.IntN(4)])
			edited = append(edited, usual[i])
			if i < 7 && random.IntN(3) == 0 {
				edited[i] = choices[random.IntN(4)]
				dated = append(dated, DatedShift{first + i, edited[i]})
			}
			at := (first + i).Time().Add(time.Duration(6+random.IntN(16)) * time.Hour)
			plain.Punches = append(plain.Punches, Punch{ID: ID{1, byte(i)}, Kind: punch.In, At: at}, Punch{ID: ID{2, byte(i)}, Kind: punch.Out, At: at.Add(7 * time.Hour)})
		}
		changed := plain
		changed.Shifts = dated
		before, want := foldWith(plain, usual), foldWith(plain, edited)
		for i, got := range foldWith(changed, usual) {
			if same := got.Inputs.Rules == before[i].Inputs.Rules; (same && got.Totals.Target != before[i].Totals.Target) || (!same && i > 7) {
				t.Fatalf("round %d, %s: same digest is %v, target %d was %d", round, got.Date, same, got.Totals.Target, before[i].Totals.Target)
			}
			if got.Inputs.Rules = want[i].Inputs.Rules; !reflect.DeepEqual(got, want[i]) {
				t.Fatalf("round %d:\n got %+v\nwant %+v", round, got, want[i])
			}
		}
	}
}
