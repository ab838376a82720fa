-- Who reports for a source, who made a code, and whose signed tokens are revoked. An older release leaves the new columns
-- empty, which means unbound and made by an operator.
-- A revocation names its subject by a digest, because it outlives an erasure. Like sessions, every region reads it.

-- +goose NO TRANSACTION
-- +goose Up
ALTER TABLE sources ADD COLUMN IF NOT EXISTS reporter_role TEXT NOT NULL DEFAULT '';
ALTER TABLE sources ADD COLUMN IF NOT EXISTS reporter TEXT NOT NULL DEFAULT '';
ALTER TABLE sessions ADD COLUMN IF NOT EXISTS maker TEXT NOT NULL DEFAULT '';
ALTER TABLE sessions ADD COLUMN IF NOT EXISTS sponsor TEXT NOT NULL DEFAULT '';

CREATE TABLE IF NOT EXISTS revocations (
    company_id TEXT NOT NULL,
    subject    TEXT NOT NULL,
    role       TEXT NOT NULL,
    revoked_at TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (company_id, subject, role),
    INDEX revocations_recent (revoked_at)
) LOCALITY GLOBAL;

-- +goose Down
DROP TABLE IF EXISTS revocations;
ALTER TABLE sessions DROP COLUMN IF EXISTS sponsor;
ALTER TABLE sessions DROP COLUMN IF EXISTS maker;
ALTER TABLE sources DROP COLUMN IF EXISTS reporter;
ALTER TABLE sources DROP COLUMN IF EXISTS reporter_role;
