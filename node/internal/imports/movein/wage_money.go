package movein

import (
	"cmp"
	"errors"
	"fmt"
	"math/big"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/currency"
	"golang.org/x/text/unicode/norm"

	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/wages"
)

var (
	// moneyForm has what stands before the number, the number, and what follows it. Germans write a round amount as "14,-".
	moneyForm = regexp.MustCompile(`^([^\d\-−(]{0,8}?)\s*(\d(?:[\d.,'’ ]{0,38}\d)?)(?:[.,][-–—]{1,2})?\s*([^\d%]{0,24})$`)
	// groupedForm is a whole number whose groups have three digits, or two as in India.
	groupedForm = regexp.MustCompile(`^(\d+|[1-9]\d{0,2}(_\d{2,3})*_\d{3})$`)
	// doubtfulForm could have three decimals, or a mark for thousands.
	doubtfulForm = regexp.MustCompile(`^[1-9]\d{0,2}[.,]\d{3}$`)

	arabicNumbers = strings.NewReplacer(
		"٠", "0", "١", "1", "٢", "2", "٣", "3", "٤", "4", "٥", "5", "٦", "6", "٧", "7", "٨", "8", "٩", "9", "٫", ".", "٬", " ",
	)

	// localSigns are the usual names of currencies that are not their symbols.
	localSigns = map[string]string{"元": "CNY", "RMB": "CNY", "円": "JPY", "EURO": "EUR", "EUROS": "EUR", "FR": "CHF", "RS": "INR"}
)

// moneyCell is a cell such as "€ 14,50/h", taken apart.
type moneyCell struct {
	sign, number string
	per          wages.Per
}

func splitMoney(text string) (cell moneyCell, ok bool) {
	parts := moneyForm.FindStringSubmatch(arabicNumbers.Replace(norm.NFKC.String(table.PlainDigits(text))))
	if parts == nil {
		return cell, false
	}
	cell.number = parts[2]
	after := parts[3]
	// The longest ending that names a time is the time, and what precedes it is the currency.
	for i := range after {
		beginsWord := i == 0 || after[i-1] == ' ' || after[i-1] == '/'
		if beginsWord && strings.IndexAny(after[i:], "$€£¥") != 0 && perOf(after[i:]) != "" {
			cell.per = perOf(after[i:])
			after = after[:i]
			break
		}
	}
	before := strings.TrimSpace(parts[1])
	after = strings.Trim(after, " /")
	cell.sign = cmp.Or(before, after)
	// Without a letter before it, a leading point is that of a number such as ".50".
	return cell, (before == "" || after == "") && !strings.HasSuffix(strings.TrimLeft(before, "$€£¥ "), ",") && strings.Trim(before, "$€£¥ ") != "."
}

func isMoney(text string) bool {
	_, ok := splitMoney(text)
	return ok
}

// decimalMark returns the mark that a number proves to be the decimal one, or 0.
func decimalMark(number string) byte {
	last := strings.LastIndexAny(number, ".,")
	switch {
	case last < 0 || doubtfulForm.MatchString(number):
		return 0
	case strings.IndexByte(number, number[last]) < last: // a repeated mark separates thousands
		return otherMark(number[last])
	}
	return number[last]
}

func otherMark(mark byte) byte {
	if mark == '.' {
		return ','
	}
	return '.'
}

// moneyReader reads amounts in the manner of one file.
type moneyReader struct {
	options wages.Options
	marks   map[byte]bool // the decimal marks that the file's cells prove
	sign    string        // the file's first currency sign
}

// names returns the names of the company's currency that consist of letters.
func (m *moneyReader) names() (list []string) {
	if m.options.Currency == "" {
		return nil
	}
	for name, code := range localSigns {
		if code == m.options.Currency {
			list = append(list, name)
		}
	}
	return append(list, m.options.Currency)
}

