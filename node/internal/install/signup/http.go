package signup

import (
	"context"
	"crypto/subtle"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// Timeout bounds one sign-up, whose few writes to global tables take up to a second each.
	Timeout = 30 * time.Second
	// maxRunning keeps a rush of sign-ups from taking the database's time from punches.
	maxRunning = 4
	// minRandom is the shortest secret or key. It admits 128 bits in hexadecimal, and rules out counters and most passwords.
	minRandom = 32
	// maxKey is longer than any usual encoding of a random number.
	maxKey = 200
	// maxBody holds two names of 200 bytes even if every byte is escaped.
	maxBody = 4 << 10
)

// Config is what the operator chooses.
type Config struct {
	Secret string // the bearer token of the sign-up page's server
	Origin string // of the pages, such as https://clock.example.com
}

// Validate names the field that is wrong.
func (c Config) Validate() error {
	if len(c.Secret) < minRandom {
		return fmt.Errorf("sign-up: Secret has %d bytes; use at least %d random characters", len(c.Secret), minRandom)
	}
	if c.Origin == "" {
		return errors.New("sign-up: Origin is empty")
	}
	return nil
}

// Deps is what the API calls.
type Deps struct {
	DB    *store.DB    // opened with the operator's role
	By    access.Actor // whom the audit log names
	Log   *slog.Logger
	Clock func() time.Time
}

type service struct {
	Deps
	cfg     Config
	running chan struct{} // has one element for each sign-up in progress
}

// New returns the handler of POST /companies.
func New(cfg Config, deps Deps) (http.Handler, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	s := &service{Deps: deps, cfg: cfg, running: make(chan struct{}, maxRunning)}
	mux := http.NewServeMux()
	mux.HandleFunc("POST /companies", s.serve)
	return mux, nil
}

func (s *service) serve(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), Timeout)
	defer cancel()
	created, err := s.handle(ctx, r)
	if err != nil {
		s.refuse(ctx, w, err)
		return
	}
	s.Log.InfoContext(ctx, "a sign-up got its owner's link", "company", created.Company)
	respond(w, http.StatusCreated, created)
}

func (s *service) handle(ctx context.Context, r *http.Request) (response, error) {
	if subtle.ConstantTimeCompare([]byte(r.Header.Get("Authorization")), []byte("Bearer "+s.cfg.Secret)) != 1 {
		return response{}, punch.Errorf(punch.Unauthenticated, "send the content of --secret-file as Authorization: Bearer")
	}
	key := r.Header.Get("Idempotency-Key")
	if len(key) < minRandom || len(key) > maxKey {
		return response{}, punch.InvalidField("Idempotency-Key", "must be %d to %d bytes, such as a random UUID, has %d", minRandom, maxKey, len(key))
	}
	select {
	case s.running <- struct{}{}:
		defer func() { <-s.running }()
	default:
		return response{}, punch.Errorf(punch.Overloaded, "%d sign-ups are in progress", maxRunning)
	}
	req, err := decode(r.Body)
	if err != nil {
		return response{}, err
	}
	return s.signUp(ctx, key, req)
}

func decode(body io.Reader) (request, error) {
	var req request
	text, err := io.ReadAll(io.LimitReader(body, maxBody+1))
	if err != nil {
		return req, err
	}
	if len(text) > maxBody {
		return req, punch.Errorf(punch.TooLarge, "the body must have at most %d bytes", maxBody)
	}
	if err := json.Unmarshal(text, &req, json.RejectUnknownMembers(true)); err != nil {
		return req, punch.Errorf(punch.Invalid, "the body must be a JSON object with name, home_region, time_zone and owner_name: %v", err)
	}
	return req, nil
}

type problem struct {
	Code   punch.Code `json:"code"`
	Detail string     `json:"detail"`
	Field  string     `json:"field,omitempty"`
}

// callersFaults has the statuses of the errors that a retry cannot cure.
var callersFaults = map[punch.Code]int{
	punch.Invalid:         http.StatusBadRequest,
	punch.Unauthenticated: http.StatusUnauthorized,
	punch.Conflict:        http.StatusConflict,
	punch.TooLarge:        http.StatusRequestEntityTooLarge,
}

func (s *service) refuse(ctx context.Context, w http.ResponseWriter, err error) {
	cause := punch.AsError(err)
	if cause.Code == punch.Unauthenticated {
		w.Header().Set("WWW-Authenticate", "Bearer")
	}
	if status, known := callersFaults[cause.Code]; known {
		respond(w, status, problem{Code: cause.Code, Detail: cause.Message, Field: cause.Field})
		return
	}
	s.Log.ErrorContext(ctx, "a sign-up did not finish", "error", err)
	w.Header().Set("Retry-After", "1")
	respond(w, http.StatusServiceUnavailable, problem{Code: cause.Code, Detail: "the sign-up did not finish; repeat it with the same Idempotency-Key"})
}

func respond(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	_ = json.MarshalWrite(w, body) // an error means that the caller has left
}
