package client

import (
	"context"
	"encoding/json/v2"
	"fmt"

	"github.com/punchclock/punchclock/node/punch"
)

// Call sends a JSON request to a route that has no method of its own, with the client's retries and failover, so the
// request must be safe to repeat. path includes the query, and body may be nil. The response, of at most 4 MiB, is decoded
// into result unless that is nil. Errors are *Error.
func (c *Client) Call(ctx context.Context, method, path string, body, result any) error {
	var encoded []byte
	if body != nil {
		var err error
		if encoded, err = json.Marshal(body); err != nil {
			return &Error{Code: punch.Invalid, Final: true, Detail: "the body cannot be encoded", Err: err}
		}
	}
	_, failure := c.do(ctx, c.cfg.AttemptTimeout, func(ctx context.Context, endpoint string) *Error {
		answer, err := c.send(ctx, endpoint, method, path, encoded, maxBatchBytes)
		if err != nil || result == nil {
			return err
		}
		if err := json.Unmarshal(answer.body, result); err != nil {
			return noAnswer(answer.status, fmt.Errorf("decode the response: %w", err))
		}
		return nil
	})
	if failure != nil { // a nil *Error in an error is not nil
		failure.call = true
		return failure
	}
	return nil
}
