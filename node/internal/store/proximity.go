package store

import "github.com/punchclock/punchclock/node/internal/store/dbconn"

// Proximity returns a new gauge of how close PostgreSQL's primary and standbys are. It is nil on CockroachDB, where a
// company's data is in its home region and every region has followers.
func (db *DB) Proximity() *dbconn.Proximity {
	if db.Engine == CockroachDB {
		return nil
	}
	return dbconn.NewProximity(db.gateways)
}
