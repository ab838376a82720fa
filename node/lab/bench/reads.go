package bench

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
)

// readJob reads a page of the public API again and again.
type readJob struct {
	URLs    []string `json:"urls"` // which the readers share
	Token   string   `json:"token"`
	Readers int      `json:"readers"`
	// Every is the time from one request of a reader to the next one. Late answers do not move the next request, so a
	// slow service cannot hide its slowness.
	Every time.Duration `json:"every"`
	// Duration is how long requests begin. With 0 each reader reads once.
	Duration time.Duration `json:"duration"`
}

type readResult struct {
	Answers int           `json:"answers"`
	Lines   int           `json:"lines"` // of all answers
	Took    time.Duration `json:"took"`
	Mean    time.Duration `json:"mean"`
	P50     time.Duration `json:"p50"` // from the time of a request until its whole answer
	P95     time.Duration `json:"p95"`
	P99     time.Duration `json:"p99"`
}

// readTimeout is the longest time of an export.
const readTimeout = 10 * time.Minute

// runReads runs the job in this process. A refusal ends it.
func runReads(ctx context.Context, j *readJob) (result readResult, err error) {
	client := http.Client{Timeout: readTimeout, Transport: &http.Transport{MaxIdleConnsPerHost: j.Readers}}
	defer client.CloseIdleConnections()
	latency := hdrhistogram.New(1, int64(readTimeout/time.Microsecond), 3)
	var mu sync.Mutex // guards latency, result and err
	began := time.Now()
	var readers sync.WaitGroup
	for i := range j.Readers {
		readers.Go(func() {
			due := began.Add(j.Every * time.Duration(i) / time.Duration(j.Readers)) // not all at once
			for ctx.Err() == nil {
				time.Sleep(time.Until(due)) // the pause of a person
				lines, failed := readPage(ctx, &client, j.URLs[i%len(j.URLs)], j.Token)
				mu.Lock()
				if failed != nil {
					err = failed
				}
				result.Answers++
				result.Lines += lines
				_ = latency.RecordValue(time.Since(due).Microseconds()) // the client's limit is in its range
				ended := err != nil
				mu.Unlock()
				if due = due.Add(j.Every); ended || due.Sub(began) >= j.Duration {
					return
				}
			}
		})
	}
	readers.Wait()
	result.Took = time.Since(began)
	result.Mean = time.Duration(latency.Mean()) * time.Microsecond
	result.P50 = time.Duration(latency.ValueAtQuantile(50)) * time.Microsecond
	result.P95 = time.Duration(latency.ValueAtQuantile(95)) * time.Microsecond
	result.P99 = time.Duration(latency.ValueAtQuantile(99)) * time.Microsecond
	return result, err
}

// readPage reads a whole answer and counts its lines.
func readPage(ctx context.Context, client *http.Client, url, token string) (lines int, err error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return 0, err
	}
	r.Header.Set("Authorization", "Bearer "+token)
	res, err := client.Do(r)
	if err != nil {
		return 0, err
	}
	defer res.Body.Close() //nolint:errcheck // only read
	buffer := make([]byte, 64<<10)
	for {
		n, err := res.Body.Read(buffer)
		if res.StatusCode != http.StatusOK {
			return 0, fmt.Errorf("%s: %s: %s", url, res.Status, buffer[:n])
		}
		lines += bytes.Count(buffer[:n], []byte("\n"))
		if err == io.EOF {
			return lines, nil
		}
		if err != nil {
			return lines, err
		}
	}
}
