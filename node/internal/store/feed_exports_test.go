package store

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/punch"
)

// exportPages returns an export of a company in us-east, and how many pages it took.
func (s *testStore) exportPages(q feed.ExportQuery) (text string, pages int) {
	s.tb.Helper()
	at := func(_ context.Context, _ string, read func(string) error) error { return read("us-east") }
	var out strings.Builder
	e, err := feed.Begin(s.ctx, s.DB, at, q, feed.Completeness{})
	if err == nil {
		err = e.Write(s.ctx, &out, func() error { pages++; return nil })
	}
	if err != nil {
		s.tb.Fatal(err)
	}
	return out.String(), pages - 1 // the last line has a flush of its own
}

func TestPagesOfExportsAreBoundedInBytes(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company, first := s.company("us-east"), attendance.DateOf(time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC))
		s.exec(`INSERT INTO days (crdb_region, company_id, work_date, employee_id, revision, seq, status, fold_version, zone_version,
				punches, digest, rules, folded_at, document)
			SELECT 'us-east', $1, '2026-03-01'::date + d::int4, 'anna', 1, 1, 'present', 1, '2026a', 2, '', '', now(),
				'{"totals":{"worked_seconds":60}}' || repeat(' ', 2200000)
			FROM generate_series(0, 4) AS d`, company)
		for what, want := range map[string]string{"days": "#end,rows=5,", "totals": "anna,5,0,0,,300,"} {
			got, pages := s.exportPages(feed.ExportQuery{Company: company, What: what, Format: "csv", From: first, To: first + 4})
			if !strings.Contains(got, want) || pages != 3 {
				t.Errorf("%s took %d pages: %s\nwant 3 pages and %s", what, pages, got, want)
			}
		}
	})
}

func TestPunchesOfLocalDatesAreExportedWithTheirSender(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company, start := s.company("us-east"), time.Date(2026, 3, 2, 0, 0, 0, 0, time.FixedZone("", 13*3600))
		end, date := start.Add(24*time.Hour), attendance.DateOf(start)
		for name, at := range map[string]time.Time{"before": start.Add(-time.Second), "first": start, "last": end.Add(-time.Second), "after": end} {
			item := s.item(company, "us-east", "anna")
			item.ID, item.At, item.Sender = punch.IDAt(at.Add(-23*time.Hour)), at, punch.Sender{Role: "kiosk", Subject: name}
			wantCode(t, s.Writer("us-east").Write(s.ctx, []punch.Item{item})[0], "")
		}
		for format, wanted := range map[string][]string{
			"csv":   {",kiosk,first,,,\r\n", ",kiosk,last,,,\r\n", "rows=2,"},
			"jsonl": {`"sender":{"role":"kiosk","subject":"first"}`},
		} {
			got, _ := s.exportPages(feed.ExportQuery{Company: company, What: "punches", Format: format, From: date, To: date, Start: start, End: end})
			for _, want := range wanted {
				if !strings.Contains(got, want) {
					t.Errorf("the export lacks %q: %s", want, got)
				}
			}
		}
	})
}
