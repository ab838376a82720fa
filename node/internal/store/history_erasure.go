package store

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/seal"
)

// forgetAccounts replaces an employee's work accounts in the audit log with the employee's id, so that forgetEntries
// finds those entries later. It must run before removeRows, because it needs the employee's e-mail address from the
// roster, and the documents that show who made each request.
func forgetAccounts(ctx context.Context, v *companyView, employee string) error {
	accounts, err := v.collect(ctx, pgx.RowTo[string], `SELECT lower(t.actor) FROM audit AS t
		WHERE HERE(t) AND `+auditAuthor+` = $4 AND `+bareActor+` <> $4
		UNION SELECT lower(e.email) FROM employees AS e WHERE HERE(e) AND e.employee_id = $4 AND e.email > ''`, employee)
	if err != nil {
		return err
	}
	// A shared or reused address stays where the entry is known to be a colleague's.
	if _, err := v.exec(ctx, `UPDATE audit AS t SET actor = $4 WHERE HERE(t) AND lower(t.actor) = ANY ($5::text[])
		AND `+auditAuthor+` IN ($4, t.actor)`, employee, accounts); err != nil {
		return err
	}
	_, err = v.exec(ctx, `UPDATE audit AS t SET document = '{}' WHERE HERE(t) AND t.action = 'source assigned'
		AND (t.document::jsonb->>'subject' = $4 OR lower(t.document::jsonb->>'subject') = ANY ($5::text[]))`, employee, accounts)
	return err
}

// forgetEntries removes an employee from the audit log. The id remains as the actor of changes to other people, because
// those entries are their evidence. The exception is an entry whose statement also changed the erased employee, because
// the equal timestamps would link the id to the pseudonym.
func forgetEntries(ctx context.Context, v *companyView, t *tombstone) error {
	if _, err := v.exec(ctx, `UPDATE audit AS t SET actor = '(erased)', author = ''
		WHERE HERE(t) AND t.done_at < $5 AND `+byPerson+` AND `+bareActor+` = $4 AND `+auditPerson+` <> $4
			AND (`+auditPerson+` = '' OR t.done_at IN (SELECT t.done_at FROM audit AS t WHERE HERE(t) AND `+auditPerson+` = $4))`,
		t.id, t.Until); err != nil {
		return err
	}
	_, err := v.exec(ctx, `UPDATE audit AS t SET document = '{}', author = CASE WHEN t.author = $4 THEN '' ELSE t.author END,
			subject = CASE WHEN `+withRole+` THEN split_part(t.subject, ':', 1) || ':' || $6::text
				ELSE $6::text || substr(t.subject, length($4::text) + 1) END,
			actor = CASE WHEN `+bareActor+` = $4 THEN $6 WHEN split_part(t.actor, ' (via ', 2) = $4::text || ')' THEN `+bareActor+` ELSE t.actor END
		WHERE HERE(t) AND `+auditPerson+` = $4 AND t.done_at < $5`, t.id, t.Until, t.pseudonym)
	return err
}

// forgetLeftovers removes what erasures by release 0.3 and earlier have missed: an author or account that stands beside
// its pseudonym, sign-ins as manager or payroll, and sealed statements. Its statements tell tombstones apart by their
// values: that of a pseudonym has since equal to until, and that of a badge has 1970-01-01 as kept_from.
func forgetLeftovers(ctx context.Context, v *companyView, _ sheetLock) error {
	if _, err := v.removeStatements(ctx, seal.Erased, ofErased); err != nil {
		return err
	}
	if err := forgetErasedWebhookMakers(ctx, v); err != nil {
		return err
	}
	const pseudonyms = `(SELECT e.employee_id FROM erasures AS e WHERE HERE(e) AND e.since = e.until AND e.employee_id <> '')`
	if _, err := v.exec(ctx, `UPDATE audit AS t SET actor = '(erased)', author = '' WHERE HERE(t) AND t.author NOT IN ('', '`+ownEntry+`')
		AND t.done_at IN (SELECT t.done_at FROM audit AS t WHERE HERE(t) AND t.author = '`+ownEntry+`' AND `+auditPerson+` IN `+pseudonyms+`)`); err != nil {
		return err
	}
	if _, err := v.exec(ctx, `UPDATE audit AS t SET actor = `+auditPerson+` WHERE HERE(t) AND t.subject LIKE 'erased-%'
		AND t.actor <> `+auditPerson+` AND `+auditAuthor+` = `+auditPerson+`
		AND `+auditPerson+` IN `+pseudonyms); err != nil {
		return err
	}
	_, err := v.exec(ctx, `UPDATE audit AS t SET subject = split_part(t.subject, ':', 1) || ':(erased)', document = '{}',
			actor = CASE WHEN `+auditAuthor+` = `+auditPerson+` THEN '(erased)' ELSE t.actor END
		WHERE HERE(t) AND `+withRole+` AND EXISTS (SELECT 1 FROM erasures AS e
			WHERE HERE(e) AND e.employee_id = `+auditPerson+` AND t.done_at < e.until AND e.kept_from > '1970-01-01'::date)`)
	return err
}
