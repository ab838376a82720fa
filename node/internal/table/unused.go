package table

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// Lacks names the columns of a schema that an unknown column could be, by what its cells hold.
type Lacks struct {
	Labels, Dates, Times, Amounts []string
	// Harmless, if set, recognises further headers that cannot change what this import stores.
	Harmless func(header string) bool
	// NoDates, NoTimes and NoAmounts say that no further column of that sort could.
	NoDates, NoTimes, NoAmounts bool
}

// These recognise the headers that are harmless in any import. A word that is missing here costs one question, whereas a list of the
// headers that matter would let every missing word store a wrong result.
var (
	identifies = HasWord(list("id, guid, uuid, no, nr, number, ref, email, mail, phone, mobile, ssn, iban, zip, postcode, url, ip, gps, latitude, " +
		"longitude, photo, company, organisation, organization, workspace, client, customer, group, tags, center, centre, year, zone, timezone, " +
		"billable, method, source, kostenstelle, firma, telefon, 序号, 编号, 手机, 邮箱, 公司")...)
	addedLater = HasWord(list("created, creation, updated, modified, edited, uploaded, synced, received, exported, imported, approved on, approved at, " +
		"approval date, approval time, date approved, submitted, applied, requested on, request date, birth, birthday, dob, " +
		"erstellt, geändert, geburt, creado, actualizado, nacimiento, 创建, 更新, 上传, 申请时间, 审批时间, 出生")...)

	amountForm = regexp.MustCompile(`^[-+(]?\PL{0,2}\d[\d.,:' ]*(\PL{0,2}| ?\pL{1,7}\.?)$|^\p{Lu}{3} ?\d[\d.,' ]*$`)
)

const (
	// fewValues is the most different values in an unknown column that is asked about. More are names or remarks.
	fewValues = 12
	// fewRows are too few to show that a column has the same value in every row of such files.
	fewRows = 4
	// judgedCells is how many filled cells of a column are sampled. That is enough to recognise a column, and keeps large files quick.
	judgedCells = 200
)

// IsDate reports whether a cell holds a date, with or without a time.
func IsDate(value string) bool {
	m, ok := parseMoment(withoutOffset(value))
	return ok && (m.date != "" || m.separator != 0)
}

// IsTime reports whether a cell holds a time of day, with or without a date. Midnight on a date counts as a date only.
func IsTime(value string) bool {
	m, ok := parseMoment(withoutOffset(value))
	return ok && m.clock != "" && (m.clock != "00:00:00" || !IsDate(value))
}

func withoutOffset(value string) string {
	colon := strings.IndexByte(value, ':')
	i := strings.LastIndexAny(value, "Z+-")
	if colon >= 0 && i > colon {
		return value[:i]
	}
	return value
}

// OneOf returns a test for cells that hold one of the words, compared like Column.Values.
func OneOf(words ...string) func(string) bool {
	values := bind(Column{Values: map[string][]string{"": words}}, 0).values
	return func(value string) bool {
		_, ok := values[valueKey(value)]
		return ok
	}
}

// saysNothing reports whether a cell is empty, or has only what reports write into empty cells, such as a dash or 0.00.
func saysNothing(cell string) bool {
	return strings.Trim(cell, "-–—0:.,$€£¥% ") == "" || cell == "#N/A" || noDateForm.MatchString(cell) || (cell[0] > '9' && isPlaceholder(cell) && !isNo(cell))
}

func (c *candidate) mostly(test func(string) bool) bool {
	return 2*len(slices.DeleteFunc(slices.Clone(c.sample), test)) < len(c.sample)
}

// isHarmless reports whether a column that no sorter has recognised needs no question.
func (r *Reader) isHarmless(c *candidate, lacks *Lacks) bool {
	isWeekday := func(cell string) bool {
		return weekdayNumbers[Fold(cell)] > 0 || (cell != "" && chineseWeekday.FindString(cell) == cell)
	}
	switch {
	case len(c.sample) == 0, r.compared[c.index], len(c.remembered) > 0, r.wasLeftOut(c.index):
		return true
	case describes(c.header), identifies(c.header), addedLater(c.header), lacks.Harmless != nil && lacks.Harmless(c.header):
		return true
	}
	return c.mostly(isWeekday) || c.mostly(epochMillis.MatchString) || c.countsRows() || r.repeatsColumn(c.index)
}

func (c *candidate) countsRows() bool {
	for i, cell := range c.sample {
		if number(cell) != i+1 {
			return false
		}
	}
	return len(c.sample) > 2 || Fold(c.header) == ""
}

