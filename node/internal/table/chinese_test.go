package table

import (
	"strings"
	"testing"
)

func TestChineseDatesAndTimes(t *testing.T) {
	for text, want := range map[string]string{
		"2026年10月10日":  "2026-10-10",
		"26年1月2号":      "2026-01-02",
		"26-10-11 星期日": "2026-10-11",
		"２０２６年１０月１０日（周六）":           "2026-10-10",
		"2026年10月10日08：55":          "2026-10-10 08:55:00",
		"2026/10/10 星期六 下午 6:05:09": "2026-10-10 18:05:09",
		"6:05 下午":                   "18:05:00",
		"上午8时55分":                   "08:55:00",
		"2026年2月30日":                "",
		"2026年10月10日 下午":            "",
	} {
		m, _ := parseMoment(text)
		if got := strings.TrimSpace(m.date + " " + m.clock); got != want {
			t.Errorf("%s is read as %q, want %q", text, got, want)
		}
	}
}
