package fold

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// TestANewOwnerLooksBackOverARush has no comparison of dates, which would find the punches much later in a large company.
func TestANewOwnerLooksBackOverARush(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		m := newModel("acme")
		for _, employee := range []string{"anna", "ben", "cleo"} {
			m.commit("acme", employee, punch.In, time.Now())
			time.Sleep(10 * time.Minute)
		}
		q, _ := testQueue(10)
		n := startNode(t, m, func(c *Config) { c.MaxChunk = 1 })
		defer n.close()
		s := newSweeper(&worker{f: n.Folder, home: "eu-west", queue: q})
		s.missed.suspect("acme", time.Now())
		q.put(time.Now().Add(-time.Minute), on("acme", "emil", dateNow()))
		q.put(time.Now().Add(-time.Minute), on("acme", "dora", dateNow()))
		for _, want := range []int{2, 3} { // its own backlog first
			for range missedBack / missedSpan {
				if _, err := s.missedStep(t.Context(), time.Now()); err != nil {
					t.Fatal(err)
				}
			}
			if got, _ := q.take(time.Now(), 10); len(got) != want {
				t.Errorf("%d employees wait for their fold, want %d", len(got), want)
			}
		}
	})
}
