package table

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

const (
	// maxKinds is the most different values in a column of kinds that has an unknown header. More are names or notes.
	maxKinds = 60
	// maxNamedKinds applies under a known header, and leaves room for every site of a chain.
	maxNamedKinds = 2000
	// maxWide bounds the columns that may take the memory for maxNamedKinds.
	maxWide = 20
	// maxQuestions bounds a report.
	maxQuestions = 100
)

// evidence says why a column is taken to sort the rows, from the weakest reason to the strongest.
type evidence int

const (
	noEvidence evidence = iota
	byShape             // a few values that nobody knows, or one familiar value among many others
	byValues
	byHeader
	byBoth
	byAnswer // the company has explained its values before
	bySchema
)

var (
	isYes = OneOf(strings.Fields("yes y x true t 1 -1 ✓ ✔ ja j wahr sí verdadero oui sim 是 نعم")...)
	isNo  = OneOf(strings.Fields("no n false f 0 nein falsch falso non não nee 否 لا")...)

	// describes recognises the headers of columns that only describe a row, even if a value such as "Sick" or "Open" occurs in them.
	describes = HasWord(strings.Fields("department dept team division title position role manager supervisor by approver gender sex marital " +
		"nationality weekday dow month week terminal device reader door machine note notes comment remark memo description name surname " +
		"city address currency language abteilung geschlecht wochentag gerät bemerkung kommentar notiz vorname nachname " +
		"departamento género sexo dispositivo nota notas comentario observaciones nombre apellido 部门 性别 备注 星期 姓名 职位 设备 考勤组 地址 事由")...)

	wordForm = regexp.MustCompile(`\p{Lu}?[\p{Ll}\pM]+|[\p{Lu}\pM]+|[\pL\pM]+`)
)

// HasWord returns a test for texts that contain one of the words or phrases, after Fold. A word of six bytes or more may
// be part of a longer one, as in "Mitarbeiterstatus". A shorter one must stand alone, so that "Start" does not have "art".
func HasWord(words ...string) func(text string) bool {
	folded := make([]string, len(words))
	for i, word := range words {
		folded[i] = Fold(word)
	}
	return func(text string) bool {
		whole := Fold(text)
		parts := []string{whole}
		for _, part := range wordForm.FindAllString(text, -1) {
			parts = append(parts, Fold(part))
		}
		return slices.ContainsFunc(folded, func(word string) bool {
			return (word != "" && slices.Contains(parts, word)) || (len(word) >= 6 && strings.Contains(whole, word))
		})
	}
}

// kind is one of the different values in a column.
type kind struct {
	value, key string
	spellings  []string
	rows       int
	settled    map[*Sorter]int // the rows for which Sorter.Settled holds
}

// candidate is a column that may sort the rows.
type candidate struct {
	index      int
	header     string
	bound      *Sorter                      // the sorter whose Column this is
	headed     []*Sorter                    // the sorters that recognise the header
	given      map[string]string            // meanings by kindKey
	remembered map[string]map[string]string // the same for each topic

	limit      int
	bySpelling map[string]*kind // nil once there are more than limit
	kinds      []*kind
	rows       int
	sample     []string // the first cells that say something

	choices  []Choice // the other ways to read an unknown column
	sorter   *Sorter
	evidence evidence
}

func fieldAt(fields []string, index int) string {
	if index < len(fields) {
		return fields[index]
	}
	return ""
}

// candidates returns the columns of the sorters, and those that are neither read nor left out on request.
func (r *Reader) candidates(sorters []*Sorter, given map[int]map[string]string) (columns []*candidate, err error) {
	remembered := make(map[string][]Answer)
	for _, a := range r.opts.Remembered {
		remembered[Fold(a.Header)] = append(remembered[Fold(a.Header)], a)
	}
	wide := 0
	for i := range maxColumns {
		if r.header.ignores(i) || (i >= len(r.header.cells) && !slices.Contains(r.report.Ignored, position(i))) {
			continue
		}
		c := r.newCandidate(i, sorters, remembered[Fold(r.header.cell(i))])
		c.given = given[i]
		if r.header.taken(i) && c.bound == nil {
			if c.given != nil {
				return nil, errorf(BadOption, "--means: this import has no question about the column %q", c.header)
			}
			continue
		}
		if c.bound != nil || (wide < maxWide && len(c.headed)+len(c.given)+len(c.remembered) > 0) {
			c.limit = maxNamedKinds
			wide++
		}
		columns = append(columns, c)
	}
	return columns, nil
}

