package store

import "context"

// PINHashes implements rosterfile.Store. An employee without a hash needs no PIN, so a row that is missed would let anyone punch
// for her. That is why it uses readCurrent, which finds the rows of a moving company in both regions.
func (db *DB) PINHashes(ctx context.Context, company string, employees []string) (hashes map[string]string, err error) {
	err = db.readCurrent(ctx, company, func(_ context.Context, v *companyView) error {
		hashes = make(map[string]string)
		var id, hash string
		forEach(v.queue(`SELECT e.employee_id, e.pin_hash FROM employees AS e
			WHERE HERE(e) AND e.employee_id = ANY ($4::text[]) AND e.pin_hash IS NOT NULL`, employees),
			[]any{&id, &hash}, func() error {
				hashes[id] = hash
				return nil
			})
		return nil
	})
	return hashes, err
}
