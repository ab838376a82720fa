package gateway_test

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"go.opentelemetry.io/otel/metric/noop"

	"github.com/punchclock/punchclock/node/client/clienttest"
	"github.com/punchclock/punchclock/node/internal/device/gateway"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// badLine stands between a terminal and the gateway. It loses answers and cuts requests in the middle.
type badLine struct {
	proxy  *httputil.ReverseProxy
	random *rand.Rand
	good   atomic.Bool
}

func (b *badLine) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	what := b.random.IntN(3) // a terminal sends one request at a time
	switch {
	case b.good.Load() || what == 0:
		b.proxy.ServeHTTP(w, r)
	case what == 1: // the gateway has the request, the terminal gets no answer
		b.proxy.ServeHTTP(deaf{w}, r)
		panic(http.ErrAbortHandler)
	default: // the power goes in the middle of the request
		r.Body = io.NopCloser(io.MultiReader(io.LimitReader(r.Body, r.ContentLength*2/3), broken{}))
		b.proxy.ServeHTTP(deaf{w}, r)
		panic(http.ErrAbortHandler)
	}
}

type deaf struct{ http.ResponseWriter }

func (deaf) Write(b []byte) (int, error) { return len(b), nil }
func (deaf) WriteHeader(int)             {}

type broken struct{}

func (broken) Read([]byte) (int, error) { return 0, io.ErrUnexpectedEOF }

// TestEachEventIsRecordedOnce has a terminal with a wrong clock on a bad line, and old firmware that sends its whole
// memory after each failure.
func TestEachEventIsRecordedOnce(t *testing.T) {
	for _, old := range []bool{false, true} {
		t.Run(fmt.Sprint("old firmware ", old), func(t *testing.T) {
			ctx, service := within(t, time.Minute), clienttest.NewService()
			gatewayURL, _ := mustServe(t, config(t.TempDir()), service.MustServe(t, "us-east-n1", time.Now))
			target, err := url.Parse(gatewayURL)
			if err != nil {
				t.Fatal(err)
			}
			line := &badLine{proxy: httputil.NewSingleHostReverseProxy(target), random: rand.New(rand.NewPCG(7, 7))}
			line.proxy.ErrorLog = slog.NewLogLogger(slog.DiscardHandler, slog.LevelDebug)
			line.proxy.Transport = &http.Transport{DisableKeepAlives: true}
			server := &http.Server{Handler: line, ReadHeaderTimeout: time.Minute}
			l, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				t.Fatal(err)
			}
			go func() { _ = server.Serve(l) }()
			t.Cleanup(func() { _ = server.Close() })

			c := &timeClock{t: t, url: "http://" + l.Addr().String() + "/t/" + secret, serial: serial, old: old, most: 7}
			clock := time.Date(2026, 11, 27, 23, 59, 0, 0, time.UTC)
			for i := range 60 {
				switch i {
				case 20:
					clock = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC) // the battery is empty
				case 30:
					clock = time.Date(2026, 11, 27, 23, 58, 0, 0, time.UTC) // a person sets the clock
				}
				clock = clock.Add(time.Duration(i%3) * 20 * time.Second)
				c.punch(i%5, clock, i%6)
			}
			failures := 0
			c.empty(ctx, func(error) {
				if failures++; failures == 15 {
					line.good.Store(true)
				}
			})
			if failures == 0 {
				t.Error("the line was never bad")
			}
			mustHold(ctx, t, service, c)
		})
	}
}

// TestAWeekOfMemoryIsOneRequest sends many events at once while the service is away. A second gateway sends them, and gets
// all of them again.
func TestAWeekOfMemoryIsOneRequest(t *testing.T) {
	longtest.Skip(t, "it reads a week of punches")
	ctx, service, cfg := within(t, time.Minute), clienttest.NewService(), config(t.TempDir())
	api := service.MustServe(t, "us-east-n1", time.Now)
	service.Set(clienttest.Trouble{Reset: true})
	c := &timeClock{t: t, serial: serial, most: 10_000}
	for i := range 1500 {
		c.punch(i%50, time.Date(2026, 11, 23, 6, 0, 13*i, 0, time.UTC), i%2)
	}
	never := func(err error) { t.Fatal(err) }
	url, stop := mustServe(t, cfg, api)
	c.url = url + "/t/" + secret
	c.empty(ctx, never)
	stop()
	service.Set(clienttest.Trouble{})
	url, _ = mustServe(t, cfg, api)
	c.url, c.old = url+"/t/"+secret, true // old firmware sends its whole memory after a handshake
	c.empty(ctx, never)
	mustHold(ctx, t, service, c)
}

// The environment of a gateway that kills itself.
const (
	victimFolder  = "GATEWAY_VICTIM_FOLDER"
	victimService = "GATEWAY_VICTIM_SERVICE"
	victimMoment  = "GATEWAY_VICTIM_MOMENT"
)

