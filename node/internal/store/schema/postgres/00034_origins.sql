-- Records by which proof a code, a session or an API key was made, and when a key was last used.

-- +goose Up
ALTER TABLE sessions ADD COLUMN IF NOT EXISTS proof TEXT, ADD COLUMN IF NOT EXISTS used_at TIMESTAMPTZ;

-- +goose Down
ALTER TABLE sessions DROP COLUMN IF EXISTS proof, DROP COLUMN IF EXISTS used_at;
