-- Indexes that find a home's due mail and changed access in one query. read_home.go explains length(company_id).

-- +goose NO TRANSACTION
-- +goose Up
CREATE INDEX IF NOT EXISTS days_missing ON days (crdb_region, work_date, folded_at)
    WHERE length(company_id) > 0 AND status IN ('absent', 'missing_out');
CREATE INDEX IF NOT EXISTS corrections_recent ON corrections (crdb_region, made_at)
    WHERE length(company_id) > 0 AND decision = 'requested';
CREATE INDEX IF NOT EXISTS decisions_recent ON decisions (crdb_region, made_at)
    WHERE length(company_id) > 0;
CREATE INDEX IF NOT EXISTS leave_requests_recent ON leave_requests (crdb_region, changed_at)
    WHERE length(company_id) > 0;
CREATE INDEX IF NOT EXISTS notices_recent ON notices (crdb_region, made_at)
    WHERE length(company_id) > 0 AND due_at IS NOT NULL;
CREATE INDEX IF NOT EXISTS employees_recent ON employees (crdb_region, changed_at)
    WHERE length(company_id) > 0;
CREATE INDEX IF NOT EXISTS audit_limits ON audit (crdb_region, done_at)
    WHERE length(company_id) > 0 AND action IN ('roles', 'erasure', 'retention');
CREATE INDEX IF NOT EXISTS employees_limits ON employees (crdb_region, company_id)
    WHERE active_to IS NOT NULL OR employment_gaps IS NOT NULL OR managed_team <> '';
CREATE INDEX IF NOT EXISTS companies_changed ON companies (company_id) WHERE version > 1;

-- +goose Down
DROP INDEX IF EXISTS companies@companies_changed;
DROP INDEX IF EXISTS employees@employees_limits;
DROP INDEX IF EXISTS audit@audit_limits;
DROP INDEX IF EXISTS employees@employees_recent;
DROP INDEX IF EXISTS notices@notices_recent;
DROP INDEX IF EXISTS leave_requests@leave_requests_recent;
DROP INDEX IF EXISTS decisions@decisions_recent;
DROP INDEX IF EXISTS corrections@corrections_recent;
DROP INDEX IF EXISTS days@days_missing;
