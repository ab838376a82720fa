-- Lets reads take the records of their own dates, however long a company's history is. A predicate on a length is always true, and
-- keeps statements about one employee from choosing an index that would read the whole company. booked_on repeats a member of
-- the adjustment's document, and is NULL in rows that release 0.6 or an earlier one has written.
--
-- The first three indexes are partial only on PostgreSQL, because join hints name them, and no hint that names a partial
-- index has run on CockroachDB.

-- +goose NO TRANSACTION
-- +goose Up
CREATE INDEX IF NOT EXISTS corrections_times ON corrections (crdb_region, company_id, employee_id, corrected_at);
CREATE INDEX IF NOT EXISTS corrections_targets ON corrections (crdb_region, company_id, employee_id, target);
CREATE INDEX IF NOT EXISTS corrections_shifts ON corrections (crdb_region, company_id, op, employee_id);
CREATE INDEX IF NOT EXISTS corrections_retimes ON corrections (crdb_region, company_id, corrected_at) WHERE op = 'retime';
CREATE INDEX IF NOT EXISTS corrections_dates ON corrections (crdb_region, company_id, work_date, op) WHERE length(op) > 0;
CREATE INDEX IF NOT EXISTS shifts_dates ON shifts (crdb_region, company_id, date) WHERE length(employee_id) > 0;
CREATE INDEX IF NOT EXISTS periods_ends ON periods (crdb_region, company_id, to_date);
ALTER TABLE adjustments ADD COLUMN IF NOT EXISTS booked_on DATE;
CREATE INDEX IF NOT EXISTS adjustments_booked ON adjustments (crdb_region, company_id, booked_on) WHERE length(employee_id) > 0;
CREATE INDEX IF NOT EXISTS adjustments_dates ON adjustments (crdb_region, company_id, work_date) WHERE length(employee_id) > 0;

-- +goose Down
DROP INDEX IF EXISTS adjustments@adjustments_dates;
DROP INDEX IF EXISTS adjustments@adjustments_booked;
ALTER TABLE adjustments DROP COLUMN IF EXISTS booked_on;
DROP INDEX IF EXISTS periods@periods_ends;
DROP INDEX IF EXISTS shifts@shifts_dates;
DROP INDEX IF EXISTS corrections@corrections_dates;
DROP INDEX IF EXISTS corrections@corrections_retimes;
DROP INDEX IF EXISTS corrections@corrections_shifts;
DROP INDEX IF EXISTS corrections@corrections_targets;
DROP INDEX IF EXISTS corrections@corrections_times;
