-- Each company's Merkle tree of sealed statements, one row for each leaf. Rows are only appended. An erasure or the
-- retention empties one, and keeps its hashes. periods.seal is a seal.Progress, and seal_due_at says that there is work.

-- +goose Up
CREATE TABLE IF NOT EXISTS seals (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    leaf        INT8 NOT NULL,
    hashes      BYTEA NOT NULL,
    checkpoint  TEXT NOT NULL,
    kind        TEXT NOT NULL,
    period      TEXT NOT NULL,
    employee_id TEXT,
    sealed_at   TIMESTAMPTZ NOT NULL,
    body        BYTEA,
    disclosures TEXT NOT NULL,
    removed     TEXT NOT NULL DEFAULT '',
    PRIMARY KEY (crdb_region, company_id, leaf)
) PARTITION BY LIST (crdb_region);
CREATE INDEX IF NOT EXISTS seals_periods ON seals (crdb_region, company_id, period, leaf);
CREATE INDEX IF NOT EXISTS seals_people ON seals (crdb_region, company_id, employee_id, period, leaf);

ALTER TABLE periods ADD COLUMN IF NOT EXISTS seal TEXT;
ALTER TABLE timesheets ADD COLUMN IF NOT EXISTS seal_due_at TIMESTAMPTZ;
CREATE INDEX IF NOT EXISTS timesheets_seals ON timesheets (crdb_region, seal_due_at) WHERE seal_due_at IS NOT NULL;

-- +goose Down
DROP INDEX IF EXISTS timesheets_seals;
ALTER TABLE timesheets DROP COLUMN IF EXISTS seal_due_at;
ALTER TABLE periods DROP COLUMN IF EXISTS seal;
DROP TABLE IF EXISTS seals;
