package store

import (
	"regexp"
	"strings"
)

// The functions in this file make frequent statements look rows up by key, whatever the planner's statistics say. The
// statistics are wrong in every morning rush, because they were collected when today had no rows, so that scanning all of
// today's rows seems free.
//
// The functions rewrite the text of a statement with regular expressions, so its layout matters. Only a join that begins
// a line is rewritten. For PostgreSQL its ON must begin the next line, and ON and each further AND must be indented by
// four spaces. On CockroachDB a join uses the primary key unless it names an index, as in badges@badges_holders.

var primaryJoin = regexp.MustCompile(`(\n(?:LEFT )?JOIN) (\w+) AS`)

// withLookupJoins rewrites a statement for CockroachDB, with a hint that forces each join to be a lookup join. It also
// drops the lock on the fence, because a serializable transaction needs none, and the lock would require the privilege to
// change homes.
func withLookupJoins(sql string) string {
	sql = primaryJoin.ReplaceAllString(sql, "$1 $2@${2}_pkey AS")
	return lookupHints.Replace(sql)
}

var lookupHints = strings.NewReplacer("\nJOIN", "\nINNER LOOKUP JOIN", "\nLEFT JOIN", "\nLEFT LOOKUP JOIN", "\nFOR SHARE OF h", "")

var keyedJoin = regexp.MustCompile(`\n(LEFT )?JOIN (\w+)(?:@\w+)? AS (\w+)\n    ON (.+(?:\n    AND .+)*)`)

// withLookups rewrites a statement for PostgreSQL, which has no hints. Each join becomes a lateral subquery with OFFSET
// 0, which the planner cannot flatten and therefore runs once for each outer row.
func withLookups(sql string) string {
	return keyedJoin.ReplaceAllString(sql, "\n${1}JOIN LATERAL (SELECT $3.* FROM $2 AS $3 WHERE $4 OFFSET 0) AS $3 ON true")
}

// byKey rewrites a statement so that its joins look rows up by key on this database's engine.
func (db *DB) byKey(sql string) string {
	if db.Engine == CockroachDB {
		return withLookupJoins(sql)
	}
	return withLookups(sql)
}
