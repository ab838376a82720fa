package sealing

import (
	"context"
	"fmt"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/seal"
)

// erasedEntry is an entry that is marked as erased, and that follows a closing of its period.
type erasedEntry struct {
	index   int64
	closing *seal.LogEntry
}

// countRemoved takes note of a row that claims to have been emptied by an erasure or by retention.
func (c *Check) countRemoved(r *seal.Row) {
	c.Removed++
	last := c.latest[r.Period]
	if r.Employee != "" || r.Disclosures != "" {
		c.fault(r.Period, r.Employee, "entry %d is marked as %s, but still has personal data", r.Index, r.Removed)
	}
	switch {
	case r.Removed == seal.Expired:
		c.expired[r.Period] = true
	case last != nil && last.Kind == seal.KindClosing:
		// The position shows an amendment even if the row's kind was altered too. A missing statement of the closing itself
		// is found when its person's rows are compared.
		c.erased = append(c.erased, erasedEntry{r.Index, last})
	}
}

// compareErasures names each erased amendment. Its row no longer says whose it was, so it is a proven fault only if nobody
// has been erased since the closing.
func (c *Check) compareErasures(ctx context.Context) error {
	if len(c.erased) == 0 {
		return nil
	}
	removals, err := c.Store.Removals(ctx, c.Home, c.Company)
	if err != nil {
		return err
	}
	for _, e := range c.erased {
		switch {
		case e.closing.To < removals.KeptFrom: // retention may have deleted the record of the erasure
		case removals.ErasedAt.Before(e.closing.ClosedAt):
			c.fault(e.closing.Period, "", "entry %d is marked as erased, but nobody has been erased since the closing", e.index)
		default:
			what := fmt.Sprintf("entry %d was sealed after the closing, and is marked as erased", e.index)
			c.Findings = append(c.Findings, seal.Finding{Company: c.Company, Period: e.closing.Period, What: what})
		}
	}
	return nil
}

// compareRetention reports statements that are marked as expired before retention can have reached their period.
func (c *Check) compareRetention(last *seal.LogEntry, keptFrom attendance.Date) {
	switch {
	case !c.Now.IsZero() && seal.CredibleKeptFrom(keptFrom, c.Now) < keptFrom:
		c.fault(last.Period, "", "the dates before %s are marked as expired, but no retention is that short", keptFrom)
	case last.To >= keptFrom && c.expired[last.Period]:
		c.fault(last.Period, "", "statements are marked as expired, but no retention has reached the period")
	}
}
