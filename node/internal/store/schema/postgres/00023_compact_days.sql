-- Releases before fold version 3 cannot read a compact day. In a closed period they would mark it as folded without
-- booking the adjustment, so this makes their fold fail instead. No existing row is compact, so none is scanned.

-- +goose Up
ALTER TABLE days DROP CONSTRAINT IF EXISTS compact_days_need_a_newer_release;
ALTER TABLE days ADD CONSTRAINT compact_days_need_a_newer_release CHECK (fold_version >= 3 OR substr(document, 1, 1) <> '~') NOT VALID;

-- +goose Down
ALTER TABLE days DROP CONSTRAINT IF EXISTS compact_days_need_a_newer_release;
