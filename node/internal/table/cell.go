package table

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
)

// exponentForm requires the plus sign, because 12E45 is a valid hexadecimal badge.
var exponentForm = regexp.MustCompile(`^-?\d+([.,]\d+)?[eE]\+\d+$`)

// formulaErrors are what a failed formula leaves in a cell, in English, German and Spanish.
var formulaErrors = numbered("#N/A #REF! #VALUE! #NAME? #DIV/0! #NUM! #NULL! #SPILL!", "#NV #BEZUG! #WERT! #ZAHL!",
	"#N/D #¡REF! #¡VALOR! #¿NOMBRE? #¡DIV/0! #¡NUM!")

// boundColumn is a column of the schema that the file has.
type boundColumn struct {
	Column
	index  int
	values map[string]string // folded word to canonical value
}

func bind(c Column, index int) boundColumn {
	b := boundColumn{Column: c, index: index, values: make(map[string]string)}
	for value, words := range c.Values {
		for _, word := range words {
			b.values[valueKey(word)] = value
		}
	}
	for value := range c.Values {
		b.values[valueKey(value)] = value
	}
	return b
}

// valueKey folds words but not numbers and symbols, in which punctuation matters: -1 is not 1, and 1/2 is not 12.
func valueKey(s string) string {
	if key := Fold(s); key != "" && !numeric(s) {
		return key
	}
	return s
}

// cell returns the column's text in a record, and whether it comes from a workbook's date cell.
func (c *boundColumn) cell(r record) (text string, isDate bool) {
	if c.index >= len(r.fields) {
		return "", false
	}
	text, isDate = strings.CutPrefix(r.fields[c.index], dateMark)
	if c.Type != Text {
		// Both ="…" and a leading apostrophe only tell a spreadsheet to leave the text alone, so they are removed.
		text = strings.TrimPrefix(unwrap(text), "'")
	}
	if c.Punched && strings.TrimRight(text, "apmAPM") != text {
		if p := shortClock.FindStringSubmatch(text); p != nil {
			text = p[1] + ":" + cmp.Or(p[2], "00") + p[3] + "m"
		}
	}
	return text, isDate
}

var shortClock = regexp.MustCompile(`(?i)^((?:.* )?\d\d?)(?:[.:](\d\d))?( ?[ap])m?$`)

// read checks and normalises the column's cell.
func (c *boundColumn) read(r record, dates *dateEvidence) (string, *Error) {
	text, isDate := c.cell(r)
	value := text
	err := c.damage(text, isDate)
	if err == nil && c.Type.dated() {
		value, err = c.readDate(text, dates)
	}
	if err != nil {
		err.Column = c.Name
		err.Message = c.Name + ": " + err.Message
		if c.Type != Secret {
			err.Value = clip(text)
		}
		return "", err
	}
	if c.Type == Text && !c.FreeText && exponentForm.MatchString(value) {
		value = withoutExponent(value)
	}
	if len(c.values) > 0 {
		if canonical, ok := c.values[valueKey(value)]; ok {
			return canonical, nil
		}
	}
	return value, nil
}

// withoutExponent keeps the number's decimal mark.
func withoutExponent(text string) string {
	n, _ := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64) // the pattern has checked it
	plain := strconv.FormatFloat(n, 'f', -1, 64)
	if strings.Contains(text, ",") {
		return strings.Replace(plain, ".", ",", 1)
	}
	return plain
}

func (c *boundColumn) damage(text string, isDate bool) *Error {
	const retype = "; format the column as text and enter it again"
	var fault string
	switch isID := c.Type == ID || c.Type == Secret; {
	case formulaErrors[text] > 0 && !c.FreeText:
		fault = "is the error of a spreadsheet formula; correct the formula"
	case c.Type != Text && len(text) > 2 && strings.Trim(text, "#") == "":
		fault = "is what a spreadsheet shows in a narrow column or for an impossible date; widen the column or correct the cell"
	case isID && isDate:
		fault = "was turned into a date by a spreadsheet" + retype
	case isID && exponentForm.MatchString(text):
		fault = "is in exponent form, in which a spreadsheet drops digits" + retype
	default:
		return checkText(text)
	}
	if c.Type == Secret {
		return errorf(DamagedCell, "the value %s", fault)
	}
	return errorf(DamagedCell, "%q %s", clip(text), fault)
}

func (c *boundColumn) readDate(text string, dates *dateEvidence) (string, *Error) {
	const noEnd = "9999-12-31"
	if c.Type == EndDate && strings.HasPrefix(text, noEnd+"T") {
		return "", nil
	}
	m, ok := dates.parse(dates.serials.read(text, c.Type))
	if !ok {
		return text, nil
	}
	date, err := dates.resolve(m, text)
	switch {
	case err != nil:
		return "", err
	case c.Type == EndDate && date == noEnd:
		return "", nil
	case c.Type == EndDate && date == "1999-12-31" && m.shortYear:
		return "", errorf(BadDate, "%q could be in 1999 or mean no end; write the year in full, or leave the cell empty", clip(text))
	case c.Type == Time && strings.HasPrefix(text, date+"T"):
		return text, nil
	case c.Type != Time && date != "" && m.clock == "00:00:00":
		return date, nil
	}
	return strings.TrimSpace(date + " " + m.clock), nil
}
