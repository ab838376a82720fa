// Command example shows how an HR system uses an API key. It adds two people, plans their shifts, waits for the webhook which
// says that a pay run was closed, and prints that run's hours. It imports nothing from Punchclock, and leaves out the retries
// that a real program needs. The page access.md explains how to run it.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/signal"
	"time"

	webhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"
)

type object = map[string]any

// period is the document of a change of the kind "period".
type period struct {
	From   string `json:"from"`
	To     string `json:"to"`
	Closed bool   `json:"closed"`
}

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run() error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := addPeople(ctx); err != nil {
		return err
	}
	if err := planShifts(ctx); err != nil {
		return err
	}
	closed, err := awaitClosedRun(ctx)
	if err != nil {
		return err
	}
	hours, err := call(ctx, http.MethodGet, "/v1/payroll/export?format=csv&from="+closed.From+"&to="+closed.To, nil)
	if err != nil {
		return err
	}
	_, err = os.Stdout.Write(hours)
	return err
}

func addPeople(ctx context.Context) error {
	people := []object{{"employee": "e17", "name": "Nora Lind"}, {"employee": "e18", "name": "Omar Said"}}
	body, err := call(ctx, http.MethodPost, "/v1/roster/employees", people)
	if err != nil {
		return err
	}
	// An import responds with 200 even if it refuses some entries.
	var result struct {
		Refused []object `json:"refused"`
	}
	if err := json.Unmarshal(body, &result); err != nil {
		return err
	}
	if len(result.Refused) > 0 {
		return fmt.Errorf("some people were refused: %v", result.Refused)
	}
	return nil
}

func planShifts(ctx context.Context) error {
	date := time.Now().AddDate(0, 0, 7).Format(time.DateOnly)
	_, err := call(ctx, http.MethodPost, "/v1/shifts", object{"changes": []object{
		{"employee": "e17", "date": date, "shift": object{"start": "06:00", "end": "14:00"}},
		{"employee": "e18", "date": date, "shift": object{"start": "14:00", "end": "22:00"}},
	}})
	return err
}

// awaitClosedRun receives webhooks until one with a valid signature reports a closed period.
func awaitClosedRun(ctx context.Context) (period, error) {
	verifier, err := webhooks.NewWebhook(os.Getenv("WEBHOOK_SECRET"))
	if err != nil {
		return period{}, err
	}
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", "127.0.0.1:"+os.Getenv("PORT"))
	if err != nil {
		return period{}, err
	}
	fmt.Fprintln(os.Stdout, "waiting for a webhook at", listener.Addr())

	closed := make(chan period, 1)
	server := &http.Server{Handler: receiver(verifier, closed), ReadTimeout: time.Minute}
	failed := make(chan error, 1)
	go func() { failed <- server.Serve(listener) }()
	select {
	case p := <-closed:
		return p, server.Shutdown(ctx)
	case err := <-failed:
		return period{}, err
	case <-ctx.Done():
		return period{}, errors.Join(ctx.Err(), server.Close())
	}
}

func receiver(verifier *webhooks.Webhook, closed chan<- period) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 4<<20))
		if err != nil || verifier.Verify(body, r.Header) != nil {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		var change struct {
			Kind     string `json:"kind"`
			Document period `json:"document"`
		}
		if json.Unmarshal(body, &change) != nil || change.Kind != "period" || !change.Document.Closed {
			return
		}
		select {
		case closed <- change.Document:
		default: // a delivery may come twice
		}
	}
}

// call sends a request with the API key, and returns the body of a successful response.
func call(ctx context.Context, method, path string, body any) ([]byte, error) {
	var sent bytes.Buffer
	if body != nil {
		if err := json.NewEncoder(&sent).Encode(body); err != nil {
			return nil, err
		}
	}
	request, err := http.NewRequestWithContext(ctx, method, os.Getenv("URL")+path, &sent) //nolint:gosec // the user chooses the URL
	if err != nil {
		return nil, err
	}
	request.Header.Set("Authorization", "Bearer "+os.Getenv("KEY"))
	request.Header.Set("Content-Type", "application/json")
	response, err := (&http.Client{Timeout: time.Minute}).Do(request) //nolint:gosec // as above
	if err != nil {
		return nil, err
	}
	defer response.Body.Close() //nolint:errcheck // nothing was written
	got, err := io.ReadAll(response.Body)
	if response.StatusCode >= http.StatusMultipleChoices {
		return nil, fmt.Errorf("%s %s: %s %s", method, path, response.Status, got)
	}
	return got, err
}
