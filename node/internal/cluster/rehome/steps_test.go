package rehome_test

import (
	"context"
	"log/slog"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// stepLog is a log that passes each step of migrate-from to the function in the run's context. Like the model, it follows
// only the table of punches.
type stepLog struct{ slog.Handler }

type stepKey struct{}

func (stepLog) Enabled(context.Context, slog.Level) bool { return true }

func (stepLog) Handle(ctx context.Context, r slog.Record) error {
	attrs := make(map[string]string)
	r.Attrs(func(a slog.Attr) bool { attrs[a.Key] = a.Value.String(); return true })
	if do, ok := ctx.Value(stepKey{}).(func(string)); ok && attrs["step"] != "" && (attrs["table"] == "" || attrs["table"] == "punches") {
		do(attrs["step"])
	}
	return nil
}

// after returns a context whose run calls do once, after the step.
func after(ctx context.Context, step string, do func()) context.Context {
	return context.WithValue(ctx, stepKey{}, func(done string) {
		if done == step {
			step = ""
			do()
		}
	})
}

// passage is a company on its way between two deployments, with all punches that were acknowledged.
type passage struct {
	old, next *testStore
	company   string
	items     []punch.Item
	receipts  []punch.Receipt
}

// mustPassages returns a function that makes companies in one old deployment.
func mustPassages(t *testing.T, s *testStore) func(*testing.T) *passage {
	t.Helper()
	old, home := mustOldDeployment(t)
	return func(t *testing.T) *passage {
		from, to := *old, *s
		ctx := longtest.Context(t) // each company has a limit of its own
		from.t, to.t, from.ctx, to.ctx = t, t, ctx, ctx
		p := &passage{old: &from, next: &to, company: from.company(home)}
		p.items, p.receipts = from.fill(p.company, 3)
		return p
	}
}

func (p *passage) adopt(ctx context.Context, home region.Name) error {
	_, err := p.next.Adopt(ctx, p.old.DB, p.company, home)
	return err
}

func (p *passage) giveUp(ctx context.Context) error { return p.next.Return(ctx, p.old.DB, p.company) }

// kill runs a command until the step is done.
func (p *passage) kill(step string, command func(context.Context) error) {
	p.old.t.Helper()
	ctx, cancel := context.WithCancel(p.old.ctx)
	defer cancel()
	if err := command(after(ctx, step, cancel)); ctx.Err() == nil {
		p.old.t.Fatalf("the command ended before the step %s: %v", step, err)
	}
}

// check sends a new punch to both deployments, of which one at most may take it. That one must have one row and the first
// receipt for every punch. check returns it, or nil.
func (p *passage) check() (open *testStore) {
	t := p.old.t
	t.Helper()
	fresh := item(p.old.ctx, region.Move{Company: p.company}, "new", time.Now())
	for _, s := range []*testStore{p.old, p.next} {
		c, err := s.Company(s.ctx, p.company) // Where would wait for a stalled run
		if punch.CodeOf(err) == punch.UnknownCompany {
			continue
		}
		wantCode(t, err, "")
		o := s.Writer(c.HomeRegion).Write(s.ctx, []punch.Item{routed(fresh, region.Move{Home: region.Name(c.HomeRegion), Epoch: c.Epoch})})[0]
		if o.Err != nil {
			wantCode(t, o.Err, punch.NotHome)
			continue
		}
		if open != nil {
			t.Fatal("both deployments have acknowledged one punch")
		}
		open, p.items, p.receipts = s, append(p.items, fresh), append(p.receipts, o.Receipt)
		s.wantRows(p.company, c.HomeRegion, len(p.items))
		s.wantReceipts(p.items, p.receipts)
	}
	return open
}

func (p *passage) wantOpen(want *testStore) {
	p.old.t.Helper()
	if open := p.check(); open != want {
		p.old.t.Fatalf("open in the old deployment: %t, in the new one: %t; want %t and %t",
			open == p.old, open == p.next, want == p.old, want == p.next)
	}
}

// TestAStalledCopyAddsNothing lets a run continue after another has opened the company, and a punch was deleted there.
func TestAStalledCopyAddsNothing(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		newPassage := mustPassages(t, s)
		for _, home := range []region.Name{"us-east", "eu-west"} {
			t.Run("to "+string(home), func(t *testing.T) {
				p := newPassage(t)
				err := p.adopt(after(s.ctx, "empty_table", func() {
					wantCode(t, p.adopt(s.ctx, "eu-west"), "")
					if home == "eu-west" { // at the same home only deleted rows could come back
						p.next.exec(`DELETE FROM punches WHERE company_id = $1`, p.company)
						p.items, p.receipts = nil, nil
					}
				}), home)
				p.wantOpen(p.next)
				wantCode(t, err, punch.Conflict)
			})
		}
	})
}

