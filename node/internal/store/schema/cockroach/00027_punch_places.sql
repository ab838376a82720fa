-- The places that followed their punches, because a phone found its position late. A punch itself never changes.

-- +goose NO TRANSACTION
-- +goose Up
CREATE TABLE IF NOT EXISTS punch_places (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    employee_id TEXT NOT NULL,
    day         DATE NOT NULL,
    punch_id    UUID NOT NULL,
    place       TEXT NOT NULL,
    made_at     TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (crdb_region, company_id, employee_id, day, punch_id)
) LOCALITY REGIONAL BY ROW;

-- +goose Down
DROP TABLE IF EXISTS punch_places;
