package tempo

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestOnlyTheTempoOfTestsChangesTimers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for name, c := range map[string]struct {
			tempo       Tempo
			poll, limit time.Duration
		}{
			"production":                  {Tempo{}, 5 * time.Second, 5 * time.Second},
			"tests":                       {ForTests(), 500 * time.Millisecond, 40 * time.Second},
			"a node without the variable": {Named(""), 5 * time.Second, 5 * time.Second},
			"a node with the variable":    {Named("1"), 500 * time.Millisecond, 40 * time.Second},
			"a node with longer limits":   {Named(LimitsOnly), 5 * time.Second, 40 * time.Second},
		} {
			ctx, cancel := c.tempo.WithTimeout(t.Context(), 5*time.Second)
			defer cancel()
			if deadline, _ := ctx.Deadline(); time.Until(deadline) != c.limit {
				t.Errorf("in %s a limit of 5 s became %s, want %s", name, time.Until(deadline), c.limit)
			}
			if got := c.tempo.Poll(5 * time.Second); got != c.poll {
				t.Errorf("in %s a poll of 5 s became %s, want %s", name, got, c.poll)
			}
		}
	})
}
