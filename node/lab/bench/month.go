package bench

import (
	"context"
	"encoding/binary"
	"encoding/csv"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"time"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	monthDays     = 30
	monthBatch    = 500
	monthShift    = `{"start": "08:30", "end": "17:00"}, `
	monthSchedule = `{"schedule": "early", "effective_from": %q, "cycle_start": %q, "cycle": [` +
		monthShift + monthShift + monthShift + monthShift + monthShift + `null, null]}`
)

// payMonth is a company with a month of work that has just ended.
type payMonth struct {
	cluster.Company
	first time.Time
	only  punch.Kind // of the punches to send; empty for all
}

func newPayMonth(c cluster.Company, people int) *payMonth {
	c.Employees = people
	return &payMonth{Company: c, first: time.Now().UTC().AddDate(0, 0, -monthDays-2)}
}

func (m *payMonth) dates() string {
	return "from=" + m.first.Format(time.DateOnly) + "&to=" + m.first.AddDate(0, 0, monthDays-1).Format(time.DateOnly)
}

// punches returns one employee's month. Of a hundred shifts, one is missed, one has no clock-out and eight begin late.
func (m *payMonth) punches(employee int, loc *time.Location) (list []client.Request) {
	random := rand.New(rand.NewPCG(uint64(employee), 0))
	add := func(kind punch.Kind, day, minute int) {
		at := time.Date(m.first.Year(), m.first.Month(), m.first.Day()+day, 0, minute, random.IntN(600), 0, loc)
		var id punch.ID // a UUID of version 7
		binary.BigEndian.PutUint64(id[:8], uint64(at.UnixMilli())<<16|0x7000)
		binary.BigEndian.PutUint64(id[8:], 1<<63|random.Uint64()>>2)
		if m.only == "" || m.only == kind {
			list = append(list, client.Request{ID: id, Employee: fmt.Sprintf("e%06d", employee), Kind: kind, At: at})
		}
	}
	for day := range monthDays {
		luck := random.IntN(100)
		start := 8*60 + 20
		if day%7 >= 5 || luck == 0 {
			continue
		}
		if luck >= 92 {
			start += 30
		}
		add(punch.In, day, start)
		if luck != 1 {
			add(punch.Out, day, 17*60)
		}
	}
	return list
}

// restartAlone replaces all nodes by a new one on both cores. Unlike groups, it sends no punches.
func (s *session) restartAlone(ctx context.Context, settings map[string]string) error {
	if err := s.setNodes(ctx, nil); err != nil {
		return err
	}
	err := s.setNodes(ctx, map[string]cluster.NodeGroup{"us-east": {Count: 1, Settings: settings}})
	return errors.Join(err, s.pinServers(serverCore, generatorCore))
}

// fillMonth records all punches before any day is folded, which is much faster than folding along the way.
func (s *session) fillMonth(ctx context.Context, m *payMonth) error {
	if err := errors.Join(s.clear(ctx), s.restartAlone(ctx, map[string]string{"fold": "false"})); err != nil {
		return err
	}
	if err := s.hire(ctx, m.Company, m.first.Format(time.DateOnly)); err != nil {
		return err
	}
	// A real month arrives slowly enough for the database to keep its statistics current.
	if err := errors.Join(s.punchMonth(ctx, m), s.exec(ctx, "ANALYZE punches"), s.restartAlone(ctx, nil)); err != nil {
		return err
	}
	return errors.Join(s.settleMonth(ctx, m), s.folded(ctx), s.exec(ctx, "ANALYZE days"))
}

// hire imports the employees of the load generator, and gives each a schedule.
func (s *session) hire(ctx context.Context, company cluster.Company, from string) error {
	employees := [][]string{{"employee", "name", "email"}}
	assignments := [][]string{{"employee", "schedule", "from"}}
	for i := range company.Employees {
		id := fmt.Sprintf("e%06d", i)
		employees = append(employees, []string{id, "Employee " + id, id + "@example.com"})
		assignments = append(assignments, []string{id, "early", from})
	}
	for name, rows := range map[string][][]string{"employees.csv": employees, "assignments.csv": assignments} {
		file, err := os.Create(s.env.Path(name))
		if err != nil {
			return err
		}
		if err := csv.NewWriter(file).WriteAll(rows); err != nil {
			return err
		}
		if err := file.Close(); err != nil {
			return err
		}
	}
	if err := os.WriteFile(s.env.Path("early.json"), fmt.Appendf(nil, monthSchedule, from, from), 0o600); err != nil {
		return err
	}
	for _, command := range [][]string{
		{"employee", "import", s.env.Path("employees.csv")}, {"schedule", "import", s.env.Path("early.json"), "--rebuild"},
		{"schedule", "assign", s.env.Path("assignments.csv"), "--rebuild"},
	} {
		if _, err := s.env.Run(ctx, append(command, "--company="+company.ID, "--database-url="+s.env.OperatorURL("us-east"))...); err != nil {
			return err
		}
	}
	return nil
}

// punchMonth uploads as a kiosk, because a manager's old punches would all be marked as back-dated.
func (s *session) punchMonth(ctx context.Context, m *payMonth) error {
	var company struct {
		Zone string `json:"zone"`
	}
	state := s.env.State()
	token, err := s.env.Token(ctx, m.ID, "kiosk", "door")
	if err := errors.Join(err, state.Call(ctx, m.Token, http.MethodGet, "/v1/company", "", &company)); err != nil {
		return err
	}
	loc, err := zone.Load(company.Zone)
	if err != nil {
		return err
	}
	urls, _ := s.running()
	sender, err := client.New(client.Config{Token: client.StaticToken(token), Endpoints: urls})
	if err != nil {
		return err
	}
	defer sender.Close()
	for next := 0; next < m.Employees; {
		var batch []client.Request
		for ; next < m.Employees && len(batch)+2*monthDays <= monthBatch; next++ {
			batch = append(batch, m.punches(next, loc)...)
		}
		outcomes, err := sender.PunchBatch(ctx, batch)
		if err != nil {
			return err
		}
		for _, o := range outcomes {
			if o.Err != nil {
				return o.Err
			}
		}
	}
	return nil
}

// settleMonth reads every page of the totals, which makes the node fold the days that are missing.
func (s *session) settleMonth(ctx context.Context, m *payMonth) error {
	state := s.env.State()
	for cursor := ""; ; {
		var page struct {
			Unchecked string `json:"unchecked"`
			Next      string `json:"next"`
		}
		err := state.Call(ctx, m.Token, http.MethodGet, "/v1/totals?fresh=1&"+m.dates()+"&cursor="+cursor, "", &page)
		switch {
		case err != nil:
			return err
		case page.Unchecked != "":
			routine.Sleep(ctx, 100*time.Millisecond)
		case page.Next == "":
			return nil
		default:
			cursor = page.Next
		}
	}
}
