package drill

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/punch"
)

// This release stores the counts of a large company's board, which must be right after the writes of an older release, whether
// or not that one maintains them. Each kind of write gets a company of its own, so that noticing one cannot hide that another was missed. The load
// does not touch these companies, and their people begin tomorrow, so nothing else changes their counts.

// countedPeople is enough for a company's counts to be stored.
const countedPeople = 500

// countedBoard is the board of such a company on one date, with the numbers that it must show.
type countedBoard struct {
	noonCompany
	unfolded, total int
}

// storeCounts creates the companies while all nodes run this release, and has their counts stored.
func (r *upgradeRun) storeCounts(ctx context.Context) error {
	for _, company := range []string{"counts-folded", "counts-hired"} {
		created, err := r.createAtNoon(ctx, company, r.state.Regions[0])
		if err != nil {
			return err
		}
		b := &countedBoard{noonCompany: created}
		r.boards = append(r.boards, b)
		if err := r.hire(ctx, b, countedPeople); err != nil {
			return fmt.Errorf("hire the people of %s: %w", company, err)
		}
		err = r.awaitRow(ctx, `SELECT 1 FROM timesheets WHERE company_id = $1 AND baseline IS NOT NULL`, b.id,
			func() error { return b.check(ctx, &r.state) })
		if err == nil {
			err = r.punchAndFold(ctx, b)
		}
		if err == nil {
			err = b.check(ctx, &r.state)
		}
		r.checkThat("after the upgrade, the board of "+company+" is stored and follows a fold", err)
	}
	return nil
}

// changeCounts writes to the companies while all nodes run the release before.
func (r *upgradeRun) changeCounts(ctx context.Context) error {
	if err := r.punchAndFold(ctx, r.boards[0]); err != nil {
		return fmt.Errorf("punch through the release before: %w", err)
	}
	if err := r.hire(ctx, r.boards[1], 1); err != nil {
		return fmt.Errorf("hire through the release before: %w", err)
	}
	return nil
}

// checkCounts reads their boards through a node that runs this release again.
func (r *upgradeRun) checkCounts(ctx context.Context) {
	newer := cluster.State{Nodes: []cluster.NodeState{{PublicURL: r.pioneer.PublicURL}}, Tempo: r.state.Tempo}
	r.checkThat("stored counts notice a fold by the release before", r.boards[0].checkRepeatedly(ctx, &newer))
	r.checkThat("stored counts notice a new employee of the release before", r.boards[1].checkRepeatedly(ctx, &newer))
}

// hire adds people who begin on the next date. A board lists them already, but no fold gives them a day.
func (r *upgradeRun) hire(ctx context.Context, b *countedBoard, people int) error {
	begin := b.at.AddDate(0, 0, 1).Format(time.DateOnly)
	list := make([]string, people)
	for i := range list {
		list[i] = fmt.Sprintf(`{"employee":"hired-%d","name":"Hired","active_from":%q}`, b.unfolded+i, begin)
	}
	b.unfolded += people
	b.total += people
	return r.state.Call(ctx, b.token, http.MethodPost, "/v1/roster/employees", "["+strings.Join(list, ",")+"]", new(struct{}))
}

// punchAndFold records a punch of someone who is not in the roster, and waits for that person's day.
func (r *upgradeRun) punchAndFold(ctx context.Context, b *countedBoard) error {
	b.total++
	body := fmt.Sprintf(`{"id":%q,"employee":"visitor-%d","kind":"in","at":%q}`, punch.IDAt(b.at), b.total, b.at.Format(time.RFC3339))
	if err := r.state.Call(ctx, b.token, http.MethodPost, "/v1/punches", body, new(struct{})); err != nil {
		return err
	}
	day := fmt.Sprintf(`SELECT 1 FROM days WHERE company_id = $1 AND employee_id = 'visitor-%d'`, b.total)
	return r.awaitRow(ctx, day, b.id, func() error { return nil })
}

// awaitRow repeats step until a query about the company finds a row.
func (r *upgradeRun) awaitRow(ctx context.Context, query, company string, step func() error) error {
	return eventually(ctx, func() error {
		if err := step(); err != nil {
			return err
		}
		rows, err := selectColumn[int](ctx, r.target, query, company)
		if err == nil && len(rows) == 0 {
			err = fmt.Errorf("%s finds no row for %s", query, company)
		}
		return err
	})
}

// check compares the current board with the numbers that it must show.
func (b *countedBoard) check(ctx context.Context, nodes *cluster.State) error {
	var got struct {
		Unfolded int `json:"not_folded"`
		Total    int `json:"total"`
	}
	if err := nodes.Call(ctx, b.token, http.MethodGet, "/v1/days?fresh=1&limit=1&date="+b.date(), "", &got); err != nil {
		return err
	}
	if got.Unfolded != b.unfolded || got.Total != b.total {
		return fmt.Errorf("company %s counts %d people, %d of them without a day; want %d and %d", b.id, got.Total, got.Unfolded, b.total, b.unfolded)
	}
	return nil
}

// checkRepeatedly reads three times, because a node that has just started counts the rows for its first read. Its second
// read meets the stored counts, and its third those that it has stored itself.
func (b *countedBoard) checkRepeatedly(ctx context.Context, nodes *cluster.State) error {
	for range 3 {
		if err := b.check(ctx, nodes); err != nil {
			return err
		}
	}
	return nil
}