// TestACopyIsNoSource exchanges the two databases after an interruption, when the copy has no punch yet.
func TestACopyIsNoSource(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		newPassage := mustPassages(t, s)
		for _, command := range []string{"migrate-from", "give-up"} {
			t.Run(command, func(t *testing.T) {
				p := newPassage(t)
				home := p.old.where(p.company).Home
				p.kill("receive", func(ctx context.Context) error { return p.adopt(ctx, "eu-west") })
				var err error
				if back := (passage{old: p.next, next: p.old, company: p.company}); command == "give-up" {
					err = back.giveUp(s.ctx)
				} else {
					err = back.adopt(s.ctx, home)
				}
				p.wantOpen(nil)
				wantCode(t, err, punch.Conflict)
				wantCode(t, p.adopt(s.ctx, "eu-west"), "")
				p.wantOpen(p.next)

				wantCode(t, (&passage{old: p.next, next: p.old, company: p.company}).adopt(s.ctx, home), "") // now it is a move back
				p.wantOpen(p.old)
			})
		}
	})
}

// TestADatabaseIsNotCopiedOntoItself repeats an interrupted run with the old database as both source and target.
func TestADatabaseIsNotCopiedOntoItself(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		p := mustPassages(t, s)(t)
		home := p.old.where(p.company).Home
		p.kill("leave", func(ctx context.Context) error { return p.adopt(ctx, "eu-west") })
		_, err := p.old.Adopt(s.ctx, p.old.DB, p.company, home)
		p.old.wantRows(p.company, string(home), len(p.items))
		wantCode(t, err, punch.Conflict)
		wantCode(t, p.adopt(s.ctx, "eu-west"), "")
		p.wantOpen(p.next)
	})
}

// TestASuspensionIsNoEarlierRun gives the reason by which migrate-from knows that it has taken the fence away.
func TestASuspensionIsNoEarlierRun(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		p := mustPassages(t, s)(t)
		_, err := p.old.Suspend(s.ctx, access.Operator("test"), p.company, store.Suspension{Reason: "moves to another deployment"})
		wantCode(t, err, "")
		wantCode(t, p.adopt(s.ctx, "eu-west"), punch.Conflict)
		p.wantOpen(p.old)
	})
}

// TestALargeTableIsCopiedInParts uses values with quotes and line breaks, at which no part may end.
func TestALargeTableIsCopiedInParts(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		p := mustPassages(t, s)(t)
		p.old.fill(p.company, 4997)
		note := strings.Repeat(`"""`+"\n", 125)
		p.old.exec(`UPDATE punches SET note = $2 WHERE company_id = $1`, p.company, note)
		parts := 0
		wantCode(t, p.adopt(context.WithValue(s.ctx, stepKey{}, func(step string) {
			if step == "write_part" {
				parts++
			}
		}), "eu-west"), "")
		if n := s.count(`SELECT count(*) FROM punches WHERE company_id = $1 AND note = $2`, p.company, note); n != 5000 || parts < 2 {
			t.Errorf("%d notes arrived in %d parts, want 5000 in several", n, parts)
		}
	})
}

