package bench

import (
	"bufio"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json/v2"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/load"
	"github.com/punchclock/punchclock/node/lab/visit"
	"github.com/punchclock/punchclock/node/punch"
)

// visitJob is an open loop of visits at random times. Nobody retries: a retry would take the place of a new visitor.
type visitJob struct {
	URL          string
	Authority    string // the CA's file, if each visit is a phone with a TLS connection of its own
	Today        time.Time
	Employees    int
	First, Count int // see whoComes
	Length       time.Duration
	WorkerChecks float64 // the share of visits, from 0 to 1, in which the browser checks its service worker
	PressOnly    bool    // a visit has neither its read nor that check
}

// checksWorker spreads the checks evenly over the visits.
func (j *visitJob) checksWorker(n int) bool {
	return !j.PressOnly && int(float64(n+1)*j.WorkerChecks) > int(float64(n)*j.WorkerChecks)
}

type visitResult struct {
	Visits, Receipts int
	Reads            int           // that were answered
	P99              time.Duration // from the press to the receipt; a press without one counts as its caller's whole patience
	Failure          string        // of the first visit whose read or press failed
	Void             string
}

type visitors struct {
	*visitJob
	transport *http.Transport
	workerTag string

	mu        sync.Mutex // guards the fields below
	result    visitResult
	latencies []time.Duration
	late      int
}

// visitSlack is how late the generator may begin one visit in twenty.
const visitSlack = 100 * time.Millisecond

func runVisits(ctx context.Context, j *visitJob) (visitResult, error) {
	roots, err := readRoots(j.Authority)
	if err != nil {
		return visitResult{}, err
	}
	v := &visitors{visitJob: j, transport: &http.Transport{
		MaxIdleConnsPerHost: maxInFlight, TLSClientConfig: &tls.Config{RootCAs: roots}, ForceAttemptHTTP2: true,
	}}
	defer v.transport.CloseIdleConnections()
	v.workerTag, _ = v.call(ctx, v.transport, visit.WorkerCheck, "", "") // without the tag, checks only cost more
	random := rand.New(rand.NewPCG(uint64(j.First), 0))
	times := make([]time.Duration, j.Count)
	for i := range times {
		times[i] = time.Duration(random.Int64N(int64(j.Length)))
	}
	slices.Sort(times)
	began := time.Now()
	var underWay sync.WaitGroup
	for i := 0; i < j.Count && ctx.Err() == nil; i++ {
		due := began.Add(times[i])
		time.Sleep(time.Until(due))
		underWay.Go(func() { v.visit(ctx, j.First+i, time.Since(due) > visitSlack) })
	}
	underWay.Wait()
	v.result.P99 = p99Of(v.latencies)
	if v.late > v.result.Visits/20 {
		v.result.Void = fmt.Sprintf("the generator began %d of %d visits late", v.late, v.result.Visits)
	}
	return v.result, ctx.Err()
}

func p99Of(times []time.Duration) time.Duration {
	if len(times) == 0 {
		return 0
	}
	slices.Sort(times)
	return times[len(times)*99/100]
}

func (v *visitors) visit(ctx context.Context, n int, late bool) {
	employee, earlier := whoComes(n, v.Employees)
	token := sessionToken(employee)
	via := v.transport
	if v.Authority != "" {
		via = via.Clone()
		via.DialContext = phoneDialer(employee).DialContext
		defer via.CloseIdleConnections()
	}
	var readErr error
	if !v.PressOnly {
		_, readErr = v.call(ctx, via, visit.Read(employee, v.Today), token, "")
	}
	pressed := time.Now()
	body := fmt.Sprintf(`{"id":%q,"employee":%q,"kind":%q}`, punch.NewID(), employeeID(employee), []punch.Kind{punch.In, punch.Out}[earlier%2])
	_, pressErr := v.call(ctx, via, visit.Press, token, body)
	took := time.Since(pressed)
	if v.checksWorker(n) {
		_, _ = v.call(ctx, via, visit.WorkerCheck, "", "") // nobody notices its failure
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	v.result.Visits++
	if late {
		v.late++
	}
	if err := cmp.Or(pressErr, readErr); err != nil && v.result.Failure == "" {
		v.result.Failure = err.Error()
	}
	if !v.PressOnly && readErr == nil {
		v.result.Reads++
	}
	if pressErr == nil {
		v.result.Receipts++
	} else {
		took = impatience
	}
	v.latencies = append(v.latencies, took)
}

// phoneDialer gives each employee a loopback address, because the handshakes of one address share its turns.
func phoneDialer(employee int) *net.Dialer {
	return &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, byte(2+employee>>16), byte(employee>>8), byte(employee))}}
}

