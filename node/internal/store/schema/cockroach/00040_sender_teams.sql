-- The teams, one on each line, to which a manager was limited when she sent someone else's punch late. It is NULL for other
-- punches, and until the deployment's version is raised.

-- +goose NO TRANSACTION
-- +goose Up
ALTER TABLE punches ADD COLUMN IF NOT EXISTS sender_teams TEXT;

-- +goose Down
ALTER TABLE punches DROP COLUMN IF EXISTS sender_teams;
