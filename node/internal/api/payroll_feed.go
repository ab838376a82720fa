package api

import (
	"context"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/plumbing/times"
	"github.com/punchclock/punchclock/node/punch"
)

// Feed reads the numbered changes of companies. Its errors are *punch.Error.
type Feed interface {
	// Changes returns at most limit changes after a number, in order and without a gap.
	Changes(ctx context.Context, company string, after int64, limit int) ([]feed.Change, error)
	// Wait blocks until the company has a change whose number is greater than after, and returns the latest number. If
	// ctx ends first, it returns after.
	Wait(ctx context.Context, company string, after int64) (last int64, err error)
}

const (
	// maxChanges bounds the changes of a response. The store also bounds their size.
	maxChanges     = 1000
	defaultChanges = 200
	// maxChangesWait is below the write timeout of the listener, and below the idle timeout of most proxies.
	maxChangesWait = 30 * time.Second
	// changesWaitSlice is how soon a waiting caller learns that the node drains.
	changesWaitSlice = time.Second
)

type changesQuery struct {
	after int64
	limit int
	wait  time.Duration
}

// parseChangesQuery reads after, limit and wait.
func parseChangesQuery(raw string) (q changesQuery, err error) {
	q.limit = defaultChanges
	values, err := url.ParseQuery(raw)
	if err != nil {
		return q, punch.Errorf(punch.Invalid, "the URL's query string is malformed")
	}
	for name, given := range values {
		if len(given) > 1 {
			return q, punch.InvalidField(name[:min(len(name), punch.MaxName)], "must appear only once")
		}
		value := given[0]
		switch name {
		case "after":
			if q.after, err = strconv.ParseInt(value, 10, 64); err != nil || q.after < 0 {
				return q, punch.InvalidField("after", "must be the number of a change, or 0")
			}
		case "limit":
			if q.limit, err = strconv.Atoi(value); err != nil || q.limit < 1 || q.limit > maxChanges {
				return q, punch.InvalidField("limit", "must be 1 to %d", maxChanges)
			}
		case "wait":
			if q.wait, err = time.ParseDuration(value); err != nil || q.wait < 0 || q.wait > maxChangesWait {
				return q, punch.InvalidField("wait", "must be a time from 0s to 30s")
			}
		default:
			return q, punch.InvalidField(name[:min(len(name), punch.MaxName)], "is not a parameter of this path")
		}
	}
	return q, nil
}

// changes answers GET /v1/changes. With the parameter wait it is a long poll: if there is no change yet, it waits for one
// and reads again. While it waits, the request counts towards pollQuota but not towards the limit on concurrent reads.
func (a *API) changes(c *call) (reply, error) {
	q, err := parseChangesQuery(c.r.URL.RawQuery)
	if err != nil {
		return reply{}, err
	}
	list, err := a.readChanges(c, q)
	if err != nil {
		return reply{}, feedError(err)
	}
	if len(list) == 0 && q.wait > 0 {
		if err := a.awaitChange(c, q); err != nil {
			return reply{}, err
		}
		// If access has ended during the wait, the caller gets no change now and the reason with its next request.
		if a.reauthorize(c) != nil {
			return reply{status: http.StatusOK}, writeChanges(c, q.after, nil)
		}
		if list, err = a.readChanges(c, q); err != nil {
			return reply{}, feedError(err)
		}
	}
	return reply{status: http.StatusOK}, writeChanges(c, q.after, list)
}

func (a *API) readChanges(c *call, q changesQuery) ([]feed.Change, error) {
	held, err := c.take(c.limits.short)
	if err != nil {
		return nil, err
	}
	defer held.release()
	return a.deps.Feed.Changes(c.ctx, c.caller.Company, q.after, q.limit)
}

// awaitChange waits until there is a change, the time is over, or the node drains.
func (a *API) awaitChange(c *call, q changesQuery) error {
	held, err := c.take(c.limits.costly)
	if err != nil {
		return err
	}
	defer held.release()
	// The time since the request arrived is deducted, because it may already have waited at a peer that then failed.
	end := time.Now().Add(q.wait - max(0, a.deps.Clock().Sub(c.at)))
	for !a.deps.Draining() && c.ctx.Err() == nil && time.Now().Before(end) {
		ctx, cancel := context.WithDeadline(c.ctx, times.Earlier(end, time.Now().Add(changesWaitSlice)))
		last, err := a.deps.Feed.Wait(ctx, c.caller.Company, q.after)
		cancel()
		if err != nil || last > q.after {
			return err
		}
	}
	return nil
}

// writeChanges writes the changes, and the number that the caller should pass as after in its next request.
func writeChanges(c *call, after int64, list []feed.Change) error {
	b := append(c.buf.AvailableBuffer(), `{"changes":[`...)
	for i := range list {
		text, err := list[i].JSON("")
		if err != nil {
			// A stored document is not valid JSON. The request fails, because a caller must never skip a change.
			return punch.Retryable(punch.Unavailable, time.Minute, "a stored change cannot be read; tell the operator", err)
		}
		if i > 0 {
			b = append(b, ',')
		}
		b = append(b, text...)
		after = list[i].Seq
	}
	b = strconv.AppendInt(append(b, `],"next":`...), after, 10)
	c.buf.Write(append(b, '}'))
	return nil
}

// feedError gives an uncoded error a message about changes.
func feedError(err error) error {
	if punch.CodeOf(readError(err)) != punch.Unavailable {
		return err
	}
	return punch.Retryable(punch.Unavailable, time.Second, "the changes cannot be read right now; ask again with the same number", err)
}
