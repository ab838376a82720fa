package client

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

// busyService records every punch and asks for stored ones five minutes later.
type busyService struct{ uploaded func() }

func (busyService) Punch(_ context.Context, r Request) (Receipt, error) {
	return Receipt{ID: r.ID, Employee: r.Employee, UploadAfter: 5 * time.Minute}, nil
}

func (s busyService) PunchBatch(ctx context.Context, requests []Request) ([]Outcome, error) {
	s.uploaded()
	outcomes := make([]Outcome, len(requests))
	for i, r := range requests {
		outcomes[i].Receipt, outcomes[i].Err = s.Punch(ctx, r)
	}
	return outcomes, nil
}

func TestLivePunchesDoNotPostponeTheUpload(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		box, start := mustOutbox(t, OutboxConfig{}), time.Now()
		mustPut(t, box, request())
		var waited time.Duration
		service := busyService{func() { waited = time.Since(start) }}
		for ; waited == 0 && time.Since(start) < 20*time.Minute; time.Sleep(40 * time.Second) {
			// The punch comes first, so one also falls between the start of the slot and the flush.
			if _, err := box.Punch(t.Context(), service, request()); err != nil {
				t.Fatal(err)
			}
			if _, err := box.Flush(t.Context(), service); err != nil {
				t.Fatal(err)
			}
		}
		if waited != 320*time.Second {
			t.Errorf("uploaded after %s (0s is never), want the first flush after five minutes", waited)
		}
		if done, err := box.Flush(t.Context(), service); err != nil || done.RetryAfter == 0 {
			t.Errorf("the next flush: %+v, %v; want it to wait for the new slot", done, err)
		}
	})
}

// deafService takes punches, but never answers a heartbeat.
type deafService struct{ busyService }

func (deafService) Contact(ctx context.Context, _ string) error {
	<-ctx.Done()
	return ctx.Err()
}

func TestAPunchDoesNotWaitForAHeartbeat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		box, sent := mustOutbox(t, OutboxConfig{Source: "gate"}), false
		go box.Run(t.Context(), deafService{busyService{func() { sent = true }}}, nil)
		synctest.Wait()
		mustPut(t, box, request())
		synctest.Wait()
		if !sent {
			t.Error("the punch was not sent while the heartbeat was under way")
		}
	})
}
