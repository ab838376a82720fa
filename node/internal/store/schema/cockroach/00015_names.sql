-- A page of the staff list, without sorting the whole company.

-- +goose NO TRANSACTION
-- +goose Up
CREATE INDEX IF NOT EXISTS employees_names ON employees (crdb_region, company_id, name, employee_id);

-- +goose Down
DROP INDEX IF EXISTS employees_names;
