package store

import (
	"context"
	"encoding/json/v2"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/credential"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/seal/inspection"
)

const (
	inspectionsDocument = "inspections"
	// inspectionAudit is both the action and the subject of the audit entries, so that the index on subjects finds them.
	inspectionAudit = "inspection"
)

// loggedUse is the document of an entry in the audit log.
type loggedUse struct {
	inspection.Use
	Proof credential.Proof `json:"proof,omitempty"` // of the owner who makes or ends the link
}

// queueInspectionLinks loads the links of inspectors, both as their stored document and as credentials. The origin of a link
// is its first entry in the audit log. The document cannot hold it, because erasure does not look into documents.
func (db *DB) queueInspectionLinks(l *credentialLoader, links *inspection.Links) {
	l.v.queueDocument(inspectionsDocument, links)
	made := l.v.queue(`SELECT t.done_at, `+auditAuthor+`, t.document FROM audit AS t WHERE HERE(t) AND t.action = $4 AND `+
		db.dialect(`t.subject = $4`, `t.subject COLLATE "C" = $4`)+` AND strpos(t.document, '"what":"made"') > 0`, inspectionAudit)
	made.Query(func(rows pgx.Rows) error {
		origins := make(map[string]credential.Origin)
		var origin credential.Origin
		var document string
		_, err := pgx.ForEachRow(rows, []any{&origin.MadeAt, &origin.Maker, &document}, func() error {
			var use loggedUse
			err := json.Unmarshal([]byte(document), &use)
			origin.Proof = use.Proof
			origins[use.ID] = origin
			return err
		})
		for _, link := range links.Links {
			l.all = append(l.all, credential.Credential{
				Kind: credential.Inspection, Digest: link.ID, Label: link.Label, Origin: origins[link.ID], Ends: link.ExpiresAt,
			})
		}
		return err
	})
}

// workingLinks returns the links of inspectors that have not ended, and the number of the others.
func (db *DB) workingLinks(ctx context.Context, v *companyView) (working inspection.Links, ended int, err error) {
	var stored inspection.Links
	l := newCredentialLoader(v)
	db.queueInspectionLinks(l, &stored)
	if err := l.loadWithWaits(ctx); err != nil {
		return working, 0, err
	}
	for i, link := range stored.Links {
		if !credential.Judge(&l.all[i], &l.Facts).Ended {
			link.Waits = l.Waits(&l.all[i])
			working.Links = append(working.Links, link)
		}
	}
	return working, len(stored.Links) - len(working.Links), nil
}

// dropEndedLinks removes the links that have ended from their document.
func (db *DB) dropEndedLinks(ctx context.Context, v *companyView) error {
	links, ended, err := db.workingLinks(ctx, v)
	if err != nil || ended == 0 {
		return err
	}
	return v.putLinks(&links)
}

// putLinks stores the links. Unlike putDocument it keeps the keys' hashes out of the audit log.
func (v *companyView) putLinks(links *inspection.Links) error {
	text, err := change.EncodeDocument(inspectionsDocument, links)
	if err != nil {
		return err
	}
	return v.queuePutDocument(inspectionsDocument, text)
}

// Inspections returns the links of a company that have not ended. If log is true it also returns the latest uses, the newest first.
func (db *DB) Inspections(ctx context.Context, home, company string, log bool) (links inspection.Links, uses []inspection.Use, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) (err error) {
		if links, _, err = db.workingLinks(ctx, v); err != nil || !log {
			return err
		}
		into(&uses, func(row pgx.CollectableRow) (use inspection.Use, err error) {
			var document string
			var at time.Time
			if err = row.Scan(&at, &document); err == nil {
				err = json.Unmarshal([]byte(document), &use)
			}
			use.At = at.UTC()
			return use, err
		}, v.queue(`SELECT t.done_at, t.document FROM (SELECT t.done_at, t.document FROM audit AS t WHERE HERE(t) AND t.action = $4 AND `+
			db.dialect(`t.subject = $4`, `t.subject COLLATE "C" = $4 OFFSET 0`)+`) AS t ORDER BY t.done_at DESC LIMIT $5`, inspectionAudit, inspection.MaxUses))
		return nil
	})
	return links, uses, err
}

// EditInspections calls edit on the company's links, stores them if edit has changed them, and adds the Use that edit
// returns to the log.
func (db *DB) EditInspections(ctx context.Context, by access.Actor, company string, edit func(*inspection.Links) (inspection.Use, error)) error {
	return db.withCompanyLock(ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		if _, err := v.presentedSession(ctx, by); err != nil {
			return err
		}
		links, _, err := db.workingLinks(ctx, v)
		if err != nil {
			return err
		}
		return v.editInspections(ctx, by, &links, edit)
	})
}

func (v *companyView) editInspections(ctx context.Context, by access.Actor, links *inspection.Links, edit func(*inspection.Links) (inspection.Use, error)) error {
	use, err := edit(links)
	if err != nil {
		return err
	}
	if err := v.putLinks(links); err != nil {
		return err
	}
	return v.logInspection(ctx, by, loggedUse{use, credential.ProofOf(by)})
}

// LogInspection adds a use to the log.
func (db *DB) LogInspection(ctx context.Context, by access.Actor, company string, use inspection.Use) error {
	return db.withCompanyLock(ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		return v.logInspection(ctx, by, loggedUse{Use: use})
	})
}

func (v *companyView) logInspection(ctx context.Context, by access.Actor, use loggedUse) error {
	entry, err := change.EncodeDocument(inspectionAudit, use)
	if err != nil {
		return err
	}
	return writeAudit(ctx, by, v.tx, v.home, v.company, audited{action: inspectionAudit, subject: inspectionAudit, document: entry})
}
