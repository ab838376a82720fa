package store

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// This file has the operations that TestACompleteResponseEqualsARebuild interrupts.

// operate changes something that no fold has seen yet, and then interrupts an operation. A response that calls itself
// complete meanwhile must be the one from before or after the operation.
func (w *week) operate(operator *DB) {
	w.change()
	path := completeReads[w.dice.IntN(len(completeReads))]
	switch kind := w.dice.IntN(5); {
	case w.monday < w.today-400:
		w.expire(operator, path)
	case kind < 2:
		w.move(operator, path)
	case kind == 2:
		w.restore(operator, path)
	case kind == 3:
		w.erasePerson(operator, path)
	default:
		w.eraseCompany(operator, path)
	}
}

var saysIncomplete = regexp.MustCompile(`"complete":false|"computing":true|complete=false|unchecked|outstanding=\w|,false\b`)

// readIfComplete returns a response, or nothing if it is a refusal or says that it is incomplete.
func (w *week) readIfComplete(path string) []string {
	w.story = append(w.story, "GET "+path)
	got := httptest.NewRecorder()
	w.handler.ServeHTTP(got, w.request("owner", "GET "+path, ""))
	body := got.Body.String()
	if got.Code != http.StatusOK || saysIncomplete.MatchString(body) {
		return nil
	}
	return []string{incidental.ReplaceAllString(body, "")}
}

func (w *week) wantAmong(responses []string, right ...string) {
	for _, got := range responses {
		if !slices.Contains(right, got) {
			w.tb.Errorf("seed %d:\n%s\ngives the complete response %s\nwant one of %s", w.seed, strings.Join(w.story, "\n"), got, strings.Join(right, "\n"))
		}
	}
}

func (w *week) move(operator *DB, path string) {
	var meanwhile []string
	for _, to := range []region.Name{"eu-west", "us-east"} {
		m, err := operator.Flip(w.ctx, anOperator, w.id, to)
		w.check(err)
		stop := w.dice.IntN(12)
		for batch, done := 0, false; !done; batch++ {
			limit := 1000
			if batch < stop {
				limit = 1 + w.dice.IntN(15)
			}
			if batch == stop {
				w.story = append(w.story, fmt.Sprintf("the move to %s stops after %d batches", to, batch))
				meanwhile = append(meanwhile, w.readIfComplete(path)...)
			}
			n, _, err := operator.Carry(w.ctx, m, limit)
			if err == nil && n == 0 {
				n, err = operator.CarryAttendance(w.ctx, m, limit)
			}
			if err == nil && n == 0 {
				done, err = operator.Finish(w.ctx, m)
			}
			w.check(err)
		}
	}
	w.wantAmong(meanwhile, w.compare(path))
}

// restore loses a clock-out, which its device sends again.
func (w *week) restore(operator *DB, path string) {
	w.story = append(w.story, "a restore loses Tuesday's clock-out")
	lost := w.at(w.monday+1, 18)
	w.exec(`DELETE FROM punches WHERE company_id = $1 AND punched_at = $2`, w.id, lost)
	_, err := operator.CompaniesIncomplete(w.ctx)
	w.check(err)
	meanwhile := w.readIfComplete(path)
	_, err = operator.CompaniesComplete(w.ctx, time.Time{})
	w.check(err)
	meanwhile = append(meanwhile, w.readIfComplete(path)...)
	w.punch("anna", punch.Out, lost)
	w.check(operator.RetireSource(w.ctx, anOperator, w.id, board.RestoreSource, false))
	w.wantAmong(meanwhile, w.compare(path))
	// Later companies of this database are to be as in one that was never restored.
	w.exec(`DELETE FROM controls WHERE name <> $1`, upgradeControl)
}

func (w *week) expire(operator *DB, path string) {
	right := []string{w.compare(path)}
	w.check(operator.SetRetention(w.ctx, anOperator, w.id, MinRetention))
	meanwhile := w.interrupt("retention", path, func(ctx context.Context) error {
		_, err := operator.ApplyRetention(ctx, anOperator, w.id, w.today, false)
		// Retention first moves the opening balances, as a manager could. Until it deletes, a rebuild gives the right answer.
		if w.count(`SELECT count(*) FROM erasures WHERE company_id = $1 AND kept_from > $2`, w.id, w.monday.Time()) == 0 {
			right = append(right, w.compare(path))
		}
		return err
	})
	w.wantAmong(meanwhile, append(right, w.compare(path))...)
}

func (w *week) erasePerson(operator *DB, path string) {
	w.send("POST /v1/roster/employees?rebuild=1", `[{"employee":"anna","active_to":"%s"}]`, w.monday+10)
	before := w.compare(path)
	meanwhile := w.interrupt("the erasure of Anna", path, func(ctx context.Context) error {
		_, err := operator.EraseEmployee(ctx, anOperator, w.id, "anna", "asked", true)
		if punch.CodeOf(err) == punch.NotFound { // the interrupted call has just finished
			return nil
		}
		return err
	})
	w.wantAmong(meanwhile, before, w.compare(path))
}

func (w *week) eraseCompany(operator *DB, path string) {
	before := w.compare(path)
	w.closeLongAgo(operator, w.id)
	meanwhile := w.interrupt("the erasure of the company", path, func(ctx context.Context) error {
		return operator.EraseCompany(ctx, access.Operator("ops"), w.id, func(string, int) {})
	})
	w.wantAmong(append(meanwhile, w.readIfComplete(path)...), before)
	w.wantNoRows(w.id)
}

// closeLongAgo closes a company, and moves its closing and its punches into the past, so that it can be erased.
func (s *testStore) closeLongAgo(operator *DB, company string) {
	s.tb.Helper()
	s.must(operator.CloseCompany(s.ctx, access.Operator("ops"), company))
	long := time.Now().Add(-state.Grace - time.Hour)
	s.exec(`UPDATE companies SET switched_at = $2 WHERE company_id = $1`, company, long)
	s.exec(`UPDATE punches SET recorded_at = $2 WHERE company_id = $1`, company, long.Add(-time.Hour))
}

// interrupt runs an operation again and again until it ends. Each run gets further than the one before it, and is followed by
// a read. It returns the complete responses.
func (w *week) interrupt(name, path string, operation func(context.Context) error) (responses []string) {
	for steps := 1 + w.dice.IntN(40); ; steps += 1 + w.dice.IntN(steps) {
		inner, cancel := context.WithCancel(w.ctx)
		ctx := &stopsLater{Context: inner, cancel: cancel}
		ctx.steps.Store(int64(steps))
		err := operation(ctx)
		stopped := inner.Err() != nil
		cancel()
		if err == nil || !stopped {
			w.check(err)
			return responses
		}
		w.story = append(w.story, fmt.Sprintf("%s stops after %d steps: %v", name, steps, err))
		responses = append(responses, w.readIfComplete(path)...)
	}
}

// stopsLater is a context that ends when it has been asked for its deadline often enough. Every attempt at a statement or a
// transaction asks for it.
type stopsLater struct {
	context.Context //nolint:containedctx // it is a context itself
	cancel          context.CancelFunc
	steps           atomic.Int64
}

func (c *stopsLater) Deadline() (time.Time, bool) {
	if c.steps.Add(-1) < 0 {
		c.cancel()
	}
	return c.Context.Deadline()
}
