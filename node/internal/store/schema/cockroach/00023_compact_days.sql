-- PostgreSQL gets a constraint that stops older releases from marking a compact day as folded. That form of migration has
-- never run on CockroachDB. Here such a day gets the older fold version, so this release folds it again.

-- +goose NO TRANSACTION
-- +goose Up
SELECT 1;

-- +goose Down
SELECT 1;
