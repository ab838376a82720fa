package store

import (
	"context"
	"encoding/binary"
	"encoding/json/v2"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/region"
)

// The history is stored in the audit log. A record about a person is stored under an action that release 0.3 already
// erased and exported, and no newer column contains that person's id.
const (
	recordedPerson = "employee_document" // AuditLog returns it as history.Action
	// ownEntry is stored as the author of an entry that is about its own author, in place of that person's id.
	ownEntry = "(self)"
)

// authorColumn returns the value of the column author for an entry that one person wrote about another, or about
// themselves.
func authorColumn(author, about string) string {
	if author != "" && author == about {
		return ownEntry
	}
	return author
}

// record queues one statement that adds changes to the history. Its first entry becomes the transaction's witness, by
// which a retry finds out whether the transaction has committed.
func (v *companyView) record(ctx context.Context, by access.Actor, changes []history.Event) error {
	records, err := history.Records(changes, by.Is)
	if err != nil || len(records) == 0 {
		return err
	}
	return v.insertRecords(ctx, by, records)
}

// LogImport adds punches that have been imported to the history. It does not take the company's lock, for which an import
// would wait behind the folds of its own punches.
func (db *DB) LogImport(ctx context.Context, by access.Actor, home string, imported history.Import) error {
	records, err := imported.Records()
	if err != nil {
		return err
	}
	return db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		if err := db.lockOpenFence(ctx, tx, home, by.Company); err != nil {
			return err
		}
		v := homeView(tx, region.Name(home), by.Company)
		var events []history.Event
		for _, self := range distinct([]string{by.Person(), by.Sponsor}) {
			if self == "" || len(imported.Recent) == 0 {
				continue
			}
			badges, err := v.collect(ctx, pgx.RowTo[string], `SELECT b.badge FROM badges AS b
				WHERE HERE(b) AND b.employee_id = $4 AND (b.valid_to IS NULL OR b.valid_to > now() - interval '1 hour')`, self)
			if err != nil {
				return err
			}
			events = append(events, imported.OwnEvents(self, append(badges, self))...)
		}
		own, err := history.Records(events, by.Is)
		if err != nil {
			return err
		}
		return v.insertRecords(ctx, by, slices.Concat(records, own))
	})
}

func (v *companyView) insertRecords(ctx context.Context, by access.Actor, records []history.Record) error {
	var ids [][16]byte
	var authors, actions, subjects, kinds, listings, documents []string
	id := newAuditID(ctx, v.home, v.company)
	author := by.Person()
	for _, r := range records {
		document, err := json.Marshal(&r, json.Deterministic(true))
		if err != nil {
			return err
		}
		action := history.Action
		if r.Employee != "" {
			action = recordedPerson
		}
		ids = append(ids, id)
		authors = append(authors, authorColumn(author, r.Employee))
		actions = append(actions, action)
		subjects = append(subjects, r.Subject())
		kinds = append(kinds, r.Kind)
		listings = append(listings, string(r.Listing))
		documents = append(documents, string(document))
		// The entries share one timestamp, so consecutive ids preserve their order.
		binary.BigEndian.PutUint64(id[8:], binary.BigEndian.Uint64(id[8:])+1)
	}
	v.tx.Queue(`INSERT INTO audit (crdb_region, company_id, done_at, actor, role, audit_id, author, action, subject, kind, listing, document)
		SELECT $1::text::crdb_internal_region, $2::text, statement_timestamp(), $3::text, $4::text,
			u.id, u.author, u.action, u.subject, u.kind, u.listing, u.document
		FROM unnest($5::uuid[], $6::text[], $7::text[], $8::text[], $9::text[], $10::text[], $11::text[])
			AS u (id, author, action, subject, kind, listing, document)`,
		v.home, v.company, by.Logged.Name, by.Logged.Role, ids, authors, actions, subjects, kinds, listings, documents)
	return nil
}
