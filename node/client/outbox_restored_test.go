package client

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// restorable is a service that asks devices to resend once since is set.
type restorable struct {
	since   atomic.Value
	arrived func() []seen
	lost    Request // recorded before the restore
	command Command
}

func mustRestorable(t *testing.T) *restorable {
	t.Helper()
	s := &restorable{lost: request()}
	s.command = Command{TokenFile: filepath.Join(t.TempDir(), "token"), Wait: time.Minute, Outbox: t.TempDir(), Receipts: true, Kind: "in"}
	s.command.Endpoint, s.arrived = servers(t, func(w http.ResponseWriter, r *http.Request, body []byte, n int) {
		if since, ok := s.since.Load().(string); ok {
			w.Header().Set("Punchclock-Resend-Since", since)
		}
		switch {
		case len(body) == 0:
			w.WriteHeader(http.StatusNoContent)
		case r.URL.Path == "/v1/punches":
			_ = json.NewEncoder(w).Encode(receiptBody(body)) // the client may be gone
		default:
			results(good)(w, r, body, n)
		}
	})
	if err := os.WriteFile(s.command.TokenFile, []byte("secret"), fileMode); err != nil {
		t.Fatal(err)
	}
	box := mustOutbox(t, OutboxConfig{Dir: s.command.Outbox, Receipts: true})
	if _, err := box.Punch(t.Context(), mustNew(t, s.command.Endpoint), s.lost); err != nil {
		t.Fatal(err)
	}
	return s
}

func (s *restorable) resent() int {
	n := -1
	for _, r := range s.arrived() {
		n += strings.Count(r.body, s.lost.ID.String())
	}
	return n
}

const beforeReceipts = "2026-11-02T08:00:00.1Z"

func TestTheCommandResendsOnceForEachRestore(t *testing.T) {
	for name, change := range map[string]func(*Command){
		"punch":           func(c *Command) { c.Employee = "ben" },
		"empty flush":     func(c *Command) { c.Flush = true },
		"flush of a gate": func(c *Command) { c.Flush, c.Source = true, "gate" },
		"flush of a punch": func(c *Command) {
			c.Flush = true
			mustPut(t, mustOutbox(t, OutboxConfig{Dir: c.Outbox}), request())
		},
	} {
		s := mustRestorable(t)
		for _, step := range []struct {
			since string
			want  int
		}{{"soon", 0}, {"2026-11-03T00:00:00Z", 0}, {beforeReceipts, 1}, {beforeReceipts, 1}, {"2026-11-02T08:00:00.2Z", 2}, {beforeReceipts, 2}} {
			s.since.Store(step.since)
			c := s.command
			change(&c)
			var out bytes.Buffer
			if err := c.Run(t.Context(), &out); err != nil || s.resent() != step.want {
				t.Errorf("%s, asked since %s: resent %d times, %v; want %d", name, step.since, s.resent(), err, step.want)
			}
			if !c.Flush && strings.Count(out.String(), "\n") != 1 {
				t.Errorf("a punch printed %q, want its own receipt alone", &out)
			}
		}
	}
}

func TestRunResendsAfterARestoreThatAHeartbeatFinds(t *testing.T) {
	s := mustRestorable(t)
	s.since.Store(beforeReceipts)
	var log bytes.Buffer
	box := mustOutbox(t, OutboxConfig{Dir: s.command.Outbox, Receipts: true, Source: "gate", Log: slog.New(slog.NewTextHandler(&log, nil))})
	ctx, cancel := context.WithTimeout(t.Context(), flushEvery)
	defer cancel()
	box.Run(ctx, mustNew(t, s.command.Endpoint), func(Flushed, error) { cancel() })
	if s.resent() != 1 || !strings.Contains(log.String(), "punches=1") {
		t.Errorf("resent %d times and logged %q; want once, with a line", s.resent(), &log)
	}
}

// dying is a disk whose process ends at the first write of a file whose name contains fatal.
type dying struct {
	disk
	fatal string
	die   func()
}

func (d dying) write(name string, content []byte) error {
	if strings.Contains(name, d.fatal) {
		d.die()
		return errors.New("no power")
	}
	return d.disk.write(name, content)
}

func TestACrashDoesNotForgetARestore(t *testing.T) {
	for _, fatal := range []string{punchExt, "resent"} {
		s := mustRestorable(t)
		s.since.Store(beforeReceipts)
		ctx, cancel := context.WithCancel(t.Context())
		box, err := openOutbox(OutboxConfig{Receipts: true, Source: "gate"}, dying{folder(s.command.Outbox), fatal, cancel})
		if err != nil {
			t.Fatal(err)
		}
		sender := mustNew(t, s.command.Endpoint)
		box.Contact(ctx, sender)
		if _, err := box.Flush(ctx, sender); err == nil {
			t.Errorf("the flush hides that it could not write %s", fatal)
		}
		cancel()
		s.command.Flush = true
		if err := s.command.Run(t.Context(), new(bytes.Buffer)); err != nil || s.resent() != 1 {
			t.Errorf("after a crash at %s: resent %d times, %v; want once", fatal, s.resent(), err)
		}
	}
}
