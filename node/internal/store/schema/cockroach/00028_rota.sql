-- Finds a company's offers and claims of shifts by date. They are documents of their employees: see roster_rota_entries.go.

-- +goose NO TRANSACTION
-- +goose Up
CREATE INDEX IF NOT EXISTS employee_documents_rota ON employee_documents (crdb_region, company_id, name) WHERE name LIKE 'rota:%';

-- +goose Down
DROP INDEX IF EXISTS employee_documents@employee_documents_rota;