// modelSteps returns the steps of a command in the model.
func modelSteps(t *testing.T, command string) []string {
	t.Helper()
	found := regexp.MustCompile(`(?m)^// The steps of ` + command + `\.\nmtype = \{([^}]+)\}`).FindStringSubmatch(mustRead(t, modelFile))
	if found == nil {
		t.Fatalf("%s lists no steps of %s", modelFile, command)
	}
	return strings.Fields(strings.ReplaceAll(found[1], ",", " "))
}

// TestEveryStepOfMigrateFrom kills or stalls migrate-from and --give-up after each step of the model. Then another operator
// runs either command, and a stalled run continues.
func TestEveryStepOfMigrateFrom(t *testing.T) {
	longtest.Skip(t, "it copies some fifty companies")
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if s.server.Engine != cluster.Postgres {
			t.Skip("the test reads PostgreSQL's lock queues")
		}
		newPassage := mustPassages(t, s)
		for _, first := range []string{"migrate-from", "--give-up"} {
			steps := modelSteps(t, first)
			begin := func(t *testing.T) (*passage, func(context.Context) error) {
				p := newPassage(t)
				adopt := func(ctx context.Context) error { return p.adopt(ctx, "us-east") }
				if first == "migrate-from" {
					return p, adopt
				}
				p.kill("write_part", adopt)
				return p, p.giveUp
			}
			var logged []string
			p, run := begin(t)
			if err := run(context.WithValue(p.old.ctx, stepKey{}, func(step string) { logged = append(logged, step) })); err != nil ||
				!slices.Equal(logged, steps) {
				t.Fatalf("%s took the steps %v (%v), and the model has %v", first, logged, err, steps)
			}
			for _, step := range steps {
				for _, how := range []string{"killed", "stalled"} {
					for _, second := range []string{"migrate-from", "--give-up"} {
						t.Run(first+" "+how+" after "+step+" then "+second, func(t *testing.T) {
							p, run := begin(t)
							p.interrupt(run, step, how == "killed", second == "--give-up")
						})
					}
				}
			}
		}
	})
}

// interrupt stops the first command after a step, and runs a second one.
func (p *passage) interrupt(first func(context.Context) error, step string, killed, givesUp bool) {
	t, ctx := p.old.t, p.old.ctx
	second, want, wantErr := func() error { return p.adopt(ctx, "eu-west") }, p.next, punch.Code("")
	if givesUp {
		second = func() error { return p.giveUp(ctx) }
		if step == "hand_over" || step == "open_copy" {
			wantErr = punch.Conflict
		} else {
			want = p.old
		}
	}
	switch {
	case killed:
		p.kill(step, first)
		p.check()
		wantCode(t, second(), wantErr)
		if wantErr != "" {
			p.check()
			wantCode(t, p.adopt(ctx, "eu-west"), "")
		}
	case step == "lock_copy": // the stalled run holds a lock, for which the second must wait
		var ended <-chan error
		err := first(after(ctx, step, func() {
			p.check()
			holder := p.next.count(`SELECT a.pid FROM pg_stat_activity AS a, companies AS c WHERE c.company_id = $1 AND a.backend_xid = c.xmax`, p.company)
			if ended = (heldLock{testStore: p.next, pid: uint32(holder)}).start(1, second); len(ended) > 0 {
				t.Error("the second command did not wait for the part that was being written")
			}
			p.check()
		}))
		wantCode(t, <-ended, "")
		if err == nil {
			t.Error("the overtaken run has succeeded")
		}
	default:
		err := first(after(ctx, step, func() {
			p.check()
			wantCode(t, second(), wantErr)
			p.check()
		}))
		if givesUp && (step == "read_old" || step == "read_new") { // there was nothing to give up yet
			wantCode(t, err, "")
			want = p.next
		}
	}
	p.wantOpen(want)
	if want == p.old { // whatever the runs have left in the new database must not stop a later one
		wantCode(t, p.adopt(ctx, "ap-south"), "")
		p.wantOpen(p.next)
	}
}
