package store

import (
	"time"

	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/fold/tally"
)

// resumeTally returns the company's tally as it was when its row was locked, or nil if no reader has asked for one.
func (l sheetLock) resumeTally() *tally.Tally {
	if l.tally == "" {
		return nil
	}
	return tally.Resume(l.tally, l.nextSeq)
}

// tallyOutcomes returns the tallies of the companies that have one, including the days that their folds are about to write.
func tallyOutcomes(locks map[string]sheetLock, sheets []fold.Sheet, outcomes []fold.Outcome) map[string]*tally.Tally {
	tallies := make(map[string]*tally.Tally)
	for i := range sheets {
		sheet := &sheets[i]
		t := locks[sheet.Company].resumeTally()
		for j := 0; t != nil && j < len(outcomes); j++ {
			if outcomes[j].Company == sheet.Company && !t.AddFold(sheet, outcomes[j].Days, time.Now()) {
				t = nil
			}
		}
		if t != nil {
			tallies[sheet.Company] = t
		}
	}
	return tallies
}
