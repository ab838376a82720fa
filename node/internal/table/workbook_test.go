package table

import (
	"archive/zip"
	"fmt"
	"io/fs"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

func must(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}

func book(tb testing.TB, header ...string) *excelize.File {
	f := excelize.NewFile()
	tb.Cleanup(func() { must(tb, f.Close()) })
	must(tb, f.SetSheetRow("Sheet1", "A1", &header))
	return f
}

func saved(tb testing.TB, f *excelize.File) string {
	b, err := f.WriteToBuffer()
	must(tb, err)
	return b.String()
}

func zipped(tb testing.TB, parts map[string]string) string {
	var b strings.Builder
	w := zip.NewWriter(&b)
	for name, content := range parts {
		part, err := w.Create(name)
		must(tb, err)
		fmt.Fprint(part, content)
	}
	must(tb, w.Close())
	return b.String()
}

const sheetPart = "xl/worksheets/sheet1.xml"

// sampleParts are the parts of a workbook with a header and one row.
func sampleParts(tb testing.TB) map[string]string {
	f := book(tb, "id", "from")
	must(tb, f.SetSheetRow("Sheet1", "A2", &[]int{7, 46380}))
	setFormat(tb, f, "B2", "dd.mm.yy")
	file := strings.NewReader(saved(tb, f))
	archive, err := zip.NewReader(file, file.Size())
	must(tb, err)
	parts := make(map[string]string)
	for _, part := range archive.File {
		content, err := fs.ReadFile(archive, part.Name)
		must(tb, err)
		parts[part.Name] = string(content)
	}
	return parts
}

// setFormat takes a format code or the id of a built-in format.
func setFormat(tb testing.TB, f *excelize.File, cell string, format any) {
	var style excelize.Style
	if code, ok := format.(string); ok {
		style.CustomNumFmt = &code
	} else {
		style.NumFmt = format.(int)
	}
	id, err := f.NewStyle(&style)
	must(tb, err)
	must(tb, f.SetCellStyle("Sheet1", cell, cell, id))
}

func TestWorkbookCells(t *testing.T) {
	for _, c := range []struct {
		column        string
		value, format any
		date1904      bool
		want          string
	}{
		{"from", 46054, 14, false, "3:1/2026-02-01"},
		{"from", 46054 - 1462, 14, true, "3:1/2026-02-01"},
		{"from", 46054, `[$-407]d\.\ mmmm\ yy;@`, false, "3:1/2026-02-01"},
		{"from", 46054, 22, false, "3:1/2026-02-01"},
		{"from", "24.12.2026", 14, false, "3:1/2026-12-24"},
		{"from", -5, 14, false, "3!damaged_cell"},
		{"to", 2958465, 14, false, "3:1/"},
		{"at", 46054, 22, false, "3:1/2026-02-01 00:00:00"},
		{"at", 46054.333333333, 22, false, "3:1/2026-02-01 08:00:00"},
		{"at", 0.75, "h:mm AM/PM", true, "3:1/18:00:00"},
		{"at", 0, 20, false, "3:1/00:00:00"},
		{"name", 1.5, "[h]:mm", false, "3:1/36:00:00"},
		{"pin", 123, "00000", false, "3:1/00123"},
		{"pin", 123, `"MA-"0000`, false, "3:1/MA-0123"},
		{"pin", 1234, "#,##0.00", false, "3:1/1234"},
		{"pin", 123456789012345, 11, false, "3:1/123456789012345"},
		{"pin", 123456789012, "General", false, "3:1/123456789012"},
		{"pin", 1234567890123450000, 1, false, "3!damaged_cell"},
		{"pin", 1234567890123450, "0000000000000000", false, "3!damaged_cell"},
		{"pin", "1234567890123456789", 49, false, "3:1/1234567890123456789"},
		{"pin", 46054, 16, false, "3!damaged_cell"},
		{"name", "A, \"B\"\nC", 0, false, `3:1/A, "B" C`},
	} {
		f := book(t, "id", c.column, "name of the cat")
		must(t, f.SetWorkbookProps(&excelize.WorkbookPropsOptions{Date1904: &c.date1904}))
		must(t, f.SetSheetRow("Sheet1", "A3", &[]any{1, c.value}))
		setFormat(t, f, "B3", c.format)
		if got := outcome(t, saved(t, f), Options{}); got != c.want {
			t.Errorf("%+v gave %q", c, got)
		}
	}
}

func TestPaddedNumbersReadAsExcelizeShowsThem(t *testing.T) {
	f := book(t, "id")
	for _, format := range []string{"00", "00000", "#000", "000-00", `000\-00\-0000`, "00 00", `"MA-"0000`, `0000"x"`, `\A000`, "[Red]0000", "0000_)", "0000;@", "[$-407]0000"} {
		for _, n := range []float64{0, 7, 41.6, 12345, 123456789012, -7} {
			must(t, f.SetCellValue("Sheet1", "A2", n))
			setFormat(t, f, "A2", format)
			want, err := f.GetCellValue("Sheet1", "A2")
			if got := customFormat(format).pad(n); err != nil || got != strings.TrimSpace(want) {
				t.Errorf("%v as %s gave %q, want %q (%v)", n, format, got, want, err)
			}
		}
	}
}

func TestCellsAsOtherProgramsWriteThem(t *testing.T) {
	parts := sampleParts(t)
	header, _, _ := strings.Cut(parts[sheetPart], `<row r="2"`)
	for cells, want := range map[string]string{
		`<c t="inlineStr"><is> <r><t>a</t></r> <r><t>b</t></r><rPh><t>c</t></rPh></is></c>`: "2:ab/",
		`<c t="inlineStr"><is><t>a_x000D_b_x005F_x0041__x<![CDATA[<]]></t></is></c>`:        "2:a b_x0041__x</",
		`<x:c t="str"><x:f>A1</x:f><x:v>007</x:v></x:c>`:                                    "2:007/",
		`<c t="b"><v>1</v></c><c t="d" s="1"><v>2026-12-24T00:00:00Z</v></c>`:               "2:TRUE/2026-12-24",
		`<c><v>7.0000000000000009</v></c>`:                                                  "2:7/",
		`<c s="99"><v>1.2E3</v></c>`:                                                        "2:1200/",
		`<c/><c s="1"><v>46380</v></c>`:                                                     "2:/2026-12-24",
		`<c t="e"><v>#N/A</v></c>`:                                                          "2!damaged_cell",
		`<c t="s"><v>99</v></c>`:                                                            "damaged_file@0",
		`<c r="B2"><v>1</v></c><c r="A2"><v>1</v></c>`:                                      "damaged_file@0",
	} {
		parts[sheetPart] = header + "<row>" + cells + "</row></sheetData></worksheet>"
		if got := outcome(t, zipped(t, parts), Options{}); got != want {
			t.Errorf("%s gave %q, want %q", cells, got, want)
		}
	}
}

func TestSheetChoice(t *testing.T) {
	f := book(t, "Read me")
	for _, name := range []string{"Old", "New"} {
		_, err := f.NewSheet(name)
		must(t, err)
		must(t, f.SetSheetCol(name, "B2", &[]string{"id", name}))
	}
	for sheet, want := range map[string]string{"": "ambiguous_sheet@0", "new": "3:New", "2": "3:Old", "1": "no_header@1", "x": "unknown_sheet@0"} {
		if got := outcome(t, saved(t, f), Options{Sheet: sheet}); got != want {
			t.Errorf("sheet %q gave %q, want %q", sheet, got, want)
		}
	}
	must(t, f.SetSheetVisible("Old", false))
	if got := outcome(t, saved(t, f), Options{}); got != "3:New" {
		t.Errorf("with Old hidden: %q, want the row of New", got)
	}
}

func TestUnreadableFilesAreNamed(t *testing.T) {
	changed := func(from, to string) string {
		parts := sampleParts(t)
		parts[sheetPart] = strings.Replace(parts[sheetPart], from, to, 1)
		return zipped(t, parts)
	}
	for want, file := range map[string]string{
		"(.xls)":          oleMagic,
		"(.ods)":          zipped(t, map[string]string{"mimetype": "", "content.xml": ""}),
		"ZIP archive":     zipped(t, map[string]string{"staff.csv": "id"}),
		"HTML":            "<html><table>",
		"incomplete":      changed("", "")[:500],
		"syntax error":    changed("</row>", "</row>&"),
		"out of order":    changed(`<row r="2"`, `<row r="1"`),
		"unpacks to more": changed("</row>", "</row>"+strings.Repeat(" ", 1<<20)),
	} {
		if _, err := Open(t.Context(), strings.NewReader(file), staff, Options{MaxBytes: 20_000}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}

// FuzzWorkbook mutates parts rather than the archive, whose checksums would stop nearly every mutation.
func FuzzWorkbook(f *testing.F) {
	parts := sampleParts(f)
	f.Add(parts[sheetPart], parts["xl/styles.xml"], parts["xl/workbook.xml"])
	f.Fuzz(func(t *testing.T, sheet, styles, workbook string) {
		parts[sheetPart], parts["xl/styles.xml"], parts["xl/workbook.xml"] = sheet, styles, workbook
		if got := outcome(t, zipped(t, parts), Options{}); strings.ContainsAny(got, "\r\n") {
			t.Errorf("a value has a line break: %q", got)
		}
	})
}

func BenchmarkRead(b *testing.B) {
	for _, rows := range []int{10_000, 100_000} {
		f, text := book(b, "id", "name", "from"), []byte("id;name;from\n")
		for i := range rows {
			text = fmt.Appendf(text, "%d;Employee %[1]d;24.12.2026\n", i)
			must(b, f.SetSheetRow("Sheet1", fmt.Sprint("A", i+2), &[]any{i, fmt.Sprint("Employee ", i), 46380}))
			setFormat(b, f, fmt.Sprint("C", i+2), 14)
		}
		for format, file := range map[string]string{formatCSV: string(text), formatXLSX: saved(b, f)} {
			b.Run(fmt.Sprint(format, "/", rows), func(b *testing.B) {
				for b.Loop() {
					outcome(b, file, Options{})
				}
			})
		}
	}
}
