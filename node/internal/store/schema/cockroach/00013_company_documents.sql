-- Small named JSON documents of a company, such as its profile. No fold reads them, and none is about a person.

-- +goose NO TRANSACTION
-- +goose Up
CREATE TABLE IF NOT EXISTS company_documents (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    name        TEXT NOT NULL,
    document    TEXT NOT NULL,
    PRIMARY KEY (crdb_region, company_id, name)
) LOCALITY REGIONAL BY ROW;

-- +goose Down
DROP TABLE IF EXISTS company_documents;
