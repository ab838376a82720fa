package xlsx

import (
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

// style is an index into cellXfs of the style sheet.
type style byte

const (
	textStyle style = iota + 1
	headerStyle
	numberHeaderStyle
	decimalStyle
	countStyle
	dateStyle
	clockStyle
	dateTimeStyle
)

const styleSheet = `<styleSheet xmlns="` + mainSchema + `">
<numFmts count="3"><numFmt numFmtId="164" formatCode="yyyy\-mm\-dd"/><numFmt numFmtId="165" formatCode="hh:mm"/>
<numFmt numFmtId="166" formatCode="yyyy\-mm\-dd\ hh:mm"/></numFmts>
<fonts count="2"><font><sz val="10"/><name val="Arial"/></font>
<font><b/><sz val="10"/><color rgb="FFFFFFFF"/><name val="Arial"/></font></fonts>
<fills count="3"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill>
<fill><patternFill patternType="solid"><fgColor rgb="FF0F766E"/></patternFill></fill></fills>
<borders count="1"><border/></borders>
<cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>
<cellXfs count="9"><xf numFmtId="0" ` + plain + `/>
<xf numFmtId="0" quotePrefix="1" ` + plain + `/>
<xf ` + header + `><alignment vertical="top" wrapText="1"/></xf>
<xf ` + header + `><alignment horizontal="right" indent="2" vertical="top" wrapText="1"/></xf>
<xf numFmtId="2" ` + plain + `><alignment horizontal="right" indent="2"/></xf>
<xf numFmtId="1" ` + plain + `><alignment horizontal="left"/></xf>
<xf numFmtId="164" ` + plain + `><alignment horizontal="left"/></xf>
<xf numFmtId="165" ` + plain + `><alignment horizontal="left"/></xf>
<xf numFmtId="166" ` + plain + `><alignment horizontal="left"/></xf></cellXfs>
<cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>`

const (
	plain  = `fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1" applyAlignment="1"`
	header = `numFmtId="0" fontId="1" fillId="2" borderId="0" xfId="0" applyFont="1" applyFill="1" applyAlignment="1"`
)

// Cell is a typed value. The zero Cell is empty.
type Cell struct {
	style  style
	text   string
	number float64
}

// Text returns a cell that a spreadsheet never takes for a formula, a number or a date.
func Text(s string) Cell {
	if s == "" {
		return Cell{}
	}
	return Cell{style: textStyle, text: s}
}

// Decimal shows two decimals but stores the full value, so that sums have no rounding error.
func Decimal(n float64) Cell { return Cell{style: decimalStyle, number: n} }

// Count is a whole number.
func Count(n int) Cell { return Cell{style: countStyle, number: float64(n)} }

// Date shows the date of t in its own zone.
func Date(t time.Time) Cell { return serial(dateStyle, t) }

// Clock shows the time of day of t in its own zone. The cell also holds the date.
func Clock(t time.Time) Cell { return serial(clockStyle, t) }

// DateTime shows the date and time of t in its own zone.
func DateTime(t time.Time) Cell { return serial(dateTimeStyle, t) }

func serial(s style, t time.Time) Cell {
	if t.IsZero() {
		return Cell{}
	}
	const unixEpoch = 25569 // spreadsheets count days from 1899-12-30
	_, offset := t.Zone()
	return Cell{style: s, number: unixEpoch + float64(t.Unix()+int64(offset))/(24*60*60)}
}

// appendTo appends the rest of the cell's c element. b must end with the cell's reference, before the closing quote.
func (c Cell) appendTo(b []byte) []byte {
	b = append(append(b, `" s="`...), '0'+byte(c.style))
	if c.text == "" {
		b = appendNumber(append(b, `"><v>`...), c.number)
		return append(b, `</v></c>`...)
	}
	b = append(b, `" t="inlineStr"><is><t`...)
	if strings.ContainsAny(c.text, " \t\n") {
		b = append(b, ` xml:space="preserve"`...)
	}
	b = appendEscaped(append(b, '>'), c.text)
	return append(b, `</t></is></c>`...)
}

// appendNumber writes dates and whole hours as integers, which is faster than searching for their shortest decimal form.
func appendNumber(b []byte, n float64) []byte {
	if whole := int32(n); float64(whole) == n {
		return strconv.AppendInt(b, int64(whole), 10)
	}
	return strconv.AppendFloat(b, n, 'f', -1, 64)
}

// appendEscaped escapes text for XML. The format spells the characters that XML forbids as _xHHHH_, so text that
// resembles such an escape has its underscore escaped too.
func appendEscaped(b []byte, s string) []byte {
	for i, r := range s {
		switch {
		case r == '<', r == '>', r == '&', r == '"', r == '\t', r == '\n':
			b = fmt.Appendf(b, "&#%d;", r)
		case r < ' ', r == 0xFFFE, r == 0xFFFF, strings.HasPrefix(s[i:], "_x"):
			b = fmt.Appendf(b, "_x%04X_", r)
		default:
			b = utf8.AppendRune(b, r)
		}
	}
	return b
}

func appendAll(b []byte, parts ...string) []byte {
	for _, s := range parts {
		b = append(b, s...)
	}
	return b
}
