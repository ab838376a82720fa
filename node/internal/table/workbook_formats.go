package table

import (
	"context"
	"encoding/xml"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// dateMark tags date cells in the CSV text. It is a Unicode noncharacter, which is reserved for such internal use.
const dateMark = "\uFDD0"

const (
	daySeconds  = 24 * 60 * 60
	maxStyles   = 1 << 16 // a little more than Excel allows
	exactDigits = 15      // a spreadsheet replaces any further digits of a number with zeros
)

// numberFormat is what an import needs to know of a cell's format. Cells are not read as they are displayed, because a
// date would then be an ambiguous "01-02-26" and an id "1.23E+11". Only zero-padded formats such as 00000 keep their
// format code, because the zeros that they show are part of the id.
type numberFormat string

const (
	plainFormat numberFormat = ""
	dateFormat  numberFormat = "date"
	timeFormat  numberFormat = "time"
)

var (
	// formatLiterals are the parts of a format code that do not show the value: text, padding, colours and locales.
	formatLiterals = regexp.MustCompile(`"[^"]*"|[\\_*].|\[[^\]]*\]|general|standard`)
	formatTokens   = regexp.MustCompile(`(?i)` + formatLiterals.String() + `|.`)
	paddedFormat   = regexp.MustCompile(`^[-0 #]*0[-0 ]*$`)
)

func (w *workbook) readStyles(ctx context.Context, part string) error {
	var ids []int
	custom := make(map[int]numberFormat)
	err := w.parts.metadata(ctx, part, func(at xpath, tag xml.StartElement) error {
		if at.is("cellXfs", "xf") {
			ids = append(ids, number(attribute(tag, "numFmtId")))
		} else if at.is("numFmts", "numFmt") {
			custom[number(attribute(tag, "numFmtId"))] = customFormat(attribute(tag, "formatCode"))
		}
		if max(len(ids), len(custom)) > maxStyles {
			return exceeds("%d styles", maxStyles)
		}
		return nil
	})
	for _, id := range ids {
		format, ok := custom[id]
		if !ok {
			format = builtInFormat(id)
		}
		w.styles = append(w.styles, format)
	}
	return err
}

func customFormat(code string) numberFormat {
	shown, _, _ := strings.Cut(formatLiterals.ReplaceAllString(strings.ToLower(code), ""), ";")
	switch {
	case strings.ContainsAny(shown, "hs") || strings.Contains(shown, ":m"):
		return timeFormat
	case strings.ContainsAny(shown, "ymd"):
		return dateFormat
	case paddedFormat.MatchString(shown) && strings.Count(shown, "0") > 1 && len(code) <= maxName:
		return numberFormat(code)
	}
	return plainFormat
}

// builtInFormat classifies the predefined formats, including the East Asian and Thai ones.
func builtInFormat(id int) numberFormat {
	in := func(first, last int) bool { return first <= id && id <= last }
	switch {
	case in(18, 22), in(32, 33), in(45, 47), in(75, 80):
		return timeFormat
	case in(14, 17), in(27, 36), in(50, 58), in(71, 81):
		return dateFormat
	}
	return plainFormat
}

// pad shows a number in a format such as "MA-"0000. Digits fill the placeholders from the right, and the first
// placeholder takes all that remain.
func (f numberFormat) pad(n float64) string {
	tokens := formatTokens.FindAllString(string(f), -1)
	if end := slices.Index(tokens, ";"); end >= 0 {
		tokens = tokens[:end]
	}
	isPlaceholder := func(token string) bool { return token == "0" || token == "#" }
	first := slices.IndexFunc(tokens, isPlaceholder)
	digits := strconv.FormatFloat(math.Round(math.Abs(n)), 'f', 0, 64)
	for i, token := range slices.Backward(tokens) {
		switch {
		case isPlaceholder(token) && digits != "":
			cut := len(digits) - 1
			if i == first {
				cut = 0
			}
			tokens[i] = digits[cut:]
			digits = digits[:cut]
		case token[0] == '"':
			tokens[i] = strings.Trim(token, `"`)
		case token[0] == '\\':
			tokens[i] = token[1:]
		case token == "#" || len(token) > 1:
			tokens[i] = ""
		}
	}
	if n < 0 {
		return "-" + strings.Join(tokens, "")
	}
	return strings.Join(tokens, "")
}

// cellText returns the text of a cell with the given value, type and style.
func (w *workbook) cellText(value, kind string, style int) (string, error) {
	format := plainFormat
	if 0 < style && style < len(w.styles) {
		format = w.styles[style]
	}
	switch {
	case value == "":
	case kind == "s":
		return w.shared.get(value)
	case kind == "b" && (value == "0" || value == "1"):
		return strings.ToUpper(strconv.FormatBool(value == "1")), nil
	case kind == "d":
		if length, ok := isoLength(value); ok {
			return w.dateText(length.Seconds()/daySeconds, true), nil
		}
		for _, layout := range []string{"2006-01-02T15:04:05", time.DateOnly, time.DateTime, "20060102T150405"} {
			if t, err := time.Parse(layout, strings.TrimSuffix(value, "Z")); err == nil {
				return w.dateText(float64(t.Round(time.Second).Unix()-w.epoch())/daySeconds, format == timeFormat), nil
			}
		}
	case kind == "" || kind == "n":
		if n, err := strconv.ParseFloat(strings.TrimSpace(value), 64); err == nil && !math.IsNaN(n) {
			return w.numberText(n, format), nil
		}
	}
	return value, nil
}

var isoDuration = regexp.MustCompile(`^P(?:(\d{1,4})D)?(?:T((?:[\d.]+[HMS])+))?$`)

// isoLength reads a time of day or a duration as a Strict workbook stores it. Excel writes 11:00 there as
// 10:59:59.9999999999984025, so the result must be rounded.
func isoLength(value string) (time.Duration, bool) {
	if t, err := time.Parse(time.TimeOnly, strings.Trim(value, "TZ")); err == nil {
		return t.Sub(time.Date(0, 1, 1, 0, 0, 0, 0, time.UTC)), true
	}
	p := isoDuration.FindStringSubmatch(value)
	if p == nil || value == "P" {
		return 0, false
	}
	length, err := time.ParseDuration(fmt.Sprintf("%dh%s", 24*number(p[1]), strings.ToLower(p[2])))
	return length, err == nil
}

// numberText returns the text of a numeric cell. A number so long that the spreadsheet has lost digits is put into
// exponent form, so that it is refused as an id.
func (w *workbook) numberText(n float64, format numberFormat) string {
	n, _ = strconv.ParseFloat(strconv.FormatFloat(n, 'E', exactDigits-1, 64), 64) // 0.30000000000000004 is shown as 0.3
	switch {
	case format == dateFormat || format == timeFormat:
		return w.dateText(n, format == timeFormat)
	case math.Abs(n) >= math.Pow10(exactDigits):
		return strconv.FormatFloat(n, 'E', -1, 64)
	case format != plainFormat:
		return format.pad(n)
	}
	return strconv.FormatFloat(n, 'f', -1, 64)
}

// epoch returns the Unix time of the serial number 0.
func (w *workbook) epoch() int64 {
	if w.date1904 {
		return time.Date(1904, 1, 1, 0, 0, 0, 0, time.UTC).Unix()
	}
	// Excel counts 29 February 1900, which did not exist, so this epoch is right from March 1900 on.
	return time.Date(1899, 12, 30, 0, 0, 0, 0, time.UTC).Unix()
}

// dateText turns a serial number into dateMark and an ISO date or time.
func (w *workbook) dateText(serial float64, showsTime bool) string {
	const day = daySeconds
	const year10000 = 2958466 // the serial number of 1 January 10000
	if serial < 0 || serial >= year10000 {
		return "#####" // as Excel shows it
	}
	seconds := int64(math.Round(serial * day))
	layout := time.DateTime
	switch {
	case (showsTime && seconds < 60*day) || seconds < day: // a time of day, or a duration such as 24:00
		return fmt.Sprintf("%s%02d:%02d:%02d", dateMark, seconds/3600, seconds/60%60, seconds%60)
	case !showsTime && seconds%day == 0:
		layout = time.DateOnly
	}
	return dateMark + time.Unix(w.epoch()+seconds, 0).UTC().Format(layout)
}
