package store

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
)

// The subtotals of a person's balances are among that person's documents. They are a cache that readers check and renew,
// as "Subtotals of balances" in DESIGN.md describes.
const (
	flexitimeSubtotals = "subtotal:flexitime"
	leaveSubtotal      = "subtotal:leave"
	isSubtotal         = `t.name LIKE 'subtotal:%'`

	// subtotalsPatience limits how long a reader waits for the company's lock to store subtotals. It outlasts a fold.
	subtotalsPatience = 250 * time.Millisecond

	// saveSubtotalsSQL skips the people who have been erased since their subtotals were read.
	saveSubtotalsSQL = `INSERT INTO employee_documents (crdb_region, company_id, employee_id, name, document, rules_version)
		SELECT e.crdb_region, e.company_id, e.employee_id, $6::text, u.document, $7::int8
		FROM unnest($4::text[], $5::text[]) AS u (employee_id, document), employees AS e
		WHERE HERE(e) AND e.employee_id = ANY ($4::text[]) AND e.employee_id = u.employee_id
		ON CONFLICT (crdb_region, company_id, employee_id, name) DO UPDATE SET document = excluded.document`
)

// saveSubtotals stores a document for each of some employees, if that is possible at once. It needs no condition, because a
// subtotal names the state for which it holds. It takes the company's lock only so that no document outlasts an erasure.
func (db *DB) saveSubtotals(ctx context.Context, home, company, name string, byEmployee map[string]any) {
	if len(byEmployee) == 0 || !db.storesBaselinesOf(home) {
		return
	}
	ctx, cancel := db.cfg.Tempo.WithTimeout(fairshare.Impatient(ctx), subtotalsPatience)
	defer cancel()
	err := db.withCompanyLock(ctx, backgroundLane.at(home), company, func(_ context.Context, v *companyView, _ sheetLock) error {
		return v.queueDocumentsOfEmployees(name, byEmployee)
	})
	if err != nil {
		// The balances are right all the same, and the next read tries again.
		db.log.DebugContext(ctx, "the subtotals of balances were not stored", "company", company, "error", err)
	}
}
