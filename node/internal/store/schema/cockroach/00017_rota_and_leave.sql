-- The rota, leave, notifications and the rotation of webhook secrets.

-- +goose NO TRANSACTION
-- +goose Up
-- One person's plan for one date, which replaces their work pattern on that date.
CREATE TABLE IF NOT EXISTS shifts (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    employee_id TEXT NOT NULL,
    date        DATE NOT NULL,
    document    TEXT NOT NULL,
    changed_at  TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (crdb_region, company_id, employee_id, date)
) LOCALITY REGIONAL BY ROW;

-- Requests for leave with their decisions. An approved one also has rows in absences.
CREATE TABLE IF NOT EXISTS leave_requests (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    employee_id TEXT NOT NULL,
    request_id  UUID NOT NULL,
    from_date   DATE NOT NULL,
    to_date     DATE NOT NULL,
    state       TEXT NOT NULL,
    document    TEXT NOT NULL,
    made_at     TIMESTAMPTZ NOT NULL,
    changed_at  TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (crdb_region, company_id, employee_id, request_id)
) LOCALITY REGIONAL BY ROW;
CREATE INDEX IF NOT EXISTS leave_requests_states ON leave_requests (crdb_region, company_id, state, request_id);

-- Small named JSON documents about one person, such as allowances and preferences. No fold reads them.
CREATE TABLE IF NOT EXISTS employee_documents (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    employee_id TEXT NOT NULL,
    name        TEXT NOT NULL,
    document    TEXT NOT NULL,
    PRIMARY KEY (crdb_region, company_id, employee_id, name)
) LOCALITY REGIONAL BY ROW;

-- E-mail notifications about an employee. due_at is NULL once nothing is left to send.
CREATE TABLE IF NOT EXISTS notices (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    employee_id TEXT NOT NULL,
    notice      TEXT NOT NULL,
    document    TEXT NOT NULL,
    made_at     TIMESTAMPTZ NOT NULL,
    due_at      TIMESTAMPTZ,
    PRIMARY KEY (crdb_region, company_id, employee_id, notice)
) LOCALITY REGIONAL BY ROW;
CREATE INDEX IF NOT EXISTS notices_due ON notices (crdb_region, company_id, due_at);

-- The previous secret also signs until old_until.
ALTER TABLE webhooks ADD COLUMN IF NOT EXISTS old_secret TEXT NOT NULL DEFAULT '';
ALTER TABLE webhooks ADD COLUMN IF NOT EXISTS old_until TIMESTAMPTZ;

-- Days with an exception, which timesheets list first. The condition must equal hasException in day_grid.go.
CREATE INDEX IF NOT EXISTS days_exceptions ON days (crdb_region, company_id, work_date, employee_id, status)
    WHERE status = 'absent' OR (strpos(document, '"marks":[') > 0 AND strpos(document, '"marks":["corrected"]') = 0
    AND strpos(document, '"marks":["worked_on_holiday"]') = 0 AND strpos(document, '"marks":["corrected","worked_on_holiday"]') = 0);

-- +goose Down
DROP INDEX IF EXISTS days_exceptions;
ALTER TABLE webhooks DROP COLUMN IF EXISTS old_until;
ALTER TABLE webhooks DROP COLUMN IF EXISTS old_secret;
DROP TABLE IF EXISTS notices;
DROP TABLE IF EXISTS employee_documents;
DROP TABLE IF EXISTS leave_requests;
DROP TABLE IF EXISTS shifts;
