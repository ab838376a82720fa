-- The totals and the export of a run read its frozen lists and its payouts for a whole company. Without these indexes they would walk
-- through all documents of all people, to which every closed run adds.

-- +goose Up
CREATE INDEX IF NOT EXISTS employee_documents_lists ON employee_documents (crdb_region, company_id, name, employee_id) WHERE name LIKE 'pay:%';
CREATE INDEX IF NOT EXISTS employee_documents_entries ON employee_documents (crdb_region, company_id, employee_id) WHERE name LIKE 'entry:%';
CREATE INDEX IF NOT EXISTS employee_documents_bank ON employee_documents (crdb_region, company_id, employee_id) WHERE name LIKE 'bank:%';

-- +goose Down
DROP INDEX IF EXISTS employee_documents_bank;
DROP INDEX IF EXISTS employee_documents_entries;
DROP INDEX IF EXISTS employee_documents_lists;
