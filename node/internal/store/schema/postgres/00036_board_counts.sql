-- Stores the counts of a large company's board, as node/internal/days/tally describes. The indexes find the latest change of a
-- company's roster. The predicate of employees_changed is always true, and keeps other statements from choosing that index.
--
-- Each statement commits alone. An edit locks timesheets before it writes employees, so one transaction would deadlock with it.

-- +goose NO TRANSACTION
-- +goose Up
CREATE INDEX IF NOT EXISTS employees_changed ON employees (crdb_region, company_id, changed_at) WHERE length(employee_id) > 0;
CREATE INDEX IF NOT EXISTS audit_employees ON audit (crdb_region, company_id, done_at) WHERE kind = 'employees';
ALTER TABLE timesheets ADD COLUMN IF NOT EXISTS tally TEXT, ADD COLUMN IF NOT EXISTS baseline TEXT;

-- +goose Down
ALTER TABLE timesheets DROP COLUMN IF EXISTS tally, DROP COLUMN IF EXISTS baseline;
DROP INDEX IF EXISTS audit_employees;
DROP INDEX IF EXISTS employees_changed;
