package adminapi

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/punchclock/punchclock/region"
)

// Client calls a node's admin API with an operator's token.
type Client struct {
	URL   string // base URL of the listener
	Token string
	HTTP  *http.Client // http.DefaultClient when nil
}

// Status returns the cluster as the node sees it.
func (c Client) Status(ctx context.Context) (s Status, err error) {
	return s, c.do(ctx, http.MethodGet, "/status", nil, &s)
}

// Evacuate moves a percentage of a region's traffic elsewhere. With 100 it takes the region out of service.
func (c Client) Evacuate(ctx context.Context, name string, share int, r Request) ([]region.Switch, error) {
	return c.set(ctx, http.MethodPut, "/regions/"+name+"/evacuation", shareRequest{Request: r, Share: share})
}

// Restore puts a region back into service.
func (c Client) Restore(ctx context.Context, name string, gossipOnly bool) ([]region.Switch, error) {
	path := "/regions/" + name + "/evacuation"
	if gossipOnly {
		path += "?gossip_only"
	}
	return c.set(ctx, http.MethodDelete, path, nil)
}

// Degrade sets the level of degradation of a region, or of all.
func (c Client) Degrade(ctx context.Context, r DegradeRequest) ([]region.Switch, error) {
	return c.set(ctx, http.MethodPut, "/degradation", r)
}

func (c Client) set(ctx context.Context, method, path string, in any) ([]region.Switch, error) {
	var a Answer
	if err := c.do(ctx, method, path, in, &a); err != nil {
		return nil, err
	}
	if len(a.Switches) == 0 {
		return nil, errors.New("the node's answer has no switch")
	}
	return a.Switches, nil
}

func (c Client) do(ctx context.Context, method, path string, in, out any) error {
	ctx, cancel := context.WithTimeout(ctx, operatorTimeout+5*time.Second) // the node's own time limit must end first
	defer cancel()
	body, err := json.Marshal(in)
	if err != nil {
		return err
	}
	res, err := c.send(ctx, method, path, http.Header{}, bytes.NewReader(body))
	if err != nil {
		return err
	}
	defer res.Body.Close() //nolint:errcheck // read as far as it goes
	// The size limit leaves room for the status of thousands of nodes.
	text, err := io.ReadAll(io.LimitReader(res.Body, 4<<20))
	if err != nil {
		return err
	}
	return json.Unmarshal(text, out)
}

// send performs a request. It returns the response if the status is 200, and a *StatusError for any other status.
func (c Client) send(ctx context.Context, method, path string, header http.Header, body io.Reader) (*http.Response, error) {
	req, err := http.NewRequestWithContext(ctx, method, c.URL+path, body)
	if err != nil {
		return nil, err
	}
	req.Header = header
	req.Header.Set("Authorization", "Bearer "+c.Token)
	client := c.HTTP
	if client == nil {
		client = http.DefaultClient
	}
	res, err := client.Do(req)
	if err != nil || res.StatusCode == http.StatusOK {
		return res, err
	}
	defer res.Body.Close() //nolint:errcheck // read as far as it goes
	text, err := io.ReadAll(io.LimitReader(res.Body, 64<<10))
	if err != nil {
		return nil, err
	}
	var a Answer
	if json.Unmarshal(text, &a) != nil || a.Error == "" {
		a.Error = strings.TrimSpace(string(text))
	}
	return nil, &StatusError{Status: res.StatusCode, Text: a.Error}
}

// StatusError is an error response from the node.
type StatusError struct {
	Status int // the HTTP status code
	Text   string
}

func (e *StatusError) Error() string {
	return fmt.Sprintf("%d %s: %s", e.Status, http.StatusText(e.Status), e.Text)
}

// maxSilence is how long Events waits for an event before it gives up. Events come once a second, and a frozen node must
// not look healthy.
const maxSilence = 5 * time.Second

// maxEvent is the size limit of a console event. It has room for thousands of nodes and some minutes of plot points.
const maxEvent = 16 << 20

// Events calls do with the data of each event of the console, until the node ends the stream, ctx ends or do fails. It
// begins after the event with the id last, and returns the id of the latest event.
func (c Client) Events(ctx context.Context, last string, do func(data []byte) error) (string, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	watchdog := time.AfterFunc(maxSilence, cancel)
	defer watchdog.Stop()
	res, err := c.send(ctx, http.MethodGet, "/console/events", http.Header{"Last-Event-Id": {last}}, http.NoBody)
	if err != nil {
		return last, err
	}
	defer res.Body.Close() //nolint:errcheck // read as far as it goes
	lines := bufio.NewScanner(res.Body)
	lines.Buffer(nil, maxEvent)
	for lines.Scan() {
		if id, ok := bytes.CutPrefix(lines.Bytes(), []byte("id: ")); ok {
			last = string(id)
		}
		if data, ok := bytes.CutPrefix(lines.Bytes(), []byte("data: ")); ok {
			watchdog.Reset(maxSilence)
			if err := do(data); err != nil {
				return last, err
			}
		}
	}
	return last, lines.Err()
}
