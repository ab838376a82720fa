package movein

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/table"
)

// measures are the columns of one type of leave, each with the words that mark it in a header. The first match counts, so
// "Remaining allowance" is a balance, and "Balance carried over" is not.
var measures = []struct {
	column string
	form   *regexp.Regexp
}{
	{"", regexp.MustCompile(`flexi|gleit|\bas (of|at)\b|^balance date|date left|截至`)},
	{takenFigure, regexp.MustCompile(`taken|\bused|genommen\w*|disfrutad\w*|已休|已用|已使用`)},
	{bookedFigure, regexp.MustCompile(`booked|scheduled|planned|upcoming|future|approved|geplant\w*|verplant\w*`)},
	{pendingFigure, regexp.MustCompile(`pending|requested|beantragt\w*`)},
	{accruedFigure, regexp.MustCompile(`accru\w*|earned`)},
	{adjustedFigure, regexp.MustCompile(`adjust\w*|korrektur\w*|ajustes?|调整`)},
	{"expires", regexp.MustCompile(`(carr\w+( over)? )?(expir\w*( date| on)?|verfall\w*|caduc\w*|(结转)?(有效期至?|到期日期?|失效日期))`)},
	{"carried", regexp.MustCompile(`(balance )?(carr(y|ied) ?(over|forward)?|brought forward)|(rest\w* )?vorjahr|s?übertrag|arrastre|(上年|去年)(结转|剩余)|结转`)},
	{"balance", regexp.MustCompile(`(allowance |entitlement )?(balance|remaining|\bleft\b|available|unused)( allowance| entitlement)?|saldo|restantes?|pendientes|^rest|(剩余|可用)(额度|余额)?|余额|未休`)},
	{"allowance", regexp.MustCompile(`allowance|entitle\w*|allocat\w*|s?anspruch|derecho|总?额度|应休`)},
}

var (
	kindColumn   = column("kind", table.Text, "leave type, type of leave, time off type, absence type, policy, policy name, urlaubsart, tipo de ausencia, 假期类型, 假期名称, 假别", "type, category, art, typ, tipo, 类型")
	isKindHeader = oneOf(headers(kindColumn)...)

	letters = regexp.MustCompile(`[\pL\d]+`)
	camel   = regexp.MustCompile(`(\p{Ll})(\p{Lu})`)
	// chineseUnit finds a unit inside a header, because Chinese has no spaces between words.
	chineseUnit = regexp.MustCompile(`(天|小时)数?`)
	// isOtherUnit recognises the units that cannot be imported. They must not pass for a part of a name.
	isOtherUnit = oneOf(words("weeks, wks, wochen, semanas, minutes, mins, minuten, minutos")...)
	// isVague recognises the words that do not tell one type of leave from another.
	isVague = oneOf(words("leave, leaves, annual, yearly, per, year, current, total, in, of, de, jahre, 假期, 当前")...)
)

// leaveKinds are the company's types of leave.
type leaveKinds []string

// find returns the type that a text names, or "".
func (kinds leaveKinds) find(text string) string { return ledger.TypeOfBalance(text, kinds) }

// measured is a header such as "Sick leave balance (hours)", taken apart.
type measured struct {
	index              int
	column, kind, unit string
}

// measure takes a header that is only a type of leave for that type's balance.
func (kinds leaveKinds) measure(header string) (m measured) {
	header = chineseUnit.ReplaceAllString(header, " $1 ")
	text := strings.ToLower(strings.Join(letters.FindAllString(camel.ReplaceAllString(header, "$1 $2"), -1), " "))
	for _, each := range measures {
		if each.form.MatchString(text) {
			if each.column == "" {
				return m
			}
			m.column = each.column
			text = each.form.ReplaceAllString(text, " ")
			break
		}
	}
	var all []string
	for word := range strings.FieldsSeq(text) {
		switch {
		case table.UnitOf(word) != "" && word != "hr": // as in "HR balance"
			m.unit = table.UnitOf(word)
		case isOtherUnit(word):
			m.unit = word
		default:
			all = append(all, word)
		}
	}
	if m.column == "" && kinds.find(strings.Join(all, " ")) != "" {
		m.column = "balance"
	}
	kind := cmp.Or(strings.Join(slices.DeleteFunc(all, isVague), " "), "leave")
	m.kind = cmp.Or(kinds.find(kind), kind)
	return m
}

// balanceColumns are what reshape makes of each type's columns.
var balanceColumns = []string{"balance", "allowance", "carried", "expires"}

func (b *balanceImport) schema() table.Schema {
	return table.Schema{Name: "balances", Reshape: b.reshape, Needs: []table.Need{needPerson}, Columns: append(slices.Clip(personColumns),
		kindColumn, table.Column{Name: "balance", Required: true, Fits: table.IsAmount}, table.Column{Name: "allowance"}, table.Column{Name: "carried"},
		column("expires", table.EndDate, "", ""), column("unit", table.Text, "units, einheit, unidad, 单位", "unit of measure, uom, time unit, unit type, maßeinheit, unidad de medida"),
		column("date", table.Date, "as of, as at, as of date, balance date, stichtag, stand, 截至日期", "datum, fecha, 日期"),
	)}
}

