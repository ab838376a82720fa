package table

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"
)

// layout is what a company remembers about the files that have one header. Such files come from one program, so next month's needs
// the same options. An answer about a layout has a parameter as its Header, and the key within that parameter as its Value.
type layout struct {
	topic      string // empty for input that is no table, about which nothing is remembered
	remembered map[[2]string]string
}

// layoutOf identifies a layout by the line of its header. Cells with digits are left out, because a rota has other dates each week.
func layoutOf(schema string, text scanner, line int, answers []Answer) layout {
	header := ""
	for text.line < line && text.rest != "" {
		header = text.nextLine()
	}
	hash := sha256.New()
	for cell := range strings.FieldsFuncSeq(header, func(r rune) bool { return strings.ContainsRune(Separators, r) }) {
		if !strings.ContainsFunc(cell, unicode.IsDigit) {
			fmt.Fprintln(hash, strings.Trim(cell, `" `))
		}
	}
	l := layout{topic: fmt.Sprintf("file/%s/%.6x", schema, hash.Sum(nil)), remembered: make(map[[2]string]string)}
	for _, a := range answers {
		if a.Topic == l.topic {
			l.remembered[[2]string{a.Header, a.Value}] = a.Meaning
		}
	}
	return l
}

func (l *layout) recall(parameter, key string) string { return l.remembered[[2]string{parameter, key}] }

// learn notes an answer that has settled a doubt, unless the company remembers it already.
func (f *Findings) learn(parameter, key, meaning string) {
	a := Answer{Topic: f.layout.topic, Header: parameter, Value: key, Meaning: meaning}
	if a.Topic != "" && f.layout.recall(parameter, key) != meaning && len(f.Learned) < MaxAnswers && !slices.Contains(f.Learned, a) {
		f.Learned = append(f.Learned, a)
	}
}

// settle returns the option that answers a doubt about the whole file: the given one, or else the remembered one.
func (r *Reader) settle(parameter, given string) string {
	if given != "" {
		r.report.learn(parameter, "", given)
		return given
	}
	remembered := r.report.layout.recall(parameter, "")
	if remembered != "" {
		r.report.recalled(parameter, remembered)
	}
	return remembered
}

// withRememberedColumns returns Options.Map with the earlier choices that no option of this import contradicts.
func (r *Reader) withRememberedColumns(schema Schema) map[string]string {
	all := make(map[string]string)
	maps.Copy(all, r.opts.Implied)
	claimed := OneOf(slices.AppendSeq(slices.Clone(r.opts.Ignore), maps.Values(r.opts.Map))...)
	for _, name := range schema.names() {
		header, given := r.opts.Map[name]
		remembered := r.report.layout.recall("map", name)
		switch {
		case given && header != "":
			r.report.learn("map", name, printable(header))
		case given && remembered != "", remembered != "" && claimed(remembered):
			r.report.learn("map", name, Ignore)
		case remembered != "" && remembered != Ignore:
			all[name] = remembered
			r.report.recalled("map", name+"="+remembered)
		}
	}
	maps.Copy(all, r.opts.Map)
	// If the user has chosen one column that identifies people, the import does not look for the others.
	isChosen := func(name string) bool { return all[name] != "" && r.opts.Implied[name] == "" }
	for _, name := range schema.Excluded {
		if slices.ContainsFunc(schema.Excluding, isChosen) && !isChosen(name) {
			all[name] = ""
		}
	}
	return all
}

// wasLeftOut reports whether a column was left out of an earlier file, and so is left out again instead of being asked about. A column
// that needs no question is read, because leaving it out once, as for PINs, has answered no doubt.
func (r *Reader) wasLeftOut(index int) bool {
	return r.report.layout.recall("ignore", printable(ignoreKey(r.header.name(index)))) != "" || r.report.layout.recall("ignore", position(index)) != ""
}