// repeatsColumn reports whether a column says the same as one that is read, as "Clock Out Date/Time" does beside "Clock Out Time".
func (r *Reader) repeatsColumn(index int) bool {
	sample := r.header.sample()
	return slices.ContainsFunc(r.columns, func(c boundColumn) bool {
		return !slices.ContainsFunc(sample, func(fields []string) bool {
			own := plainCell(fields, index)
			other := plainCell(fields, c.index)
			a, _ := parseMoment(withoutOffset(own))
			b, _ := parseMoment(withoutOffset(other))
			sameClock := a.clock != "" && b.clock != "" && a.clock[:len("08:00")] == b.clock[:len("08:00")]
			sameDate := a.clock == "" && IsDate(own) && a.date == b.date && a.readings == b.readings
			return own != other && !sameClock && !sameDate
		})
	})
}

// examineUnknown decides what to ask about a column that no sorter has recognised. It gives a column of a few values to the first
// sorter, and makes a column of dates, times or amounts a doubt about each row that has something in it.
func (r *Reader) examineUnknown(c *candidate, first *Sorter, lacks *Lacks) {
	if r.isHarmless(c, lacks) {
		return
	}
	sorts := first != nil && c.bySpelling != nil && len(c.kinds) <= fewValues && (len(c.kinds) > 1 || c.rows <= fewRows)
	hasCodes := sorts && c.mostly(func(cell string) bool { return len(cell) == 1 })
	var what string
	var columns []string
	switch {
	case c.mostly(IsTime) && lacks.NoTimes:
	case c.mostly(IsTime):
		what = "times"
		columns = slices.Concat(lacks.Times, lacks.Amounts)
		if c.mostly(IsDate) {
			columns = slices.Concat(lacks.Times, lacks.Dates)
		}
	case c.mostly(IsDate) && !lacks.NoDates:
		what = "dates"
		columns = lacks.Dates
	case c.mostly(IsDate):
	case c.mostly(amountForm.MatchString) && !hasCodes:
		if !lacks.NoAmounts {
			what = "amounts"
			columns = lacks.Amounts
		}
	case sorts:
		c.sorter = first
		c.evidence = byShape
		columns = lacks.Labels
		if c.mostly(numeric) {
			columns = lacks.Amounts
		}
		c.choices = r.columnChoices(c.index, columns)
	}
	if what != "" {
		name := r.header.name(c.index)
		r.unused = append(r.unused, unusedColumn{c.index, Finding{
			Code: UnusedColumn, Column: name, Value: name, Choices: r.columnChoices(c.index, columns),
			Message: fmt.Sprintf("the column %q is not read, but has %s such as %q", name, what, printable(c.sample[0])),
		}})
	}
}

// unusedColumn is a column of dates, times or amounts that nobody has explained.
type unusedColumn struct {
	index int
	doubt Finding
}

// columnChoices returns the options that read a column as one of some that the file lacks, or leave it out.
func (r *Reader) columnChoices(index int, columns []string) (choices []Choice) {
	name := r.header.name(index)
	for _, column := range columns {
		if !r.Has(column) {
			choices = append(choices, Choice{Name: column, Parameter: "map", Value: column + "=" + name, Effect: "read it as " + column})
		}
	}
	return append(choices, Choice{Name: Ignore, Parameter: "ignore", Value: name, Effect: "the column makes no difference"})
}

func (h *header) cell(index int) string { return fieldAt(h.cells, index) }

// name returns a column's header if that identifies it, and otherwise its position.
func (h *header) name(index int) string {
	cell := h.cell(index)
	for i, other := range h.folded {
		if (other == Fold(cell) && i != index) || Fold(cell) == "" {
			return position(index)
		}
	}
	if cell == "" {
		return position(index)
	}
	return cell
}

func (h *header) ignores(index int) bool {
	return h.ignored[position(index)] || (index < len(h.folded) && h.folded[index] != "" && h.ignored[h.folded[index]])
}

// ignoreKey is what header.ignored holds for an entry of Options.Ignore.
func ignoreKey(name string) string {
	if digits, ok := strings.CutPrefix(name, "#"); ok && number(digits) > 0 {
		return name
	}
	return Fold(name)
}

// checkIgnored refuses a mistyped header, because the column that was meant would be read.
func (h *header) checkIgnored(names []string) error {
	for _, name := range names {
		if key := ignoreKey(name); !strings.HasPrefix(key, "#") && !slices.Contains(h.folded, key) {
			return errorf(BadOption, "--ignore: there is no column %q; the header has %s", clip(name), quoted(h.cells))
		}
	}
	return nil
}
