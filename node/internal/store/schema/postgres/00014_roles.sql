-- A person's roles, separated by spaces, and the team to which a manager is limited. NULL is an ordinary employee.
-- A session with roles holds a copy of the roster's, so that verifying a token does not depend on the company's home. Its
-- column role is 'employee', which is all that an older release grants it.

-- +goose Up
ALTER TABLE employees ADD COLUMN IF NOT EXISTS roles TEXT;
ALTER TABLE employees ADD COLUMN IF NOT EXISTS managed_team TEXT;
ALTER TABLE sessions ADD COLUMN IF NOT EXISTS roles TEXT NOT NULL DEFAULT '';
ALTER TABLE sessions ADD COLUMN IF NOT EXISTS device TEXT NOT NULL DEFAULT '';
ALTER TABLE sessions ADD COLUMN IF NOT EXISTS began_at TIMESTAMPTZ;
CREATE INDEX IF NOT EXISTS employees_email ON employees (crdb_region, company_id, email);

-- +goose Down
DROP INDEX IF EXISTS employees_email;
ALTER TABLE sessions DROP COLUMN IF EXISTS began_at;
ALTER TABLE sessions DROP COLUMN IF EXISTS device;
ALTER TABLE sessions DROP COLUMN IF EXISTS roles;
ALTER TABLE employees DROP COLUMN IF EXISTS managed_team;
ALTER TABLE employees DROP COLUMN IF EXISTS roles;
