-- The role and subject of the credential that sent each punch. Both are NULL in rows that an older release writes.

-- +goose Up
ALTER TABLE punches ADD COLUMN IF NOT EXISTS sender_role TEXT;
ALTER TABLE punches ADD COLUMN IF NOT EXISTS sender_subject TEXT;

-- +goose Down
ALTER TABLE punches DROP COLUMN IF EXISTS sender_subject;
ALTER TABLE punches DROP COLUMN IF EXISTS sender_role;
