package store

import (
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/seal"
)

// badgeVoidsSQL reads the voids that are filed under the ids of badges, each with the employee of its target if that is a
// correction. It needs no dates, because corrections are filed under the holder once a badge has one.
const badgeVoidsSQL = `SELECT t.employee_id, c.company_id, ` + correctionColumns + `
` + spansSQL + `
JOIN corrections` + ofSpan + ` AND c.op = 'void'` + withDecisions + `
LEFT JOIN corrections@corrections_ids AS t
    ON t.crdb_region = $1::text::crdb_internal_region AND t.company_id = c.company_id AND t.correction_id = c.target`

// queueBadgeVoids finds for the holder of a badge the voids that were filed under the badge's own id before the roster named
// the holder. Otherwise importing badges would revive punches that had been taken back. Later voids and other operations
// are not inherited, because a manager could then correct her own day under her badge's id.
func (l *sheetLoader) queueBadgeVoids(b *pgx.Batch) {
	if len(l.held) == 0 {
		return
	}
	var company, id []string
	for badge := range l.holdings {
		company = append(company, badge.Company)
		id = append(id, badge.ID)
	}
	var of string
	var owner *string
	var c scannedCorrection
	l.queue(b, badgeVoidsSQL, []any{company, id}, append([]any{&owner, &of}, c.targets()...), func() error {
		// slack is the most days that can lie between a work date and the UTC date of its punches.
		const slack = 2
		// A void under a badge's id must not cancel a correction of a holder, or of the whole company, either.
		if owner != nil && (*owner == "" || l.held[employeeKey{of, *owner}] != nil) {
			return nil
		}
		void := c.entry()
		var heirs []string
		for _, h := range l.holdings[fold.Badge{Company: of, ID: void.Employee}] {
			inherits := c.madeAt.Before(h.ChangedAt) && h.Reaches(void.WorkDate-slack, void.WorkDate+slack)
			if inherits && h.Employee != void.Employee && !slices.Contains(heirs, h.Employee) {
				heirs = append(heirs, h.Employee)
				if e := l.load.evidence; e != nil {
					e.Badges[seal.Owned{Employee: h.Employee, ID: void.ID}] = void.Employee
					e.Decisions[void.ID] = void.Decided
				}
				heir := employeeKey{of, h.Employee}
				l.inherited[heir] = append(l.inherited[heir], void.Correction)
			}
		}
		return nil
	})
}

// inheritVoids adds the voids that queueBadgeVoids has found to the corrections of the holders.
func (l *sheetLoader) inheritVoids() {
	for k, voids := range l.inherited {
		l.each(k, func(r *fold.Row) { r.Corrections = append(r.Corrections, voids...) })
	}
}
