package rosterfile_test

import (
	"strings"
	"testing"

	"golang.org/x/text/encoding/simplifiedchinese"

	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

func TestChineseFilesNeedNoOptionButTheirEncoding(t *testing.T) {
	const leave = "工号,请假类型,开始时间,结束时间,时长,审批结果\n7,事假,"
	for _, c := range []struct {
		kind       roster.Kind
		file, want string
	}{
		{roster.Employees, "花名册\n序号,工号,姓名,部门,入职日期,员工状态\n1,007,张伟,研发部,2026年3月2日,在职", `007 "张伟" in "研发部" from 2026-03-02`},
		{roster.Badges, "工号,卡号,状态\n7,123,正常\n7,124,挂失", `123 of "7"`},
		{roster.Holidays, "日历,日期,节日,类型\nCN,2026年10月10日,国庆节,补班", `2026-10-10 "国庆节" (as_friday) in "CN"`},
		{roster.Absences, "工号,假别,开始日期,结束日期,天数\n7,事假,2026年10月12日,2026年10月13日,2", "(full) 2026-10-12 to 2026-10-13"},
		{roster.Absences, "工号,假别,日期,开始时间,结束时间\n7,事假,2026/10/12,9:00,10:00", "(60 minutes) 2026-10-12"},
		{roster.Absences, leave + "2026/10/12 下午,2026/10/12 下午,0.5天,同意\n7,事假,2026/10/13,2026/10/13,1天,拒绝", "(second_half) 2026-10-12"},
		{roster.Absences, leave + "2026-10-12 09:00,2026-10-13 18:00,2天,同意", "(full) 2026-10-12 to 2026-10-13"},
		{roster.Absences, leave + "2026-10-12 09:00,2026-10-12 11:00,2小时,同意", "(120 minutes) 2026-10-12"},
	} {
		legacy, _ := simplifiedchinese.GB18030.NewEncoder().String(c.file)
		for _, file := range []string{c.file, legacy} {
			_, in := mustImport(t)
			in.Change.DryRun = true
			r, err := in.File(t.Context(), c.kind, strings.NewReader(file), rosterfile.FileOptions{Encoding: "gb18030"})
			if err != nil || len(r.Refused) > 0 || len(r.Planned) != 1 || !strings.HasSuffix(r.Planned[0], c.want) {
				t.Errorf("%q plans %q and refuses %v, %v; want %s", file, r.Planned, r.Refused, err, c.want)
			}
		}
	}
}

func TestChineseNamesGetLastingIDs(t *testing.T) {
	m, in := mustImport(t)
	for range 2 {
		r, err := in.File(t.Context(), roster.Employees, strings.NewReader("姓名,部门\n张伟,研发\n章伟,销售"), rosterfile.FileOptions{IDsFromNames: true})
		if err != nil || len(r.Refused) > 0 || len(m.employees) != 2 {
			t.Errorf("got %v and refused %v, %v; want the same two people each time", m.employees, r.Refused, err)
		}
	}
}
