package bench

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"time"
)

// readJob reads a page of the public API once.
type readJob struct {
	URL   string `json:"url"`
	Token string `json:"token"`
}

// readTimeout is the longest time of an export.
const readTimeout = 10 * time.Minute

// runRead returns the time until the whole response has arrived.
func runRead(ctx context.Context, j *readJob) (time.Duration, error) {
	client := &http.Client{Timeout: readTimeout}
	defer client.CloseIdleConnections()
	began := time.Now()
	err := readPage(ctx, client, j.URL, j.Token)
	return time.Since(began), err
}

// readPage reads a whole response, and discards it.
func readPage(ctx context.Context, client *http.Client, url, token string) error {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	r.Header.Set("Authorization", "Bearer "+token)
	res, err := client.Do(r)
	if err != nil {
		return err
	}
	defer res.Body.Close() //nolint:errcheck // only read
	if res.StatusCode != http.StatusOK {
		problem, _ := io.ReadAll(res.Body) // the status says enough without it
		return fmt.Errorf("%s: %s: %s", url, res.Status, problem)
	}
	_, err = io.Copy(io.Discard, res.Body)
	return err
}