// call returns the ETag of the response. With a body it posts.
func (v *visitors) call(ctx context.Context, via http.RoundTripper, path, token, body string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, impatience)
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, v.URL+path, strings.NewReader(body))
	if err != nil {
		return "", err
	}
	r.Header = load.BrowserHeader(strings.Replace(v.URL, "https:", "http:", 1))
	if token == "" {
		r.Header.Set("If-None-Match", v.workerTag)
	} else {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	if body != "" {
		r.Method = http.MethodPost
		r.Header.Set("Content-Type", "application/json")
	}
	res, err := via.RoundTrip(r)
	if err != nil {
		return "", err
	}
	defer res.Body.Close() //nolint:errcheck // only read
	if res.StatusCode >= http.StatusBadRequest {
		var problem struct {
			Detail string `json:"detail"`
		}
		_ = json.UnmarshalRead(res.Body, &problem) // the status says enough without it
		return "", fmt.Errorf("%s: %d %s", r.URL.Path, res.StatusCode, problem.Detail)
	}
	_, err = io.Copy(io.Discard, res.Body)
	return res.Header.Get("ETag"), err
}

// watchJob is managers who have Today open. Like the page, each follows the company's events and reads again after one.
type watchJob struct {
	URL       string
	Authority string // the CA's file, if the node terminates TLS
	Managers  []int
}

const (
	todayPath  = "/v1/days?limit=100"
	todayPause = 5 * time.Second // the least time between two reads
)

// runWatch runs until ctx ends, or until a manager is denied access.
func runWatch(ctx context.Context, j *watchJob) error {
	roots, err := readRoots(j.Authority)
	if err != nil {
		return err
	}
	client := &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: len(j.Managers), TLSClientConfig: &tls.Config{RootCAs: roots}}}
	defer client.CloseIdleConnections()
	managers, ctx := errgroup.WithContext(ctx)
	for _, manager := range j.Managers {
		token := sessionToken(manager)
		changed := make(chan struct{}, 1)
		managers.Go(func() (err error) {
			for open := true; open && err == nil; open = routine.Sleep(ctx, todayPause) {
				err = followEvents(ctx, client, j.URL, token, changed)
			}
			return err
		})
		managers.Go(func() error {
			for open := true; open; open = routine.Sleep(ctx, todayPause) {
				select {
				case <-changed:
				case <-time.After(time.Minute):
				case <-ctx.Done():
				}
				_ = readPage(ctx, client, j.URL+todayPath, token) // a busy node may refuse it
			}
			return nil
		})
		if !routine.Sleep(ctx, todayPause/watchers) {
			break
		}
	}
	return managers.Wait()
}

// followEvents signals each event, and each attempt to connect because the page polls while it has no stream.
func followEvents(ctx context.Context, client *http.Client, url, token string, changed chan<- struct{}) error {
	signal := func() {
		select {
		case changed <- struct{}{}:
		default:
		}
	}
	signal()
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, url+"/v1/days/events", nil)
	if err != nil {
		return err
	}
	r.Header.Set("Authorization", "Bearer "+token)
	res, err := client.Do(r)
	if err != nil {
		return ctx.Err() // an overloaded node resets connections
	}
	defer res.Body.Close() //nolint:errcheck // only read
	if res.StatusCode/100 == 4 && res.StatusCode != http.StatusTooManyRequests {
		return fmt.Errorf("%s: %s", r.URL, res.Status)
	}
	for lines := bufio.NewScanner(res.Body); lines.Scan(); {
		if strings.HasPrefix(lines.Text(), "data:") {
			signal()
		}
	}
	return nil
}
