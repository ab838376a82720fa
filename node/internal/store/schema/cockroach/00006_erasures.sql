-- What is erased, and stays so. A fold takes no punch of an id whose time lies in since <= t < until: a device may send
-- it again. It writes no day before kept_from, so that days of which only totals are left keep them.
-- An empty employee is the whole company: its retention in months, 0 for ever, and the first date that is left.
-- pseudonym is there only until all rows below the change seq have it. Afterwards nothing leads from the employee to
-- those rows.

-- +goose NO TRANSACTION
-- +goose Up
CREATE TABLE IF NOT EXISTS erasures (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    employee_id TEXT NOT NULL,
    since       TIMESTAMPTZ NOT NULL,
    until       TIMESTAMPTZ NOT NULL,
    kept_from   DATE NOT NULL,
    seq         INT8 NOT NULL DEFAULT 0,
    pseudonym   TEXT NOT NULL DEFAULT '',
    months      INT8 NOT NULL DEFAULT 0,
    PRIMARY KEY (crdb_region, company_id, employee_id, since)
) LOCALITY REGIONAL BY ROW;

-- The history of a day, and all changes of an employee. New databases have it since migration 5, where it takes no time.
CREATE INDEX IF NOT EXISTS changes_days ON changes (crdb_region, company_id, employee_id, work_date, seq);

-- +goose Down
DROP INDEX IF EXISTS changes@changes_days;
DROP TABLE IF EXISTS erasures;
