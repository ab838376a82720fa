-- The history: the audit log without the details of bulk changes, and by person, with whom a subject begins.
-- kind is set where the document is a history.Record, listing is a history.Listing, and author is the actor's id in the roster.

-- +goose Up
ALTER TABLE audit ADD COLUMN IF NOT EXISTS kind TEXT NOT NULL DEFAULT '';
ALTER TABLE audit ADD COLUMN IF NOT EXISTS listing TEXT NOT NULL DEFAULT '';
ALTER TABLE audit ADD COLUMN IF NOT EXISTS author TEXT NOT NULL DEFAULT '';
CREATE INDEX IF NOT EXISTS audit_listings ON audit (crdb_region, company_id, listing, done_at, audit_id);
CREATE INDEX IF NOT EXISTS audit_subjects ON audit (crdb_region, company_id, subject COLLATE "C");

-- +goose Down
DROP INDEX IF EXISTS audit_subjects;
DROP INDEX IF EXISTS audit_listings;
ALTER TABLE audit DROP COLUMN IF EXISTS author;
ALTER TABLE audit DROP COLUMN IF EXISTS listing;
ALTER TABLE audit DROP COLUMN IF EXISTS kind;