// The moments at which a victim kills itself.
const (
	whileReading  = "reading"
	beforeAnswer  = "before the answer"
	neverByItself = "never"
)

// victim runs a gateway that prints its address and kills itself at a moment of an upload. It returns its exit status.
func victim() int {
	moment := os.Getenv(victimMoment)
	c, err := sender(os.Getenv(victimService))
	if err != nil {
		panic(err)
	}
	g, err := gateway.New(config(os.Getenv(victimFolder)), gateway.Deps{
		Sender: c, Log: slog.New(slog.NewTextHandler(os.Stderr, nil)), Clock: time.Now, Meter: noop.NewMeterProvider(),
	})
	if err != nil {
		panic(err)
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		panic(err)
	}
	fmt.Println(l.Addr())
	if moment == neverByItself {
		if err := g.Serve(context.Background(), l); err != nil {
			panic(err)
		}
		return 0
	}
	server := &http.Server{ReadHeaderTimeout: time.Minute, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost && moment == whileReading {
			r.Body = io.NopCloser(io.MultiReader(io.LimitReader(r.Body, r.ContentLength/2), death{}))
		}
		if r.Method == http.MethodPost && moment == beforeAnswer {
			w = grave{w}
		}
		g.ServeHTTP(w, r)
	})}
	_ = server.Serve(l)
	return 1
}

func die() {
	if self, err := os.FindProcess(os.Getpid()); err == nil {
		_ = self.Kill() // SIGKILL
	}
	select {} // until it takes effect
}

type death struct{}

func (death) Read([]byte) (int, error) { die(); return 0, nil }

type grave struct{ http.ResponseWriter }

func (grave) Write([]byte) (int, error) { die(); return 0, nil }

// mustStart starts a victim and returns its URL.
func mustStart(t *testing.T, folder, service, moment string) (url string, end func()) {
	t.Helper()
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), victimFolder+"="+folder, victimService+"="+service, victimMoment+"="+moment)
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	addr, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	return "http://" + strings.TrimSpace(addr), func() {
		_ = cmd.Process.Kill() // it may be dead
		_ = cmd.Wait()         // its status is that of a killed process
	}
}

// TestAKilledGatewayLosesNothing kills the process while it reads an upload, and after it has stored one but before the
// terminal hears of it.
func TestAKilledGatewayLosesNothing(t *testing.T) {
	ctx, service, folder := within(t, time.Minute), clienttest.NewService(), t.TempDir()
	api := service.MustServe(t, "us-east-n1", time.Now)
	c := &timeClock{t: t, serial: serial, most: 20, http: http.Client{Transport: &http.Transport{DisableKeepAlives: true}}}
	for i := range 60 {
		c.punch(i%7, time.Date(2026, 11, 27, 8, i, 0, 0, time.UTC), punchState(i))
	}
	moments := []string{beforeAnswer, whileReading, beforeAnswer, neverByItself}
	start := func() (end func()) {
		c.url, end = mustStart(t, folder, api, moments[0])
		c.url += "/t/" + secret
		moments = moments[1:]
		return end
	}
	end := start()
	defer func() { end() }()
	c.empty(ctx, func(err error) {
		if len(moments) == 0 {
			t.Fatal(err)
		}
		end()
		end = start()
	})
	if len(moments) > 0 {
		t.Errorf("the gateway was not killed at %q", moments)
	}
	mustHold(ctx, t, service, c)
}

// punchState cycles through the states of terminals.
func punchState(i int) int { return []int{0, 1, 2, 3, 4, 5, 255}[i%7] }

// TestAFailingDiskIsNoAcknowledgement takes the outbox away from the gateway and gives it back.
func TestAFailingDiskIsNoAcknowledgement(t *testing.T) {
	cfg := config(t.TempDir())
	g := mustGateway(t, cfg)
	waiting := cfg.Folder + "/" + serial + "/waiting"
	if err := os.Rename(waiting, waiting+".away"); err != nil {
		t.Fatal(err)
	}
	const target, text = "/t/" + secret + "/iclock/cdata?table=ATTLOG&Stamp=1&SN=" + serial, "7\t2026-11-28 08:51:00\t0\t1\n"
	if w := ask(g, http.MethodPost, target, "", text); w.Code != http.StatusServiceUnavailable || strings.Contains(w.Body.String(), "OK") {
		t.Errorf("without a disk the answer is %d %q", w.Code, w.Body)
	}
	if err := os.Rename(waiting+".away", waiting); err != nil {
		t.Fatal(err)
	}
	if w := ask(g, http.MethodPost, target, "", text); w.Code != http.StatusOK || w.Body.String() != "OK: 1" {
		t.Errorf("with the disk the answer is %d %q", w.Code, w.Body)
	}
	list, err := mustOutbox(t, cfg).List(t.Context())
	if err != nil || len(list) != 1 || list[0].Kind != punch.In {
		t.Errorf("the outbox has %+v, %v", list, err)
	}
}
