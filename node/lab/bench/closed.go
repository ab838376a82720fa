package bench

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"sync"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/load"
	"github.com/punchclock/punchclock/node/punch"
)

// closedJob is a closed loop: patient callers on connections that stay open. Each of them sends its next request after
// the answer to the last. It finds how much a server can carry. It says nothing about waiting times under overload,
// because the callers slow down with the server.
type closedJob struct {
	Targets     []string          `json:"targets"` // base URLs, which the connections share
	Companies   []cluster.Company `json:"companies"`
	Connections int               `json:"connections"`
	// The job ends after Duration, or once Count punches are acknowledged if Count is not 0.
	Duration time.Duration `json:"duration"`
	Count    int           `json:"count"`
}

// closedResult counts punches.
type closedResult struct {
	Acknowledged int64         `json:"acknowledged"`
	Refused      int64         `json:"refused"`
	Took         time.Duration `json:"took"`
	P50          time.Duration `json:"p50"` // of requests
	P99          time.Duration `json:"p99"`
	LastRefusal  string        `json:"last_refusal,omitempty"`
}

// Rate is the acknowledged punches per second.
func (r *closedResult) Rate() float64 { return float64(r.Acknowledged) / r.Took.Seconds() }

const (
	// answerTimeout is more than a node's own limit for a punch.
	answerTimeout = 40 * time.Second
	// mostBroken connections in a row mean that the server is gone. Their pauses take 5 s.
	mostBroken = 250
	// refusalPause keeps a refused caller from taking the core of the generator.
	refusalPause = 20 * time.Millisecond
)

// runClosed runs the job in this process.
func runClosed(ctx context.Context, job *closedJob) (closedResult, error) {
	if len(job.Targets) == 0 || len(job.Companies) == 0 || job.Connections < 1 {
		return closedResult{}, fmt.Errorf("closed loop: %d targets, %d companies, %d connections", len(job.Targets), len(job.Companies), job.Connections)
	}
	l := &closedLoop{job: job, latency: hdrhistogram.New(1, int64(2*answerTimeout/time.Microsecond), 3)}
	began := time.Now()
	ctx, cancel := context.WithTimeout(ctx, job.Duration)
	defer cancel()
	var callers sync.WaitGroup
	for i := range job.Connections {
		callers.Go(func() {
			if err := l.call(ctx, i); err != nil {
				l.fail(err)
				cancel()
			}
		})
	}
	callers.Wait()
	l.result.Took = time.Since(began)
	l.result.P50 = time.Duration(l.latency.ValueAtQuantile(50)) * time.Microsecond
	l.result.P99 = time.Duration(l.latency.ValueAtQuantile(99)) * time.Microsecond
	if job.Count > 0 && l.err == nil && l.result.Acknowledged < int64(job.Count) {
		l.err = fmt.Errorf("closed loop: %d of %d punches were acknowledged within %s", l.result.Acknowledged, job.Count, job.Duration)
	}
	return l.result, l.err
}

// closedLoop is one run of a job.
type closedLoop struct {
	job *closedJob

	mu      sync.Mutex // guards the fields below
	begun   int        // punches under way or acknowledged
	latency *hdrhistogram.Histogram
	result  closedResult
	err     error
}

func (l *closedLoop) fail(err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.err = errors.Join(l.err, err)
}

// call is one caller on one connection.
func (l *closedLoop) call(ctx context.Context, number int) error {
	target, err := url.Parse(l.job.Targets[number%len(l.job.Targets)])
	if err != nil {
		return err
	}
	var c caller
	defer c.close()
	c.writer = newRequestWriter(target.Host, l.job, number)
	for broken := 0; ctx.Err() == nil && l.mayBegin(); {
		sent := time.Now()
		refusal, err := c.exchange(ctx, target.Host)
		if err == nil {
			broken = 0
		} else {
			broken++
			if broken == mostBroken {
				return fmt.Errorf("%s: %w", target, err)
			}
			// A node under overload ends connections.
			c.close()
			refusal = err.Error()
		}
		l.record(time.Since(sent), refusal)
		if refusal != "" {
			routine.Sleep(ctx, refusalPause)
		}
	}
	return nil
}

