package tempo

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

func TestOnlyTheTempoOfTestsChangesTimers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for name, c := range map[string]struct {
			parent      context.Context
			poll, limit time.Duration
		}{
			"production": {t.Context(), 5 * time.Second, 5 * time.Second},
			"tests":      {ForTests(t.Context()), 500 * time.Millisecond, 40 * time.Second},
		} {
			ctx, cancel := WithTimeout(Background(c.parent), 5*time.Second)
			defer cancel()
			if deadline, _ := ctx.Deadline(); time.Until(deadline) != c.limit {
				t.Errorf("in %s a limit of 5 s became %s, want %s", name, time.Until(deadline), c.limit)
			}
			if got := Poll(ctx, 5*time.Second); got != c.poll {
				t.Errorf("in %s a poll of 5 s became %s, want %s", name, got, c.poll)
			}
		}
	})
}

// The context of Node.Run names the node as the actor, which no request may inherit.
func TestABackgroundContextKeepsNothingButTheTempo(t *testing.T) {
	type actor struct{}
	parent, cancel := context.WithCancel(context.WithValue(ForTests(t.Context()), actor{}, "node"))
	cancel()
	if ctx := Background(parent); ctx.Value(actor{}) != nil || ctx.Err() != nil {
		t.Errorf("the context has the actor %v and the error %v, want neither", ctx.Value(actor{}), ctx.Err())
	}
}
