package drill

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

const (
	// patience bounds each wait of mixed-releases, such as for a fold, a seal, or the 5 s in which a revocation spreads. It is
	// many times what an idle machine needs, so that the verdict does not depend on the machine.
	patience = 2 * time.Minute
	// busyMachine multiplies the time limits of the workload's users for the same reason.
	busyMachine = 4
)

func afterPatience() time.Time { return time.Now().Add(patience) }

// eventually repeats try until it succeeds, and returns its last error when the patience has run out.
func eventually(ctx context.Context, try func() error) error {
	for deadline := afterPatience(); ; {
		err := try()
		if err == nil || time.Now().After(deadline) || !routine.Sleep(ctx, 500*time.Millisecond) {
			return err
		}
	}
}

func (s *target) checkThat(what string, failure error) {
	c := Check{What: what, Limit: "yes", Measured: "yes", OK: failure == nil}
	if failure != nil {
		c.Measured = "no"
		s.notes = append(s.notes, what+": "+failure.Error())
	}
	s.checks = append(s.checks, c)
	s.say("%s: %s", what, c.Measured)
}

// wantRefusal returns nil if err gives the reason, because a failure for another reason would prove nothing.
func wantRefusal(err error, reason string) error {
	switch {
	case err == nil:
		return errors.New("it has succeeded")
	case !strings.Contains(err.Error(), reason):
		return fmt.Errorf("it has failed without saying %q: %w", reason, err)
	default:
		return nil
	}
}

// run is operate for a command whose output matters only if it fails.
func (s *target) run(ctx context.Context, args ...string) error {
	if output, err := s.operate(ctx, args...); err != nil {
		return fmt.Errorf("%s: %w\n%s", strings.Join(args, " "), err, output)
	}
	return nil
}

// selectColumn returns the only column of a query.
func selectColumn[T any](ctx context.Context, s *target, query string, args ...any) ([]T, error) {
	conn, err := pgx.Connect(ctx, s.state.Database.URL)
	if err != nil {
		return nil, err
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // only read
	rows, _ := conn.Query(ctx, query, args...)   // CollectRows returns the error
	return pgx.CollectRows(rows, pgx.RowTo[T])
}

// get makes one request.
func get(ctx context.Context, token, url string) (status int, body string, _ error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return 0, "", err
	}
	if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	r.Close = true // the nodes restart
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		return 0, "", err
	}
	text, err := io.ReadAll(response.Body)
	return response.StatusCode, string(text), errors.Join(err, response.Body.Close())
}

// awaitResponse repeats a GET until the response has the status and contains part, and returns its body.
func awaitResponse(ctx context.Context, token, url string, status int, part string) (body string, err error) {
	err = eventually(ctx, func() (err error) {
		var got int
		got, body, err = get(ctx, token, url)
		if err == nil && (got != status || !strings.Contains(body, part)) {
			err = fmt.Errorf("GET %s: %d %.300s; want status %d with %q", url, got, body, status, part)
		}
		return err
	})
	return body, err
}

// noonCompany is a company in whose zone it is about noon, so that the punches of the last hours and of the drill have one date.
type noonCompany struct {
	id, token string    // the token is a manager's
	at        time.Time // when the company was created, in its zone
}

func (c *noonCompany) date() string { return c.at.Format(time.DateOnly) }

func (s *target) createAtNoon(ctx context.Context, id, home string) (c noonCompany, err error) {
	now := time.Now().UTC()
	hoursAhead := 12 - now.Hour()
	zone := fmt.Sprintf("Etc/GMT%+d", -hoursAhead) // the sign in these names is the opposite of the offset's
	if err := s.run(ctx, "company", "create", id, "--name="+id, "--home-region="+home, "--time-zone="+zone); err != nil {
		return c, err
	}
	c = noonCompany{id: id, at: now.In(time.FixedZone(zone, hoursAhead*3600))}
	c.token, err = s.environment.ManagerToken(ctx, id)
	return c, err
}
