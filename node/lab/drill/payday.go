package drill

import (
	"context"
	"encoding/json/v2"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/store/compact"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/payroll"
	"github.com/punchclock/punchclock/node/punch"
)

// Payday is what a payroll consumer made of the feed of one company. The consumer refuses a change that does not follow
// the one before, so the changes that it has taken are each change once, in order.
type Payday struct {
	Company string `json:"company"`
	Changes int64  `json:"changes"` // that it has taken
	Missed  int    `json:"missed"`  // changes that it has not taken at the end
	Kills   int    `json:"kills"`   // of the consumer
	Paid    int    `json:"paid"`    // employees
	Seconds int64  `json:"seconds"`
	Wrong   int    `json:"wrong"` // employees whose pay is not the worked time of a rebuild
}

func (p *Payday) String() string {
	return fmt.Sprintf("a payroll consumer of %s, killed %d times, took %d changes and paid %d employees %s of work; %d changes are missing, %d employees have another sum than after a rebuild",
		p.Company, p.Kills, p.Changes, p.Paid, time.Duration(p.Seconds)*time.Second, p.Missed, p.Wrong)
}

const (
	// consumerLife is the time after which the consumer is killed and started again.
	consumerLife = 5 * time.Second
	// shiftEvery is the pause between two sessions that a terminal uploads, each with an in and an out.
	shiftEvery = 250 * time.Millisecond
	// shiftPeople take turns, so the day of each changes many times.
	shiftPeople = 20
	// paydayWithin bounds each wait after the arrivals have ended. A feed is some seconds behind.
	paydayWithin = time.Minute
)

// payday is a company whose people work, and the consumer that pays them.
type payday struct {
	Payday
	s       *target
	company *cluster.Company
	books   string
	token   string
	first   time.Time // the day of all sessions, over since two days
}

// payee returns the company that the consumer pays. Its home is the region after the victim.
func (s *target) payee() *cluster.Company {
	regions := s.state.Regions
	return companyOf(s.state.Companies, regions[(slices.Index(regions, s.victim)+1)%len(regions)])
}

func moveAndLose(ctx context.Context, s *target) error {
	if err := s.movePayee(ctx, s.victim); err != nil {
		return err
	}
	s.diedAt = time.Now()
	if s.state.Database.Engine != cluster.Postgres {
		return killRegionWithDatabase(ctx, s)
	}
	return killRegion(ctx, s)
}

func healAndMoveBack(ctx context.Context, s *target) error {
	heal := restartRegion
	if s.state.Database.Engine != cluster.Postgres {
		heal = restartRegionWithDatabase
	}
	if err := heal(ctx, s); err != nil {
		return err
	}
	return s.movePayee(ctx, s.payee().Home)
}

func (s *target) movePayee(ctx context.Context, to string) error {
	text, err := s.move(ctx, s.payee().ID, to)
	if err != nil {
		err = fmt.Errorf("company move %s --to %s: %w\n%s", s.payee().ID, to, err, text)
	}
	return err
}

// playPayday lets people work and a consumer read until enough is closed. Then it closes the period, waits for the
// payments, and compares them with the days of a rebuild. dir is for the consumer's files.
func playPayday(ctx context.Context, s *target, dir string, enough <-chan struct{}) (*Payday, error) {
	p := &payday{
		s: s, company: s.payee(), books: filepath.Join(dir, "books.json"), token: filepath.Join(dir, "payroll-token"),
		first: time.Now().UTC().Truncate(24*time.Hour).AddDate(0, 0, -3),
	}
	p.Company = p.company.ID
	text, err := s.environment.Run(ctx, "token", "--key-file="+s.environment.Path("development-key.json"), "--company="+p.company.ID,
		"--subject=payroll", "--role=payroll")
	if err == nil {
		err = os.WriteFile(p.token, []byte(text), 0o600)
	}
	if err != nil {
		return &p.Payday, err
	}
	defer os.Remove(p.token) //nolint:errcheck // it opens nothing without the cluster
	reading, stop := context.WithCancel(ctx)
	var consumer sync.WaitGroup
	var ended error
	consumer.Go(func() { ended = p.consume(reading) })
	err = p.work(ctx, enough)
	if err == nil {
		err = p.settle(ctx)
	}
	stop()
	consumer.Wait()
	return &p.Payday, errors.Join(err, ended)
}

// consume runs `punchclock-lab payroll`, kills it without a word and starts it again until ctx ends.
func (p *payday) consume(ctx context.Context) error {
	args := []string{"payroll", "--books=" + p.books, "--token-file=" + p.token}
	for _, n := range p.s.state.Nodes {
		args = append(args, "--endpoint="+n.PublicURL)
	}
	for {
		life, end := context.WithTimeout(ctx, consumerLife)
		text, err := exec.CommandContext(life, p.s.lab, args...).CombinedOutput()
		killed := life.Err() != nil
		end()
		if ctx.Err() != nil {
			return nil //nolint:nilerr // the end of ctx has killed it
		}
		if !killed {
			return fmt.Errorf("the payroll consumer ended by itself: %w\n%s", err, text)
		}
		p.Kills++
	}
}

