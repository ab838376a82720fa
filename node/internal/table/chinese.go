package table

import (
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/unicode/norm"
)

// gb18030 includes GBK and GB2312, in which Excel saves CSV files on Chinese Windows.
const gb18030 = "GB18030"

func isHan(r rune) bool { return r >= utf8.RuneSelf && unicode.Is(unicode.Han, r) }

// HasChineseHeader reports whether the start of a file, in UTF-8 or GB18030, has one of the schema's Chinese headers.
func (s Schema) HasChineseHeader(head string) bool {
	return s.namedInChinese(head) || s.isGB18030(head)
}

func (s Schema) namedInChinese(text string) bool {
	var words []string
	for _, c := range s.Columns {
		words = slices.Concat(words, c.Words, c.Fallback)
	}
	isHeader := OneOf(words...)
	endsCell := func(r rune) bool { return isLineEnd(r) || strings.ContainsRune(Separators, r) }
	for cell := range strings.FieldsFuncSeq(text, endsCell) {
		if strings.ContainsFunc(cell, isHan) && isHeader(cell) {
			return true
		}
	}
	return false
}

// isGB18030 reports whether a file has one of the schema's Chinese headers when it is read as GB18030. Nothing less is
// evidence, because most text in other legacy encodings decodes as GB18030 too, into meaningless characters.
func (s Schema) isGB18030(data string) bool {
	if utf8.ValidString(data) || otherFormat(data) != nil {
		return false
	}
	head, err := simplifiedchinese.GB18030.NewDecoder().String(data[:min(len(data), MaxRowBytes)])
	return err == nil && s.namedInChinese(head)
}

// decodeTable is like decode, but also recognises GB18030.
func decodeTable(data string, schema Schema, maxBytes int64) (text, encoding string, err error) {
	if !schema.isGB18030(data) {
		return decode(data, maxBytes)
	}
	text, err = readAll(simplifiedchinese.GB18030.NewDecoder().Reader(strings.NewReader(data)), textLimit(data, maxBytes))
	return strings.TrimPrefix(text, "\uFEFF"), gb18030, err
}

var (
	chineseWeekday = regexp.MustCompile(`\(?(?:星期|周)([日一二三四五六天])\)?`)
	chineseMonth   = regexp.MustCompile(`\b(?:0?[1-9]|1[0-2])月`)
	chineseHalfDay = regexp.MustCompile(`^(.+?)\s*(上午|下午)$`)
)

// chineseForms are applied in this order.
var chineseForms = []struct {
	form  *regexp.Regexp
	plain string
}{
	{regexp.MustCompile(`^(\d\d ?年|\d\d-\d\d-\d\d 星期)`), "20$1"}, // the year comes first, even if it is short
	{regexp.MustCompile(`(\d{4}) ?年 ?(\d\d?) ?月 ?(\d\d?) ?[日号]?`), "$1-$2-$3 "},
	{chineseWeekday, " "},
	{regexp.MustCompile(`(\d)[时点](\d\d)分(\d\d)秒`), "$1:$2:$3"},
	{regexp.MustCompile(`(\d)[时点](\d\d)分?`), "$1:$2"},
	{regexp.MustCompile(`上午 ?([\d:]+)$|(:\d\d) ?上午$`), "$2 $1 am"},
	{regexp.MustCompile(`下午 ?([\d:]+)$|(:\d\d) ?下午$`), "$2 $1 pm"},
}

// PlainDigits replaces the full-width digits, minus, point and slash that Chinese and Japanese keyboards write.
func PlainDigits(text string) string {
	return strings.Map(func(r rune) rune {
		if '－' <= r && r <= '９' {
			return r - '０' + '0'
		}
		return r
	}, text)
}

// plainMoment rewrites a date or time such as "2026年10月10日 星期六 下午6:05" as "2026-10-10 6:05 pm".
func plainMoment(text string) string {
	text = PlainDigits(text)
	if !strings.ContainsFunc(text, isHan) && !strings.Contains(text, "：") {
		return text
	}
	text = norm.NFKC.String(text) // for full-width digits and punctuation
	for _, f := range chineseForms {
		text = f.form.ReplaceAllString(text, f.plain)
	}
	return text
}

// plainPartialDate rewrites a heading such as "10月10日 周六" as "October 10 th Saturday".
func plainPartialDate(text string) string {
	text = PlainDigits(text)
	if !strings.ContainsFunc(text, isHan) {
		return text
	}
	text = chineseWeekday.ReplaceAllStringFunc(text, func(day string) string {
		i := slices.Index(strings.Split("日一二三四五六天", ""), chineseWeekday.FindStringSubmatch(day)[1])
		return " " + time.Weekday(i%7).String() + " "
	})
	text = chineseMonth.ReplaceAllStringFunc(text, func(month string) string {
		return time.Month(number(strings.TrimSuffix(month, "月"))).String() + " "
	})
	return strings.NewReplacer("日", " th ", "号", " th ").Replace(text)
}

// CutHalfDay splits a text such as "2026/10/12 下午" into the date 2026-10-12 and the word for the half of the day.
func CutHalfDay(text string) (date, half string, ok bool) {
	parts := chineseHalfDay.FindStringSubmatch(text)
	if parts == nil {
		return "", "", false
	}
	m, _ := parseMoment(parts[1])
	return m.date, parts[2], m.date != "" && m.clock == ""
}
