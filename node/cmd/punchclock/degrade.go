package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/cluster/forecast"
	"github.com/punchclock/punchclock/node/internal/plumbing/times"
)

// degradeCommand is `punchclock degrade`.
type degradeCommand struct {
	operator
	Level      uint8         `arg:"" help:"0: full service. 1: boards come only from caches and database replicas. 2: in addition, exports, rebuilds and moves of companies stop. 3: only punches are served."`
	Region     string        `help:"Region whose nodes get the level. The default is every region of the database."`
	For        time.Duration `help:"Time after which the level ends by itself. With 0 it lasts until 'degrade 0'." xor:"end"`
	During     string        `help:"File of peak times, as 'forecast --terraform' writes it. Only regions whose peak is under way get the level, until that peak ends. Run it from a timer." xor:"end,stored" placeholder:"FILE"`
	GossipOnly bool          `help:"Tell the nodes by gossip only, for when the database cannot be written. Needs --for of at most 1h. The level is lost if all nodes stop." xor:"stored"`
}

// Run implements the command.
func (c *degradeCommand) Run(ctx context.Context, out io.Writer) error {
	client, err := c.client()
	if err != nil {
		return err
	}
	if c.During != "" {
		return c.duringPeaks(ctx, client, time.Now(), out)
	}
	return c.set(ctx, client, c.Region, c.For, out)
}

func (c *degradeCommand) set(ctx context.Context, client adminapi.Client, region string, long time.Duration, out io.Writer) error {
	list, err := client.Degrade(ctx, adminapi.DegradeRequest{
		Level: c.Level, Region: region, For: long, GossipOnly: c.GossipOnly,
	})
	if err != nil {
		return err
	}
	return printRegionSwitches(out, list, c.GossipOnly)
}

// duringPeaks sets the level in each region whose peak is under way. A failure in one region does not stop the others.
func (c *degradeCommand) duringPeaks(ctx context.Context, client adminapi.Client, now time.Time, out io.Writer) error {
	if c.Level == 0 {
		return errors.New("--during needs a level above 0")
	}
	ends, err := peakEnds(c.During, now)
	if err != nil {
		return fmt.Errorf("--during=%s: %w", c.During, err)
	}
	status, err := client.Status(ctx)
	if err != nil {
		return err
	}
	names := slices.Sorted(maps.Keys(ends))
	if c.Region != "" {
		if !slices.Contains(names, c.Region) {
			return fmt.Errorf("--region must be one of the file's regions %v, is %q", names, c.Region)
		}
		names = []string{c.Region}
	}
	var errs []error
	for _, name := range names {
		i := slices.IndexFunc(status.Regions, func(r adminapi.Region) bool { return r.Name == name })
		switch end := ends[name]; {
		case end.IsZero():
			_, err = fmt.Fprintf(out, "region %s has no peak now\n", name)
		case i < 0:
			err = errors.New("the cluster has no such region")
		case c.keeps(&status.Regions[i], end):
			_, err = fmt.Fprintf(out, "region %s keeps its level %d\n", name, status.Regions[i].Level)
		default:
			err = c.set(ctx, client, name, end.Sub(now), out)
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("region %s: %w", name, err))
		}
	}
	return errors.Join(errs...)
}

// keeps reports whether the region keeps its current level. A run from a timer replaces neither a different level, nor
// the same level if that already lasts until end.
func (c *degradeCommand) keeps(r *adminapi.Region, end time.Time) bool {
	return r.Level > 0 && (r.Level != c.Level || r.LevelUntil == nil || !r.LevelUntil.Before(end))
}

// peakEnds returns, for each region in the file, when its current peaks end, or the zero time if no peak is under way.
func peakEnds(path string, now time.Time) (map[string]time.Time, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var file struct {
		Peaks map[string][]forecast.Schedule `json:"peaks"`
	}
	if err := json.Unmarshal(text, &file); err != nil {
		return nil, err
	}
	if len(file.Peaks) == 0 {
		return nil, errors.New("peaks names no region")
	}
	ends := make(map[string]time.Time, len(file.Peaks))
	for name, schedules := range file.Peaks {
		ends[name] = time.Time{}
		for i := range schedules {
			end, err := schedules[i].Ends(now)
			if err != nil {
				return nil, fmt.Errorf("peak %d of %s: %w", i+1, name, err)
			}
			ends[name] = times.Later(end, ends[name])
		}
	}
	return ends, nil
}
