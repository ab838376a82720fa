package client

import (
	"bytes"
	"context"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// ErrNotResent means that Resend has put back every punch except those that the error names.
var ErrNotResent = errors.New("some punches were not put back")

// Resend puts punches back into the outbox that the service recorded at a moment or later. The next flush sends them
// again, with their ids. A punch that the service still has gets its receipt. So a service that was restored from a
// backup gets the missing punches, and none twice.
//
// Resend reads the log of receipts, so OutboxConfig.Receipts must have been set. It returns how many punches it put
// back, and how many lines of the log it could not read. The outbox takes them beyond its bounds: they must all be safe
// before the first new receipt replaces old ones in the log.
//
// A punch whose id is in quarantine, or belongs to another waiting punch, is left out. Resend puts all others back and then
// returns ErrNotResent with the ids.
func (o *Outbox) Resend(ctx context.Context, since time.Time) (punches, unreadable int, err error) {
	var found []Request
	err = o.locked(ctx, func() (err error) {
		found, unreadable, err = o.recordedSince(since)
		return err
	})
	if err != nil {
		return 0, unreadable, err
	}
	unbounded := func(*inventory, int64) error { return nil }
	var left []error
	for rest := found; len(rest) > 0; {
		some := rest[:min(len(rest), resendChunk)]
		refused, err := o.putAll(ctx, some, math.MaxInt, unbounded)
		if err != nil {
			return punches, unreadable, err
		}
		for i, err := range refused {
			if err != nil {
				left = append(left, fmt.Errorf("punch %s: %w", some[i].ID, err))
			} else {
				punches++
			}
		}
		rest = rest[len(some):]
	}
	if len(left) > 0 {
		return punches, unreadable, fmt.Errorf("%w: %w", ErrNotResent, errors.Join(left...))
	}
	return punches, unreadable, nil
}

// resendChunk is how many punches Resend writes under one lock. They take less than lockWait even on a slow memory card,
// which matters because live punches wait for the same lock.
const resendChunk = 200

// recordedSince reads the log of receipts, the older file first. A punch that was logged twice is returned once.
func (o *Outbox) recordedSince(since time.Time) (found []Request, unreadable int, err error) {
	seen := make(map[punch.ID]bool)
	for _, name := range []string{receiptsOldFile, receiptsFile} {
		content, err := o.disk.read(name, 2*maxReceiptsFile) // one append may exceed the bound of the file
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, unreadable, fmt.Errorf("outbox: %w", err)
		}
		for line := range bytes.Lines(content) {
			if len(bytes.TrimSpace(line)) == 0 { // after a torn line
				continue
			}
			var logged loggedReceipt
			receipt := punch.Receipt{}
			err := json.Unmarshal(line, &logged)
			if err == nil {
				receipt, err = logged.receipt()
			}
			if err != nil {
				unreadable++
				continue
			}
			if receipt.RecordedAt.Before(since) || seen[receipt.ID] {
				continue
			}
			seen[receipt.ID] = true
			found = append(found, logged.request(&receipt))
		}
	}
	return found, unreadable, nil
}
