-- +goose NO TRANSACTION
-- No table changes. From this version on nodes may delete from sources, so that an owner can retire a device.

-- +goose Up
