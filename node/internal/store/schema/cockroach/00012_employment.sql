-- An employee's e-mail address in lower case, the gaps between periods of employment (node/internal/employment), the
-- opening flexitime balance, and the length of an absence for some hours. An older release leaves them NULL.

-- +goose NO TRANSACTION
-- +goose Up
ALTER TABLE employees ADD COLUMN IF NOT EXISTS email TEXT;
ALTER TABLE employees ADD COLUMN IF NOT EXISTS employment_gaps TEXT;
ALTER TABLE employees ADD COLUMN IF NOT EXISTS flexitime_from DATE;
ALTER TABLE employees ADD COLUMN IF NOT EXISTS flexitime_seconds INT8;
ALTER TABLE absences ADD COLUMN IF NOT EXISTS minutes INT8;

-- +goose Down
ALTER TABLE absences DROP COLUMN IF EXISTS minutes;
ALTER TABLE employees DROP COLUMN IF EXISTS flexitime_seconds;
ALTER TABLE employees DROP COLUMN IF EXISTS flexitime_from;
ALTER TABLE employees DROP COLUMN IF EXISTS employment_gaps;
ALTER TABLE employees DROP COLUMN IF EXISTS email;
