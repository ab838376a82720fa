-- Stores what a day adds to the attendance report, as days.StoredFigures describes. The figures hold only while
-- figures_revision equals the row's revision, because release 0.5 writes days without them.

-- +goose Up
ALTER TABLE days ADD COLUMN IF NOT EXISTS figures_revision INT8, ADD COLUMN IF NOT EXISTS figures_flags INT4,
    ADD COLUMN IF NOT EXISTS late_seconds INT4, ADD COLUMN IF NOT EXISTS overtime_seconds INT4;

-- +goose Down
ALTER TABLE days DROP COLUMN IF EXISTS figures_revision, DROP COLUMN IF EXISTS figures_flags,
    DROP COLUMN IF EXISTS late_seconds, DROP COLUMN IF EXISTS overtime_seconds;
