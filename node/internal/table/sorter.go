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
	Open     string // if set, the meaning of open values in Column, for an import that must not take them as usual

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
	// Follows may name a column of the schema. A column whose values follow from that one's adds nothing, and only warns.
	Follows string
	// Settled, if set, reports that a row's other columns already show it to be unusual, as a last day does for a leaver.
	// No answer is needed for such rows, and a column whose values single them out is recognised in any language.
	Settled func(*Row) bool
	// Harmless says that no answer can change pay, so that open values only cause a warning.
	Harmless bool
	// Doubt says which rows with open values are refused if the caller cannot be asked.
	Doubt Doubt
	// Applies, if set, reports whether a row needs a value at all. The empty cells of other rows are not asked about.
	Applies func(*Row) bool
	// Bound limits the sorter to Column. That column is then asked about even if it has a single value, and the report leaves
	// out its usual values, which would hide the few that need a look.
	Bound bool
	// Guess, if set, is the only way in which the sorter finds its column, and it gets the column's header and values. Such a column
	// refuses no row and is read only where it has been explained. It stops only an import with Options.AskValues.
	Guess func(header string, values []string) bool
	// SuggestUnder is Suggest for a sorter with Guess, whose values mean nothing without their header.
	SuggestUnder func(header, value string) string

	words     map[string]string   // by valueKey
	firstWith map[string][]string // the first row with each value of the column Follows
}

// Unsure is what Sorter.Suggest returns for a value that belongs to the topic but could have any meaning.
const Unsure = "?"

// sortedColumn is a column that Row.Means reads.
type sortedColumn struct {
	topic    string
	index    int
	label    string            // precedes a yes or no in a message
	meanings map[string]string // by the cell's text; only those that are not usual

	sorter  *Sorter
	header  string
	column  string            // of the schema, or else the header
	doubted map[string]string // the values whose rows are refused, by the cell's text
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

// Sort finds the columns that sort the rows into kinds, and settles what their values mean. Call it once, before Next.
//
// Each column goes to the sorter with the best evidence for it, or to the first among equals. A value's meaning comes
// from Options.Means, from Options.Remembered, or from the sorter's words. Words are trusted to make a row unusual only if
// the header is recognised too; otherwise they are suggestions. A value that stays open stops the import with an *Error
// that has Questions, provided that the caller can answer, that the column has several values and that the answer could change
// pay. In all other cases the report has the question as a warning, and the value's rows are usual unless Sorter.Doubt refuses them.
func (r *Reader) Sort(ctx context.Context, sorters ...Sorter) error {
	given, err := r.givenAnswers()
	if err != nil {
		return err
	}
	r.sorting = &sorting{usual: make(map[string]string)}
	var active []*Sorter
	for _, s := range sorters {
		r.sorting.usual[s.Topic] = s.Usual
		if header, mapped := r.opts.Map[s.Column]; !mapped || header != "" {
			s.indexWords()
			s.firstWith = make(map[string][]string)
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
	}

	slices.SortStableFunc(columns, func(a, b *candidate) int { return cmp.Compare(b.evidence, a.evidence) })
	served := make(map[*Sorter]bool)
	for _, c := range columns {
		if c.sorter == nil || (c.sorter.Single && served[c.sorter] && c.given == nil) {
			continue
		}
		if len(r.report.Questions) >= maxQuestions {
			if c.evidence > byGuess {
				return errorf(TooLarge, "more than %d columns sort the rows into kinds; leave some out with --ignore", maxQuestions)
			}
			break
		}
		served[c.sorter] = r.ask(c) || served[c.sorter]
	}
	r.report.Learned = Remember(nil, r.report.Learned)
	return r.unanswered()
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
	q := Question{Topic: s.Topic, Header: r.header.name(c.index), Meanings: append(slices.Clip(s.Meanings), Meaning{Name: Ignore}), what: s.What}
	read := sortedColumn{topic: s.Topic, index: c.index, sorter: s, header: q.Header, meanings: make(map[string]string), doubted: make(map[string]string)}
	read.column = printable(q.Header)
	if c.bound != nil {
		read.column = s.Column
	}
	decisive := c.decisive() && (s.Guess == nil || r.opts.AskValues || c.given != nil)
	q.harmless = s.Harmless
	if c.flag(s) != "" {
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
		matters := decisive && v.Meaning == "" && k.settled[s] < k.rows
		q.Required = q.Required || (matters && r.asks())
		read.add(k, c.meaningOf(v), matters && !r.asks() && c.doubts(k.value))
	}
	isOpen := func(v Value) bool { return v.Meaning == "" }
	if slices.ContainsFunc(q.Values, isOpen) && s.Guess != nil && !q.Required {
		q.warned = true
		r.report.Warn(Warning{Line: r.header.line, Code: Code(s.Topic), Value: q.Header, Message: q.advice()})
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

// meaningOf returns the meaning with which the rows that have a value are read.
func (c *candidate) meaningOf(v Value) string {
	if v.Meaning == "" && c.bound != nil {
		return c.sorter.Open
	}
	return v.Meaning
}

func (c *sortedColumn) add(k *kind, meaning string, doubted bool) {
	for _, text := range k.spellings {
		if meaning != c.sorter.Usual {
			c.meanings[text] = meaning
		}
		if doubted {
			c.doubted[text] = k.value
		}
	}
}

// decisive reports whether the column divides the rows in a way that could change pay. Values that occur only in settled
// rows divide nothing: if every T has a last day, nobody needs to say what A means.
func (c *candidate) decisive() bool {
	s := c.sorter
	unsettled := 0
	for _, k := range c.kinds {
		if k.settled[s] < k.rows {
			unsettled++
		}
	}
	return c.evidence > byHint && (unsettled > 1 || s.Bound || s.Guess != nil) && !s.Harmless && (s.Follows == "" || c.divides[s])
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
	v.Suggestion = s.meaning(c.suggestion(k.value))
	return v
}

func (c *candidate) suggestion(value string) string {
	if c.sorter.SuggestUnder != nil {
		return c.sorter.SuggestUnder(c.header, value)
	}
	return c.sorter.suggest(value)
}

// wordFor returns the meaning that a value has without any answer, or "".
func (c *candidate) wordFor(value string) string {
	s := c.sorter
	switch {
	case s.Guess == nil:
	case value == "":
		return Ignore
	case c.suggestion(value) == s.Usual:
		return s.Usual
	default:
		return ""
	}
	if flag := c.flag(s); flag != "" && isTick(value) {
		switch {
		case value != "" && isYes(value):
			return flag
		case flag != s.Usual:
			return cmp.Or(s.Usual, Ignore)
		case value != "":
			return s.Opposite
		case !slices.ContainsFunc(c.kinds, func(k *kind) bool { return k.value != "" && isNo(k.value) }):
			return "" // among nothing but ticks, an empty cell may well mean no
		}
	}
	if c.leavesOpen(value) {
		return ""
	}
	if value == "" {
		return Ignore
	}
	if s.Neutral != nil && s.Neutral(value) {
		return cmp.Or(s.Usual, Ignore)
	}
	meaning := s.know(value)
	if meaning != s.Usual && !c.named(s) {
		return ""
	}
	return meaning
}

// Learned returns the answers in Options.Means that the company does not remember yet. An import stores them unless it is
// a dry run.
func (r *Reader) Learned() []Answer { return r.report.Learned }
