-- No table changes. From this version on operators may insert into sources, so that a company which is created again after
-- a restore waits for its lost punches.

-- +goose Up
