-- The days of employees who came late, whatever their status. The condition reads the document, so it also holds for
-- days that an older release writes. It must equal cameLate in board.go.

-- +goose NO TRANSACTION
-- +goose Up
CREATE INDEX IF NOT EXISTS days_late ON days (crdb_region, company_id, work_date, employee_id)
    WHERE strpos(document, '"late_seconds":0') = 0;

-- +goose Down
DROP INDEX IF EXISTS days_late;
