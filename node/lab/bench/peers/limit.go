package main

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// limitSpacing is the time in which punches gather for one statement. A node under load waits about as long.
const limitSpacing = 20 * time.Millisecond

// gathering is the punches that wait for the same statement.
type gathering struct {
	events []event
	done   chan struct{} // closed when err is set
	err    error
}

// serveLimit answers the three requests of a visit with the least work that still stores the punch. It checks no token,
// reads no row and calculates no day, and its responses have fixed texts of the usual size.
func serveLimit(ctx context.Context, cfg *config, out io.Writer) error {
	pool, err := openPool(ctx, cfg)
	if err != nil {
		return err
	}
	defer pool.Close()
	var writers sync.WaitGroup
	defer writers.Wait()
	var mu sync.Mutex // guards next
	var next *gathering
	write := func() {
		time.Sleep(limitSpacing)
		mu.Lock()
		g := next
		next = nil
		mu.Unlock()
		g.err = insert(ctx, pool, g.events)
		close(g.done)
	}
	store := func(e *event) error {
		mu.Lock()
		if next == nil {
			next = &gathering{done: make(chan struct{})}
			writers.Go(write)
		}
		g := next
		g.events = append(g.events, *e)
		mu.Unlock()
		<-g.done
		return g.err
	}

	visit := []byte(`"` + strings.Repeat("v", 1000) + `"`)
	receipt := []byte(`"` + strings.Repeat("r", 400) + `"`)
	routes := http.NewServeMux()
	routes.HandleFunc("GET /v1/me/visit", func(w http.ResponseWriter, _ *http.Request) { reply(w, http.StatusOK, visit) })
	routes.HandleFunc("GET /sw.js", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNotModified) })
	routes.HandleFunc("POST /v1/punches", func(w http.ResponseWriter, r *http.Request) {
		var in wirePunch
		err := json.NewDecoder(r.Body).Decode(&in)
		request := punch.Request{Company: "limit", Employee: in.Employee, Kind: in.Kind}
		if err == nil {
			request.ID, err = punch.ParseID(in.ID)
		}
		if err == nil {
			p := punch.Stamped(request, time.Now(), cfg.Region, "")
			p.Route = punch.Route{HomeRegion: cfg.Region, Zone: "UTC"}
			err = store(newEvent(&p))
		}
		if err != nil {
			refuse(w, err)
			return
		}
		reply(w, http.StatusCreated, receipt)
	})
	return serve(ctx, cfg, out, routes)
}
