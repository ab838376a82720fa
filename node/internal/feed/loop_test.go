package feed

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

// round serves the operator's webhooks once, and waits for their passes.
func (s *Sender) round(ctx context.Context) {
	s.operators.round(ctx)
	s.operators.passes.Wait()
}

func TestAStuckWebhookGetsOnePassAndDelaysNoOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var stuck, healthy int
		all := []listed{
			{key: "acme/pay", hasWork: true, pass: func(ctx context.Context, _ *pause) error {
				stuck++
				<-ctx.Done()
				return nil
			}},
			{key: "cafe/pay", hasWork: true, pass: func(context.Context, *pause) error {
				healthy++
				return nil
			}},
		}
		l := loop{
			sender: &Sender{cfg: DefaultSenderConfig(), deps: SenderDeps{Clock: time.Now, Paused: func() bool { return false }}},
			list:   func(context.Context) ([]listed, bool) { return all, true },
			slots:  make(chan struct{}, 2),
		}
		ctx, cancel := context.WithTimeout(t.Context(), 10500*time.Millisecond)
		defer cancel()
		l.run(ctx)
		if stuck != 1 || healthy != 10 {
			t.Errorf("in ten rounds the stuck webhook got %d passes and the other %d, want 1 and 10", stuck, healthy)
		}
	})
}
