package crdb

import (
	"regexp"
	"strings"
)

// Statements that run often look rows up by key, whatever the statistics say. Statistics are wrong in each rush: they were
// taken when today had no rows, so reading all rows of today seems free.
//
// In such a statement each join begins a line. It uses the primary key, or the index that it names: badges@badges_holders.

var primaryJoin = regexp.MustCompile(`(\n(?:LEFT )?JOIN) (\w+) AS`)

// withLookupJoins returns a statement for CockroachDB. It also drops the lock on the fence: a serializable transaction
// needs none, and the lock would need the right to change homes.
func withLookupJoins(sql string) string {
	sql = primaryJoin.ReplaceAllString(sql, "$1 $2@${2}_pkey AS")
	return lookupHints.Replace(sql)
}

var lookupHints = strings.NewReplacer("\nJOIN", "\nINNER LOOKUP JOIN", "\nLEFT JOIN", "\nLEFT LOOKUP JOIN", "\nFOR SHARE OF h", "")

var keyedJoin = regexp.MustCompile(`\n(LEFT )?JOIN (\w+)(?:@\w+)? AS (\w+)\n    ON (.+(?:\n    AND .+)*)`)

// withLookups returns a statement for PostgreSQL, which has no hints. Its planner cannot see through OFFSET.
func withLookups(sql string) string {
	return keyedJoin.ReplaceAllString(sql, "\n${1}JOIN LATERAL (SELECT $3.* FROM $2 AS $3 WHERE $4 OFFSET 0) AS $3 ON true")
}

// byKey returns a statement for the engine.
func (db *DB) byKey(sql string) string {
	if db.Engine == CockroachDB {
		return withLookupJoins(sql)
	}
	return withLookups(sql)
}
