-- Small named JSON documents of a company, such as its profile. No fold reads them, and none is about a person.

-- +goose Up
CREATE TABLE IF NOT EXISTS company_documents (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    name        TEXT NOT NULL,
    document    TEXT NOT NULL,
    PRIMARY KEY (crdb_region, company_id, name)
) PARTITION BY LIST (crdb_region);

-- +goose Down
DROP TABLE IF EXISTS company_documents;
