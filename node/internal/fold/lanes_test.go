package fold

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

type countedLooks struct {
	*modelStore
	missed atomic.Int64
	away   atomic.Bool
}

func (c *countedLooks) CompanyStates(ctx context.Context, home region.Name) ([]string, map[string]state.Set, error) {
	if c.away.Load() {
		return nil, nil, errors.New("the database does not exist")
	}
	return c.modelStore.CompanyStates(ctx, home)
}

func (c *countedLooks) Missed(ctx context.Context, home region.Name, companies []string, punches Recorded, limit int) ([]Due, error) {
	c.missed.Add(1)
	return c.modelStore.Missed(ctx, home, companies, punches, limit)
}

func TestChecksDoNotGrowWithCompaniesUntilANodeDies(t *testing.T) {
	reads := func(companies int) (count int64) {
		synctest.Test(t, func(t *testing.T) {
			time.Sleep(9 * time.Hour)
			names := []string{ownedBy("a")}
			for i := range companies {
				names = append(names, fmt.Sprint(i))
			}
			m := &countedLooks{modelStore: newModel(names...)}
			for _, c := range names {
				m.commit(c, "anna", punch.In, time.Now())
			}
			n := startNode(t, m.modelStore, func(c *Config) { c.RecentEvery = time.Minute })
			n.deps.Store = m
			n.Start()
			defer n.close()
			time.Sleep(2 * time.Minute)
			before := m.looks.Load() + m.missed.Load()
			time.Sleep(2 * time.Minute)
			count = m.looks.Load() + m.missed.Load() - before

			m.commit(names[0], "ben", punch.In, time.Now()) // by the peer
			n.set(func() { n.members = n.members[:1] })
			time.Sleep(2 * missedAge)
			if _, found := m.day(names[0], "ben", dateNow()); !found {
				t.Errorf("among %d companies, the last punch of a dead node has no day", companies)
			}
		})
		return count
	}
	if few, many := reads(400), reads(2400); few == 0 || many > 2*few {
		t.Errorf("an idle node reads %d times for 400 companies, and %d times for 2,400", few, many)
	}
}

func TestANewDateGetsItsRowsAtLocalMidnight(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(14*time.Hour + 50*time.Minute)
		known, hired := "known", "hired"
		m := newModel(known, hired)
		for _, c := range m.companies {
			c.rules.Settings[0] = attendance.DefaultSettings("Asia/Tokyo")
		}
		m.employee(known, "anna").known = true
		n := startNode(t, m, func(c *Config) { c.RecentEvery = 24 * time.Hour }) // as among a million employees
		n.members = n.members[:1]
		n.Start()
		defer n.close()
		time.Sleep(time.Minute)
		m.mu.Lock()
		m.employee(hired, "anna").known = true
		m.companies[hired].pending = []Pending{{Company: hired, Employee: "anna", From: dateNow() + 5, To: attendance.MaxDate}}
		m.mu.Unlock()
		for _, pause := range []time.Duration{8*time.Minute + 50*time.Second, 20 * time.Second} {
			time.Sleep(pause)
			for c := range m.companies {
				if _, found := m.day(c, "anna", dateNow()+1); found != (time.Now().UTC().Hour() == 15) {
					t.Errorf("at %s, %s has a row of the next date: %v", time.Now().UTC(), c, found)
				}
			}
		}
	})
}

func TestASuspendedCompanyGetsNoDaysUntilItIsResumed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newModel("active", "suspended")
		m.employee("active", "anna").known = true
		m.employee("suspended", "anna").known = true
		n := startNode(t, m, func(c *Config) {
			c.RecentEvery = 24 * time.Hour
			c.PollEvery = time.Minute
		})
		n.members = n.members[:1]
		n.Start()
		defer n.close()
		setStates := func(states state.Set) {
			m.mu.Lock()
			defer m.mu.Unlock()
			m.companies["suspended"].states = states
		}
		time.Sleep(time.Hour)
		setStates(state.Set{state.Suspended})
		first := dateNow() + 1
		time.Sleep(10 * 24 * time.Hour)
		wantDays := func(company string, want bool) {
			t.Helper()
			for date := first; date <= dateNow(); date++ {
				if _, found := m.day(company, "anna", date); found != want {
					t.Errorf("%s has a row of %s: %t, want %t", company, date, found, want)
				}
			}
		}
		wantDays("active", true)
		wantDays("suspended", false)
		setStates(nil)
		time.Sleep(time.Hour)
		wantDays("suspended", true)
	})
}

func TestARestoredDatabaseIsSweptAgainAndABadCompanySeldom(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		m := &countedLooks{modelStore: newModel("good", "bad")}
		m.employee("good", "anna").known, m.employee("bad", "anna").known = true, true
		m.companies["bad"].rules.Settings[0].Zone = "Mars/Olympus"
		n := startNode(t, m.modelStore, func(c *Config) { c.RecentEvery = 24 * time.Hour })
		n.deps.Store, n.members = m, n.members[:1]
		n.Start()
		defer n.close()
		time.Sleep(10 * time.Minute)
		if looks := m.looks.Load(); looks > 20 {
			t.Errorf("%d comparisons in 10 minutes, want about one a minute", looks)
		}
		m.away.Store(true)
		m.mu.Lock()
		clear(m.companies["good"].days)
		m.mu.Unlock()
		time.Sleep(time.Minute)
		m.away.Store(false)
		time.Sleep(10 * time.Second)
		if _, found := m.day("good", "anna", dateNow()); !found {
			t.Error("today has no row after the restore")
		}
	})
}
