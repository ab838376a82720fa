-- Finds the days of a whole home that time has changed. Nodes up to 0.3 ask by company, and still need days_due.

-- +goose NO TRANSACTION
-- +goose Up
CREATE INDEX IF NOT EXISTS days_timers ON days (crdb_region, fold_again_at, company_id, employee_id, work_date) WHERE fold_again_at IS NOT NULL;

-- +goose Down
DROP INDEX IF EXISTS days@days_timers;
