package bench

import (
	"context"
	"errors"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/punchclock/punchclock/node/lab/cluster"
)

// measureVisits compares whole visits of the million with their presses alone.
func measureVisits(ctx context.Context, s *session, run *partRun) error {
	t, err := s.theMillion(ctx)
	if err != nil {
		return err
	}
	if err := t.warm(ctx); err != nil {
		return err
	}
	run.Ran = t.rounds()
	for range s.cmd.Rounds {
		press, pressErr := t.round(ctx, "visits-press", pressOnly)
		whole, err := t.round(ctx, "visits-whole", pageOnly)
		if err := errors.Join(pressErr, err); err != nil {
			return err
		}
		run.sampleCost("visits.requests", float64(whole.Requests)/float64(whole.Visits))
		run.sampleCost("visits.statements", whole.statements, whole)
		run.sampleCost("visits.cpu", whole.cpu()/press.cpu(), whole, press)
		run.sampleCost("visits.node", whole.node, whole)
		run.sampleCost("visits.database", whole.database, whole)
	}
	return nil
}

func (t *site) round(ctx context.Context, name string, e extent) (visited, error) {
	j := t.arrivals(t.costRate(), t.cmd.Round)
	j.Extent = e
	return t.visit(ctx, name, j)
}

func (t *site) rounds() string {
	return fmt.Sprintf("%d rounds of %s at %.0f/s; %s", t.cmd.Rounds, t.cmd.Round, t.costRate(), t)
}

// compareSites adds the CPU of a visit or a press at the first site, relative to the second.
func compareSites(ctx context.Context, run *partRun, key string, e extent, sides [2]*site) (err error) {
	if err := inOrder(ctx, sides[0].warm, sides[1].warm); err != nil {
		return err
	}
	run.Ran = fmt.Sprintf("%s against %s", sides[0].rounds(), sides[1])
	for range sides[0].cmd.Rounds {
		var v [2]visited
		for i, suffix := range []string{"", "-baseline"} {
			if v[i], err = sides[i].round(ctx, slug(key)+suffix, e); err != nil {
				return err
			}
		}
		run.sampleCost(key, v[0].cpu()/v[1].cpu(), v[:]...)
	}
	return nil
}

// measureCompanies compares the presses of as many employees in many companies and in few.
func measureCompanies(ctx context.Context, s *session, run *partRun) error {
	sides := [2]*site{s.newSite(manyCompanies), s.newSite(fewCompanies)}
	if err := openSites(ctx, sides[:]...); err != nil {
		return err
	}
	return compareSites(ctx, run, "companies.cpu", pressOnly, sides)
}

// measurePhones measures a visit with its TLS handshake, for the capacity page.
func measurePhones(ctx context.Context, s *session, run *partRun) error {
	t := s.newSite(manyCompanies)
	t.phones = true
	if err := openSites(ctx, t); err != nil {
		return err
	}
	if err := t.warm(ctx); err != nil {
		return err
	}
	run.Ran = t.rounds()
	for range s.cmd.Rounds {
		v, err := t.round(ctx, "phones", everything)
		if err != nil {
			return err
		}
		run.sampleCost("phones.node", v.node, v)
		run.sampleCost("phones.database", v.database, v)
	}
	return nil
}

// measureHistory compares a year of history with none. The baseline of the timesheet has just the week that it shows.
func measureHistory(ctx context.Context, s *session, run *partRun) error {
	with := func(days int) *site {
		return s.newSite(population{employees: 400, companies: 4, largest: 100, history: days})
	}
	year := with(365)
	week := with(7)
	none := with(0)
	week.built = year.built
	none.built = year.built
	if err := openSites(ctx, year, week, none); err != nil {
		return err
	}
	for range s.cmd.Rounds {
		for _, screen := range []struct {
			key      string
			baseline *site
			path     func(*site) string
		}{
			{"history.today", none, func(*site) string { return todayPath + "&fresh=1" }},
			{"history.sheet", week, func(t *site) string { return "/v1/timesheets?fresh=1&from=" + t.date(-7) + "&to=" + t.date(-1) }},
		} {
			long, longErr := year.readTime(ctx, slug(screen.key), screen.path(year))
			base, err := screen.baseline.readTime(ctx, slug(screen.key)+"-baseline", screen.path(screen.baseline))
			if err := errors.Join(longErr, err); err != nil {
				return err
			}
			run.sample(screen.key, long.Seconds()/base.Seconds())
			run.figure(screen.key).Text = fmt.Sprintf("%s against %s in the last round", brief(long), brief(base))
		}
	}
	return compareSites(ctx, run, "history.visit", pageOnly, [2]*site{year, none})
}

// readTime returns the median response time of a screen of the first company.
func (t *site) readTime(ctx context.Context, name, path string) (took time.Duration, err error) {
	read := readJob{URLs: []string{t.node().PublicURL + path}, Token: sessionToken(0), Readers: 1, Every: 80 * time.Millisecond, Duration: time.Second}
	_, err = t.observe(ctx, name, read.Duration, func() error {
		r, err := t.generate(ctx, &job{Read: &read})
		took = r.Read.P50
		return err
	})
	return took, err
}

// measureIdleness counts the statements of the million and of a hundredth of it while nobody comes.
func measureIdleness(ctx context.Context, s *session, run *partRun) error {
	few := s.newSite(million.scaled(0.01)) // first, so that the statements of its start do not flatter the ratio
	if err := openSites(ctx, few); err != nil {
		return err
	}
	all, err := s.theMillion(ctx)
	if err != nil {
		return err
	}
	cluster.Pause(ctx, 5*time.Second) // a node reconnects after its database has been copied
	var used [2]usage
	var both errgroup.Group
	for i, t := range []*site{all, few} {
		both.Go(func() (err error) {
			used[i], err = t.observe(ctx, fmt.Sprint("idle-", t.population.companies), s.cmd.Idle, func() error {
				cluster.Pause(ctx, s.cmd.Idle)
				return ctx.Err()
			})
			return err
		})
	}
	if err := both.Wait(); err != nil {
		return err
	}
	run.Ran = fmt.Sprintf("%s; %s against %s", s.cmd.Idle, all, few)
	run.add("idle.statements", used[0].statements/max(1, used[1].statements), "%.0f a minute against %.0f",
		used[0].statements/s.cmd.Idle.Minutes(), used[1].statements/s.cmd.Idle.Minutes())
	run.add("idle.cpu", used[0].cpu()/s.cmd.Idle.Seconds(), "%.2f s of the node and %.2f s of the database", used[0].node, used[0].database)
	return nil
}

// awaitNone waits until no such rows are left.
func (t *site) awaitNone(ctx context.Context, rows string) error {
	ctx, cancel := context.WithTimeout(ctx, foldLimit)
	defer cancel()
	for left := true; left; {
		cluster.Pause(ctx, time.Second)
		if err := t.query(ctx, "SELECT EXISTS (SELECT FROM "+rows+")", &left); err != nil {
			return err
		}
	}
	return nil
}
