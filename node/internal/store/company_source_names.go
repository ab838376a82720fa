package store

import (
	"context"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

// sourceNamesDocument maps the ids of kiosks and terminals, which cannot have spaces or accents, to display names.
const sourceNamesDocument = "source_names"

// SourceNames returns the names of a company's sources by id.
func (db *DB) SourceNames(ctx context.Context, home, company string, look board.Look) (names map[string]string, err error) {
	_, err = db.Document(ctx, home, company, sourceNamesDocument, look, &names)
	return names, err
}

// NameSource stores the name of a source, or forgets it if name is empty.
func (db *DB) NameSource(ctx context.Context, by access.Actor, company, source, name string) error {
	return db.withCompanyLock(ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		names := make(map[string]string)
		if err := v.document(ctx, sourceNamesDocument, &names); err != nil || names[source] == name {
			return err
		}
		names[source] = name
		if name == "" {
			delete(names, source)
		}
		return v.putDocument(ctx, by, sourceNamesDocument, names)
	})
}