func (r *Reader) newCandidate(index int, sorters []*Sorter, answers []Answer) *candidate {
	c := &candidate{index: index, header: r.header.cell(index), limit: maxKinds, bySpelling: make(map[string]*kind)}
	for _, s := range sorters {
		if i, ok := r.index[s.Column]; ok && r.columns[i].index == index {
			c.bound = s
		}
		if (HasWord(s.Headers...)(c.header) && !HasWord(s.Except...)(c.header)) || (c.header != "" && OneOf(s.Titles...)(c.header)) {
			c.headed = append(c.headed, s)
		}
	}
	c.remembered = make(map[string]map[string]string)
	for _, a := range answers {
		if c.remembered[a.Topic] == nil {
			c.remembered[a.Topic] = make(map[string]string)
		}
		c.remembered[a.Topic][kindKey(a.Value)] = a.Meaning
	}
	return c
}

// tally counts the values of the columns in all rows, because a single row of sick pay may be the last of a million.
func (r *Reader) tally(ctx context.Context, columns []*candidate, sorters []*Sorter) error {
	if len(columns) == 0 {
		return nil
	}
	err := r.each(ctx, func(rec record) error {
		if r.checkShape(rec) != nil || r.checkIsData(rec) != nil {
			return nil //nolint:nilerr // Next refuses the row
		}
		var settled []*Sorter
		for _, s := range sorters {
			if s.Settled != nil && s.Settled(new(r.row(rec))) {
				settled = append(settled, s)
			}
		}
		for _, c := range columns {
			if len(c.sample) < judgedCells && !saysNothing(plainCell(rec.fields, c.index)) {
				c.sample = append(c.sample, plainCell(rec.fields, c.index))
			}
			if text := fieldAt(rec.fields, c.index); text != "" || c.needsValue(r, rec) {
				c.count(text, settled)
			}
		}
		return nil
	})
	for _, c := range columns {
		slices.SortStableFunc(c.kinds, func(a, b *kind) int { return cmp.Compare(b.rows, a.rows) })
	}
	return err
}

// needsValue reports whether an empty cell of a record could mean something.
func (c *candidate) needsValue(r *Reader, rec record) bool {
	for _, s := range append([]*Sorter{c.bound}, c.headed...) {
		if s != nil && s.Applies != nil && !s.Applies(new(r.row(rec))) {
			return false
		}
	}
	return true
}

func (c *candidate) count(text string, settled []*Sorter) {
	k := c.bySpelling[text]
	if k == nil {
		if c.bySpelling == nil || len(c.bySpelling) == c.limit {
			c.bySpelling = nil
			c.kinds = nil
			return
		}
		k = c.kindOf(text)
		k.spellings = append(k.spellings, text)
		c.bySpelling[text] = k
	}
	c.rows++
	k.rows++
	for _, s := range settled {
		k.settled[s]++
	}
}

func (c *candidate) kindOf(text string) *kind {
	value := printable(unwrap(text))
	if strings.Trim(value, "-–—") == "" {
		value = ""
	}
	key := kindKey(value)
	if i := slices.IndexFunc(c.kinds, func(k *kind) bool { return k.key == key }); i >= 0 {
		return c.kinds[i]
	}
	k := &kind{value: value, key: key, settled: make(map[*Sorter]int)}
	c.kinds = append(c.kinds, k)
	return k
}