// record counts a request. It was acknowledged unless it has a refusal.
func (l *closedLoop) record(took time.Duration, refusal string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	_ = l.latency.RecordValue(max(1, took.Microseconds())) // the connection's deadline bounds it
	if refusal == "" {
		l.result.Acknowledged++
		return
	}
	l.result.Refused++
	l.result.LastRefusal = refusal
	l.begun-- // another punch takes its place
}

func (l *closedLoop) mayBegin() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.job.Count > 0 && l.begun >= l.job.Count {
		return false
	}
	l.begun++
	return true
}

// caller is a connection. Writing a prepared request and reading the answer costs a third of what net/http's client
// takes, and the generator has one core.
type caller struct {
	conn   net.Conn
	reader *bufio.Reader
	writer *requestWriter
}

func (c *caller) close() {
	if c.conn != nil {
		_ = c.conn.Close() // all answers are read
		c.conn = nil
	}
}

// exchange sends one request and returns the response, unless that is a receipt.
func (c *caller) exchange(ctx context.Context, addr string) (refusal string, err error) {
	if c.conn == nil {
		if c.conn, err = (&net.Dialer{Timeout: answerTimeout}).DialContext(context.WithoutCancel(ctx), "tcp", addr); err != nil {
			return "", err
		}
		c.reader = bufio.NewReaderSize(c.conn, 4<<10)
	}
	if err := c.conn.SetDeadline(time.Now().Add(answerTimeout)); err != nil {
		return "", err
	}
	if _, err := c.conn.Write(c.writer.next()); err != nil {
		return "", err
	}
	answer, err := http.ReadResponse(c.reader, nil)
	if err != nil {
		return "", err
	}
	body, err := io.ReadAll(answer.Body)
	if err = errors.Join(err, answer.Body.Close()); err != nil {
		return "", err
	}
	if answer.Close {
		c.close()
	}
	if answer.StatusCode == http.StatusCreated {
		return "", nil
	}
	return answer.Status + ": " + string(body[:min(len(body), 300)]), nil
}

// requestWriter makes requests of one caller. All of them have one length, so only the id and the employee change.
type requestWriter struct {
	request  []byte
	id       int // where the punch's id begins
	people   int // that take turns
	employee int
}

const (
	noID       = "00000000-0000-7000-8000-000000000000"
	noEmployee = "e000000"
	// employees of each company. A node refuses an employee who punches every second, so no employee comes twice soon.
	employees = 1_000_000
)

func newRequestWriter(host string, job *closedJob, number int) *requestWriter {
	company := job.Companies[number/len(job.Targets)%len(job.Companies)]
	w := &requestWriter{people: cmp.Or(company.Employees, employees)}
	w.employee = rand.IntN(w.people)
	body := `{"id":"` + noID + `","employee":"` + noEmployee + `","kind":"in"}`
	w.request = fmt.Appendf(nil, "POST /v1/punches HTTP/1.1\r\nHost: %s\r\nAuthorization: Bearer %s\r\n%sContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s",
		host, company.Token, load.BalancerHeader("http://"+host), len(body), body)
	w.id = bytes.Index(w.request, []byte(noID))
	return w
}

// next returns a request with a new id. The caller must have sent it before the next call.
func (w *requestWriter) next() []byte {
	const employeeAfter = len(noID) + len(`","employee":"e`)
	copy(w.request[w.id:], punch.NewID().String())
	w.employee++
	digits := strconv.AppendInt(nil, int64(employees+w.employee%w.people), 10)
	copy(w.request[w.id+employeeAfter:], digits[1:])
	return w.request
}