// reshape implements table.Reshaper. It makes a row for each person and type of leave.
func (b *balanceImport) reshape(lines []table.Line, opts *table.Options, emit func(table.Line) bool) *table.Error {
	b.chosen = opts
	for i, l := range lines[:min(len(lines), searchedLines)] {
		isPerson := func(cell string) bool { return isPersonHeader(cell) || b.mappedTo(cell) != "" }
		if !slices.ContainsFunc(l.Cells, isPerson) {
			continue
		}
		layout, err := b.layOut(l, lines[i+1:])
		if err != nil {
			return err
		}
		if len(layout.kinds) > 0 {
			b.typed = layout.typed
			layout.emit(lines[i:], emit)
			break
		}
	}
	return nil
}

// mappedTo returns the column for which the options name a header, or "".
func (b *balanceImport) mappedTo(header string) string {
	for column, mapped := range b.chosen.Map {
		if mapped != "" && table.Fold(mapped) == table.Fold(header) {
			return column
		}
	}
	return ""
}

// balanceLayout says where a line has the columns of each type of leave.
type balanceLayout struct {
	typed   bool // a column names the type, so that there is only one group of columns
	kinds   []string
	columns map[[2]string]measured // by type and column
	names   map[string]string      // the header to emit for each column that a type has
	kept    []int
}

func (b *balanceImport) layOut(header table.Line, body []table.Line) (*balanceLayout, *table.Error) {
	l := &balanceLayout{columns: make(map[[2]string]measured), names: make(map[string]string)}
	l.typed = slices.ContainsFunc(header.Cells, func(cell string) bool { return isKindHeader(cell) || b.mappedTo(cell) == "kind" })
	ignored := oneOf(b.chosen.Ignore...)
	all := make([]measured, len(header.Cells))
	for i, cell := range header.Cells {
		m := b.kinds.measure(cell)
		if m.column == "expires" && hasAmounts(body, i) {
			m.column = expiredFigure
		}
		if _, mapped := b.chosen.Map[m.column]; mapped || ignored(cell) || b.mappedTo(cell) != "" {
			m.column = b.mappedTo(cell)
		}
		if l.typed {
			m.kind = ""
		}
		if m.column == "balance" {
			l.kinds = append(l.kinds, m.kind)
		}
		m.index = i
		all[i] = m
	}
	for _, m := range all {
		if !slices.Contains(balanceColumns, m.column) || !slices.Contains(l.kinds, m.kind) {
			l.kept = append(l.kept, m.index)
			continue
		}
		key := [2]string{m.kind, m.column}
		if other, twice := l.columns[key]; twice {
			both := cellsAt(header, []int{other.index, m.index})
			return nil, &table.Error{Code: table.AmbiguousColumn, Line: header.Number, Column: m.column, Candidates: both,
				Message: fmt.Sprintf("the columns %.64q and %.64q could each be %s; choose one, as in --map %[4]q", both[0], both[1], m.column, m.column+"="+both[1])}
		}
		l.columns[key] = m
		l.names[m.column] = cmp.Or(b.chosen.Map[m.column], m.column)
	}
	return l, nil
}

// hasAmounts reports whether most filled cells of a column are numbers of days or hours, and so no dates.
func hasAmounts(lines []table.Line, index int) bool {
	balance := 0
	for _, l := range lines[:min(len(lines), searchedLines)] {
		if table.IsAmount(l.Cell(index)) {
			balance++
		} else if !isBlank(l.Cell(index)) {
			balance--
		}
	}
	return balance > 0
}

func (l *balanceLayout) emit(lines []table.Line, emit func(table.Line) bool) {
	header := lines[0]
	emit(table.Line{Number: header.Number, Cells: l.cells(header, "Type", func(column string) string { return l.names[column] })})
	for _, line := range lines[1:] {
		for _, kind := range l.kinds {
			cells := l.cells(line, kind, func(column string) string { return l.value(line, kind, column) })
			cells = append(cells, line.Cells[min(len(header.Cells), len(line.Cells)):]...)
			if !emit(table.Line{Number: line.Number, Cells: cells, Err: line.Err}) {
				return
			}
		}
	}
}

func (l *balanceLayout) cells(line table.Line, kind string, value func(column string) string) []string {
	cells := cellsAt(line, l.kept)
	if !l.typed {
		cells = append(cells, kind)
	}
	for _, column := range balanceColumns {
		if l.names[column] != "" {
			cells = append(cells, value(column))
		}
	}
	return cells
}

// value returns a cell, with the unit of its header unless it has its own.
func (l *balanceLayout) value(line table.Line, kind, column string) string {
	m, found := l.columns[[2]string{kind, column}]
	if !found {
		return ""
	}
	text := table.SignFirst(line.Cell(m.index))
	if table.IsAmount(text) && !strings.ContainsFunc(text, unicode.IsLetter) {
		return text + " " + m.unit
	}
	return text
}

// HasBalances reports whether another import's report or error shows an unused column that Import.Balances would read.
func HasBalances(report *table.Report, err error) bool {
	var unused []string
	if report != nil {
		unused = report.Ignored
	} else if stop, ok := errors.AsType[*table.Error](err); ok {
		unused = stop.Candidates
	}
	return slices.ContainsFunc(unused, func(header string) bool { return leaveKinds{"leave"}.measure(header).column == "balance" })
}
