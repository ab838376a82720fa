package feed

import (
	"net/http"
	"testing"
	"time"
)

// slowReceiver accepts each change, and meanwhile advances a clock by more than half a turn.
type slowReceiver struct{ now time.Time }

func (r *slowReceiver) RoundTrip(*http.Request) (*http.Response, error) {
	r.now = r.now.Add(ownersTurn/2 + time.Millisecond)
	return &http.Response{StatusCode: http.StatusOK, Body: http.NoBody}, nil
}

func TestASlowReceiverEndsItsTurnAndLosesNothing(t *testing.T) {
	store := &memory{}
	receiver := &slowReceiver{now: time.Now()}
	s, _ := mustSend(t, store, func() time.Time { return receiver.now }, func(string) int { return http.StatusOK })
	for range 5 {
		store.add("anna")
	}
	o := &owners{sender: s, http: &http.Client{Transport: receiver}}
	for turn, waiting := range []int{3, 1, 0} {
		via := &ownersCourier{owners: o, kinds: []string{"day"}}
		w := &Webhook{Company: "acme", Name: "hr", URL: "https://hr.example.com", NextSeq: store.next}
		if err := s.pass(t.Context(), w, new(pause), via); err != nil {
			t.Fatal(err)
		}
		if len(store.deliveries) != waiting || len(via.results) == 0 || via.results[0].Seq != int64(2*turn+1) {
			t.Fatalf("turn %d sent %v and left %v, want it to begin at %d and leave %d", turn, via.results, store.deliveries, 2*turn+1, waiting)
		}
	}
}
