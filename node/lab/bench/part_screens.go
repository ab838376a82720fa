package bench

import (
	"context"
	"errors"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"
)

// screenFor is long enough for the cached counts to expire several times.
const screenFor = 20 * time.Second

// measureScreens measures the lists of the million's largest company while its employees clock in. Both searches are for
// its last employee, so they scan the whole roster. Servers have both cores.
func measureScreens(ctx context.Context, s *session, run *partRun) (err error) {
	t, err := s.theMillion(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, t.pinServers(serverCore)) }()
	if err := t.bothCores(ctx); err != nil {
		return err
	}
	if _, err := t.warm(ctx); err != nil {
		return err
	}
	search := "?search=" + employeeID(t.largest-1)
	for _, screen := range []struct {
		key, path string
		readers   int
		length    time.Duration
	}{
		{"screens.today", "/v1/days", boardReaders, screenFor},
		{"screens.today_search", "/v1/days" + search, 2, s.cmd.Round},
		{"screens.people", "/v1/employees", boardReaders, s.cmd.Round},
		{"screens.people_search", "/v1/employees" + search, 2, s.cmd.Round},
		{"screens.teams", "/v1/teams", 2, s.cmd.Round},
	} {
		read := readJob{URLs: []string{t.node().PublicURL + screen.path}, Token: sessionToken(0), Readers: screen.readers, Every: boardEvery, Duration: screen.length}
		arrivals := t.arrivals(boardRate, screen.length)
		arrivals.Employees = t.largest
		var r outcome
		if _, err := t.observe(ctx, slug(screen.key), screen.length, func() error {
			var both errgroup.Group
			both.Go(func() error {
				_, err := t.generate(ctx, &job{Visit: arrivals})
				return err
			})
			both.Go(func() (err error) {
				r, err = t.generate(ctx, &job{Read: &read})
				return err
			})
			return both.Wait()
		}); err != nil {
			return err
		}
		run.add(screen.key, r.Read.P95.Seconds(), "`GET %s` by %d managers every %s; median %s of %d responses",
			screen.path, screen.readers, boardEvery, brief(r.Read.P50), r.Read.Answers)
	}
	run.Ran = fmt.Sprintf("a company with %d employees and %d visits/s, among %s", t.largest, int(boardRate), t)
	return nil
}
