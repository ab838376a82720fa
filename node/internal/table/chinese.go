package table

import (
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

func isHan(r rune) bool { return r >= utf8.RuneSelf && unicode.Is(unicode.Han, r) }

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
