package drill

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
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
	company, token  string
	at              time.Time
	unfolded, total int
}

// storeCounts creates the companies while all nodes run this release, and has their counts stored.
func (s *target) storeCounts(ctx context.Context) error {
	s.releases.boards = nil
	for _, company := range []string{"counts-folded", "counts-hired"} {
		b, err := s.createCounted(ctx, company+"-"+punch.NewID().String()[24:])
		if err != nil {
			return fmt.Errorf("create company %s: %w", company, err)
		}
		s.releases.boards = append(s.releases.boards, b)
		err = s.awaitRow(ctx, `SELECT 1 FROM timesheets WHERE company_id = $1 AND baseline IS NOT NULL`, b.company,
			func() error { return b.check(ctx, &s.state) })
		if err == nil {
			err = s.punchAndFold(ctx, b)
		}
		if err == nil {
			err = b.check(ctx, &s.state)
		}
		s.checkThat("after the upgrade, the board of "+company+" is stored and follows a fold", err)
	}
	return nil
}

// checkCounts writes to the companies while all nodes run the release before. It then reads their boards through one
// region that runs this release for the purpose.
func (s *target) checkCounts(ctx context.Context) error {
	if len(s.releases.boards) < 2 {
		return nil // the upgrade has failed, and has said why
	}
	folded := s.releases.boards[0]
	hired := s.releases.boards[1]
	if err := s.punchAndFold(ctx, folded); err != nil {
		return fmt.Errorf("punch through the release before: %w", err)
	}
	if err := s.hire(ctx, hired, 1); err != nil {
		return fmt.Errorf("hire through the release before: %w", err)
	}

	home := s.state.Regions[0]
	if err := s.replaceRegion(ctx, home, s.releases.own); err != nil {
		return err
	}
	var newer cluster.State
	for _, n := range s.state.Nodes {
		if n.Region == home {
			newer.Nodes = append(newer.Nodes, n)
		}
	}
	s.checkThat("stored counts notice a fold by the release before", folded.checkRepeatedly(ctx, &newer))
	s.checkThat("stored counts notice a new employee of the release before", hired.checkRepeatedly(ctx, &newer))
	return s.replaceRegion(ctx, home, s.releases.older)
}

func (s *target) createCounted(ctx context.Context, company string) (*countedBoard, error) {
	// It is about noon in the company, because a punch before the day boundary would count on the board of the date before.
	now := time.Now().UTC()
	hoursAhead := 12 - now.Hour()
	zone := fmt.Sprintf("Etc/GMT%+d", -hoursAhead) // the sign in these names is the opposite of the offset's
	text, err := s.operate(ctx, "company", "create", company, "--name="+company, "--home-region="+s.state.Regions[0], "--time-zone="+zone)
	if err != nil {
		return nil, fmt.Errorf("%w\n%s", err, text)
	}
	b := &countedBoard{company: company, at: now.In(time.FixedZone(zone, hoursAhead*3600))}
	if b.token, err = s.environment.ManagerToken(ctx, company); err != nil {
		return nil, err
	}
	return b, s.hire(ctx, b, countedPeople)
}

// hire adds people who begin on the next date. A board lists them already, but no fold gives them a day.
func (s *target) hire(ctx context.Context, b *countedBoard, people int) error {
	begin := b.at.AddDate(0, 0, 1).Format(time.DateOnly)
	list := make([]string, people)
	for i := range list {
		list[i] = fmt.Sprintf(`{"employee":"hired-%d","name":"Hired","active_from":%q}`, b.unfolded+i, begin)
	}
	b.unfolded += people
	b.total += people
	return s.state.Call(ctx, b.token, http.MethodPost, "/v1/roster/employees", "["+strings.Join(list, ",")+"]", new(struct{}))
}

// punchAndFold records a punch of someone who is not in the roster, and waits for that person's day.
func (s *target) punchAndFold(ctx context.Context, b *countedBoard) error {
	b.total++
	body := fmt.Sprintf(`{"id":%q,"employee":"visitor-%d","kind":"in","at":%q}`, punch.IDAt(b.at), b.total, b.at.Format(time.RFC3339))
	if err := s.state.Call(ctx, b.token, http.MethodPost, "/v1/punches", body, new(struct{})); err != nil {
		return err
	}
	day := fmt.Sprintf(`SELECT 1 FROM days WHERE company_id = $1 AND employee_id = 'visitor-%d'`, b.total)
	return s.awaitRow(ctx, day, b.company, func() error { return nil })
}

// awaitRow repeats step until a query about the company finds a row.
func (s *target) awaitRow(ctx context.Context, query, company string, step func() error) error {
	ctx, cancel := context.WithTimeout(ctx, readPatience)
	defer cancel()
	conn, err := pgx.Connect(ctx, s.state.Database.URL)
	if err != nil {
		return err
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // only read
	for {
		if err := step(); err != nil {
			return err
		}
		err := conn.QueryRow(ctx, query, company).Scan(new(int))
		if err == nil {
			return nil
		}
		if !errors.Is(err, pgx.ErrNoRows) || !routine.Sleep(ctx, 200*time.Millisecond) {
			return fmt.Errorf("wait for %s: %w", query, err)
		}
	}
}

// check compares the current board with the numbers that it must show.
func (b *countedBoard) check(ctx context.Context, nodes *cluster.State) error {
	var got struct {
		Unfolded int `json:"not_folded"`
		Total    int `json:"total"`
	}
	if err := nodes.Call(ctx, b.token, http.MethodGet, "/v1/days?fresh=1&limit=1&date="+b.at.Format(time.DateOnly), "", &got); err != nil {
		return err
	}
	if got.Unfolded != b.unfolded || got.Total != b.total {
		return fmt.Errorf("company %s counts %d people, %d of them without a day; want %d and %d", b.company, got.Total, got.Unfolded, b.total, b.unfolded)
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
