package statements

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	sqlToken   = regexp.MustCompile(`'(?:[^']|'')*'|"\w+"|\$\d+|[A-Za-z_][\w.]*(?:\[\])?|\d[\w.]*|::|[-+*/<>=~!@#%^&|?]+|\S`)
	sqlKeyword = regexp.MustCompile(`^[A-Z][A-Z_]*$`)
	sqlName    = regexp.MustCompile(`^[a-z_][\w.]*$`)
	sqlSymbol  = regexp.MustCompile(`^[^\w'"$(),.\]]`)
	yieldsText = regexp.MustCompile(`->>|#>>|\|\||:: text\b|^'|` +
		`\b(substr|substring|split_part|left|right|lower|[blr]?trim|[lr]pad|replace|regexp_\w+|concat|to_char|current_setting) \(`)
)

// vocabulary is the SQL that CockroachDB may be sent.
type vocabulary struct {
	terms       map[string]bool
	textColumns map[string]bool // the names that have the type TEXT in at least one table
}

func readVocabulary(t *testing.T) vocabulary {
	v := vocabulary{terms: make(map[string]bool), textColumns: make(map[string]bool)}
	for _, row := range regexp.MustCompile("(?m)^\\| (`.*?) \\| (.*?) \\|").FindAllStringSubmatch(mustRead(t, "VOCABULARY.md"), -1) {
		if evidence := row[2]; evidence != "0.2" && !strings.Contains(evidence, "](https://") {
			t.Errorf("the evidence for %s is %q, want 0.2 or a link to the documentation", row[1], evidence)
		}
		for _, term := range regexp.MustCompile("`(.*?)`").FindAllStringSubmatch(row[1], -1) {
			v.terms[strings.ReplaceAll(term[1], `\|`, "|")] = true
		}
	}
	migrations, _ := filepath.Glob("../schema/cockroach/*.sql") // the pattern is valid
	for _, file := range migrations {
		for _, column := range regexp.MustCompile(`(\w+)\s+(?:TEXT|STRING)\b`).FindAllStringSubmatch(mustRead(t, file), -1) {
			v.textColumns[column[1]] = true
		}
	}
	return v
}

// termsOf returns the clauses, functions, operators and casts of a statement, in the notation of VOCABULARY.md. It relies
// on our convention that keywords are in upper case, and names in lower case.
func (v vocabulary) termsOf(sql string) (terms []string) {
	tokens := sqlToken.FindAllString(sql, -1)
	for i := 0; i < len(tokens); i++ {
		switch token := tokens[i]; {
		case sqlKeyword.MatchString(token):
			words := v.clauseAt(tokens[i:])
			terms = append(terms, strings.Join(words, " "))
			i += len(words) - 1
		case token == "::":
			terms = append(terms, v.castTerm(lastOperand(tokens[:i]), tokens[i+1]))
		case isCall(tokens, i):
			terms = append(terms, token+"()")
		case sqlSymbol.MatchString(token):
			terms = append(terms, token)
		}
	}
	return terms
}

// clauseAt returns the longest known clause with which the tokens begin, or else their first keyword.
func (v vocabulary) clauseAt(tokens []string) []string {
	const longestClause = 4
	for n := min(longestClause, len(tokens)); n > 1; n-- {
		if v.terms[strings.Join(tokens[:n], " ")] {
			return tokens[:n]
		}
	}
	return tokens[:1]
}

// isCall reports whether the token at i names a function, and not a table or an alias before its list of columns.
func isCall(tokens []string, i int) bool {
	if i == 0 || i+1 == len(tokens) || !sqlName.MatchString(tokens[i]) || tokens[i+1] != "(" {
		return false
	}
	return !slices.Contains([]string{"INTO", "AS", "WITH"}, tokens[i-1])
}

// castTerm names a cast. A cast from text is a term of its own, because each engine has its own rules for parsing text.
func (v vocabulary) castTerm(operand []string, to string) string {
	expression := strings.Join(operand, " ")
	column := strings.Trim(expression, "( )")
	column = column[strings.LastIndex(column, ".")+1:]
	if !strings.HasPrefix(to, "text") && (yieldsText.MatchString(expression) || v.textColumns[column]) {
		return "text::" + to
	}
	return "::" + to
}

