-- Names without case and accents, for sorting and searching. roster_order.go says how existing rows get theirs.

-- +goose NO TRANSACTION
-- +goose Up
ALTER TABLE employees ADD COLUMN IF NOT EXISTS name_key TEXT NOT NULL DEFAULT '';
ALTER TABLE employees ADD COLUMN IF NOT EXISTS keyed_name TEXT NOT NULL DEFAULT '';
CREATE INDEX IF NOT EXISTS employees_name_keys ON employees (crdb_region, company_id, name_key, employee_id);
CREATE INDEX IF NOT EXISTS employees_unkeyed ON employees (crdb_region, company_id, keyed_name) WHERE keyed_name <> name;

-- +goose Down
DROP INDEX IF EXISTS employees@employees_unkeyed;
DROP INDEX IF EXISTS employees@employees_name_keys;
ALTER TABLE employees DROP COLUMN IF EXISTS keyed_name;
ALTER TABLE employees DROP COLUMN IF EXISTS name_key;
