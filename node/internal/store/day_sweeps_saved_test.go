package store

import (
	"context"
	"maps"
	"slices"
	"testing"

	"github.com/punchclock/punchclock/node/internal/fold"
)

func TestTheHandoverOfASweepEndsWithAnyChange(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		changes := map[string]string{
			"nothing":  ``,
			"employee": `UPDATE employees SET zone = 'Asia/Tokyo', changed_at = now() WHERE company_id = $1`,
			"rules": `INSERT INTO calendars (crdb_region, company_id, calendar, date, name, part, changed_at)
				SELECT crdb_region, company_id, 'local', '2026-01-01', '', '', now() FROM homes WHERE company_id = $1`,
			"epoch":   `UPDATE homes SET epoch = epoch + 1 WHERE company_id = $1`,
			"garbled": `UPDATE timesheets SET swept = '{"began":7}' WHERE company_id = $1`,
		}
		changeOf := make(map[string]string)
		for change := range changes {
			company := s.company(string(foldHome))
			changeOf[company] = change
			s.exec(`INSERT INTO employees (crdb_region, company_id, employee_id, name, changed_at)
				SELECT crdb_region, company_id, 'anna', '', now() - interval '1 hour' FROM homes WHERE company_id = $1`, company)
		}
		companies := slices.Collect(maps.Keys(changeOf))
		node := s.mustOpenForBackground(NodeRole)
		var notes map[string]fold.Sweep
		hasNotes := func(want int) func() bool {
			return func() bool {
				notes, _ = node.Sweeps(s.ctx, foldHome, companies)
				maps.DeleteFunc(notes, func(_ string, s fold.Sweep) bool { return s.Handover == fold.Handover{} })
				return len(notes) == want
			}
		}
		f := s.folder(companies...)
		await(t, "the first sweep is noted", hasNotes(len(companies)))
		_ = f.Close(context.Background())

		for company, change := range changeOf {
			if changes[change] != "" {
				s.exec(changes[change], company)
			}
		}
		await(t, "only one note is left", hasNotes(1))
		for company := range notes {
			if changeOf[company] != "nothing" {
				t.Errorf("the note has outlived the change %q", changeOf[company])
			}
		}
	})
}
