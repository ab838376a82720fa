-- Whether an absence takes a standard day where nothing is planned: attendance.Absence.Standard.

-- +goose Up
ALTER TABLE absences ADD COLUMN IF NOT EXISTS standard INT8;

-- +goose Down
ALTER TABLE absences DROP COLUMN IF EXISTS standard;
