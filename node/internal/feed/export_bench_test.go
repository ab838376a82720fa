package feed

import (
	"context"
	"fmt"
	"io"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// pages answers each page of an export with the same punches.
type pages struct {
	ExportStore
	rows []PunchRow
	left int
}

func (p *pages) ExportPunches(context.Context, string, ExportQuery, *PunchRow, int) ([]PunchRow, error) {
	n := min(p.left, len(p.rows))
	p.left -= n
	return p.rows[:n], nil
}

// BenchmarkExportPunches writes punches as they come from the database: the part of a node in the rows of a second.
func BenchmarkExportPunches(b *testing.B) {
	now := time.Date(2026, 3, 2, 8, 0, 0, 123456000, time.UTC)
	rows := make([]PunchRow, exportPage)
	for i := range rows {
		rows[i].Employee, rows[i].ID, rows[i].Kind, rows[i].Zone = fmt.Sprintf("e%06d", i), punch.IDAt(now), punch.In, "Europe/Berlin"
		rows[i].PunchedAt, rows[i].ReceivedAt, rows[i].RecordedAt = now, now, now
		rows[i].HomeRegion, rows[i].EntryRegion, rows[i].Source = "eu-west", "eu-west", "gate"
	}
	for _, format := range []string{"csv", "jsonl"} {
		b.Run(format, func(b *testing.B) {
			e := &Export{What: "punches", Format: format, store: &pages{rows: rows, left: b.N}}
			e.atHome = func(_ context.Context, _ string, do func(string) error) error { return do("eu-west") }
			b.ReportAllocs()
			if err := e.Write(b.Context(), io.Discard, func() error { return nil }); err != nil {
				b.Fatal(err)
			}
		})
	}
}
