-- +goose NO TRANSACTION
-- No table changes. From this version on operators may write employee_documents, to import drafts and opening balances.

-- +goose Up
