package client

import (
	"encoding/json/v2"
	"errors"
	"fmt"
	"io/fs"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// The log of receipts has two files at most. When the newer one is full, it replaces the older one. 8 MiB hold about
// 20,000 receipts.
const (
	receiptsFile    = "receipts.jsonl"
	receiptsOldFile = "receipts.1.jsonl"
	maxReceiptsFile = 8 << 20
)

// loggedReceipt is a line of the log: a receipt, plus the fields of the request that are needed to send the punch again.
type loggedReceipt struct {
	wireReceipt
	At     time.Time `json:"at,omitzero"` // zero if the device sent no time
	Source string    `json:"source,omitempty"`
	Note   string    `json:"note,omitempty"`

	Job   string      `json:"job,omitempty"`
	Place punch.Place `json:"place,omitzero"`
}

func (l *loggedReceipt) request(r *punch.Receipt) Request {
	again := Request{ID: r.ID, Employee: r.Employee, Kind: r.Kind, At: l.At, Source: l.Source, Note: l.Note, Job: l.Job, Place: l.Place}
	if again.At.IsZero() && !r.PunchedAt.Equal(r.ID.Time()) { // an older program wrote the line
		again.At = r.PunchedAt
	}
	return again
}

// logReceipts runs under the lock, before the punches are removed. A crash in between logs a receipt twice.
func (o *Outbox) logReceipts(recorded []Request, receipts []Receipt) error {
	var lines []byte
	for i := range receipts {
		sent := toWire(recorded[i])
		line, err := json.Marshal(loggedReceipt{
			wireReceipt: receipts[i].wire(), At: sent.At, Source: sent.Source, Note: sent.Note, Job: sent.Job, Place: sent.Place,
		})
		if err != nil {
			return fmt.Errorf("outbox: receipt of %s: %w", receipts[i].ID, err)
		}
		lines = append(append(lines, line...), '\n')
	}
	size, err := o.disk.size(receiptsFile)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("outbox: %w", err)
	}
	if err == nil && size+int64(len(lines)) > maxReceiptsFile {
		if err := o.disk.rename(receiptsFile, receiptsOldFile); err != nil {
			return fmt.Errorf("outbox: %w", err)
		}
	}
	if err := o.disk.append(receiptsFile, lines); err != nil {
		return fmt.Errorf("outbox: %w", err)
	}
	return o.syncDir(".")
}

// JSON encodes the receipt as the API does.
func (r *Receipt) JSON() ([]byte, error) { return json.Marshal(r.wire()) }

func (r *Receipt) wire() wireReceipt {
	marks := []string{}
	if r.Late {
		marks = append(marks, "late")
	}
	if r.NeedsReview {
		marks = append(marks, "review")
	}
	return wireReceipt{
		ID: r.ID.String(), Company: r.Company, Employee: r.Employee, Kind: string(r.Kind),
		PunchedAt: r.PunchedAt, ReceivedAt: r.ReceivedAt, RecordedAt: r.RecordedAt,
		Zone: r.Zone, UTCOffset: offset(r.UTCOffset), HomeRegion: r.HomeRegion, EntryRegion: r.EntryRegion,
		Marks: marks, TraceID: r.TraceID, Replayed: r.Replayed, Sender: r.Sender,
	}
}

// offset writes seconds east of UTC as "+02:00".
func offset(seconds int32) string {
	return time.Time{}.In(time.FixedZone("", int(seconds))).Format("-07:00")
}
