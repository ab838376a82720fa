package table

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Question shows a column that sorts the rows into kinds, and what each of its values is taken to mean.
type Question struct {
	Topic    string    `json:"topic"`
	Header   string    `json:"header"` // or a position such as "#3", if the header does not identify the column
	Values   []Value   `json:"values"` // the most frequent first
	Meanings []Meaning `json:"meanings"`
	Required bool      `json:"required,omitzero"` // the rows with open values are held back
}

// Value is one of the different values in a column.
type Value struct {
	Value      string `json:"value"`
	Rows       int    `json:"rows"`
	Meaning    string `json:"meaning,omitempty"` // empty while the value is open
	By         string `json:"by,omitempty"`      // option, memory or word
	Suggestion string `json:"suggestion,omitempty"`
}

// The sources of a value's meaning, from the strongest to the weakest.
const (
	byOption = "option"
	byMemory = "memory"
	byWord   = "word"
)

// Meaning is a possible answer.
type Meaning struct {
	Name  string   `json:"name"`            // without an equals sign
	Label string   `json:"label,omitempty"` // the company's own name for it, such as a site's
	Words []string `json:"-"`               // the values that have this meaning, besides Name and Label
}

// Ignore is a possible answer to every question. It says that rows with the value are imported as if the file did not
// have the column.
const Ignore = "ignore"

// otherValues stands, in an option, for all values that would stay open.
const otherValues = "*"

// Answer is what a user has said about one value under one header.
type Answer struct {
	Topic   string `json:"topic"`
	Header  string `json:"header"`
	Value   string `json:"value"`
	Meaning string `json:"meaning"`
}

// MaxAnswers bounds the answers of one import, and those that a company remembers, which are read for each import.
const MaxAnswers = 500

// Remember returns the old answers followed by the learned ones, which replace those to the same question. Beyond
// MaxAnswers the oldest are forgotten, so that they are asked again.
func Remember(old, learned []Answer) []Answer {
	var kept []Answer
	seen := make(map[[3]string]bool)
	for _, a := range slices.Backward(slices.Concat(old, learned)) {
		key := [3]string{a.Topic, Fold(a.Header), kindKey(a.Value)}
		if !seen[key] && len(kept) < MaxAnswers {
			seen[key] = true
			kept = append(kept, a)
		}
	}
	slices.Reverse(kept)
	return kept
}

// givenAnswers parses Options.Means into the meaning of each value, by the index of its column. Headers and values may
// both contain colons, so the header ends at the colon that leaves a header of the file, spelled exactly if possible.
func (r *Reader) givenAnswers() (map[int]map[string]string, error) {
	if len(r.opts.Means) > MaxAnswers {
		return nil, errorf(BadOption, "--means takes at most %d values", MaxAnswers)
	}
	given := make(map[int]map[string]string)
	for _, option := range r.opts.Means {
		cell, meaning, found := strings.CutLast(option, "=")
		index, value := r.header.cutColumn(cell)
		if !found || index < 0 {
			return nil, errorf(BadOption, "--means %q must have the form HEADER:VALUE=MEANING; the header has %s", clip(option), quoted(r.header.cells))
		}
		if given[index] == nil {
			given[index] = make(map[string]string)
		}
		given[index][kindKey(value)] = strings.TrimSpace(meaning)
	}
	return given, nil
}

// cutColumn splits HEADER:VALUE. The index is negative if the file has no such column.
func (h *header) cutColumn(text string) (index int, value string) {
	name, value, ok := strings.Cut(text, ":")
	if !ok {
		return -1, ""
	}
	if n := number(strings.TrimPrefix(name, "#")); name == position(n-1) && n <= maxColumns {
		return n - 1, value
	}
	index = -1
	for i, cell := range h.cells {
		if strings.HasPrefix(text, cell+":") && (index < 0 || len(cell) > len(h.cells[index])) {
			index = i
		}
	}
	if index >= 0 {
		return index, text[len(h.cells[index])+1:]
	}
	return slices.Index(h.folded, Fold(name)), value
}

// printable makes a user's text short, safe on a terminal and fit to be stored.
func printable(text string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) || r == unicode.ReplacementChar {
			return ' '
		}
		return r
	}, clip(text)))
}

// kindKey is equal for the spellings of one value. Codes such as "A+" and "A-" or "OT1.5" and "OT15" stay apart.
func kindKey(value string) string {
	return strings.ToLower(strings.Join(strings.Fields(norm.NFC.String(printable(value))), " "))
}

// shellOption writes an option so that a POSIX shell passes its value on unchanged.
func shellOption(flag, value string) string {
	separator := " "
	if strings.HasPrefix(value, "-") {
		separator = "="
	}
	return flag + separator + "'" + strings.ReplaceAll(printableOption(value), "'", `'\''`) + "'"
}

func printableOption(value string) string {
	return strings.Join(strings.FieldsFunc(value, func(r rune) bool { return !unicode.IsPrint(r) }), " ")
}

// shownValues is how many values or meanings a message lists.
const shownValues = 20

func abridged(items []string) string {
	if len(items) > shownValues {
		return fmt.Sprintf("%s and %d more", strings.Join(items[:shownValues], ", "), len(items)-shownValues)
	}
	return strings.Join(items, ", ")
}

// describe lists the values with their meanings.
func (q *Question) describe() string {
	var values []string
	for _, v := range q.Values {
		text := fmt.Sprintf("%q (%d)", v.Value, v.Rows)
		switch {
		case v.By == byMemory:
			text += " is remembered as " + v.Meaning
		case v.Meaning != "":
			text += " means " + v.Meaning
		}
		values = append(values, text)
	}
	return abridged(values)
}

// advice asks the question on a terminal, with an option for each open value.
func (q *Question) advice(what string) string {
	var options, meanings []string
	for _, v := range q.Values {
		if v.Meaning == "" && len(options) < shownValues {
			options = append(options, shellOption("--means", q.Header+":"+v.Value+"="+cmp.Or(v.Suggestion, "MEANING")))
		}
	}
	for _, m := range q.Meanings {
		meanings = append(meanings, m.Name)
	}
	return fmt.Sprintf("the column %q may say %s: %s; answer with %s (the meanings are %s)",
		q.Header, what, q.describe(), strings.Join(options, " "), abridged(meanings))
}
