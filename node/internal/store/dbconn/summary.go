package dbconn

import (
	"slices"
	"strings"
)

// maxSummarized bounds the tables in a summary, so that span names stay short and few.
const maxSummarized = 3

// action is the main thing that a statement does. Statements such as BEGIN and SET have no table.
type action struct{ verb, table string }

// summarize says what statements are for, as in "LOCK timesheets" or "INSERT corrections audit COMMIT". Locks and writes
// say most about that, so reads are named only if there are none. The summary is derived from the SQL, because a Tx
// sends together what several callers have queued, and none of them knows the whole batch.
func summarize(queries ...string) string {
	var writes, reads []action
	var last action
	for _, query := range queries {
		last = actionOf(query)
		switch {
		case last.table == "", slices.Contains(writes, last), slices.Contains(reads, last):
		case last.verb == "SELECT":
			reads = append(reads, last)
		default:
			writes = append(writes, last)
		}
	}
	named := writes
	if len(named) == 0 {
		named = reads
	}

	var words []string
	for i, a := range named[:min(len(named), maxSummarized)] {
		if i == 0 || a.verb != named[i-1].verb {
			words = append(words, a.verb)
		}
		words = append(words, a.table)
	}
	if len(words) == 0 || (len(writes) > 0 && last.verb == "COMMIT") {
		words = append(words, last.verb)
	}
	return strings.Join(words, " ")
}

// actionOf returns the first write of a statement, or else its lock, or else its first read. It is not a parser: it
// relies on our keywords being in upper case and our aliases having AS, and a mistake only costs a poor span name.
func actionOf(query string) action {
	words := wordsOf(query)
	at := func(i int) string {
		if i < 0 || i >= len(words) {
			return ""
		}
		return words[i]
	}

	found := action{verb: at(0)}
	for i, word := range words {
		previous := at(i - 1)
		next := at(i + 1)
		switch {
		case word == "INSERT", word == "UPSERT", word == "DELETE":
			return action{word, strings.TrimSuffix(at(i+2), "(")}
		case word == "UPDATE" && previous != "FOR" && previous != "KEY":
			return action{word, next}
		case word == "UPDATE":
			found.verb = "LOCK"
			if alias := slices.Index(words, at(i+2)); next == "OF" && at(alias-1) == "AS" {
				found.table = at(alias - 2)
			}
		case found.table == "" && (word == "FROM" || word == "JOIN") && isTable(next):
			found = action{"SELECT", next}
		}
	}
	return found
}

// isTable tells a table from the keywords, functions and qualified columns that may also follow FROM.
func isTable(word string) bool {
	return word != "" && word[0] >= 'a' && !strings.ContainsAny(word, ".(")
}

// wordsOf returns the keywords and names of a statement, without comments, string literals and CockroachDB's index hints.
// The name of a function keeps its opening parenthesis.
func wordsOf(query string) (words []string) {
	for query != "" {
		n := 0
		for n < len(query) && inWord(query[n]) {
			n++
		}
		switch {
		case n > 0:
			if strings.HasPrefix(query[n:], "(") {
				n++
			}
			word, _, _ := strings.Cut(query[:n], "@")
			words = append(words, word)
			query = query[n:]
		case query[0] == '\'':
			_, query, _ = strings.Cut(query[1:], "'")
		case strings.HasPrefix(query, "--"):
			_, query, _ = strings.Cut(query, "\n")
		default:
			query = query[1:]
		}
	}
	return words
}

func inWord(c byte) bool {
	return ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z') || ('0' <= c && c <= '9') || c == '_' || c == '.' || c == '@'
}
