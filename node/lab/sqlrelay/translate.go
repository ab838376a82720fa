package sqlrelay

import (
	"regexp"
	"strings"
)

const labelsSQL = `(SELECT enumlabel::text AS region, enumsortorder = 1 AS "primary" FROM pg_enum
	WHERE enumtypid = to_regtype('crdb_internal_region')) AS shown`

// globalWrite is the message of the notice that the server sends for each row that is written to a GLOBAL table.
const globalWrite = "relay: a GLOBAL table was written"

// reportWritesSQL makes the table in the second group of a rule send that notice.
const reportWritesSQL = ` CREATE OR REPLACE FUNCTION relay_global() RETURNS trigger LANGUAGE plpgsql AS
	'BEGIN RAISE NOTICE ''` + globalWrite + `''; RETURN NULL; END';
	CREATE OR REPLACE TRIGGER relay_global AFTER INSERT OR UPDATE OR DELETE ON $2 FOR EACH ROW EXECUTE FUNCTION relay_global();`

const asOfFollower = `AS OF SYSTEM TIME follower_read_timestamp()`

// transactionTimeSQL is CockroachDB's now(), which in a follower read is the time of its rows.
const transactionTimeSQL = `coalesce(nullif(current_setting('relay.as_of', true), '')::timestamptz, now())`

type rule struct {
	from *regexp.Regexp
	to   string
}

func replace(from, to string) rule { return rule{regexp.MustCompile(from), to} }

// rules turn the CockroachDB syntax that the product uses into PostgreSQL's, in this order. PostgreSQL refuses the rest.
var rules = []rule{
	replace(`^SELECT version\(\)$`, `SELECT 'CockroachDB imitated by a test relay on ' || version()`),
	// PostgreSQL accepts and ignores any setting with a dot.
	replace(`\b(allow_unsafe_internals|autocommit_before_ddl|disallow_full_table_scans|`+
		`default_transaction_quality_of_service|kv_transaction_buffered_writes_enabled|large_full_scan_rows|optimizer_min_row_count)\b`, `relay.$1`),

	// A restart gets a new snapshot on CockroachDB, which on PostgreSQL only a new transaction does.
	replace(`^ROLLBACK TO SAVEPOINT cockroach_restart$`, `ROLLBACK; BEGIN; SAVEPOINT cockroach_restart`),

	// Queries. Read-only transactions, which are the only ones with a priority, get a plain snapshot, because PostgreSQL's
	// SERIALIZABLE would fail some of them where CockroachDB only waits. A follower read at normal priority has no rule, so that
	// a test fails if the product sends one.
	replace(`(?i)^BEGIN (READ ONLY|PRIORITY HIGH( `+regexp.QuoteMeta(asOfFollower)+`)?)`, `BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY`),
	replace(`follower_read_timestamp\(\)`, `(now() - current_setting('relay.lag')::interval)`),
	replace(`gateway_region\(\)`, `current_setting('`+Gateway+`')`),
	replace(`cluster_logical_timestamp\(\)`, `(extract(epoch FROM now()) * 1e9)`),
	replace(`\b(INNER|LEFT) LOOKUP JOIN`, `$1 JOIN`),
	replace(`\b((?:FROM|JOIN) \w+)@\w+`, `$1`),
	replace(`(?s)^((?:EXPLAIN )?(?:DELETE FROM|UPDATE) (\w+(?: AS \w+)?).*?)WHERE (.* LIMIT \$\d+)$`,
		`${1}WHERE ctid = ANY (ARRAY(SELECT ctid FROM $2 WHERE $3 FOR UPDATE))`),

	// Migrations. Tables have no partitions, and a GLOBAL table reports its writes to the relay.
	replace(`(?s)(CREATE TABLE IF NOT EXISTS (\w+) .*\)) LOCALITY GLOBAL;`, `$1;`+reportWritesSQL),
	replace(`\) LOCALITY REGIONAL BY ROW`, `)`),
	replace(` BYTES\b`, ` BYTEA`),

	// Regions are the labels of an enum, as on CockroachDB.
	replace(`^ALTER DATABASE \S+ SET PRIMARY REGION "(.*)"`, `CREATE TYPE crdb_internal_region AS ENUM ('$1')`),
	replace(`^ALTER DATABASE \S+ ADD REGION IF NOT EXISTS "(.*)"`, `ALTER TYPE crdb_internal_region ADD VALUE IF NOT EXISTS '$1'`),
	replace(`\[SHOW REGIONS FROM DATABASE[^]]*]`, labelsSQL),
	replace(`\[SHOW REGIONS FROM CLUSTER]`, `string_to_table(current_setting('relay.regions'), ',') AS region`),
	replace(`\[SHOW SURVIVAL GOAL[^]]*]`, `(SELECT 'region' AS survival_goal) AS shown`),
	replace(`\[SHOW RANGE FROM TABLE \w+ FOR ROW \('([^']+)'[^]]*]`, `(SELECT 'region=$1,zone=a' AS lease_holder_locality) AS shown`),
	replace(`^(DROP DATABASE .*) CASCADE$`, `$1 WITH (FORCE)`),
	replace(`\[SHOW CLUSTER STATEMENTS]`, `(SELECT query FROM pg_stat_activity WHERE state = 'active') AS shown`),
}

// lastIndex moves the last inline index of a CREATE TABLE into a CREATE INDEX statement after it.
var lastIndex = replace(`(?s)(CREATE TABLE IF NOT EXISTS (\w+) .*),(?:\s*--[^\n]*)*\s+(UNIQUE )?INDEX (\w+) ([^\n]*)\n\);`,
	"$1\n); CREATE ${3}INDEX IF NOT EXISTS $4 ON $2 $5\n;")

// translate returns a statement, or the name of a setting, for PostgreSQL.
func (r *Relay) translate(original string) string {
	if r.cfg.Break != "" {
		original = strings.ReplaceAll(original, r.cfg.Break, "broken_on_purpose "+r.cfg.Break)
	}
	if !r.cfg.Cockroach {
		return original
	}
	if sql, ok := r.translated.Load(original); ok {
		return sql.(string)
	}
	sql := original
	for _, rule := range rules {
		sql = rule.from.ReplaceAllString(sql, rule.to)
	}
	if strings.HasPrefix(sql, "SELECT") {
		sql = strings.ReplaceAll(sql, "now()", transactionTimeSQL)
	}
	for lastIndex.from.MatchString(sql) {
		sql = lastIndex.from.ReplaceAllString(sql, lastIndex.to)
	}
	r.translated.Store(original, sql)
	return sql
}
