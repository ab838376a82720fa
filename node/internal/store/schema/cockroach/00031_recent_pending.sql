-- Finds the companies with new refolds without crossing the rows that were deleted earlier. read_home.go explains
-- length(company_id).

-- +goose NO TRANSACTION
-- +goose Up
CREATE INDEX IF NOT EXISTS pending_recent ON pending (crdb_region, added_at) WHERE length(company_id) > 0;

-- +goose Down
DROP INDEX IF EXISTS pending@pending_recent;
