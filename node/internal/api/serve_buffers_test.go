package api

import (
	"net/http"
	"testing"
	"time"
)

func TestASmallRequestDoesNotHoldTheBufferOfALargeRoute(t *testing.T) {
	h := newHarness(t)
	var held int
	writing := func(size int) http.Handler {
		return h.serve(route{path: "/", anonymous: true, limits: ofStranger, deadline: time.Minute, answer: func(c *call) (reply, error) {
			c.buf.Write(make([]byte, size))
			held = c.buf.Cap()
			return reply{status: 200}, nil
		}})
	}
	large, small := writing(32<<10), writing(100)

	// A pool may drop any buffer, so a single turn could miss that two routes share one.
	for range 20 {
		statusOfRoute(large, "/")
		if status := statusOfRoute(small, "/"); status != 200 || held > 1<<10 {
			t.Fatalf("a response of 100 bytes has the status %d and holds %d bytes, want 200 and at most 1 KiB", status, held)
		}
	}
}
