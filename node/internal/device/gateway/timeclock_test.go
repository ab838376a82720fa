package gateway_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

// timeClock is a simulated terminal. As real firmware does, it keeps its events and a position behind the last
// acknowledged one. It repeats a request until the answer has the number of its lines.
type timeClock struct {
	t      *testing.T
	url    string // server address and path, as a person types them
	serial string
	old    bool // old firmware reads the stamp as a number, and sends its whole memory after each handshake
	most   int  // events in one request

	memory []string
	sent   int // the position
	http   http.Client
}

// punch adds an event to the memory. at is what the terminal's clock shows.
func (c *timeClock) punch(user int, at time.Time, state int) {
	c.memory = append(c.memory, fmt.Sprintf("%d\t%s\t%d\t1\t0\t0\t0\t", user, at.Format(time.DateTime), state))
}

func (c *timeClock) ask(ctx context.Context, method, action, query, body string) (string, error) {
	r, err := http.NewRequestWithContext(ctx, method, c.url+"/iclock/"+action+"?SN="+c.serial+query, strings.NewReader(body))
	if err != nil {
		return "", err
	}
	r.Header.Set("User-Agent", "iClock Proxy/1.09")
	answer, err := c.http.Do(r)
	if err != nil {
		return "", err
	}
	defer answer.Body.Close() //nolint:errcheck // it was only read
	text, err := io.ReadAll(answer.Body)
	if err == nil && answer.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s", answer.Status, text)
	}
	return string(text), err
}

// start makes the handshake, as after a power cut.
func (c *timeClock) start(ctx context.Context) error {
	text, err := c.ask(ctx, http.MethodGet, "cdata", "&options=all&pushver=2.2.14&language=69", "")
	if err != nil {
		return err
	}
	if !strings.HasPrefix(text, "GET OPTION FROM: "+c.serial+"\n") {
		return fmt.Errorf("the handshake is %q", text)
	}
	for line := range strings.SplitSeq(text, "\n") {
		if stamp, found := strings.CutPrefix(line, "ATTLOGStamp="); found {
			n, err := strconv.Atoi(stamp)
			if err == nil || c.old {
				c.sent = min(n, len(c.memory))
			}
		}
	}
	return nil
}

// upload sends the next part of the memory.
func (c *timeClock) upload(ctx context.Context) error {
	part := c.memory[c.sent:min(len(c.memory), c.sent+c.most)]
	answer, err := c.ask(ctx, http.MethodPost, "cdata", fmt.Sprintf("&table=ATTLOG&Stamp=%d", c.sent+len(part)), strings.Join(part, "\n")+"\n")
	if err != nil {
		return err
	}
	if answer != fmt.Sprintf("OK: %d", len(part)) {
		return fmt.Errorf("the answer to %d lines is %q", len(part), answer)
	}
	c.sent += len(part)
	return nil
}

// empty sends the memory until all of it is acknowledged. repair is called after each failure.
func (c *timeClock) empty(ctx context.Context, repair func(error)) {
	c.t.Helper()
	for started := false; !started || c.sent < len(c.memory); {
		var err error
		if started {
			err = c.upload(ctx)
		} else if err = c.start(ctx); err == nil {
			started = true
		}
		switch {
		case ctx.Err() != nil:
			c.t.Fatalf("%d of %d events are acknowledged: %v", c.sent, len(c.memory), errors.Join(err, ctx.Err()))
		case err != nil:
			repair(err)
			started = false
		}
	}
}

// users returns the users in the memory.
func (c *timeClock) users() (list []string) {
	for _, line := range c.memory {
		user, _, _ := strings.Cut(line, "\t")
		list = append(list, user)
	}
	slices.Sort(list)
	return slices.Compact(list)
}