// checkHeaders refuses a header such as "Rate ($)" in a company that pays in euros. Headers are matched without their symbols.
func (m *moneyReader) checkHeaders(report *table.Report) error {
	for _, c := range report.Columns {
		if i := strings.IndexFunc(c.Header, isCurrencySymbol); i >= 0 {
			symbol, _ := utf8.DecodeRuneInString(norm.NFKC.String(c.Header[i:]))
			if err := m.checkSign(string(symbol)); err != nil {
				return fault(badValue, c.Column, c.Header, err)
			}
		}
	}
	return nil
}

// learn finds the decimal marks of a file. The numbers of a workbook always have a point.
func (m *moneyReader) learn(r *table.Reader) {
	m.marks = map[byte]bool{'.': r.Report().Format == "xlsx"}
	for row := range r.Rows {
		for i := range amountColumns {
			if cell, ok := splitMoney(row.Field(amountColumns[i].Name)); ok {
				m.marks[decimalMark(cell.number)] = true
			}
		}
	}
}

func (m *moneyReader) read(cell moneyCell, ofRow string, per wages.Per) (wages.Amount, error) {
	for _, sign := range []string{cell.sign, ofRow} {
		if err := m.checkSign(sign); err != nil {
			return 0, err
		}
	}
	mark := decimalMark(cell.number)
	if doubtfulForm.MatchString(cell.number) {
		if mark = m.resolve(cell.number, per); mark == 0 {
			return 0, errors.New("could have three decimals or be in thousands; write it without a mark for thousands, or with two or four decimals")
		}
	}
	whole, decimals, _ := strings.Cut(cell.number, string(cmp.Or(mark, '.')))
	whole = strings.NewReplacer(".", "_", ",", "_", " ", "_", "'", "_", "’", "_").Replace(whole)
	exact, ok := new(big.Rat).SetString(strings.ReplaceAll(whole, "_", "") + "." + decimals + "0")
	if !ok || !groupedForm.MatchString(whole) {
		return 0, errors.New("has its digits in groups that no country uses")
	}
	// A formula such as 50000/12 leaves more decimals than a rate has.
	return wages.ParseAmount(exact.FloatString(4))
}

// resolve returns the decimal mark for a number such as 12.125 or 52,000, or 0 if nothing decides it.
func (m *moneyReader) resolve(number string, per wages.Per) byte {
	mark := number[len(number)-4]
	other := otherMark(mark)
	decimals := m.options.WrittenDecimals()
	isSalary := per != perHour && per != "" && decimals < 3
	switch {
	case m.marks[mark] && (m.marks[other] || isSalary):
		return 0
	case m.marks[mark]:
		return mark
	case decimals == 0, m.marks[other] && per != perHour && per != "":
		return other
	case isSalary && (mark == ',' || strings.HasSuffix(number, "0")):
		return other
	}
	return 0
}

// checkSign refuses another currency than the company's, because nothing is converted. A company without a currency takes any
// one sign.
func (m *moneyReader) checkSign(sign string) error {
	code := m.options.Currency
	sign = strings.ToUpper(strings.TrimSuffix(sign, "."))
	if isBlank(sign) || sign == code || (code != "" && localSigns[sign] == code) {
		return nil
	}
	unit, err := currency.ParseISO(code)
	if err != nil {
		m.sign = cmp.Or(m.sign, sign)
		if _, err := currency.ParseISO(sign); sign != m.sign || (err != nil && localSigns[sign] == "" && !strings.ContainsFunc(sign, isCurrencySymbol)) {
			return fmt.Errorf("has %.16q, which is no currency or not that of the other rows; choose the company's currency first", sign)
		}
		return nil
	}
	symbol := strings.ToUpper(norm.NFKC.String(fmt.Sprint(currency.NarrowSymbol(unit))))
	if country, found := strings.CutSuffix(sign, symbol); (found && strings.HasPrefix(code, country)) || (sign == "$" && strings.HasSuffix(symbol, "$")) { // as in US$
		return nil
	}
	return fmt.Errorf("has %.16q, which is neither hour, week, month or year nor the company's currency %s; nothing is converted", sign, code)
}

func isCurrencySymbol(r rune) bool { return unicode.Is(unicode.Sc, r) }