// lastOperand returns the expression with which the tokens end, including its parentheses and the name of its function.
// For a chain of casts it returns the last cast, which decides the type.
func lastOperand(tokens []string) []string {
	depth := 0
	for i := len(tokens) - 1; i > 0; i-- {
		switch tokens[i] {
		case ")":
			depth++
		case "(":
			depth--
		}
		if depth > 0 {
			continue
		}
		if tokens[i-1] == "::" || (tokens[i] == "(" && isCall(tokens, i-1)) {
			return tokens[i-1:]
		}
		return tokens[i:]
	}
	return tokens
}

func TestCockroachDBIsSentOnlyTheReviewedVocabulary(t *testing.T) {
	v := readVocabulary(t)
	used := make(map[string]bool)
	for _, statement := range parse(list) {
		if !statement.Cockroach {
			continue
		}
		for _, term := range v.termsOf(statement.SQL) {
			if !v.terms[term] && !used[term] {
				t.Errorf("%s is not in VOCABULARY.md, which says what to do. The statement begins: %.120s", term, statement.SQL)
			}
			used[term] = true
		}
	}
	for term := range v.terms {
		if !used[term] {
			t.Errorf("no statement uses %s: remove it from VOCABULARY.md", term)
		}
	}
}

func TestTermsOutsideTheVocabularyAreFound(t *testing.T) {
	v := readVocabulary(t)
	for sql, want := range map[string][]string{
		`SELECT substr(d.document, 2, 4)::int8 FROM days AS d`:        {"text::int8"}, // as in release 0.4
		`SELECT coalesce((document::jsonb->>'entry')::int8, 1)`:       {"text::int8"},
		`SELECT $1::text::float8, '0008'::int4`:                       {"text::float8", "text::int4"},
		`SELECT (b.badge)::int8, b.badge::int8 FROM badges AS b`:      {"text::int8", "text::int8"},
		`SELECT CAST(split_part(notice, '/', 2) AS bigint)`:           {"CAST"},
		`SELECT string_agg(name, ',') FROM t WHERE name ILIKE $1`:     {"string_agg()", "ILIKE"},
		`SELECT a % 2, document::jsonb @> $1, a::money`:               {"%", "@>", "::money"},
		`SELECT 1 FROM t FOR UPDATE SKIP LOCKED`:                      {"SKIP", "LOCKED"},
		`SELECT $1::int8, sum(seq)::int8, 'ILIKE % f()' FROM t`:       nil,
		`INSERT INTO t (a) SELECT a FROM unnest($1) AS u (a) WHERE a`: nil,
	} {
		got := slices.DeleteFunc(v.termsOf(sql), func(term string) bool { return v.terms[term] })
		if !slices.Equal(got, want) {
			t.Errorf("found %q in %s, want %q", got, sql, want)
		}
	}
}

// limitsCorrelatedSubquery reports whether a statement has a LIMIT in a subquery that refers to a table outside of it.
func limitsCorrelatedSubquery(sql string) bool {
	tokens := sqlToken.FindAllString(sql, -1)
	var open []int
	limited := make(map[int]bool) // by the position of the subquery's opening parenthesis
	for i, token := range tokens {
		switch {
		case token == "(":
			open = append(open, i)
		case token == "LIMIT" && len(open) > 0:
			limited[open[len(open)-1]] = true
		case token == ")":
			start := open[len(open)-1]
			open = open[:len(open)-1]
			if limited[start] && refersOutside(tokens[start:i]) {
				return true
			}
		}
	}
	return false
}

// refersOutside reports whether the tokens qualify a column with a name that does not stand alone among them.
func refersOutside(tokens []string) bool {
	return slices.ContainsFunc(tokens, func(token string) bool {
		table, _, qualified := strings.Cut(token, ".")
		return qualified && sqlName.MatchString(token) && !slices.Contains(tokens, table)
	})
}

func TestNoCorrelatedSubqueryHasALimit(t *testing.T) {
	const advice = "CockroachDB may apply this limit only after reading all rows; send a statement for each key instead"
	forbid(t, limitsCorrelatedSubquery, advice, map[string]bool{
		`SELECT 1 FROM homes AS h WHERE (SELECT e.email FROM employees AS e WHERE e.company_id = h.company_id LIMIT 1) > ''`:  true,
		`SELECT 1 FROM unnest($1) AS u (id), LATERAL (SELECT t.day FROM punches AS t WHERE t.company_id = u.id LIMIT 5) AS t`: true,
		`SELECT (SELECT p.day FROM punches AS p WHERE p.company_id = $1 LIMIT 1) FROM homes AS h LIMIT 1`:                     false,
	})
}
