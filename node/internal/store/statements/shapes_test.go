package statements

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// until returns the tokens before the first of some words that is outside all parentheses, or before the parenthesis that
// closes the enclosing expression.
func until(tokens []string, words ...string) []string {
	depth := 0
	for i, token := range tokens {
		switch {
		case token == "(":
			depth++
		case token == ")" && depth > 0:
			depth--
		case token == ")", depth == 0 && slices.Contains(words, token):
			return tokens[:i]
		}
	}
	return tokens
}

var subqueryAsBound = regexp.MustCompile(`(?:ARRAY|ANY|BETWEEN|BETWEEN \S+ AND| [<>]=?) ?\(+SELECT `)

// boundsByASubquery reports whether a statement takes a list of keys or an end of a range from a subquery. A correlated
// subquery is a comparison for each row, which nobody expects to narrow a scan.
func boundsByASubquery(sql string) bool {
	return slices.ContainsFunc(subqueryAsBound.FindAllStringIndex(sql, -1), func(at []int) bool {
		return !refersOutside(until(sqlToken.FindAllString(sql[at[1]:], -1)))
	})
}

var (
	joinHint     = regexp.MustCompile(`\w+ (?:LOOKUP|HASH|MERGE|INVERTED|STRAIGHT) JOIN `)
	lookupByKeys = regexp.MustCompile(`^(?:INNER|LEFT) LOOKUP JOIN \w+@\w+ AS (\w+) ON (\w+)\.(?:crdb_region|company_id) (?:=|IN) `)
)

// hasAnUntriedHint reports whether a join hint has another shape than those of release 0.2. They name an index, begin with its
// first column, join by AND alone, and have no subquery in any condition on the table that is looked up.
func hasAnUntriedHint(sql string) bool {
	return slices.ContainsFunc(joinHint.FindAllStringIndex(sql, -1), func(at []int) bool {
		join := lookupByKeys.FindStringSubmatch(sql[at[0]:])
		if join == nil || join[1] != join[2] {
			return true
		}
		rest := until(sqlToken.FindAllString(sql[at[1]:], -1), "UNION", "EXCEPT", "GROUP", "ORDER", "CONFLICT")
		on := until(rest, "JOIN", "WHERE")
		if slices.Contains(on, "OR") || slices.Contains(on, "SELECT") {
			return true
		}
		ofTable := func(token string) bool { return strings.HasPrefix(token, join[1]+".") }
		for where := rest[len(until(rest, "WHERE")):]; len(where) > 0; {
			condition := until(where[1:], "AND")
			if slices.Contains(condition, "SELECT") && slices.ContainsFunc(condition, ofTable) {
				return true
			}
			where = where[1+len(condition):]
		}
		return false
	})
}

func forbid(t *testing.T, has func(sql string) bool, advice string, examples map[string]bool) {
	t.Helper()
	for sql, want := range examples {
		if got := has(sql); got != want {
			t.Errorf("got %t for %s, want %t", got, sql, want)
		}
	}
	for _, statement := range For(true) {
		if has(statement.SQL) {
			t.Errorf("%s: %s", advice, statement.SQL)
		}
	}
}

func TestNoScanIsBoundedByASubquery(t *testing.T) {
	const from = `SELECT 1 FROM seals AS t WHERE `
	forbid(t, boundsByASubquery, "CockroachDB would scan all rows; read the keys first, and pass them as a parameter", map[string]bool{
		from + `t.leaf = ANY (ARRAY(SELECT s.leaf FROM seals AS s))`:               true,
		from + `t.leaf BETWEEN $1 AND (SELECT max(leaf) FROM m)`:                   true,
		from + `(t.leaf, t.kind) > ((SELECT s.leaf FROM seals AS s), $1)`:          true,
		from + `t.leaf < (SELECT s.leaf FROM seals AS s WHERE s.kind = t.kind)`:    false,
		from + `t.leaf = ANY ($4::int8[]) AND EXISTS (SELECT 1 FROM periods AS p)`: false,
	})
}

func TestJoinHintsKeepTheShapesThatHaveRun(t *testing.T) {
	const join = `SELECT 1 FROM u INNER LOOKUP JOIN days@days_pkey AS d ON d.crdb_region = $1 `
	forbid(t, hasAnUntriedHint, "CockroachDB refuses a hint that it cannot plan; use byKey without subqueries, or no hint", map[string]bool{
		join + `AND d.day >= u.day WHERE d.status = 'off' AND u.id IN (SELECT id FROM e)`: false,
		join + `AND d.day = (SELECT max(day) FROM e)`:                                     true,
		join + `AND (d.day = u.day OR d.day = $2)`:                                        true,
		join + `WHERE u.id > $2 AND EXISTS (SELECT 1 FROM e WHERE e.id = d.id)`:           true,
		strings.Replace(join, "@days_pkey", "", 1):                                        true,
		strings.Replace(join, "LOOKUP", "HASH", 1):                                        true,
	})
}
