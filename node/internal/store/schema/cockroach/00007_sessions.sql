-- One-time codes, and the sessions of the devices that have used them. code and token are digests: who reads the table
-- cannot sign in. token is null until the code is used. Nodes look for rows that have changed lately.
-- Every region reads the table at home, so a lost region ends no session.

-- +goose NO TRANSACTION
-- +goose Up
CREATE TABLE IF NOT EXISTS sessions (
    code         TEXT PRIMARY KEY,
    token        TEXT UNIQUE,
    company_id   TEXT NOT NULL,
    role         TEXT NOT NULL,
    subject      TEXT NOT NULL,
    team         TEXT NOT NULL DEFAULT '',
    code_ends_at TIMESTAMPTZ NOT NULL,
    ends_at      TIMESTAMPTZ NOT NULL,
    changed_at   TIMESTAMPTZ NOT NULL DEFAULT statement_timestamp(),
    INDEX sessions_changed (changed_at),
    INDEX sessions_company (company_id, role, subject)
) LOCALITY GLOBAL;

-- +goose Down
DROP TABLE IF EXISTS sessions;
