// Package apitest tests the API on a node of the test kit, without a browser. The tests of the pages share its
// harness. No product package imports it.
package apitest

import (
	"fmt"
	"math/rand/v2"
	"os/exec"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/testkit"
	"github.com/punchclock/punchclock/node/lab/sample"
)

type object = map[string]any

const home = "eu-west"

// Shop is a company that one test has to itself. It has no terminal, its people work from 01:00 to 02:00 every day, and
// that shift is over whenever the test runs. Its manager is the employee mia.
type Shop struct {
	T       *testing.T
	Env     *testkit.Deployment
	Company string
	Token   string    // mia's
	Now     time.Time // in the shop's zone
	Entry   string    // the region that takes requests, if not the home
}

var shops atomic.Int64

// NewShop creates a company with these employees. The deployment must have the region eu-west.
func NewShop(t *testing.T, env *testkit.Deployment, people ...string) *Shop {
	t.Helper()
	ahead := (9-time.Now().UTC().Hour()+36)%24 - 12
	if ahead == 0 {
		ahead = 1 // so that the shop's dates differ from those of UTC
	}
	return newShopAhead(t, env, ahead, people)
}

func newShopAhead(t *testing.T, env *testkit.Deployment, ahead int, people []string) *Shop {
	t.Helper()
	s := &Shop{Env: env, T: t, Company: fmt.Sprint("shop", shops.Add(1)), Now: time.Now().In(time.FixedZone("", ahead*3600))}
	s.Create("Shop", fmt.Sprintf("Etc/GMT%+d", -ahead))
	s.Token = s.TokenOf("manager", "mia")
	employees := []object{}
	assignments := []object{}
	since := s.Now.AddDate(0, 0, -70).Format(time.DateOnly)
	for _, id := range people {
		employees = append(employees, object{"employee": id, "name": strings.ToUpper(id)})
		assignments = append(assignments, object{"employee": id, "schedule": "early", "from": since})
	}
	s.Post("/v1/roster/schedules?rebuild=1", object{
		"schedule": "early", "effective_from": since, "cycle_start": since, "cycle": []object{{"start": "01:00", "end": "02:00"}},
	})
	s.Post("/v1/roster/employees", employees)
	s.PostAs(s.TokenOf("manager", "set-up"), "/v1/roster/assignments?rebuild=1", assignments) // Mia would be listed for choosing her own
	return s
}

// Create stores the shop's company, without people or rules.
func (s *Shop) Create(name, zone string) {
	s.T.Helper()
	s.must(s.Env.CreateCompany(s.T.Context(), store.Company{ID: s.Company, Name: name, HomeRegion: home, TimeZone: zone}))
}

// Command prepares a run of the punchclock program, for a test of that command.
func (s *Shop) Command(args ...string) *exec.Cmd {
	s.T.Helper()
	cmd, err := s.Env.Command(s.T.Context(), args...)
	s.must(err)
	return cmd
}

// Run runs a command that must succeed, and returns its output.
func (s *Shop) Run(args ...string) string {
	s.T.Helper()
	var said strings.Builder
	cmd := s.Command(args...)
	cmd.Stderr = &said
	out, err := cmd.Output()
	if err != nil {
		s.T.Fatalf("punchclock %s: %v\n%s", args[0], err, &said)
	}
	return strings.TrimSpace(string(out))
}

// AwaitFollowers returns when reads without fresh=1 see everything that has been stored so far.
func (s *Shop) AwaitFollowers() {
	s.T.Helper()
	s.must(s.Env.AwaitFollowers(s.T.Context()))
}

func (s *Shop) database() string { return "--database-url=" + s.Env.OperatorURL(home) }

// At returns a time of today.
func (s *Shop) At(hour, minute int) time.Time {
	return time.Date(s.Now.Year(), s.Now.Month(), s.Now.Day(), hour, minute, 0, 0, s.Now.Location())
}

// DateIn returns a date, counted from today.
func (s *Shop) DateIn(days int) string { return s.Now.AddDate(0, 0, days).Format(time.DateOnly) }

// NextMarch returns a date in March of next year. Such dates lie in the future, and no range of them crosses New Year.
func (s *Shop) NextMarch(day int) string { return fmt.Sprintf("%d-03-%02d", s.Now.Year()+1, day) }

// IDAt returns a UUID of version 7.
func IDAt(at time.Time) string {
	ms := at.UnixMilli()
	return fmt.Sprintf("%08x-%04x-7%03x-8%03x-%012x", ms>>16, ms&0xffff, rand.IntN(1<<12), rand.IntN(1<<12), rand.Int64N(1<<48))
}

// Punch records a punch without a source, as a phone does, and returns its id.
func (s *Shop) Punch(token, employee, kind string, at time.Time) string {
	s.T.Helper()
	id := IDAt(at)
	s.PostAs(token, "/v1/punches", object{"id": id, "employee": employee, "kind": kind})
	return id
}

// WorkedHours records a past day that began at 8:00.
func (s *Shop) WorkedHours(employee string, daysAgo, hours int) {
	s.T.Helper()
	s.Punch(s.Token, employee, "in", s.At(8, 0).AddDate(0, 0, -daysAgo))
	s.Punch(s.Token, employee, "out", s.At(8+hours, 0).AddDate(0, 0, -daysAgo))
}

// LoadCafe fills the shop with the lab's sample.
func (s *Shop) LoadCafe(people, weeks int) *sample.Cafe {
	s.T.Helper()
	cafe, err := sample.New(sample.Config{People: people, Weeks: weeks, Seed: 1, Now: s.Now})
	if err == nil {
		err = cafe.Load(s.T.Context(), s.Env, s.Company)
	}
	if err != nil {
		s.T.Fatal(err)
	}
	return cafe
}
