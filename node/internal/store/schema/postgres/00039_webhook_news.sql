-- Finds the companies whose webhooks may have something new to send, as feed_poll.go describes.
--
-- Each statement commits alone, so that folds wait for only one of them at a time.

-- +goose NO TRANSACTION
-- +goose Up
ALTER TABLE timesheets ADD COLUMN IF NOT EXISTS news_at TIMESTAMPTZ;
CREATE INDEX IF NOT EXISTS timesheets_news ON timesheets (crdb_region, news_at) WHERE news_at IS NOT NULL;

-- +goose Down
DROP INDEX IF EXISTS timesheets_news;
ALTER TABLE timesheets DROP COLUMN IF EXISTS news_at;
