package console

import (
	"slices"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/intake/peer/peerpb"
)

// pair is an entry region and a home region.
type pair struct{ from, to string }

type flows map[pair]*flow

// open marks all flows that enter at the region as open, because one of its nodes responds.
func (fs flows) open(region string) {
	for p, f := range fs {
		f.open = f.open || p.from == region
	}
}

// flow accumulates the figures of all nodes from which finish computes a Flow.
type flow struct {
	open                             bool
	stuck, writing                   bool // whether any node cannot write to the home, and whether any can
	own, forwarded, returned, failed float64
	times                            *peerpb.Durations
}

// add adds one node's rates, computed from two samples that are the given seconds apart.
func (f *flow) add(now, old *peerpb.HomeFigures, seconds float64) {
	f.stuck = f.stuck || now.GetStuck()
	f.writing = f.writing || !now.GetStuck()
	f.own += float64(now.GetOwn()-old.GetOwn()) / seconds
	f.forwarded += float64(now.GetForwarded()-old.GetForwarded()) / seconds
	f.returned += float64(now.GetReturned()-old.GetReturned()) / seconds
	f.failed += float64(now.GetFailed()-old.GetFailed()) / seconds
	f.times = sum(f.times, difference(now.GetCalls(), old.GetCalls()))
}

// finish returns the Flow with the way that its punches take, or would take if there were any.
func (f *flow) finish(from, to *adminapi.Region) Flow {
	done := Flow{From: from.Name, To: to.Name, Punches: f.own + f.forwarded + f.returned, Failed: f.failed, Median: quantile(f.times, 0.5)}
	if from.Name != to.Name {
		done.Around = f.own + f.returned
	}
	switch {
	case !f.open:
		done.Way = Closed
	case f.stuck && !f.writing:
		done.Way = Stuck
	case from.Name == to.Name:
		done.Way = Own
	case f.failed > 0:
		done.Way = Failed
	case done.Around > 0, to.Ready == 0, to.Evacuated:
		done.Way = Around
	default:
		done.Way = Direct
	}
	return done
}

// difference returns the histogram of what was counted between two samples, or nil if now is nil. A bucket whose count
// has decreased counts as 0.
func difference(now, old *peerpb.Durations) *peerpb.Durations {
	if now == nil {
		return nil
	}
	d := &peerpb.Durations{Bounds: now.GetBounds(), Counts: make([]uint64, len(now.GetCounts()))}
	for i, n := range now.GetCounts() {
		var before uint64
		if i < len(old.GetCounts()) {
			before = old.GetCounts()[i]
		}
		d.Counts[i] = n - min(before, n)
	}
	return d
}

// sum adds b to a, or returns a copy of b if a is nil. Nodes of different releases may use different buckets, so b is
// ignored if its number of buckets differs.
func sum(a, b *peerpb.Durations) *peerpb.Durations {
	if b == nil {
		return a
	}
	if a == nil {
		return &peerpb.Durations{Bounds: b.GetBounds(), Counts: slices.Clone(b.GetCounts())}
	}
	if len(a.GetCounts()) == len(b.GetCounts()) {
		for i, n := range b.GetCounts() {
			a.Counts[i] += n
		}
	}
	return a
}

// quantile estimates a quantile in seconds, interpolating linearly within a bucket.
func quantile(d *peerpb.Durations, q float64) float64 {
	var total uint64
	for _, n := range d.GetCounts() {
		total += n
	}
	if total == 0 {
		return 0
	}
	rank := q * float64(total)
	below := 0.0
	lower := 0.0
	for i, n := range d.GetCounts() {
		if i >= len(d.GetBounds()) {
			return lower // longer than the last bound
		}
		upper := d.GetBounds()[i]
		if n > 0 && below+float64(n) >= rank {
			return lower + (upper-lower)*(rank-below)/float64(n)
		}
		below += float64(n)
		lower = upper
	}
	return 0
}
