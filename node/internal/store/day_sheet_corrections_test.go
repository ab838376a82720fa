package store

import (
	"bytes"
	"encoding/json/v2"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/punch"
)

var (
	boundedSeeds = flag.Int("bounded.seeds", 30, "how many companies TestABoundedReadFoldsLikeAllCorrections tries")
	boundedFirst = flag.Int("bounded.first", 0, "the first of those seeds")
)

// A rebuild shares the loader, so it cannot show that a correction is missing. The oracle is the read of release 0.6, which
// takes all corrections of a person and the days of all their targets.
func TestABoundedReadFoldsLikeAllCorrections(t *testing.T) {
	const seedsOfOneStore = 100 // a store's context ends after some minutes
	end := *boundedFirst + *boundedSeeds
	t.Parallel()
	for first := *boundedFirst; first < end; first += seedsOfOneStore {
		t.Run(fmt.Sprint("from seed ", first), func(t *testing.T) {
			onEveryEngine(t, func(t *testing.T, s *testStore) {
				s.longOnCockroach("it runs many transactions")
				var bounded, all int
				for seed := first; seed < min(first+seedsOfOneStore, end); seed++ {
					c := newTangle(s, seed)
					for _, date := range c.islands {
						few, many := c.compare(date)
						bounded += few
						all += many
					}
				}
				if 3*bounded > 2*all {
					t.Errorf("the bounded reads took %d of %d corrections, want less than two thirds", bounded, all)
				}
			})
		})
	}
}

// tangle is a company whose punches lie on a few islands of dates, far from each other. Its corrections take their work dates,
// ids, times and targets from any island, and are written as release 0.6 writes them.
type tangle struct {
	*testStore
	seed    int
	dice    *rand.Rand
	id      string
	islands []attendance.Date
	rules   *attendance.Rules
	punches map[string][]attendance.ID
	made    map[string][]attendance.ID // the corrections
	used    map[attendance.ID]bool     // the ids of corrections
	batch   pgx.Batch
	// ops are the operations that this company uses, and how often. Each company leaves some out, because one kind of link
	// would often fetch the corrections that another has missed.
	ops []attendance.Op
	// halfway is a shift that has left its punches between the islands, for the next shift to move them on.
	halfway *attendance.Correction
}

// islandGap is by how many dates the islands lie apart, which is more than twice the window of a fold.
const islandGap = 100

var tangled = []string{"anna", "ben"}

func newTangle(s *testStore, seed int) *tangle {
	c := &tangle{
		testStore: s, seed: seed, dice: rand.New(rand.NewPCG(uint64(seed), 0)), id: s.company(string(foldHome)),
		punches: make(map[string][]attendance.ID), made: make(map[string][]attendance.ID), used: make(map[attendance.ID]bool),
	}
	// The last island is that of a clock that was reset.
	latest := attendance.DateOf(time.Now().UTC()) - 10
	for i := range attendance.Date(5) {
		c.islands = append(c.islands, latest-i*islandGap)
	}
	c.islands = append(c.islands, attendance.MinDate+4)

	settings := attendance.DefaultSettings([]string{"UTC", "Pacific/Kiritimati", "Pacific/Honolulu"}[seed%3])
	settings.OutsideShift = &attendance.OutsideShift{}
	settings.WeekStart = attendance.Weekday(seed % 7)
	var err error
	c.rules, err = attendance.NewRules(attendance.RuleSet{Settings: []attendance.Settings{settings}})
	s.must(err)

	c.ops = []attendance.Op{attendance.OpVoid, attendance.OpRekind}
	for _, op := range []attendance.Op{attendance.OpAdd, attendance.OpVoid, attendance.OpRetime, attendance.OpShift, attendance.OpNote} {
		c.ops = append(c.ops, slices.Repeat([]attendance.Op{op}, pickOne(c.dice, 0, 0, 1, 3))...)
	}
	c.writePunches()
	for i := range 20 + c.dice.IntN(50) {
		c.correct(i)
	}
	c.batch.Queue(`INSERT INTO badges (crdb_region, company_id, badge, valid_from, employee_id, changed_at)
		VALUES ($1::text::crdb_internal_region, $2, 'card', $3, 'anna', now())`, string(foldHome), c.id, attendance.MinDate.Time())
	s.must(s.admin.SendBatch(s.ctx, &c.batch).Close())
	return c
}

