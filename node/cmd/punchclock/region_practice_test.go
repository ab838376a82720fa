package main

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
)

func TestAPracticeEndsAtTheFirstBreach(t *testing.T) {
	const own = `"regions":[{"name":"eu","nodes":1,"version":1}]`
	for state, want := range map[string]string{
		own + `,"entries":{"us":{"punches":90,"refused":10}}`:                                "10.0% of punches are refused [10 0 failed]",
		own + `,"entries":{"us":{"punches":90,"slow":2}}`:                                    "--max-latency=1s [10 0 failed]",
		own + `,"findings":[{"region":"us","kind":"lost"}]`:                                  "us is not in normal service",
		own + `,"findings":[{"region":"eu","kind":"shared"}],"entries":{"us":{"punches":1}}`: "<nil> [10 50 0 passed]",
		own: "has shown nothing [10 50 0 failed]",
		`"regions":[{"name":"eu","nodes":1,"version":2}]`: "stays as they set it [10]",
		"": "stopped sending figures [10 0 failed]",
	} {
		calls := make(chan string, 8)
		node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			var in struct {
				Share  int
				Passed bool
			}
			_ = json.NewDecoder(r.Body).Decode(&in)
			switch r.URL.Path {
			case "/regions/eu/practice":
				calls <- fmt.Sprint(in.Share)
				fmt.Fprint(w, `{"switches":[{"Version":1}]}`)
			case "/drills":
				calls <- map[bool]string{true: "passed", false: "failed"}[in.Passed]
				fmt.Fprint(w, `{}`)
			default:
				if state != "" {
					fmt.Fprintf(w, "data: {\"state\":{%s}}\n\n", state)
				}
			}
		}))
		p := practice{
			practiceCommand: &practiceCommand{Region: "eu", Steps: []int{10, 50}, MaxRefused: 1, MaxLatency: time.Second},
			ops:             adminapi.Client{URL: node.URL, HTTP: node.Client()}, out: io.Discard,
			before: entered{there: 1, all: 2},
		}
		err := p.finish(t.Context(), p.steps(t.Context()))
		node.Close()
		close(calls)
		var made []string
		for call := range calls {
			made = append(made, call)
		}
		text, wantCalls, _ := strings.Cut(want, " [")
		if !strings.Contains(fmt.Sprint(err), text) || (wantCalls != "" && fmt.Sprint(made) != "["+wantCalls) {
			t.Errorf("with {%s}: %v %v, want %s", state, err, made, want)
		}
	}
}

// TestAPracticeShowsTrafficThatStays uses clients that follow neither DNS nor /v1/regions, as behind Route 53.
func TestAPracticeShowsTrafficThatStays(t *testing.T) {
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPut {
			fmt.Fprint(w, `{"switches":[{"Version":1}]}`)
			return
		}
		fmt.Fprint(w, `data: {"state":{"regions":[{"name":"eu","nodes":1}],"entries":{"eu":{"punches":20},"us":{"punches":30}}}}`+"\n\n")
	}))
	defer node.Close()
	var out strings.Builder
	p := practice{
		practiceCommand: &practiceCommand{Region: "eu", Steps: []int{100}, MaxLatency: time.Second},
		ops:             adminapi.Client{URL: node.URL, HTTP: node.Client()}, out: &out,
	}
	const want = "40% entered in eu"
	if err := p.steps(t.Context()); err != nil || !strings.Contains(out.String(), want) {
		t.Errorf("the report is %q (%v), want %q", out.String(), err, want)
	}
}

func TestAPracticePassesOnlyIfTrafficMoves(t *testing.T) {
	for _, c := range []struct {
		share         int
		before, after float64 // of 100 punches, those that enter in the region
		want          string
	}{
		{100, 28, 31, "is inconclusive: 31% of punches still entered in eu"},
		{100, 28, 15, "is inconclusive"},
		{100, 0, 0, "is inconclusive: no punch entered in eu"},
		{100, 28, 13, "passed"},
		{20, 50, 48, "is inconclusive"},
		{20, 50, 41, "passed"},
	} {
		var reported atomic.Bool
		node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			switch r.URL.Path {
			case "/regions/eu/practice":
				fmt.Fprint(w, `{"switches":[{"Version":1}]}`)
			case "/drills":
				reported.Store(true)
				fmt.Fprint(w, `{}`)
			default:
				fmt.Fprintf(w, `data: {"state":{"regions":[{"name":"eu","nodes":1}],"entries":{"eu":{"punches":%v},"us":{"punches":%v}}}}`+"\n\n",
					c.after, 100-c.after)
			}
		}))
		var out strings.Builder
		p := practice{
			practiceCommand: &practiceCommand{Region: "eu", Steps: []int{10, c.share}, MaxLatency: time.Second},
			ops:             adminapi.Client{URL: node.URL, HTTP: node.Client()}, out: &out,
			before: entered{there: c.before, all: 100},
		}
		err := p.finish(t.Context(), p.steps(t.Context()))
		node.Close()
		if err != nil || !strings.Contains(out.String(), "region eu is in service\nthe practice "+c.want) {
			t.Errorf("%+v: the command printed %q and returned %v, want no error", c, out.String(), err)
		}
		if want := c.want == "passed"; reported.Load() != want {
			t.Errorf("%+v: the console got a result: %t, want %t", c, reported.Load(), want)
		}
	}
}

func TestAPracticeAvoidsTheRush(t *testing.T) {
	c := practiceCommand{Steps: []int{50, 100}, Hold: 5 * time.Minute, Peaks: filepath.Join(t.TempDir(), "peaks.json")}
	peaks := `{"peaks":{"us":[{"zone":"UTC","from":"08:00","to":"09:00","days":["MON"]}]}}`
	if err := os.WriteFile(c.Peaks, []byte(peaks), 0o600); err != nil {
		t.Fatal(err)
	}
	eight := time.Date(2026, 1, 5, 8, 0, 0, 0, time.UTC)
	for minutes, rush := range map[int]bool{-11: false, -10: true, 30: true, 60: false} {
		err := c.checkPeaks(eight.Add(time.Duration(minutes) * time.Minute))
		if rush != (err != nil) || (rush && !strings.Contains(err.Error(), "the rush of us")) {
			t.Errorf("%d minutes after the rush begins: %v, want a refusal: %t", minutes, err, rush)
		}
	}
}