// choose gives the column to the sorter with the best evidence, among those that have the meanings in the options.
func (c *candidate) choose(sorters []*Sorter) error {
	if c.bySpelling == nil && (c.bound != nil || c.given != nil) {
		return errorf(TooLarge, "the column %q has more than %d different values; split the file, or leave the column out with %s",
			c.header, c.limit, shellOption("--ignore", position(c.index)))
	}
	if c.share(func(string) bool { return true }) == 0 {
		return nil
	}
	if c.bound != nil {
		sorters = []*Sorter{c.bound}
	}
	var meanings []string
	for _, s := range sorters {
		e := c.weigh(s)
		if c.given != nil && !s.Bound {
			e = max(e, byShape)
		}
		if e > c.evidence && c.answersFit(s) {
			c.sorter = s
			c.evidence = e
		}
		for _, m := range s.Meanings {
			meanings = append(meanings, m.Name)
		}
	}
	if c.given == nil {
		return nil
	}
	if c.sorter == nil {
		return errorf(BadOption, "--means: the meanings for the column %q must be among %s", c.header, abridged(append(meanings, Ignore)))
	}
	if confirms(c.given) {
		c.evidence = max(c.evidence, byAnswer)
	}
	return nil
}

// confirms reports whether answers say that their column sorts the rows. To dismiss a question with Ignore must not make
// the column's next new value hold its rows back.
func confirms(answers map[string]string) bool {
	for _, meaning := range answers {
		if meaning != Ignore {
			return true
		}
	}
	return false
}

func (c *candidate) answersFit(s *Sorter) bool {
	for _, answer := range c.given {
		if s.meaning(answer) == "" {
			return false
		}
	}
	return true
}

func (c *candidate) named(s *Sorter) bool { return c.bound == s || slices.Contains(c.headed, s) }

func (c *candidate) weigh(s *Sorter) evidence {
	yes, _ := c.ticks(s)
	switch {
	case c.bound == s:
		return bySchema
	case s.Bound:
		return noEvidence
	case confirms(c.remembered[s.Topic]):
		return byAnswer
	case HasWord(s.Except...)(c.header) || c.share(isMeasure) > 0.5:
		return noEvidence
	case yes != "":
		return byBoth
	}
	// Numbers, letters and ticks mean something else under each header, so they are no evidence.
	familiar := c.share(func(v string) bool { return isLabel(v) && len(v) > 1 && !isTick(v) && s.suggest(v) != "" })
	switch {
	case c.named(s) && familiar > 0:
		return byBoth
	case c.named(s):
		return byHeader
	case describes(c.header):
		return noEvidence
	case familiar >= 0.5, familiar > 0 && len(c.kinds) <= fewKinds && c.share(isLabel) == 1:
		return byValues
	case familiar > 0 && len(c.kinds) <= maxKinds:
		return byShape
	}
	return noEvidence
}

// fewKinds is the most values among which a single familiar one is unlikely to be a coincidence.
const fewKinds = 6

// share returns the part of the filled cells that pass a test, or 0 if none is filled.
func (c *candidate) share(test func(value string) bool) float64 {
	var passed, all int
	for _, k := range c.kinds {
		if k.value == "" {
			continue
		}
		all += k.rows
		if test(k.value) {
			passed += k.rows
		}
	}
	return float64(passed) / float64(max(1, all))
}

// isMeasure recognises dates, times and amounts. Whole numbers may be codes.
func isMeasure(value string) bool {
	return IsDate(value) || IsTime(value) || (numeric(value) && strings.ContainsAny(value, ".,:"))
}

// isLabel recognises a few words that are no weekday.
func isLabel(value string) bool {
	return strings.ContainsFunc(value, unicode.IsLetter) && len(strings.Fields(value)) <= 4 && fillers[Fold(value)] == 0
}

func isTick(value string) bool { return value == "" || isYes(value) || isNo(value) }

// ticks returns the meanings of yes and no in a column of mostly yes and no whose header is itself a value, such as
// "Terminated" or "Is active". For other columns it returns two empty strings.
func (c *candidate) ticks(s *Sorter) (yes, no string) {
	if len(c.kinds) > maxKinds || c.share(isTick) < 0.5 {
		return "", ""
	}
	if s.Ticks != nil {
		return s.Ticks(c.header)
	}
	word := strings.TrimSuffix(strings.TrimSuffix(Fold(c.header), "flag"), "yn")
	plain := strings.TrimPrefix(strings.TrimPrefix(word, "is"), "是否")
	yes = cmp.Or(s.words[word], s.words[plain])
	if yes == s.Usual {
		return yes, s.Opposite
	}
	return yes, cmp.Or(s.Usual, Ignore)
}
