package bench

import (
	"context"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/load"
)

// Generate is the hidden command that sends a load. The benchmark starts it as a process on a core of its own. It reads
// a job from standard input and writes its result to standard output, both as JSON.
type Generate struct{}

// job is a load. One of the fields is set.
type job struct {
	Closed *closedJob `json:"closed,omitempty"`
	Open   *openJob   `json:"open,omitempty"`
	Read   *readJob   `json:"read,omitempty"`
	Visit  *visitJob  `json:"visit,omitempty"`
	Watch  *watchJob  `json:"watch,omitempty"`
}

// outcome is the result of a job.
type outcome struct {
	Closed closedResult  `json:"closed,omitzero"`
	Open   load.Result   `json:"open,omitzero"`
	Read   time.Duration `json:"read,omitzero"`
	Visit  visitResult   `json:"visit,omitzero"`
}

// openJob is a load of package load, whose punches come however slow the answers are.
type openJob struct {
	Load      load.Load         `json:"load"`
	Stress    load.Stress       `json:"stress"`
	Entries   []cluster.Entry   `json:"entries"`
	Companies []cluster.Company `json:"companies"`
	Authority string            `json:"authority,omitempty"` // the file of the CA of https endpoints
	Processes load.Processes    `json:"processes"`
	// With Bounds, the companies are those of a population, and the employees of each take turns from its First on.
	Bounds []int `json:"bounds,omitempty"`
	First  int   `json:"first,omitempty"`
	// GiveUpAfter ends the load once so many punches have failed, unless it is 0.
	GiveUpAfter int `json:"give_up_after,omitempty"`
}

// Run does one job.
func (g *Generate) Run(ctx context.Context, out io.Writer) error {
	var j job
	if err := json.NewDecoder(os.Stdin).Decode(&j); err != nil {
		return fmt.Errorf("the job on standard input: %w", err)
	}
	// A garbage collection scans every phone's connection, and on one core it makes the generator late.
	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(3 << 30)
	result, err := j.run(ctx)
	if err != nil {
		return err
	}
	return json.NewEncoder(out).Encode(result)
}

func (j *job) run(ctx context.Context) (result outcome, err error) {
	switch {
	case j.Closed != nil:
		result.Closed, err = runClosed(ctx, j.Closed)
	case j.Open != nil:
		result.Open, err = runOpen(ctx, j.Open)
	case j.Read != nil:
		result.Read, err = runRead(ctx, j.Read)
	case j.Visit != nil:
		result.Visit, err = runVisits(ctx, j.Visit)
	case j.Watch != nil:
		err = runWatch(ctx, j.Watch)
	}
	return result, err
}

func runOpen(ctx context.Context, j *openJob) (result load.Result, err error) {
	cfg := load.Config{Load: j.Load, Stress: j.Stress, Entries: j.Entries, Companies: j.Companies, Processes: j.Processes}
	if cfg.Roots, err = readRoots(j.Authority); err != nil {
		return result, err
	}
	if j.Bounds != nil {
		cfg.Employee = func(company, turn int) string {
			first := j.Bounds[company]
			return employeeID(first + (j.First+turn)%(j.Bounds[company+1]-first))
		}
	}
	if j.GiveUpAfter > 0 {
		stop := make(chan struct{})
		var failed atomic.Int64
		cfg.Stop = stop
		cfg.Observe = func(o load.Outcome) {
			if o.Err != nil && failed.Add(1) == int64(j.GiveUpAfter) {
				close(stop)
			}
		}
	}
	return load.Run(ctx, cfg)
}

// readRoots returns nil without a file.
func readRoots(file string) (*x509.CertPool, error) {
	if file == "" {
		return nil, nil
	}
	pem, err := os.ReadFile(file)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(pem)
	return roots, err
}
