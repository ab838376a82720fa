package terminal

import (
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding/simplifiedchinese"

	"github.com/punchclock/punchclock/node/internal/table"
)

func TestChineseFilesOfPunches(t *testing.T) {
	const day = "a in 10/08:55, a out 10/18:05"
	for _, c := range []struct{ file, want string }{
		{"工号,打卡时间\na,2026-10-10 08:55:00", "a auto 10/08:55"},
		{"工号,姓名,部门,打卡时间,打卡类型\na,安娜,研发,2026年10月10日 8:55,上班\na,安娜,研发,2026年10月10日 下午6:05,下班", day},
		{"工号,考勤日期,考勤时间,打卡时间,打卡结果\na,26-10-10 星期六,2026-10-10 09:00,2026-10-10 08:55,正常", "a auto 10/08:55"},
		{"姓名,日期,上班时间,下班时间\nAna Peña,2026年10月10日,08:55,18:05", day},
		{"工号,日期,上班1打卡时间,下班1打卡时间\na,2026/10/10,08:55,18:05", day},
		// One pair is planned and the other punched, so the import must not choose.
		{"工号,日期,上班时间,下班时间,签到时间,签退时间\na,2026/10/10,09:00,18:00,08:55,18:05", "ambiguous_column(out)"},
	} {
		legacy, _ := simplifiedchinese.GB18030.NewEncoder().String(c.file)
		if got := readCard(t, c.file); got != c.want {
			t.Errorf("%q gives %s, want %s", c.file, got, c.want)
		}
		if got := readCard(t, legacy); got != "asks unknown_encoding" && got != "ambiguous_column(out)" {
			t.Errorf("%q in GB18030 gives %s, want only the question about its encoding", c.file, got)
		}
	}
}

func TestAChineseHeaderDoesNotDoubleAnEarlierImport(t *testing.T) {
	cfg := Config{Company: "acme", Source: "gate", Zone: time.UTC, Repeated: RepeatedRefuse}
	_, err := Open(t.Context(), fileOf("工号\t时间\n7\t2026-10-10 08:55:00\n"), cfg, table.Options{})
	if err == nil || !strings.Contains(err.Error(), "--format=attlog") {
		t.Errorf("got %v, want a question about the format", err)
	}
}