// work uploads sessions of 15 minutes until enough is closed.
func (p *payday) work(ctx context.Context, enough <-chan struct{}) error {
	var endpoints []string
	for _, n := range p.s.state.Nodes {
		endpoints = append(endpoints, n.PublicURL)
	}
	sender, err := client.New(client.Config{Endpoints: endpoints, Token: client.StaticToken(p.company.Token)})
	if err != nil {
		return err
	}
	defer sender.Close()
	asks := p.s.ledger.Recorded(p.company.ID, p.s.state.Nodes[0].Region, sender)
	tick := time.NewTicker(shiftEvery)
	defer tick.Stop()
	for i := 0; ; i++ {
		in := p.first.Add(time.Duration(i/shiftPeople) * 20 * time.Minute)
		request := client.Request{Employee: fmt.Sprintf("shift-%02d", i%shiftPeople), Source: "gate-1"}
		var session []client.Request
		for _, one := range []struct {
			kind punch.Kind
			at   time.Time
		}{{punch.In, in}, {punch.Out, in.Add(15 * time.Minute)}} {
			request.Kind = one.kind
			request.At = one.at
			session = append(session, request.WithID())
		}
		if _, err := asks.PunchBatch(ctx, session); err != nil { // a punch without a receipt is in the ledger as such
			return err
		}
		select {
		case <-tick.C:
		case <-enough:
			return nil
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

// settle closes the period when its days are those of a rebuild, waits for the last change, and judges the payments.
func (p *payday) settle(ctx context.Context) error {
	from := p.first.AddDate(0, 0, -1).Format(time.DateOnly)
	to := p.first.AddDate(0, 0, 1).Format(time.DateOnly)
	if err := until(ctx, func() error {
		text, err := p.s.operate(ctx, "attendance", "check", p.company.ID, "--from="+from, "--to="+to)
		if err != nil {
			err = fmt.Errorf("the days of %s: %w\n%s", p.company.ID, err, text)
		}
		return err
	}); err != nil {
		return err
	}
	body := fmt.Sprintf(`{"from":%q,"to":%q,"closed":true,"accept_incomplete":true}`, from, to)
	var closed struct{ Closed bool }
	if err := p.s.state.Call(ctx, p.company.Token, http.MethodPut, "/v1/periods/drill", body, &closed); err != nil {
		return err
	}
	conn, err := pgx.Connect(ctx, p.s.state.Database.URL)
	if err != nil {
		return err
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // only read
	var last int64
	if err := conn.QueryRow(ctx, `SELECT max(next_seq) - 1 FROM timesheets WHERE company_id = $1`, p.company.ID).Scan(&last); err != nil {
		return err
	}
	var books *payroll.Books
	if err := until(ctx, func() (err error) {
		if books, err = payroll.Open(p.books); err == nil && books.Last < last {
			err = fmt.Errorf("the consumer is at change %d of %d", books.Last, last)
		}
		return err
	}); err != nil && books == nil {
		return err
	}
	p.Changes = books.Last
	p.Missed = int(max(0, last-books.Last))
	return p.judge(ctx, conn, books, from, to)
}

// until tries again until do succeeds, and returns its last error after paydayWithin.
func until(ctx context.Context, do func() error) error {
	ctx, cancel := context.WithTimeout(ctx, paydayWithin)
	defer cancel()
	for {
		err := do()
		if err == nil || !routine.Sleep(ctx, watchEvery) {
			return err
		}
	}
}

// judge compares the payments with the worked time of the days, which are those of a rebuild.
func (p *payday) judge(ctx context.Context, conn *pgx.Conn, books *payroll.Books, from, to string) error {
	due := make(map[string]int64)
	for _, payment := range books.Payments {
		if payment.Amount == "regular_hours" || strings.HasPrefix(payment.Amount, "overtime_hours:") {
			due[payment.Employee] -= payment.Seconds
			p.Seconds += payment.Seconds
		}
	}
	p.Paid = len(due)
	rows, err := conn.Query(ctx, `SELECT employee_id, document FROM days
		WHERE company_id = $1 AND work_date BETWEEN $2::text::date AND $3::text::date`, p.company.ID, from, to)
	if err != nil {
		return err
	}
	var employee, document string
	_, err = pgx.ForEachRow(rows, []any{&employee, &document}, func() error {
		var day struct {
			Totals struct {
				Worked int64 `json:"worked_seconds"`
			} `json:"totals"`
		}
		text, err := compact.Unpack(document)
		if err == nil {
			err = json.Unmarshal(text, &day)
		}
		due[employee] += day.Totals.Worked
		return err
	})
	for _, rest := range due {
		if rest != 0 {
			p.Wrong++
		}
	}
	return err
}
