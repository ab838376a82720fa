package table

import (
	"cmp"
	"context"
	"slices"
	"strings"
)

// Sorter describes one way in which a file may sort its rows into kinds, such as by type, status, job or site.
type Sorter struct {
	Topic    string // names the question for Row.Means, for pages and in stored answers, so it must never change
	What     string // completes "may say", as in "who is still employed"
	Meanings []Meaning
	Usual    string // the meaning of a row about which no column says anything; it may be empty
	Opposite string // the meaning of "no" under a header that means Usual, such as "Active"

	Column  string   // the column of the schema that holds the kinds, if there is one
	Headers []string // words in a header that identify such a column whatever its values; see HasWord
	Titles  []string // the same for whole headers: "Status" is about the row, but "Visa status" is not
	Except  []string // words in a header that rule a column out
	Single  bool     // only the column with the best evidence counts, as a row has only one site

	// Know, if set, returns the meaning of a value that is none of the Meanings' words, or "".
	Know func(value string) string
	// Suggest, if set, returns a likely meaning, Unsure or "". It helps to recognise the column, but the user decides.
	Suggest func(value string) string
	// Neutral, if set, recognises values that are usual but do not help to recognise the column, such as "Part-time".
	Neutral func(value string) bool
	// Settled, if set, reports that a row's other columns already show it to be unusual, as a last day does for a leaver.
	// No answer is needed for such rows.
	Settled func(*Row) bool
	// MayBeUniform says that a value which all rows have needs no explanation, such as the country of a list of holidays.
	MayBeUniform bool
	Strict       bool // see leavesEmptyOpen
	// Harmless says that no answer can change pay, so that open values hold nothing back.
	Harmless bool
	// Applies, if set, reports whether a row needs a value at all. The empty cells of other rows are not asked about.
	Applies func(*Row) bool
	// Bound limits the sorter to Column. That column is then asked about even if it has a single value, and the report leaves
	// out its usual values, which would hide the few that need a look.
	Bound bool
	// Ticks, if set, returns what yes and no mean under a header, or two empty strings.
	Ticks func(header string) (yes, no string)

	words map[string]string // by valueKey
}

// Unsure is what Sorter.Suggest returns for a value that belongs to the topic but could have any meaning.
const Unsure = "?"

// sortedColumn is a column that Row.Means reads.
type sortedColumn struct {
	topic    string
	index    int
	label    string            // precedes a yes or no in a message
	meanings map[string]string // by the cell's text; only those that are not usual

	sorter *Sorter
	open   map[string]string // the values whose rows are held back, by the cell's text
	doubt  Finding
}

// sorting is the outcome of Sort.
type sorting struct {
	usual   map[string]string // by topic
	columns []sortedColumn
}

// Means returns what the row's columns say on a topic that was passed to Sort. If several columns do, the first meaning
// other than Sorter.Usual counts.
func (r *Row) Means(topic string) string {
	meaning, _ := r.MeansBy(topic)
	return meaning
}

// MeansBy is Means, and also returns the value that made the row unusual, to be quoted in a message.
func (r *Row) MeansBy(topic string) (meaning, value string) {
	if r.sorting == nil {
		return "", ""
	}
	for _, c := range r.sorting.columns {
		text := fieldAt(r.fields, c.index)
		if c.topic == topic && c.meanings[text] != "" {
			return c.meanings[text], c.label + printable(text)
		}
	}
	return r.sorting.usual[topic], ""
}

// openIn returns a doubt for each column in which a row has a value that nobody has explained.
func (s *sorting) openIn(row *Row) (found []Finding) {
	for i := 0; s != nil && i < len(s.columns); i++ {
		c := &s.columns[i]
		if value, open := c.open[fieldAt(row.fields, c.index)]; open && c.sorter.needsValue(row, value) {
			found = append(found, c.doubt)
			found[len(found)-1].Value = value
		}
	}
	return found
}

func (s *Sorter) needsValue(row *Row, value string) bool {
	return (s.Settled == nil || !s.Settled(row)) && (value != "" || s.Applies == nil || s.Applies(row))
}

