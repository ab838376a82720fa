package batcher

import (
	"cmp"
	"time"
)

// pace estimates the latency of writes. The batcher derives from it the spacing of writes and the expected wait in the
// queue (see "Spacing" in DESIGN.md). Only writes that succeeded count.
type pace struct {
	write time.Duration // of one write, smoothed
	last  time.Time     // when the latest write succeeded

	quickest minimum // of the writes
}

// minimum is a windowed minimum: the shortest duration seen in the current span of time or in the span before it.
type minimum struct {
	present, earlier time.Duration
	began            time.Time
}

func (m *minimum) add(now time.Time, d, span time.Duration) {
	if now.Sub(m.began) > span {
		m.earlier = cmp.Or(m.present, d)
		m.present = d
		m.began = now
	}
	m.present = min(m.present, d)
}

func (m *minimum) get() time.Duration { return min(m.present, m.earlier) }

const (
	// smallBatch is about the number of rows that cost CockroachDB as much as their statement.
	smallBatch = 64
	// The time between the start of a write and that of a small one is at least a fifth of MaxSpacing, kept between these
	// two. Without it, every punch of a moderate load has a statement of its own. The longer one is a fifth of the 250 ms
	// that a punch may take in a rush.
	smallSpacing    = 50 * time.Millisecond
	shortestSpacing = 20 * time.Millisecond
	// quickestFor is the minimum time for which the quickest write is remembered. It is longer than a rush, so that the
	// latency during a rush does not become the baseline.
	quickestFor = time.Hour
	// ordinaryWrite is the latency of a healthy write between two regions. Samples up to this value are never capped.
	ordinaryWrite = 200 * time.Millisecond
	// freshFor is how long the estimate stays valid after the last successful write, or the time of four writes if that is
	// longer. During a lease transfer no write succeeds for seconds, and then all are quick again. The estimate expires so
	// that punches wait for the transfer to end instead of being refused.
	freshFor = 250 * time.Millisecond
)

// wrote adds a write's latency to the estimate with a weight of 1/8, as TCP smooths round trips (RFC 6298). A slow write
// counts for at most four times the estimate, so that a few writes that outlasted a failover do not inflate it, while
// lasting slowness does.
func (p *pace) wrote(now time.Time, took time.Duration) {
	if p.last.IsZero() {
		p.write = took
	}
	p.write += (min(took, max(4*p.write, ordinaryWrite)) - p.write) / 8
	p.last = now
	p.quickest.add(now, took, quickestFor)
}

// queueing estimates how long writes wait for each other in the database, as the latency beyond twice that of the quickest
// write. LEDBAT (RFC 6817) estimates a queue in a similar way.
func (p *pace) queueing() time.Duration { return max(0, p.write-2*p.quickest.get()) }

// spacing returns the minimum time between the start of a write and the start of the next one, which has the given number
// of items. It follows the queueing delay, so a busy database gets fewer and larger writes, which cost it less, while a
// database that is merely far away gets as many as are allowed. Small writes are spaced even on an idle database,
// because their statements would otherwise cost more than their rows at any load.
func (p *pace) spacing(items int, longest time.Duration) time.Duration {
	spacing := min(p.queueing(), longest)
	if items < smallBatch {
		return max(spacing, min(longest/5, smallSpacing), shortestSpacing)
	}
	return spacing
}

func (p *pace) fresh(now time.Time) bool { return now.Sub(p.last) < max(freshFor, 4*p.write) }

// wait estimates how long an item waits behind the given number of full batches.
func (p *pace) wait(batches, writers int) time.Duration {
	return p.write * time.Duration(batches) / time.Duration(writers)
}
