-- The lowest version that can express a document: see node/internal/ruleversion. NULL where release 0.3 made the row.

-- +goose NO TRANSACTION
-- +goose Up
ALTER TABLE settings ADD COLUMN IF NOT EXISTS rules_version INT8;
ALTER TABLE schedules ADD COLUMN IF NOT EXISTS rules_version INT8;
ALTER TABLE shifts ADD COLUMN IF NOT EXISTS rules_version INT8;
ALTER TABLE company_documents ADD COLUMN IF NOT EXISTS rules_version INT8;
ALTER TABLE employee_documents ADD COLUMN IF NOT EXISTS rules_version INT8;

-- +goose Down
ALTER TABLE employee_documents DROP COLUMN IF EXISTS rules_version;
ALTER TABLE company_documents DROP COLUMN IF EXISTS rules_version;
ALTER TABLE shifts DROP COLUMN IF EXISTS rules_version;
ALTER TABLE schedules DROP COLUMN IF EXISTS rules_version;
ALTER TABLE settings DROP COLUMN IF EXISTS rules_version;
