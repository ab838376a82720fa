// Package standin has stand-ins for the parts of a node that the public API needs, so that a test can serve the API without a
// whole node. It is for tests only.
package standin

import (
	"context"
	"log/slog"
	"net/http"
	"time"

	metricnoop "go.opentelemetry.io/otel/metric/noop"
	tracenoop "go.opentelemetry.io/otel/trace/noop"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/api"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/internal/intake/dispatch"
	"github.com/punchclock/punchclock/node/internal/testkit/opengate"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// Deps returns the dependencies of a node that is healthy and idle, and knows of no leavers. The caller adds Auth and the parts
// that its routes use, such as Recorder or Store. Until it also replaces Homes, reads of attendance respond with unavailable.
func Deps() api.Deps {
	never := func() bool { return false }
	return api.Deps{
		Homes: idle{}, Imports: idle{}, Leavers: idle{}, Contacts: idle{}, Pages: idle{},
		Gate: opengate.Open{}, Levels: opengate.Open{}, Cluster: new(region.Cluster),
		Corrected:   func(region.Name, string, *correction.Entry) {},
		ResendSince: func() string { return "" },
		CallerLeft:  func(context.Context) bool { return false },
		Full:        func(string) (region.Name, bool) { return "", false },
		Withholds:   func(region.Name, string) bool { return false },
		Ready:       func() bool { return true },
		Swamped:     never, Draining: never, ClockWrong: never,
		Clock: time.Now, Log: slog.New(slog.DiscardHandler), Meter: metricnoop.NewMeterProvider(), Tracer: tracenoop.NewTracerProvider(),
	}
}

// Homes finds the homes of companies as a node does, but knows none of their states.
func Homes(reads dispatch.Reads) api.Homes { return homes{reads, idle{}} }

type homes struct {
	reads dispatch.Reads
	idle
}

func (h homes) AtHome(ctx context.Context, company string, read func(string) error) error {
	return h.reads.AtHome(ctx, company, read)
}

// idle knows nothing and keeps nothing.
type idle struct{}

func (idle) AtHome(context.Context, string, func(string) error) error {
	return punch.Retryable(punch.Unavailable, time.Minute, "this test has no database", nil)
}

func (idle) KnownStates(context.Context, string) state.Set                         { return nil }
func (idle) LogImport(context.Context, access.Actor, string, history.Import) error { return nil }
func (idle) Check(context.Context, auth.Identity, time.Time) error                 { return nil }
func (idle) CheckPunch(auth.Identity, punch.Request, time.Time) error              { return nil }
func (idle) CheckToken(auth.Identity, string) error                                { return nil }
func (idle) Team(context.Context, auth.Identity) (string, error)                   { return "", nil }
func (idle) Changed(string)                                                        {}
func (idle) Heard(board.Actor, string, string, time.Time)                          {}
func (idle) Report(board.Actor, string, string, punch.Waiting, time.Time)          {}
func (idle) Ignored()                                                              {}
func (idle) Serve(http.ResponseWriter, *http.Request) int                          { return 0 }
func (idle) Version() string                                                       { return "test" }
