package store

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/region"
)

// This file folds days that are only looked at. Nothing is stored, so it needs no lock.

// loadUnlocked reads what the spans' days are folded from, in both regions of a moving company.
func (db *DB) loadUnlocked(ctx context.Context, v *companyView, spans []fold.Span) (fold.Sheet, error) {
	load := loadAll(func(string) string { return "" })
	if v.from != v.home {
		load.movingFrom = v.from
	}
	sheets, err := db.loadSheets(ctx, v.tx, region.Name(v.home), []fold.Work{{Company: v.company, Spans: spans}}, nil, load)
	if err != nil {
		return fold.Sheet{}, err
	}
	return sheets[0], nil
}

// foldInMemory returns the days of a sheet from loadUnlocked, by employee.
func foldInMemory(sheet *fold.Sheet, now time.Time) (map[string][]attendance.Day, error) {
	rules, err := attendance.NewRules(*sheet.RuleSet)
	if err != nil {
		return nil, err
	}
	days := make(map[string][]attendance.Day, len(sheet.Rows))
	for i := range sheet.Rows {
		days[sheet.Rows[i].Employee] = attendance.Fold(sheet.Rows[i].Timeline, rules, now)
	}
	return days, nil
}
