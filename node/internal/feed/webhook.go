package feed

import (
	"context"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
	"github.com/punchclock/punchclock/node/punch"
)

// Webhook is an address that is told of each change of a company.
type Webhook struct {
	Home    string // region in which its rows lie
	Company string
	Name    string
	URL     string
	Secret  string
	// NextSeq is the number of the first change that no sender has picked up. Each earlier change was delivered or has a
	// Delivery.
	NextSeq int64
	// OldSecret is the previous secret, which also signs deliveries during the overlap after a rotation. It is empty
	// otherwise.
	OldSecret string
}

// States of a delivery.
const (
	Waiting = "waiting"
	Dead    = "dead"
)

// Delivery is a change that a webhook has not accepted.
type Delivery struct {
	Seq       int64
	Employee  string
	State     string // Waiting or Dead
	Attempts  int
	NextAt    time.Time
	LastError string
}

// CheckWebhook names the field that is wrong. private allows plain HTTP, for receivers within a network.
func CheckWebhook(name, address string, private bool) error {
	if !punch.ValidSource(name) {
		return punch.InvalidField("webhook", punch.NameRule)
	}
	u, err := url.Parse(address)
	switch {
	case err != nil || u.Host == "" || len(address) > 2000:
		return punch.InvalidField("url", "must be an https URL of at most 2000 characters")
	case u.User != nil:
		// Credentials in the URL would show up in listings and logs.
		return punch.InvalidField("url", "must not contain a user or a password; receivers check the signature")
	case u.Scheme != "https" && (u.Scheme != "http" || !private):
		return punch.InvalidField("url", "must begin with https")
	default:
		return nil
	}
}

// deliveryID identifies a delivery. It is the same for all attempts and after a replay, so that receivers can drop
// duplicates. A test has no number, so the time at which it was asked for identifies it.
func deliveryID(w *Webhook, c *Change) string {
	if c.Kind == webhooks.TestKind {
		return w.Company + "/" + w.Name + "/test-" + strconv.FormatInt(c.At.UnixMicro(), 10)
	}
	return w.Company + "/" + w.Name + "/" + strconv.FormatInt(c.Seq, 10)
}

// wireChange is a change as callers and webhooks get it.
type wireChange struct {
	Company  string         `json:"company,omitempty"`
	Seq      int64          `json:"seq"`
	Kind     string         `json:"kind"`
	Employee string         `json:"employee,omitempty"`
	Date     string         `json:"date,omitempty"`
	At       string         `json:"at"`
	Document jsontext.Value `json:"document"`
}

// JSON encodes the change. company may be empty.
func (c *Change) JSON(company string) ([]byte, error) {
	return json.Marshal(wireChange{
		Company: company, Seq: c.Seq, Kind: c.Kind, Employee: c.Employee, Date: c.Date, At: stamp(c.At.UTC()), Document: jsontext.Value(c.Document),
	})
}

// courier is the part of a pass in which the operator's webhooks and the owners' differ.
type courier interface {
	// wants reports whether the webhook has asked for changes like c.
	wants(c *Change) bool
	// late reports whether the pass must leave its remaining changes to a later one.
	late(now time.Time) bool
	// post makes one attempt to deliver a change. Any response other than 2xx is an error.
	post(ctx context.Context, w *Webhook, c *Change) error
}

// operatorsCourier delivers every change to a webhook of the operator.
type operatorsCourier struct{ sender *Sender }

func (operatorsCourier) wants(*Change) bool { return true }

func (operatorsCourier) late(time.Time) bool { return false }

func (o operatorsCourier) post(ctx context.Context, w *Webhook, c *Change) error {
	// The URL is checked again, because the webhook may have been added while SenderConfig.Private had another value.
	err := CheckWebhook(w.Name, w.URL, o.sender.cfg.Private)
	if err == nil {
		_, err = o.sender.send(ctx, o.sender.http, w, c)
	}
	o.sender.metrics.attempt(ctx, err)
	return err
}

// send signs and posts a change. The status is 0 if there was no response, and any status other than 2xx is also an error.
func (s *Sender) send(ctx context.Context, client *http.Client, w *Webhook, c *Change) (status int, err error) {
	body, err := c.JSON(w.Company)
	if err != nil {
		return 0, err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, w.URL, strings.NewReader(string(body)))
	if err != nil {
		return 0, err
	}
	w.sign(r.Header, deliveryID(w, c), s.deps.Clock(), body)
	answer, err := client.Do(r)
	if err != nil {
		return 0, shortError(err)
	}
	// Only the status matters. The body is not read, so that a receiver cannot keep the node busy with a large one.
	_ = answer.Body.Close()
	if answer.StatusCode < 200 || answer.StatusCode > 299 {
		return answer.StatusCode, &statusError{answer.StatusCode, retryAfter(answer.Header.Get("Retry-After"), s.deps.Clock())}
	}
	return answer.StatusCode, nil
}

// statusError is a response other than 2xx.
type statusError struct {
	status     int
	retryAfter time.Duration
}

func (e *statusError) Error() string { return fmt.Sprintf("the receiver answered %d", e.status) }

// retryAfter parses a Retry-After header, which holds seconds or an HTTP date (RFC 9110, 10.2.3). The result is at most
// lastBackoff, and 0 for any other text.
func retryAfter(header string, now time.Time) time.Duration {
	if at, err := http.ParseTime(header); err == nil {
		return min(max(at.Sub(now), 0), lastBackoff)
	}
	seconds, _ := strconv.ParseUint(header, 10, 32) // on overflow, ParseUint returns the largest value
	return min(time.Duration(seconds)*time.Second, lastBackoff)
}

// shortError strips the URL from an error, because its query may contain a secret of the receiver.
func shortError(err error) error {
	if u, ok := errors.AsType[*url.Error](err); ok {
		return u.Err
	}
	return err
}
