-- Ways back in. Nobody knows the company before the sign-in, so these tables are keyed by digests, as sessions is.
-- credentials has passkeys, recovery codes, and an index of the rosters' addresses. root is the code of the session that a
-- row must not outlive. An address is confirmed while confirmed_email equals email, so a change by any release undoes that.

-- +goose NO TRANSACTION
-- +goose Up
CREATE TABLE IF NOT EXISTS credentials (
    digest     TEXT NOT NULL,
    company_id TEXT NOT NULL,
    subject    TEXT NOT NULL,
    kind       TEXT NOT NULL,
    device     TEXT NOT NULL DEFAULT '',
    document   TEXT NOT NULL DEFAULT '{}',
    root       TEXT NOT NULL DEFAULT '',
    maker      TEXT NOT NULL DEFAULT '',
    sponsor    TEXT NOT NULL DEFAULT '',
    made_at    TIMESTAMPTZ NOT NULL DEFAULT statement_timestamp(),
    PRIMARY KEY (digest, company_id, subject)
) LOCALITY GLOBAL;
CREATE INDEX IF NOT EXISTS credentials_people ON credentials (company_id, subject);

CREATE TABLE IF NOT EXISTS challenges (
    digest     TEXT PRIMARY KEY,
    slot       TEXT NOT NULL UNIQUE,
    address    TEXT NOT NULL,
    answer     TEXT NOT NULL,
    tries      INT8 NOT NULL DEFAULT 0,
    made_at    TIMESTAMPTZ NOT NULL,
    kept_until TIMESTAMPTZ NOT NULL
) LOCALITY GLOBAL;
CREATE INDEX IF NOT EXISTS challenges_addresses ON challenges (address);
CREATE INDEX IF NOT EXISTS challenges_old ON challenges (kept_until);

ALTER TABLE sessions ADD COLUMN IF NOT EXISTS root TEXT NOT NULL DEFAULT '';
-- Such a session ends when its unconfirmed address changes.
ALTER TABLE sessions ADD COLUMN IF NOT EXISTS by_address BOOL NOT NULL DEFAULT false;
ALTER TABLE employees ADD COLUMN IF NOT EXISTS confirmed_email TEXT;

-- +goose Down
ALTER TABLE employees DROP COLUMN IF EXISTS confirmed_email;
ALTER TABLE sessions DROP COLUMN IF EXISTS by_address;
ALTER TABLE sessions DROP COLUMN IF EXISTS root;
DROP TABLE IF EXISTS challenges;
DROP TABLE IF EXISTS credentials;
