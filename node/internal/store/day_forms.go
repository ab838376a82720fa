package store

import (
	"github.com/jackc/pgx/v5/pgtype"

	"github.com/punchclock/punchclock/node/internal/store/compact"
)

// Days and their changes are stored in the form of package compact. Every reader also accepts JSON, which releases up to 0.3 have
// stored, and which the table changes keeps for a changefeed.

// isPacked is compact.IsPacked for the row d.
const isPacked = `substr(d.document, 1, 1) = '~'`

// storedForms converts the JSON of a day to the forms in which the tables days and changes store it.
func (db *DB) storedForms(document string) (day, change string) {
	day = compact.Pack(document)
	if db.knownUpgrade().JSONChanges {
		return day, document
	}
	return day, compact.WithoutHints(day)
}

// plain is a scan target for a document of days or changes. It yields JSON, whichever form is stored.
type plain struct{ document *string }

// ScanText implements pgtype.TextScanner.
func (p plain) ScanText(stored pgtype.Text) error {
	*p.document = stored.String
	return compact.Expand(p.document)
}
