-- The secret behind the codes that an employee shows to a kiosk. Phones and kiosks get keys that are derived from it. An
-- older release writes no value, so the database makes one.

-- +goose Up
ALTER TABLE employees ADD COLUMN IF NOT EXISTS code_secret UUID NOT NULL DEFAULT gen_random_uuid();

-- +goose Down
ALTER TABLE employees DROP COLUMN IF EXISTS code_secret;