func pickOne[T any](dice *rand.Rand, list ...T) T { return list[dice.IntN(len(list))] }

// moment returns a time within two days of any island.
func (c *tangle) moment() time.Time {
	return pickOne(c.dice, c.islands...).Time().Add(time.Duration(c.dice.IntN(96*60)-48*60) * time.Minute)
}

// idAt is punch.IDAt with bits that the seed decides.
func (c *tangle) idAt(at time.Time) attendance.ID {
	id := punch.IDAt(at)
	id[6] = 0x70
	id[8] = 0x80
	for _, i := range []int{7, 9, 10, 11, 12, 13, 14, 15} {
		id[i] = byte(c.dice.Uint32())
	}
	return attendance.ID(id)
}

func (c *tangle) writePunches() {
	var items []punch.Item
	for range 60 {
		employee := pickOne(c.dice, "anna", "anna", "ben", "card")
		item := c.item(c.id, string(foldHome), employee)
		item.At = c.moment()
		item.ID = punch.ID(c.idAt(item.At.Add(time.Duration(c.dice.IntN(47)-23) * time.Hour)))
		item.Kind = pickOne(c.dice, punch.In, punch.Out)
		item.Source = pickOne(c.dice, "gate", "gate", "door")
		items = append(items, item)
		c.punches[employee] = append(c.punches[employee], attendance.ID(item.ID))
	}
	for _, outcome := range c.Writer(string(foldHome)).Write(c.ctx, items) {
		c.must(outcome.Err)
	}
	c.punches["anna"] = append(c.punches["anna"], c.punches["card"]...)
}

// target returns a punch or a correction, and prefers recent choices so that chains form.
func (c *tangle) target(employee string) attendance.ID {
	made := c.made[pickOne(c.dice, employee, employee, employee, employee, "", "anna")]
	if len(made) > 0 && c.dice.IntN(2) == 0 {
		return made[max(len(made)-1-c.dice.IntN(4), 0)]
	}
	punches := append(c.punches[employee], c.idAt(c.moment())) //nolint:gocritic // the unknown id is not kept
	return punches[c.dice.IntN(1+c.dice.IntN(len(punches)))]
}

func (c *tangle) shift(x *attendance.Correction) {
	const halfGap = islandGap / 2 * 24 * 60 * 60
	x.Source = "gate"
	if first := c.halfway; first != nil {
		x.From = first.From
		x.Until = first.Until
		x.BySeconds = pickOne[int64](c.dice, halfGap, -halfGap)
		c.halfway = nil
		return
	}
	x.From = c.moment().Add(-48 * time.Hour)
	x.Until = x.From.Add(time.Duration(1+c.dice.IntN(120)) * time.Hour)
	x.BySeconds = int64(c.moment().Sub(x.From).Seconds()) | 1
	if c.dice.IntN(2) == 0 {
		x.BySeconds += halfGap
		c.halfway = x
	}
}