// Sort accounts for the columns that the schema does not read, and for those that sort the rows into kinds. Call it once, after
// Witnesses and before Next.
//
// Each column goes to the sorter with the best evidence for it, or to the first among equals. A value's meaning comes
// from Options.Means, from Options.Remembered, or from the sorter's words. Words are trusted to make a row unusual only if
// the header is recognised too; otherwise they are suggestions. A value that stays open is a doubt about its rows. So is a column
// that no sorter recognises, unless it is known to be harmless; see examineUnknown.
func (r *Reader) Sort(ctx context.Context, lacks Lacks, sorters ...Sorter) error {
	given, err := r.givenAnswers()
	if err != nil {
		return err
	}
	r.sorting = &sorting{usual: make(map[string]string)}
	var active []*Sorter
	for _, s := range sorters {
		r.sorting.usual[s.Topic] = s.Usual
		if !r.Leaves(s.Column) {
			s.indexWords()
			active = append(active, &s)
		}
	}
	columns, err := r.candidates(active, given)
	if err != nil {
		return err
	}
	if err := r.tally(ctx, columns, active); err != nil {
		return err
	}
	for _, c := range columns {
		if err := c.choose(active); err != nil {
			return err
		}
		if c.sorter == nil && c.bound == nil {
			r.examineUnknown(c, cmp.Or(active...), &lacks)
		}
	}
	slices.SortStableFunc(columns, func(a, b *candidate) int { return cmp.Compare(b.evidence, a.evidence) })
	served := make(map[*Sorter]bool)
	for _, c := range columns {
		if c.sorter != nil && (!c.sorter.Single || !served[c.sorter] || c.given != nil) {
			served[c.sorter] = r.ask(c) || served[c.sorter]
		}
	}
	if len(r.report.Questions)+len(r.unused) > maxQuestions {
		return errorf(TooLarge, "more than %d columns need an explanation; delete those that are not needed, or leave them out with --ignore", maxQuestions)
	}
	return nil
}

func (s *Sorter) indexWords() {
	s.words = make(map[string]string)
	for _, m := range s.Meanings {
		for _, word := range slices.Concat(m.Words, []string{m.Label, m.Name}) {
			key := valueKey(strings.TrimSpace(word))
			if other, taken := s.words[key]; taken && other != m.Name {
				s.words[key] = "" // two sites of one name must be asked about
			} else if key != "" {
				s.words[key] = m.Name
			}
		}
	}
}

// know returns the meaning of a value that needs no explanation, or "".
func (s *Sorter) know(value string) string {
	meaning := s.words[valueKey(value)]
	if meaning == "" && s.Know != nil {
		return s.Know(value)
	}
	return meaning
}

func (s *Sorter) suggest(value string) string {
	meaning := s.know(value)
	if meaning == "" && s.Suggest != nil {
		return s.Suggest(value)
	}
	return meaning
}

// meaning returns the name of the meaning that an answer gives, or "" if there is none, as after a site was deleted.
func (s *Sorter) meaning(answer string) string {
	if answer == "" || answer == Ignore || slices.ContainsFunc(s.Meanings, func(m Meaning) bool { return m.Name == answer }) {
		return answer
	}
	for _, m := range s.Meanings {
		if strings.EqualFold(m.Name, answer) || strings.EqualFold(m.Label, answer) {
			return m.Name
		}
	}
	return ""
}

