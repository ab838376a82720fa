package payroll

import (
	"bytes"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/punchclock/punchclock/node/internal/day/board"
)

func TestOnlyTheChineseWorkbookSortsByName(t *testing.T) {
	staff := map[string]string{"1": "张伟", "2": "陈静", "3": "李娜"}
	for _, c := range []struct{ language, sheet, want string }{{"zh", "汇总", "姓名陈静李娜张伟"}, {"en", "Summary", "Name张伟陈静李娜"}} {
		var out bytes.Buffer
		if err := runOf(3, func(p *board.Person) { p.Name = staff[p.Employee] }).Workbook(&out, c.language); err != nil {
			t.Fatal(err)
		}
		file, err := excelize.OpenReader(&out)
		if err != nil {
			t.Fatal(err)
		}
		rows, err := file.GetRows(c.sheet)
		var got bytes.Buffer
		for _, row := range rows {
			got.WriteString(row[1])
		}
		if err != nil || got.String() != c.want {
			t.Errorf("the sheet %s lists %q (%v), want %q", c.sheet, got.String(), err, c.want)
		}
	}
}
