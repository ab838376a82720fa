package store

import (
	"bytes"
	"context"

	"github.com/jackc/pgx/v5"
)

// keysControl begins the name of each row of controls that holds the public keys of an identity provider.
const keysControl = "token keys "

// TokenKeys returns the key set that a node has most recently fetched from the source, or pgx.ErrNoRows if none is
// stored.
func (db *DB) TokenKeys(ctx context.Context, source string) (keys []byte, err error) {
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		return pool.QueryRow(ctx, `SELECT value FROM controls WHERE name = $1`, keysControl+source).Scan(&keys)
	})
	return keys, err
}

// SetTokenKeys stores a key set. It writes only if the set has changed, because a write to a GLOBAL table makes its
// readers wait.
func (db *DB) SetTokenKeys(ctx context.Context, source string, keys []byte) error {
	if stored, err := db.TokenKeys(ctx, source); err == nil && bytes.Equal(stored, keys) {
		return nil
	}
	return db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		return setControl(ctx, tx, keysControl+source, string(keys))
	})
}
