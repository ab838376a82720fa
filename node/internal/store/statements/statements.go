// Package statements lists the SQL that the product's pools sent during the tests, and has a database plan that SQL
// without executing it. `scripts/test-relay record` writes the list.
package statements

import (
	_ "embed" // for the list
	"regexp"
	"slices"
	"strings"
)

//go:embed statements.txt
var list string

// Statement is a line of the list.
type Statement struct {
	SQL                 string
	Cockroach, Postgres bool // the engines that get it
	Node                bool // it was seen under the nodes' account; others may need an operator's rights
}

// String returns the line: the flags c, p and n or a dash for each, a tab, and the SQL.
func (s Statement) String() string {
	flags := []byte("cpn\t")
	for i, set := range []bool{s.Cockroach, s.Postgres, s.Node} {
		if !set {
			flags[i] = '-'
		}
	}
	return string(flags) + s.SQL
}

// OneLine returns SQL in the form of the list: on one line, and without comments.
func OneLine(sql string) string {
	var words []string
	for line := range strings.Lines(sql) {
		line, _, _ = strings.Cut(line, "--")
		words = append(words, strings.Fields(line)...)
	}
	return strings.Join(words, " ")
}

// regionAsConstant is how some statements name their region on PostgreSQL.
var regionAsConstant = regexp.MustCompile(`CAST\('[^']+' AS crdb_internal_region\) AND \$1::text IS NOT NULL`)

// Listed returns the form in which the list has a statement that a pool has sent. That form is the same in every region.
func Listed(sql string) string {
	return regionAsConstant.ReplaceAllLiteralString(OneLine(sql), `$1::text::crdb_internal_region`)
}

// For returns the statements that an engine gets.
func For(cockroach bool) []Statement {
	return slices.DeleteFunc(parse(list), func(s Statement) bool { return (cockroach && !s.Cockroach) || (!cockroach && !s.Postgres) })
}

func parse(text string) (all []Statement) {
	for line := range strings.Lines(text) {
		if flags, sql, ok := strings.Cut(strings.TrimSpace(line), "\t"); ok {
			all = append(all, Statement{sql, strings.Contains(flags, "c"), strings.Contains(flags, "p"), strings.Contains(flags, "n")})
		}
	}
	return all
}