// correct queues the nth correction.
func (c *tangle) correct(n int) {
	employee := pickOne(c.dice, "anna", "anna", "anna", "anna", "ben", "card")
	x := attendance.Correction{
		ID: c.idAt(c.moment()), WorkDate: attendance.DateOf(c.moment()), Kind: pickOne(c.dice, punch.In, punch.Out),
		Op: pickOne(c.dice, c.ops...),
	}
	switch x.Op {
	case attendance.OpAdd:
		x.At = c.moment()
		x.Source = "gate"
		if taken := c.target(employee); c.dice.IntN(3) == 0 && !c.used[taken] {
			x.ID = taken
		}
	case attendance.OpRetime:
		x.At = c.moment()
		x.Target = c.target(employee)
	case attendance.OpShift:
		employee = pickOne(c.dice, employee, "")
		c.shift(&x)
	case attendance.OpNote:
		x.Source = pickOne(c.dice, attendance.ApprovedTime, attendance.DeclinedTime)
		x.From = (x.WorkDate - 2).Time().Add(time.Duration(c.dice.IntN(96)) * time.Hour)
		x.Until = x.From.Add(time.Duration(1+c.dice.IntN(24)) * time.Hour)
	default:
		x.Target = c.target(employee)
	}
	c.used[x.ID] = true
	c.made[employee] = append(c.made[employee], x.ID)

	var target *[16]byte
	if x.Target != (attendance.ID{}) {
		target = (*[16]byte)(&x.Target)
	}
	madeAt := time.Now().Add(time.Duration(n-1000) * time.Minute)
	x.Decision = pickOne(c.dice, attendance.Accepted, attendance.Accepted, attendance.Accepted, attendance.Requested)
	c.batch.Queue(`INSERT INTO corrections (crdb_region, company_id, employee_id, work_date, correction_id, op, target, kind,
			corrected_at, source, span_from, span_until, by_seconds, decision, reason, author, made_at)
		VALUES ($1::text::crdb_internal_region, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, 'x', 'mia', $15)`,
		string(foldHome), c.id, employee, x.WorkDate.Time(), [16]byte(x.ID), string(x.Op), target, string(x.Kind), optionalTime(x.At),
		x.Source, optionalTime(x.From), optionalTime(x.Until), x.BySeconds, string(x.Decision), madeAt)
	if x.Decision == attendance.Requested && c.dice.IntN(4) > 0 {
		c.batch.Queue(`INSERT INTO decisions (crdb_region, company_id, correction_id, decision, reason, author, made_at)
			VALUES ($1::text::crdb_internal_region, $2, $3, $4, '', 'mia', $5)`, string(foldHome), c.id, [16]byte(x.ID),
			pickOne(c.dice, "accepted", "accepted", "refused"), madeAt.Add(time.Duration(c.dice.IntN(600))*time.Second+time.Millisecond))
	}
}

// compare reads some dates near an island in both ways, and returns how many corrections each read has taken. The dates may
// lie so that the island is at an edge of their window.
func (c *tangle) compare(island attendance.Date) (bounded, all int) {
	from := max(island+attendance.Date(pickOne(c.dice, -3, -2, -1, 0, 1, 2, c.dice.IntN(36)-10)), attendance.MinDate)
	work := fold.Work{Company: c.id}
	for _, employee := range tangled {
		work.Spans = append(work.Spans, fold.Span{Employee: employee, From: from, To: from + attendance.Date(c.dice.IntN(4))})
	}
	unknown := func(string) string { return "" }
	for _, load := range []loading{loadAll(unknown), loadInputs(unknown)} {
		got, err := c.readSheet(c.ctx, foldHome, work, load, true)
		c.must(err)
		load.allCorrections = true
		want, err := c.readSheet(c.ctx, foldHome, work, load, true)
		c.must(err)
		for i := range want.Rows {
			bounded += len(got.Rows[i].Corrections)
			all += len(want.Rows[i].Corrections)
			is := c.result(got.Rows[i].Timeline, load.documents)
			if was := c.result(want.Rows[i].Timeline, load.documents); is != was {
				c.tb.Errorf("-bounded.first=%d -bounded.seeds=1: %+v gives\n%s\nand with all corrections\n%s", c.seed, work.Spans[i], is, was)
			}
		}
	}
	return bounded, all
}

// result returns the digests of a timeline. If it was loaded for a fold, its days and their explanations follow.
func (c *tangle) result(t attendance.Timeline, folded bool) string {
	results := []any{attendance.InputsOf(t, c.rules)}
	now := (c.islands[0] + 10).Time()
	if folded {
		results = append(results, attendance.Fold(t, c.rules, now))
		for date := t.From; date <= t.To; date++ {
			e := attendance.Explain(t, c.rules, now, date)
			// An added punch with the id of a real one is dropped, and is listed only because of that id.
			e.Corrections = slices.DeleteFunc(e.Corrections, func(x attendance.Correction) bool { return c.isPunch(x.ID) })
			e.Undone = slices.DeleteFunc(e.Undone, c.isPunch)
			slices.SortFunc(e.Undone, func(a, b attendance.ID) int { return bytes.Compare(a[:], b[:]) })
			results = append(results, e)
		}
	}
	text, err := json.Marshal(results, json.Deterministic(true))
	c.must(err)
	return string(text)
}

func (c *tangle) isPunch(id attendance.ID) bool {
	return slices.Contains(c.punches["anna"], id) || slices.Contains(c.punches["ben"], id)
}
