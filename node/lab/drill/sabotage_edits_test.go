package drill

import (
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// edit replaces a text that stands exactly once in a file of the module.
type edit struct{ file, old, new string }

// sabotages holds every patch that sabotage declared.
var sabotages [][]edit

// sabotage declares a patch for mustSabotage, and registers it for TestEverySabotageApplies.
func sabotage(edits ...edit) []edit {
	sabotages = append(sabotages, edits)
	return edits
}

// faultyNode gives a node the faults that brokenVariable chooses from.
var faultyNode = sabotage(
	edit{"node/internal/store/punch_writer.go", `	"errors"`, `	"errors"
	"os"`},
	edit{"node/internal/store/punch_writer.go", `	w.resolve(ctx, rows, &refusals)
	outcomes := outcomesOf(items, rows)`, `	if os.Getenv("LAB_BROKEN") == "early" { // acknowledges before it commits
		later := groupRows(items)
		time.AfterFunc(300*time.Millisecond, func() { w.resolve(context.WithoutCancel(ctx), later, &refusals) })
		for _, r := range rows {
			r.stored = &punch.Stored{Receipt: r.punch.Receipt(time.Now().UTC().Truncate(time.Microsecond))}
		}
	} else {
		w.resolve(ctx, rows, &refusals)
	}
	outcomes := outcomesOf(items, rows)`},
	edit{"node/internal/store/punch_rows.go", `	"bytes"`, `	"bytes"
	"os"`},
	edit{"node/internal/store/punch_rows.go", `			receipt, err := r.stored.Resolve(&items[i].Punch)`, `			claim := items[i].Punch
			if os.Getenv("LAB_BROKEN") == "unchecked" { // takes another punch of the same id for the stored punch
				claim.Kind = r.stored.Kind
			}
			receipt, err := r.stored.Resolve(&claim)`},
)

// freshIDPerRetry makes the client send each retry under a new id.
var freshIDPerRetry = sabotage(edit{"node/client/client.go", `			clock.hear(err, c.cfg.MaxClockAhead)
		}
		return err
	})
	if failure != nil {
		failure.ID`, `			clock.hear(err, c.cfg.MaxClockAhead)
			r.ID = punch.NewID()
			body, _ = r.JSON()
		}
		return err
	})
	if failure != nil {
		failure.ID`})

// noAdmission lets requests wait at the gate for so long that a node never sees an overload.
var noAdmission = sabotage(edit{"node/node.go", "MaxWait: cfg.Overload.Wait,", "MaxWait: time.Hour,"})

// TestEverySabotageApplies fails when the product has changed under a patch. The tests that use the patches are too slow
// for CI, so without it they could stay broken unnoticed.
func TestEverySabotageApplies(t *testing.T) {
	for _, edits := range sabotages {
		for path, text := range mustEdit(t, edits) {
			if _, err := parser.ParseFile(token.NewFileSet(), path, text, parser.SkipObjectResolution); err != nil {
				t.Errorf("the patched file is not valid Go: %v", err)
			}
		}
	}
}

// mustEdit returns the text of each edited file by its path. An edit whose text is gone fails the test, and must then
// follow the product's change.
func mustEdit(t *testing.T, edits []edit) map[string]string {
	t.Helper()
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	texts := make(map[string]string)
	for _, e := range edits {
		path := filepath.Join(root, e.file)
		if _, edited := texts[path]; !edited {
			text, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			texts[path] = string(text)
		}
		if n := strings.Count(texts[path], e.old); n != 1 {
			t.Fatalf("%s has this %d times, want it once:\n%s", e.file, n, e.old)
		}
		texts[path] = strings.Replace(texts[path], e.old, e.new, 1)
	}
	return texts
}

// threeFaults gives a node faults that break three different rules of the random drill.
var threeFaults = sabotage(
	// A dead node keeps its locks.
	edit{"node/internal/store/dbconn/dbconn.go", `maps.Copy(settings, abandonmentSettings(c.Attempt))`, `maps.Copy(settings, settings)`},
	// A change that finds its company locked is acknowledged instead of repeated.
	edit{"node/internal/store/retry.go", `		db.metrics.retried(ctx, dbconn.CauseConflict)`, `		return nil`},
	// A fold overwrites the days of a closed period.
	edit{"node/internal/fold/derive.go", `closed := s.closed(day.Date)`, `closed := false`},
)

// forgetful gives a node that neither speaks of a restore nor reports a locked company.
var forgetful = sabotage(
	edit{"node/internal/payroll/restored.go", `return r.State != Closed || !r.ClosedAt.Before(restored)`, `return false`},
	edit{"node/internal/store/company_restored_review.go", `With(state.Recovering, at != "")`, `With(state.Recovering, at == "-")`},
	edit{"node/internal/store/company_restored_review.go", `RestoredAt: reviews.DueFor(employee)`, ``},
	edit{"node/internal/store/feed_poll.go", `news.Hold = state.Set{state.Recovering}.Check(state.OperatorsWebhooks)`, ``},
	edit{"node/internal/store/feed_poll.go", `!statesOfWait(wait).May(state.OwnWebhooks)`, `!statesOfWait("").May(state.OwnWebhooks)`},
	edit{"node/internal/fold/failing.go", `range blamed(touches, err) {`, `range blamed(nil, nil) {`},
)