// ask adds the question about a column to the report, and lets Row.Means read the values that have a meaning. It reports
// whether the column has anything to say, which it has not if the user has answered Ignore throughout.
func (r *Reader) ask(c *candidate) (speaks bool) {
	s := c.sorter
	q := Question{Topic: s.Topic, Header: r.header.name(c.index), Meanings: append(slices.Clip(s.Meanings), Meaning{Name: Ignore})}
	read := sortedColumn{topic: s.Topic, index: c.index, sorter: s, meanings: make(map[string]string), open: make(map[string]string)}
	if yes, _ := c.ticks(s); yes != "" {
		read.label = printable(c.header) + ": "
	}
	used := false
	for _, k := range c.kinds {
		v := c.explain(k)
		if obvious := v.By == byWord && (v.Meaning == s.Usual || v.Meaning == Ignore); !obvious || !s.Bound {
			q.Values = append(q.Values, v)
		}
		// An answer about a position is not remembered, because the next file may have another column there.
		if v.By == byOption && q.Header != position(c.index) && c.remembered[s.Topic][k.key] != v.Meaning {
			r.report.Learned = append(r.report.Learned, Answer{Topic: s.Topic, Header: printable(q.Header), Value: v.Value, Meaning: v.Meaning})
		}
		if v.Meaning == Ignore {
			continue
		}
		speaks = true
		used = used || v.Meaning != ""
		matters := v.Meaning == "" && k.settled[s] < k.rows && c.mayMatter()
		q.Required = q.Required || matters
		read.add(k, v.Meaning, matters)
	}
	if q.Required && c.bound == nil && c.given == nil && r.wasLeftOut(c.index) {
		r.report.recalled("ignore", q.Header)
		return false
	}
	read.doubt = Finding{Code: Unexplained, Column: q.Header, Message: q.advice(s.What), Choices: c.choices}
	if c.choices == nil && c.bound == nil {
		read.doubt.Choices = r.columnChoices(c.index, nil)
	}
	if len(q.Values) > 0 {
		r.report.Questions = append(r.report.Questions, q)
	}
	r.sorting.columns = append(r.sorting.columns, read)
	unnamed := position(c.index)
	if i := slices.Index(r.report.Ignored, cmp.Or(c.header, unnamed)); used && i >= 0 && c.bound == nil {
		r.report.Ignored = slices.Delete(r.report.Ignored, i, i+1)
	}
	return speaks
}

func (c *sortedColumn) add(k *kind, meaning string, open bool) {
	for _, text := range k.spellings {
		if meaning != c.sorter.Usual {
			c.meanings[text] = meaning
		}
		if open {
			c.open[text] = k.value
		}
	}
}

// mayMatter reports whether an open value could change pay. It cannot if the other values occur only in settled rows: if every T has a
// last day, nobody needs to say what A means.
func (c *candidate) mayMatter() bool {
	s := c.sorter
	unsettled := slices.DeleteFunc(slices.Clone(c.kinds), func(k *kind) bool { return k.settled[s] == k.rows })
	isTheRest := len(c.kinds) > 1 && len(unsettled) == 1 && c.bound == nil && s.Opposite != ""
	return !s.Harmless && !isTheRest && (len(c.kinds) > 1 || !s.MayBeUniform)
}

// explain finds the meaning of one of the column's values.
func (c *candidate) explain(k *kind) Value {
	s := c.sorter
	v := Value{Value: k.value, Rows: k.rows}
	word := c.wordFor(k.value)
	for _, source := range [][2]string{
		{byOption, c.given[k.key]}, {byMemory, c.remembered[s.Topic][k.key]}, {byWord, word}, {byOption, c.given[otherValues]},
	} {
		if v.Meaning = s.meaning(source[1]); v.Meaning != "" {
			v.By = source[0]
			return v
		}
	}
	v.Suggestion = s.meaning(s.suggest(k.value))
	return v
}

// wordFor returns the meaning that a value has without any answer, or "".
func (c *candidate) wordFor(value string) string {
	s := c.sorter
	yes, no := c.ticks(s)
	switch {
	case yes == "" || !isTick(value):
	case value != "" && isYes(value):
		return yes
	case value != "" || yes != s.Usual:
		return no
	case !slices.ContainsFunc(c.kinds, func(k *kind) bool { return k.value != "" && isNo(k.value) }):
		return "" // among nothing but ticks, an empty cell may well mean no
	}
	meaning := s.know(value)
	switch {
	case value == "" && yes == "" && c.leavesEmptyOpen():
		return ""
	case value == "":
		return Ignore
	case isTick(value) && !c.named(s): // it means something else under each header
	case s.Neutral != nil && s.Neutral(value):
		return cmp.Or(s.Usual, Ignore)
	case meaning == s.Usual || c.named(s):
		return meaning
	}
	return ""
}

// leavesEmptyOpen reports whether a column says so when a row is usual, as with "Approved", so that an empty cell may mean the opposite.
// Many programs fill such a column only now and then, so the empty cells must be no more than the usual ones, unless the sorter is Strict.
func (c *candidate) leavesEmptyOpen() bool {
	s := c.sorter
	usual := 0
	empty := 0
	for _, k := range c.kinds {
		if k.value == "" {
			empty = k.rows
		} else if s.know(k.value) == s.Usual {
			usual += k.rows
		}
	}
	return s.Usual != "" && usual > 0 && c.named(s) && (empty <= usual || s.Strict)
}
