package api

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"
)

func TestARouteNeedsLimitsThatFitItsCallers(t *testing.T) {
	h := newHarness(t)
	for name, rt := range map[string]route{
		"no limits":                     {},
		"no share":                      {anonymous: true, limits: limits{request: 1, response: 1}},
		"a token's share without token": {anonymous: true, limits: ofRecord},
		"a stranger's share with token": {limits: ofStranger},
	} {
		rt.method, rt.path = "GET", "/new"
		if _, err := h.mux([]route{rt}); err == nil || !strings.Contains(err.Error(), "GET /new") {
			t.Errorf("%s: got %v, want an error that names the route", name, err)
		}
	}
}

func statusOfRoute(handler http.Handler, url string) int {
	w := httptest.NewRecorder()
	handler.ServeHTTP(w, httptest.NewRequest(http.MethodGet, url, nil))
	return w.Code
}

func TestAResponseOverItsLimitIsRefused(t *testing.T) {
	h := newHarness(t)
	for size, want := range map[int]int{recordBytes: 200, recordBytes + 1: 503} {
		handler := h.serve(route{path: "/", anonymous: true, limits: ofStranger, deadline: time.Minute, answer: func(c *call) (reply, error) {
			c.buf.Write(make([]byte, size))
			return reply{status: 200}, nil
		}})
		if got := statusOfRoute(handler, "/"); got != want {
			t.Errorf("a response of %d bytes got %d, want %d", size, got, want)
		}
	}
}

func TestAFloodedLinkUsesOnlyItsCompanysShare(t *testing.T) {
	h := newHarness(t)
	arrived, done := make(chan int), make(chan struct{})
	handlers := map[string]http.Handler{}
	for _, rt := range h.routes() {
		rt.gated = false
		rt.answer = func(c *call) (reply, error) {
			held, err := c.take(c.limits.short)
			if err != nil {
				return reply{}, err
			}
			defer held.release()
			if companyOfLink(c.r) == "flooded" {
				arrived <- 200
				<-done
			}
			return reply{status: 200}, nil
		}
		handlers[rt.path] = h.serve(rt)
	}

	var flood sync.WaitGroup
	defer flood.Wait()
	defer close(done)
	for status := 200; status == 200; status = <-arrived {
		flood.Go(func() {
			if got := statusOfRoute(handlers[calendarPath], "/?company=flooded"); got != 200 {
				arrived <- got
			}
		})
	}
	for _, path := range []string{calendarPath, "/v1/inspection", "/v1/mail/subscription", "/v1/sign-in/passkey"} {
		if got := statusOfRoute(handlers[path], "/?company=other"); got != 200 {
			t.Errorf("during a flood of one calendar link, %s of another company got %d", path, got)
		}
	}
}
