package store

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

var companyDocumentSQL = `SELECT ` + ruleText("d") + ` FROM company_documents AS d WHERE HERE(d) AND d.name = $4`

const putCompanyDocumentSQL = `INSERT INTO company_documents (crdb_region, company_id, name, document, rules_version)
	VALUES ($1::text::crdb_internal_region, $2, $3, $4, $5) ON CONFLICT (crdb_region, company_id, name)
	DO UPDATE SET document = excluded.document, rules_version = excluded.rules_version WHERE company_documents.document <> excluded.document`

const deleteCompanyDocumentSQL = `DELETE FROM company_documents AS d WHERE HERE(d) AND d.name = $4`

// Document decodes one of a company's named JSON documents. Without such a document, into stays as it is.
func (db *DB) Document(ctx context.Context, home, company, name string, look board.Look, into any) (age time.Duration, err error) {
	return db.readCompany(ctx, home, company, look, func(ctx context.Context, v *companyView) error { return v.last().document(ctx, name, into) })
}

// PutDocument replaces a document, with an audit entry if that changes it. Erasure does not look into documents, so they
// must not be about people.
func (db *DB) PutDocument(ctx context.Context, by access.Actor, company, name string, document any) error {
	return db.withCompanyLock(ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		return v.putDocument(ctx, by, name, document)
	})
}

func (v *companyView) document(ctx context.Context, name string, into any) error {
	v.queueDocument(name, into)
	return v.tx.Flush(ctx)
}

func (v *companyView) queueDocument(name string, into any) *pgx.QueuedQuery {
	return v.decode("company_documents", into, v.queue(companyDocumentSQL, name))
}

// decode makes a queued statement decode the document that it finds, if any.
func (v *companyView) decode(table string, into any, q *pgx.QueuedQuery) *pgx.QueuedQuery {
	var text string
	return forEach(q, []any{&text}, func() error { return decodeRule(text, table, v.company, into) })
}

// deleteDocument reports whether the document existed. The caller must hold the company's lock.
func (v *companyView) deleteDocument(ctx context.Context, name string) (bool, error) {
	n, err := v.exec(ctx, deleteCompanyDocumentSQL, name)
	return n > 0, err
}

// queuePutDocument stores the JSON text of a document, without an audit entry. The caller must hold the company's lock.
func (v *companyView) queuePutDocument(name, text string) error {
	version, err := v.deployed.RulesVersionOf("company_documents/"+name, text)
	if err == nil {
		v.tx.Queue(putCompanyDocumentSQL, v.home, v.company, name, text, version)
	}
	return err
}

// putDocument stores a document, with an audit entry if that changes it. The caller must hold the company's lock.
func (v *companyView) putDocument(ctx context.Context, by access.Actor, name string, document any) error {
	text, err := change.EncodeDocument(name, document)
	if err != nil {
		return err
	}
	version, err := v.deployed.RulesVersionOf("company_documents/"+name, text)
	if err != nil {
		return err
	}
	tag, err := v.tx.Exec(ctx, putCompanyDocumentSQL, v.home, v.company, name, text, version)
	if err != nil || tag.RowsAffected() == 0 {
		return err
	}
	return writeAudit(ctx, by, v.tx, v.home, v.company, audited{action: "document", subject: name, document: text})
}
