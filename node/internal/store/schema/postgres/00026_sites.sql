-- Sites and jobs. postings has all of a person's; the other three columns repeat the last change of site, so that a query
-- can select the people of a site. place is a verdict and a distance, never coordinates.

-- +goose Up
ALTER TABLE employees ADD COLUMN IF NOT EXISTS postings TEXT;
ALTER TABLE employees ADD COLUMN IF NOT EXISTS site TEXT;
ALTER TABLE employees ADD COLUMN IF NOT EXISTS former_site TEXT;
ALTER TABLE employees ADD COLUMN IF NOT EXISTS site_from DATE;
ALTER TABLE punches ADD COLUMN IF NOT EXISTS job TEXT;
ALTER TABLE punches ADD COLUMN IF NOT EXISTS place TEXT;
ALTER TABLE corrections ADD COLUMN IF NOT EXISTS job TEXT;

-- +goose Down
ALTER TABLE corrections DROP COLUMN IF EXISTS job;
ALTER TABLE punches DROP COLUMN IF EXISTS place;
ALTER TABLE punches DROP COLUMN IF EXISTS job;
ALTER TABLE employees DROP COLUMN IF EXISTS site_from;
ALTER TABLE employees DROP COLUMN IF EXISTS former_site;
ALTER TABLE employees DROP COLUMN IF EXISTS site;
ALTER TABLE employees DROP COLUMN IF EXISTS postings;
