-- Lets a large company's requests read only what they show, and lets a node that starts skip the companies whose days have
-- been checked since their midnight, or whose e-mail addresses have been indexed since they last changed.

-- +goose Up
CREATE INDEX IF NOT EXISTS shifts_sites ON shifts (crdb_region, company_id, date, employee_id) WHERE document LIKE '%"site":"%';
CREATE INDEX IF NOT EXISTS employees_sites ON employees (crdb_region, company_id, site, employee_id) WHERE site <> '';
CREATE INDEX IF NOT EXISTS employees_former_sites ON employees (crdb_region, company_id, former_site, site_from) WHERE former_site <> '';
ALTER TABLE timesheets ADD COLUMN IF NOT EXISTS swept TEXT, ADD COLUMN IF NOT EXISTS addresses_until TIMESTAMPTZ;

-- +goose Down
ALTER TABLE timesheets DROP COLUMN IF EXISTS swept, DROP COLUMN IF EXISTS addresses_until;
DROP INDEX IF EXISTS employees_former_sites;
DROP INDEX IF EXISTS employees_sites;
DROP INDEX IF EXISTS shifts_sites;
